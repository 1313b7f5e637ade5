import { detectCompression } from '../files/compression.ts';
import { type Located, type OpenContent, openContent, readPart } from '../files/content.ts';
import { toUtf8 } from '../files/encoding.ts';
import { readHead } from '../files/inspect-file.ts';

/** Bytes of a file's beginning or end that are looked at before it is read. */
export const END_BYTES = 16_384;
const BYTE_ORDER_MARK = /^\xef\xbb\xbf/;

/** The first part of a file's text, one character per byte of UTF-8; empty where it cannot be read. */
export function headOf(file: Located): string {
  return peek(file, (content) => toUtf8(readHead(content, END_BYTES).head)).replace(BYTE_ORDER_MARK, '');
}

/** The last part of a file's text, likewise; also empty where the file is compressed. */
export function tailOf(file: Located & { bytes: number }): string {
  return peek(file, (content) => {
    if (detectCompression(readPart(content, 0, 16)) !== undefined) return Buffer.alloc(0);
    const from = Math.max(0, file.bytes - END_BYTES);
    // UTF-16 characters begin at even positions.
    return toUtf8(readPart(content, from + (from % 2), file.bytes - from - (from % 2)));
  }).replace(BYTE_ORDER_MARK, '');
}

/** At most `length` bytes of a file as they are stored, a character each; empty where it cannot be read. */
export function partOf(file: Located, from: number, length: number): string {
  return peek(file, (content) => readPart(content, from, length));
}

function peek(file: Located, read: (content: OpenContent) => Buffer): string {
  let content: OpenContent | undefined;
  try {
    content = openContent(file);
    return read(content).toString('latin1');
  } catch {
    return '';
  } finally {
    content?.close();
  }
}
