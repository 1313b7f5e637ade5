/**
 * Decodes single lines of a log, and counts the lines that were damaged, for the file's warnings. A hole is a long run
 * of NUL bytes, which a crash or a rotation with `copytruncate` leaves where data is missing.
 */
import { isAscii, isUtf8 } from 'node:buffer';
import { CARRIAGE_RETURN } from '#common/chars';
import { hasUtf16Line } from './encoding.ts';

/** The default limit of a line, and the most that is kept of any line that exceeds its limit. */
const DEFAULT_MAX_LINE_BYTES = 64 * 1024;
/** One line of JSON may hold a batch of records, or the entire response of a log store. */
const MAX_JSON_LINE_BYTES = 64 * 1024 * 1024;
/** The shortest hole within a line. A shorter run of NULs may be a buffer that a program printed. */
const HOLE = Buffer.alloc(256);
/** A line is JSON if an object begins in its first bytes; a collector's prefix may precede it. */
const JSON_START = /\{\s?"/;
const JSON_PREFIX_BYTES = 256;
/** Enough of a line to tell that it is UTF-16. */
const UTF16_PREFIX_BYTES = 20;

/** The ways in which a line may not be decoded as it is. */
type LineProblem = 'truncated' | 'truncatedJson' | 'invalid' | 'utf16' | 'holed';

/** Undefined if the bytes were not checked, or are not all valid. */
export type KnownEncoding = 'latin1' | 'utf8' | undefined;

/** The fastest way to decode the lines in some bytes. */
export function encodingOf(bytes: Buffer): KnownEncoding {
  return isAscii(bytes) ? 'latin1' : isUtf8(bytes) ? 'utf8' : undefined;
}

/**
 * Turns the bytes of a line into text. Trailing carriage returns and leading NULs are dropped, a line with a hole yields
 * the text after the hole if there is any, an overlong line is truncated, and invalid bytes become U+FFFD.
 */
export class LineDecoder {
  /** The number of lines with each problem, and the first of them. A hole on line 1 is not counted. */
  readonly #problems = new Map<LineProblem, { count: number; first: number }>();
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
    if (this.hasNul && hasUtf16Line(bytes.subarray(start, Math.min(end, start + UTF16_PREFIX_BYTES)))) {
      this.#tally('utf16', line);
      return '';
    }
    if (end - start > this.maxLineBytes) {
      const limit = this.lineLimit(bytes, start);
      if (end - start > limit) {
        end = characterBoundary(bytes, start, start + Math.min(limit, DEFAULT_MAX_LINE_BYTES));
        this.#tally(limit > this.maxLineBytes ? 'truncatedJson' : 'truncated', line);
      }
    }
    if (encoding === undefined && !isUtf8(bytes.subarray(start, end))) this.#tally('invalid', line);
    return bytes.toString(encoding ?? 'utf8', start, end);
  }

  /** Whether some line had one of these problems. */
  has(...problems: LineProblem[]): boolean {
    return problems.some((problem) => this.#problems.has(problem));
  }

  /** The warnings about the lines so far. Each starts with the file's name. */
  warnings(name: string): string[] {
    const descriptions: Record<LineProblem, string> = {
      truncated: this.#cutAt(this.maxLineBytes),
      truncatedJson: `${this.#cutAt(this.maxJsonLineBytes)}; the affected JSON records are lost`,
      invalid: 'not valid UTF-8, so some characters show as \ufffd; save or convert the file as UTF-8',
      utf16: 'UTF-16 in a file that is read as UTF-8, and left out; save the file in one encoding',
      holed:
        'next to a run of NUL bytes; records are missing there, typically because the machine crashed before they were flushed to disk',
    };
    return Array.from(this.#problems, ([problem, { count, first }]) => {
      const lines = count === 1 ? `line ${first} is` : `${count} lines (first: line ${first}) are`;
      return `${name}: ${lines} ${descriptions[problem]}`;
    });
  }

  #cutAt(limit: number): string {
    return limit > DEFAULT_MAX_LINE_BYTES
      ? `longer than ${limit} bytes, and truncated at ${DEFAULT_MAX_LINE_BYTES}`
      : `truncated at ${limit} bytes`;
  }

  #tally(problem: LineProblem, line: number): void {
    const { count = 0, first = line } = this.#problems.get(problem) ?? {};
    this.#problems.set(problem, { count: count + 1, first });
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
    if (hole >= 0 && line > 1) this.#tally('holed', line);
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

/** NULs at the start of a line are a hole in the file, as `copytruncate` or a crash leaves it. */
export function afterNuls(bytes: Buffer, start: number, end: number): number {
  let at = start;
  while (at < end && bytes[at] === 0) at++;
  return at;
}

/** The last position at or before `end` that does not split a UTF-8 character. */
function characterBoundary(bytes: Buffer, start: number, end: number): number {
  for (let at = end; at > start && at > end - 4; at--) {
    if (((bytes[at] ?? 0) & 0xc0) !== 0x80) return at;
  }
  return end;
}
