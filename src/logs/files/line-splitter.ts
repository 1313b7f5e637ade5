import { isAscii, isUtf8 } from 'node:buffer';

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
const LINES_BETWEEN_OFFSETS = 4096;
const MAX_OFFSETS = 4096;
/** A shorter run of NULs within a line may be a buffer that a program printed. */
const HOLE = Buffer.alloc(256);
/** A line is JSON if an object begins in its first bytes; a collector's prefix may precede it. */
const JSON_START = /\{\s?"/;
const JSON_PREFIX_BYTES = 256;

/** Where a line starts, in bytes from the start of the file. */
export interface LineOffset {
  line: number;
  offset: number;
}

/** Receives a line and its number, from 1; returning `false` stops the reading. */
// biome-ignore lint/suspicious/noConfusingVoidType: a receiver that wants every line returns nothing.
export type LineReceiver = (text: string, line: number) => void | false;

/** Handles lines as bytes, before they are decoded. */
export interface RawLineHandler {
  /** Consumes the UTF-8 line in `[start, end)`, or returns false to leave it to the receiver. */
  take(bytes: Buffer, start: number, end: number, line: number): boolean;
  /** Called before the bytes are overwritten. */
  releaseBuffer(): void;
}

/** The number of lines with some problem, and the first of them. */
export interface LineTally {
  count: number;
  first: number;
}

/**
 * Splits a stream of UTF-8 bytes into lines. Each is decoded separately, since a slice would retain the entire chunk.
 * Lines end at LF. Trailing carriage returns, leading NULs and a byte order mark on line 1 are dropped. A line with a
 * hole yields the text after the hole, if there is any. At most `maxLineBytes` of an unfinished line are buffered, or
 * `maxJsonLineBytes` if it is JSON.
 */
export class LineSplitter {
  /** The number of lines delivered so far. */
  lines = 0;
  /** Whether `end` found a last line that has text but no line terminator. */
  endsMidLine = false;
  /** Line starts for seeking, at most one per chunk and sampled down to a bounded number. */
  offsets: LineOffset[] = [];
  readonly truncatedLines: LineTally = { count: 0, first: 0 };
  readonly truncatedJsonLines: LineTally = { count: 0, first: 0 };
  readonly invalidLines: LineTally = { count: 0, first: 0 };
  /** Lines with a hole, except line 1. */
  readonly holedLines: LineTally = { count: 0, first: 0 };
  readonly #onLine: LineReceiver;
  readonly #firstLine: number;
  readonly #maxLineBytes: number;
  readonly #maxJsonLineBytes: number;
  readonly #rawHandler: RawLineHandler | undefined;
  /** Offset of the next chunk. */
  #position: number;
  #linesBetweenOffsets = LINES_BETWEEN_OFFSETS;
  #carry: Buffer;
  #carried = 0;
  /** Whether the current bytes contain a NUL. Most do not, which saves a search per line. */
  #hasNul = false;

  constructor(
    onLine: LineReceiver,
    start: {
      maxLineBytes: number;
      maxJsonLineBytes?: number;
      line: number;
      offset: number;
      rawHandler?: RawLineHandler | undefined;
    },
  ) {
    this.#rawHandler = start.rawHandler;
    this.#onLine = onLine;
    this.#maxLineBytes = start.maxLineBytes;
    this.#maxJsonLineBytes = start.maxJsonLineBytes ?? start.maxLineBytes;
    this.#firstLine = start.line;
    this.#position = start.offset;
    this.#carry = Buffer.allocUnsafe(1024);
  }

  /** Takes the next bytes, which may be overwritten after the call; false when the receiver wants no more. */
  push(chunk: Buffer): boolean {
    const base = this.#position;
    this.#position += chunk.length;
    this.#hasNul = chunk.includes(0) || (this.#hasNul && this.#carry.subarray(0, this.#carried).includes(0));
    let start = 0;
    if (this.#carried > 0) {
      const first = chunk.indexOf(LINE_FEED);
      this.#keep(first < 0 ? chunk : chunk.subarray(0, first), 0);
      if (first < 0) return true;
      if (!this.#flush()) return false;
      start = first + 1;
    }
    const end = chunk.lastIndexOf(LINE_FEED) + 1;
    this.#recordOffset(base + start);
    if (end > start && !this.#emitLines(chunk, start, end)) return false;
    this.#keep(chunk, Math.max(start, end));
    return true;
  }

  /** Emits a last line that has no line feed; false when the receiver wants no more. */
  end(): boolean {
    const last = this.#carry.toString('utf8', 0, this.#carried);
    this.endsMidLine = isUnterminated(last.replaceAll('\0', ''));
    return this.#carried > 0 ? this.#flush() : true;
  }

  /** Emits the complete lines in [start, end). */
  #emitLines(chunk: Buffer, start: number, end: number): boolean {
    const lines = chunk.subarray(start, end);
    const encoding = isAscii(lines) ? 'latin1' : isUtf8(lines) ? 'utf8' : undefined;
    let from = start;
    while (from < end) {
      const at = chunk.indexOf(LINE_FEED, from);
      if (!this.#emit(chunk, from, at, encoding)) break;
      from = at + 1;
    }
    this.#rawHandler?.releaseBuffer();
    return from >= end;
  }

  #emit(bytes: Buffer, first: number, stop: number, encoding: 'latin1' | 'utf8' | undefined): boolean {
    let end = stop;
    while (end > first && bytes[end - 1] === CARRIAGE_RETURN) end--;
    const line = this.#firstLine + this.lines++;
    let start = line === 1 && startsWithMark(bytes, first) ? first + 3 : first;
    if (this.#hasNul) [start, end] = this.#trimHoles(bytes, start, end, line);
    if (end - start > this.#maxLineBytes) {
      const limit = this.#lineLimit(bytes, start);
      if (end - start > limit) {
        end = characterBoundary(bytes, start, start + limit);
        tally(limit > this.#maxLineBytes ? this.truncatedJsonLines : this.truncatedLines, line);
      }
    }
    if (encoding !== undefined && this.#rawHandler?.take(bytes, start, end, line) === true) return true;
    if (encoding !== undefined) return this.#onLine(bytes.toString(encoding, start, end), line) !== false;
    const text = bytes.subarray(start, end);
    if (isUtf8(text)) return this.#onLine(text.toString('utf8'), line) !== false;
    tally(this.invalidLines, line);
    return this.#onLine(decodeLossy(text), line) !== false;
  }

  /** The limit for a line that is longer than `maxLineBytes`. */
  #lineLimit(bytes: Buffer, start: number): number {
    const beginning = bytes.toString('latin1', start, start + JSON_PREFIX_BYTES);
    return JSON_START.test(beginning) ? this.#maxJsonLineBytes : this.#maxLineBytes;
  }

  /**
   * Trims a line with a hole. A power loss leaves half a record, NULs and the first record after the reboot on one
   * line.
   */
  #trimHoles(bytes: Buffer, start: number, end: number, line: number): [start: number, end: number] {
    const text = bytes.subarray(start, end);
    const hole = text.lastIndexOf(HOLE);
    if (hole >= 0 && line > 1) tally(this.holedLines, line);
    const after = afterNuls(bytes, start + Math.max(0, hole), end);
    return hole >= 0 && after === end ? [start, start + text.indexOf(0)] : [after, end];
  }

  /** Emits the unfinished line. */
  #flush(): boolean {
    const length = this.#carried;
    this.#carried = 0;
    return this.#emit(this.#carry, 0, length, undefined);
  }

  /** Appends the bytes from `from` to the unfinished line. Keeps one byte over the limit, to detect truncation. */
  #keep(bytes: Buffer, from: number): void {
    const start = this.#carried === 0 ? afterNuls(bytes, from, bytes.length) : from;
    // Whether the line is JSON is known only once its beginning is here.
    const limit =
      this.#carried > this.#maxLineBytes ? this.#lineLimit(this.#carry, 0) : this.#maxJsonLineBytes;
    const length = Math.min(bytes.length - start, limit + 1 - this.#carried);
    if (length <= 0) return;
    const needed = this.#carried + length;
    if (needed > this.#carry.length) {
      const larger = Buffer.allocUnsafe(Math.max(needed, this.#carry.length * 2));
      this.#carry.copy(larger, 0, 0, this.#carried);
      this.#carry = larger;
    }
    bytes.copy(this.#carry, this.#carried, start, start + length);
    this.#carried = needed;
  }

  /** Records the offset of the next line, if the last recorded one is far enough back. */
  #recordOffset(offset: number): void {
    const line = this.#firstLine + this.lines;
    const last = this.offsets.at(-1);
    if (last !== undefined && line - last.line < this.#linesBetweenOffsets) return;
    this.offsets.push({ line, offset });
    if (this.offsets.length < MAX_OFFSETS) return;
    this.offsets = this.offsets.filter((_, index) => index % 2 === 0);
    this.#linesBetweenOffsets *= 2;
  }
}

/** Whether the text after the last line feed is an unfinished line: not blank, and not ended by a carriage return. */
export function isUnterminated(tail: string): boolean {
  return tail.trim() !== '' && !tail.endsWith('\r');
}

/** Whether a UTF-8 byte order mark is at `at`. */
function startsWithMark(bytes: Buffer, at: number): boolean {
  return bytes[at] === 0xef && bytes[at + 1] === 0xbb && bytes[at + 2] === 0xbf;
}

/** NULs at the start of a line are a hole in the file, as `copytruncate` or a crash leaves it. */
function afterNuls(bytes: Buffer, start: number, end: number): number {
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
