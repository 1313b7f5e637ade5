import { isAscii, isUtf8 } from 'node:buffer';
import { CARRIAGE_RETURN } from '../../common/chars.ts';

const DEFAULT_MAX_LINE_BYTES = 64 * 1024;
/** One line of JSON may hold a batch of records, or the entire response of a log store. */
const MAX_JSON_LINE_BYTES = 64 * 1024 * 1024;
/** A shorter run of NULs within a line may be a buffer that a program printed. */
const HOLE = Buffer.alloc(256);
/** A line is JSON if an object begins in its first bytes; a collector's prefix may precede it. */
const JSON_START = /\{\s?"/;
const JSON_PREFIX_BYTES = 256;
export const MARK_BYTES = 3;

/** The number of lines with some problem, and the first of them. */
interface LineTally {
  count: number;
  first: number;
}

/** The lines that could not be decoded as they are. */
export type LineProblems = Record<'truncated' | 'truncatedJson' | 'invalid' | 'holed', LineTally>;

function noLineProblems(): LineProblems {
  const none = (): LineTally => ({ count: 0, first: 0 });
  return { truncated: none(), truncatedJson: none(), invalid: none(), holed: none() };
}

/** Undefined if the bytes were not checked, or are not all valid. */
export type KnownEncoding = 'latin1' | 'utf8' | undefined;

/** The fastest way to decode the lines in some bytes. */
export function encodingOf(bytes: Buffer): KnownEncoding {
  return isAscii(bytes) ? 'latin1' : isUtf8(bytes) ? 'utf8' : undefined;
}

/**
 * Turns the bytes of a line into text. Trailing carriage returns and leading NULs are dropped, a line with a hole yields
 * the text after the hole if there is any, and an overlong line is truncated.
 */
export class LineDecoder {
  /** A hole on line 1 is not counted. */
  readonly problems = noLineProblems();
  readonly maxLineBytes: number;
  readonly maxJsonLineBytes: number;
  /** Whether the current bytes contain a NUL. Most do not, which saves a search per line. */
  hasNul = false;

  /** @param maxLineBytes by default 64 KiB, and 64 MiB for lines of JSON */
  constructor(maxLineBytes?: number) {
    this.maxLineBytes = maxLineBytes ?? DEFAULT_MAX_LINE_BYTES;
    this.maxJsonLineBytes = maxLineBytes ?? MAX_JSON_LINE_BYTES;
  }

  /** The line in `[from, stop)`, which excludes the line feed. */
  decode(bytes: Buffer, from: number, stop: number, line: number, encoding: KnownEncoding): string {
    let start = from;
    let end = textEnd(bytes, start, stop);
    if (this.hasNul) [start, end] = this.#trimHoles(bytes, start, end, line);
    if (end - start > this.maxLineBytes) {
      const limit = this.lineLimit(bytes, start);
      if (end - start > limit) {
        end = characterBoundary(bytes, start, start + limit);
        tally(this.problems[limit > this.maxLineBytes ? 'truncatedJson' : 'truncated'], line);
      }
    }
    if (encoding !== undefined) return bytes.toString(encoding, start, end);
    const text = bytes.subarray(start, end);
    if (isUtf8(text)) return text.toString('utf8');
    tally(this.problems.invalid, line);
    return decodeLossy(text);
  }

  /** The limit for a line that is longer than `maxLineBytes`. */
  lineLimit(bytes: Buffer, start: number): number {
    const beginning = bytes.toString('latin1', start, start + JSON_PREFIX_BYTES);
    return JSON_START.test(beginning) ? this.maxJsonLineBytes : this.maxLineBytes;
  }

  /**
   * Trims a line with a hole. A power loss leaves half a record, NULs and the first record after the reboot on one
   * line.
   */
  #trimHoles(bytes: Buffer, start: number, end: number, line: number): [start: number, end: number] {
    const text = bytes.subarray(start, end);
    const hole = text.lastIndexOf(HOLE);
    if (hole >= 0 && line > 1) tally(this.problems.holed, line);
    const after = afterNuls(bytes, start + Math.max(0, hole), end);
    return hole >= 0 && after === end ? [start, start + text.indexOf(0)] : [after, end];
  }
}

/** The end of a line without its trailing carriage returns. */
export function textEnd(bytes: Buffer, start: number, stop: number): number {
  let end = stop;
  while (end > start && bytes[end - 1] === CARRIAGE_RETURN) end--;
  return end;
}

/** Whether a UTF-8 byte order mark is at `at`. */
export function startsWithMark(bytes: Buffer, at: number): boolean {
  return bytes[at] === 0xef && bytes[at + 1] === 0xbb && bytes[at + 2] === 0xbf;
}

/** NULs at the start of a line are a hole in the file, as `copytruncate` or a crash leaves it. */
export function afterNuls(bytes: Buffer, start: number, end: number): number {
  let at = start;
  while (at < end && bytes[at] === 0) at++;
  return at;
}

function tally(lines: LineTally, line: number): void {
  if (lines.count++ === 0) lines.first = line;
}

/** The last position at or before `end` that does not split a UTF-8 character. */
function characterBoundary(bytes: Buffer, start: number, end: number): number {
  for (let at = end; at > start && at > end - 4; at--) {
    if (((bytes[at] ?? 0) & 0xc0) !== 0x80) return at;
  }
  return end;
}

/** Keeps valid non-ASCII UTF-8 and shows U+FFFD for the rest. Text without any is decoded as Latin-1. */
function decodeLossy(bytes: Buffer): string {
  const text = bytes.toString('utf8');
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 127 && code !== 0xfffd) return text;
  }
  return bytes.toString('latin1');
}

/** The warnings about a file's lines. */
export function lineWarnings(
  name: string,
  { truncated, truncatedJson, invalid, holed }: LineProblems,
  { maxLineBytes, maxJsonLineBytes }: LineDecoder = new LineDecoder(),
): string[] {
  const described: [LineTally, string][] = [
    [truncated, `truncated at ${maxLineBytes} bytes`],
    [truncatedJson, `truncated at ${maxJsonLineBytes} bytes; the affected JSON records are lost`],
    [invalid, 'not valid UTF-8; the text shown may differ from what was written'],
    [
      holed,
      'next to a run of NUL bytes; records are missing there, typically because the machine crashed before they were flushed to disk',
    ],
  ];
  return described.flatMap(([lines, what]) =>
    lines.count > 0 ? `${name}: ${countLines(lines)} ${what}` : [],
  );
}

function countLines(lines: LineTally): string {
  const { count, first } = lines;
  return count === 1 ? `line ${first} is` : `${count} lines (first: line ${first}) are`;
}
