import { createReadStream } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { Utf8Converter } from '../logs/files/encoding.ts';
import { UserError } from '../logs/user-error.ts';

/** A line is cut at about this length. One memory's line holds every former version of its content. */
const MAX_LINE_CHARS = 250_000_000;

/**
 * The lines of a UTF-8 or UTF-16 file, or of stdin for `-`, without byte order marks. Throws a `UserError` where it
 * cannot be read.
 */
export async function* textLines(path: string): AsyncGenerator<string> {
  const decoder = new StringDecoder('utf8');
  let line = '';
  try {
    for await (const chunk of asUtf8(path === '-' ? process.stdin : createReadStream(path))) {
      const [continued = '', ...started] = decoder.write(chunk).split('\n');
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

async function* asUtf8(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const converter = new Utf8Converter();
  for await (const chunk of chunks) yield converter.push(chunk);
  yield converter.end();
}

/** Concatenated files have a byte order mark at the start of each. */
function withoutMark(line: string): string {
  return line.startsWith('\uFEFF') ? line.slice(1) : line;
}
