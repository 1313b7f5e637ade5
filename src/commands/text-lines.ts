import { createReadStream } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { utf8Converter } from '../logs/files/encoding.ts';
import { UserError } from '../logs/user-error.ts';

/** A line is cut at about this length. One memory's line holds every former version of its content. */
const MAX_LINE_CHARS = 250_000_000;
/** The encoding is decided on this many bytes: an export starts with ASCII, whatever script its content is in. */
const PROBE_BYTES = 32;

/**
 * The lines of a UTF-8 or UTF-16 file, or of stdin for `-`, without byte order marks. Throws a `UserError` where it
 * cannot be read.
 */
export async function* textLines(path: string): AsyncGenerator<string> {
  const toUtf8 = utf8Converter();
  const decoder = new StringDecoder('utf8');
  let line = '';
  try {
    for await (const chunk of probeFirst(path === '-' ? process.stdin : createReadStream(path))) {
      const [continued = '', ...started] = decoder.write(toUtf8(chunk)).split('\n');
      if (line.length < MAX_LINE_CHARS) line += continued;
      for (const next of started) {
        yield withoutMark(line);
        line = next;
      }
    }
  } catch (error) {
    throw new UserError(`cannot read ${path}: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (line !== '') yield withoutMark(line);
}

/** The same bytes, with a first chunk of `PROBE_BYTES` however a pipe delivers them. */
async function* probeFirst(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let start: Buffer | undefined = Buffer.alloc(0);
  for await (const chunk of chunks) {
    if (start === undefined) {
      yield chunk;
      continue;
    }
    start = Buffer.concat([start, chunk]);
    if (start.length <= PROBE_BYTES) continue;
    yield* [start.subarray(0, PROBE_BYTES), start.subarray(PROBE_BYTES)];
    start = undefined;
  }
  if (start !== undefined) yield start;
}

/** Concatenated files have a byte order mark at the start of each. */
function withoutMark(line: string): string {
  return line.startsWith('\uFEFF') ? line.slice(1) : line;
}
