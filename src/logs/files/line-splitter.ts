import { isAscii, isUtf8 } from 'node:buffer';

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
const LINES_BETWEEN_OFFSETS = 4096;
const MOST_OFFSETS = 4096;
/** Fewer NULs amid a line may be what a program printed of a buffer. */
const HOLE = Buffer.alloc(256);
/** A line is JSON if an object begins in its first bytes; a collector's prefix may stand before it. */
const JSON_START = /\{\s?"/;
const JSON_PREFIX_BYTES = 256;

/** Where a line starts, in bytes from the start of the file. */
export interface LineOffset {
  line: number;
  offset: number;
}

/** Takes a line and its number in the file, from 1; `false` asks for no more. */
// biome-ignore lint/suspicious/noConfusingVoidType: a receiver that wants every line returns nothing.
export type LineReceiver = (text: string, line: number) => void | false;

/** Takes lines as they stand in the file's bytes, before they are decoded. */
export interface RawLineHandler {
  /** Takes the line in `[start, end)`, which is UTF-8, or leaves it to the receiver. */
  take(bytes: Buffer, start: number, end: number, line: number): boolean;
  /** Is called when the bytes are about to be overwritten. */
  releaseBuffer(): void;
}

/** How many lines something was true of, and which was the first. */
export interface LineNote {
  count: number;
  first: number;
}

/**
 * Cuts a stream of UTF-8 bytes into lines, each decoded into a string of its own (not a slice of a large one,
 * which would hold all of it in memory). Lines end at LF; carriage returns before it are dropped, and so are a
 * byte order mark at the start of line 1 and NULs at the start of any; of a line with a hole, what stands behind it is the line, if anything does. Holds at most `maxLineBytes` of an unfinished line, or `maxJsonLineBytes` if it is JSON.
 */
export class LineSplitter {
  /** Lines handed on so far. */
  lines = 0;
  /** Whether `end` found a last line that has text but no line terminator. */
  endsMidLine = false;
  /** Line starts for seeking, at most one a chunk and thinned to a bounded number. */
  offsets: LineOffset[] = [];
  readonly cutLines: LineNote = { count: 0, first: 0 };
  readonly cutJsonLines: LineNote = { count: 0, first: 0 };
  readonly badLines: LineNote = { count: 0, first: 0 };
  /** Lines with a hole, but for one at the very beginning. */
  readonly holedLines: LineNote = { count: 0, first: 0 };
  readonly #onLine: LineReceiver;
  readonly #firstLine: number;
  readonly #maxLineBytes: number;
  readonly #maxJsonLineBytes: number;
  readonly #taker: RawLineHandler | undefined;
  /** Offset of the next chunk. */
  #position: number;
  #linesBetweenOffsets = LINES_BETWEEN_OFFSETS;
  #carry: Buffer;
  #carried = 0;
  /** Whether the bytes at hand hold a NUL; most never do, and are not searched line by line. */
  #hasNul = false;

  constructor(
    onLine: LineReceiver,
    start: {
      maxLineBytes: number;
      maxJsonLineBytes?: number;
      line: number;
      offset: number;
      taker?: RawLineHandler | undefined;
    },
  ) {
    this.#taker = start.taker;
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
    this.#remember(base + start);
    if (end > start && !this.#emitLines(chunk, start, end)) return false;
    this.#keep(chunk, Math.max(start, end));
    return true;
  }

  /** Hands on a last line that has no line feed; false when the receiver wants no more. */
  end(): boolean {
    const last = this.#carry.toString('utf8', 0, this.#carried);
    this.endsMidLine = isUnterminated(last.replaceAll('\0', ''));
    return this.#carried > 0 ? this.#flush() : true;
  }

  /** Emits the whole lines in [start, end). */
  #emitLines(chunk: Buffer, start: number, end: number): boolean {
    const lines = chunk.subarray(start, end);
    const encoding = isAscii(lines) ? 'latin1' : isUtf8(lines) ? 'utf8' : undefined;
    let from = start;
    while (from < end) {
      const at = chunk.indexOf(LINE_FEED, from);
      if (!this.#emit(chunk, from, at, encoding)) break;
      from = at + 1;
    }
    this.#taker?.releaseBuffer();
    return from >= end;
  }

  #emit(bytes: Buffer, first: number, stop: number, encoding: 'latin1' | 'utf8' | undefined): boolean {
    let end = stop;
    while (end > first && bytes[end - 1] === CARRIAGE_RETURN) end--;
    const line = this.#firstLine + this.lines++;
    let start = line === 1 && startsWithMark(bytes, first) ? first + 3 : first;
    if (this.#hasNul) [start, end] = this.#besideHoles(bytes, start, end, line);
    if (end - start > this.#maxLineBytes) {
      const limit = this.#limitOf(bytes, start);
      if (end - start > limit) {
        end = characterBoundary(bytes, start, start + limit);
        note(limit > this.#maxLineBytes ? this.cutJsonLines : this.cutLines, line);
      }
    }
    if (encoding !== undefined && this.#taker?.take(bytes, start, end, line) === true) return true;
    if (encoding !== undefined) return this.#onLine(bytes.toString(encoding, start, end), line) !== false;
    const text = bytes.subarray(start, end);
    if (isUtf8(text)) return this.#onLine(text.toString('utf8'), line) !== false;
    note(this.badLines, line);
    return this.#onLine(decodeLossy(text), line) !== false;
  }

  /** The limit for a line that is longer than `maxLineBytes`. */
  #limitOf(bytes: Buffer, start: number): number {
    const beginning = bytes.toString('latin1', start, start + JSON_PREFIX_BYTES);
    return JSON_START.test(beginning) ? this.#maxJsonLineBytes : this.#maxLineBytes;
  }

  /** A machine that loses power leaves half a record, a hole, and the first record of the next start in one line. */
  #besideHoles(bytes: Buffer, start: number, end: number, line: number): [start: number, end: number] {
    const text = bytes.subarray(start, end);
    const hole = text.lastIndexOf(HOLE);
    if (hole >= 0 && line > 1) note(this.holedLines, line);
    const behind = afterNuls(bytes, start + Math.max(0, hole), end);
    return hole >= 0 && behind === end ? [start, start + text.indexOf(0)] : [behind, end];
  }

  /** Emits the unfinished line. */
  #flush(): boolean {
    const length = this.#carried;
    this.#carried = 0;
    return this.#emit(this.#carry, 0, length, undefined);
  }

  /** Keeps the bytes from `from` as part of an unfinished line; one more than is allowed, so that its excess shows. */
  #keep(bytes: Buffer, from: number): void {
    const start = this.#carried === 0 ? afterNuls(bytes, from, bytes.length) : from;
    // Whether the line is JSON is known only once its beginning is here.
    const limit = this.#carried > this.#maxLineBytes ? this.#limitOf(this.#carry, 0) : this.#maxJsonLineBytes;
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

  /** Notes where the next line starts, if the last note is far enough back. */
  #remember(offset: number): void {
    const line = this.#firstLine + this.lines;
    const last = this.offsets.at(-1);
    if (last !== undefined && line - last.line < this.#linesBetweenOffsets) return;
    this.offsets.push({ line, offset });
    if (this.offsets.length < MOST_OFFSETS) return;
    this.offsets = this.offsets.filter((_, index) => index % 2 === 0);
    this.#linesBetweenOffsets *= 2;
  }
}

/** Whether the text after the last line feed is an unfinished line: not blank, and not ended by a carriage return. */
export function isUnterminated(tail: string): boolean {
  return tail.trim() !== '' && !tail.endsWith('\r');
}

/** Whether a byte order mark of UTF-8 stands there. */
function startsWithMark(bytes: Buffer, at: number): boolean {
  return bytes[at] === 0xef && bytes[at + 1] === 0xbb && bytes[at + 2] === 0xbf;
}

/** NULs at the start of a line are a hole in the file, as `copytruncate` or a crash leaves it. */
function afterNuls(bytes: Buffer, start: number, end: number): number {
  let at = start;
  while (at < end && bytes[at] === 0) at++;
  return at;
}

function note(lines: LineNote, line: number): void {
  if (lines.count++ === 0) lines.first = line;
}

/** The last place at or before `end` at which no UTF-8 character is cut in two. */
function characterBoundary(bytes: Buffer, start: number, end: number): number {
  for (let at = end; at > start && at > end - 4; at--) {
    if (((bytes[at] ?? 0) & 0xc0) !== 0x80) return at;
  }
  return end;
}

/** Text with some good UTF-8 keeps it and shows U+FFFD for the rest; text with none is taken for Latin-1. */
function decodeLossy(bytes: Buffer): string {
  const text = bytes.toString('utf8');
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 127 && code !== 0xfffd) return text;
  }
  return bytes.toString('latin1');
}
