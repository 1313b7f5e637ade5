/** Reads the first and last bytes of a file, so that its format can be detected without reading all of it. */
import { detectCompression } from '../../../files/compression.ts';
import { type Located, type OpenContent, openContent, readPart } from '../../../files/content.ts';
import { markedUtf16, toUtf8 } from '../../../files/encoding.ts';
import { readHead } from '../../../files/inspect-file.ts';
import { END_BYTES } from '../../../files/remembered-ends.ts';

export { END_BYTES };

/** The start of a file's text, one character per UTF-8 byte. Empty if the file cannot be read. */
export function fileHead(file: Located): string {
  return peek(file, (content) => toUtf8(readHead(content, END_BYTES).head));
}

/** The end of a file's text, likewise. A truncated first line is left blank. Empty for a compressed file. */
export function fileTail(file: Located & { bytes: number }): string {
  return peek(file, (content) => {
    const start = readPart(content, 0, 16);
    if (detectCompression(start) !== undefined) return Buffer.alloc(0);
    // UTF-16 characters begin at even positions.
    const from = Math.ceil(Math.max(0, file.bytes - END_BYTES) / 2) * 2;
    const mark = start.subarray(0, from > 0 && markedUtf16(start) ? 2 : 0);
    const text = toUtf8(Buffer.concat([mark, readPart(content, from, file.bytes - from)]));
    return from === 0 ? text : text.subarray(Math.max(0, text.indexOf('\n')));
  });
}

/** Up to `length` stored bytes of a file, one character each. Empty if the file cannot be read. */
export function filePart(file: Located, from: number, length: number): string {
  return peek(file, (content) => readPart(content, from, length));
}

function peek(file: Located, read: (content: OpenContent) => Buffer): string {
  return tryReading(file, (content) => read(content).toString('latin1')) ?? '';
}

/** Opens a file for the duration of `read`. Undefined if it cannot be read. */
export function tryReading<Result>(
  file: Located,
  read: (content: OpenContent) => Result,
): Result | undefined {
  try {
    using content = openContent(file);
    return read(content);
  } catch {
    return undefined;
  }
}
