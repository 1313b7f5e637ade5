/**
 * Cuts chunks of bytes into lines in bounded memory, and carries an unfinished line over to the next chunk.
 * `LineDecoder` turns each line into text.
 */
import { afterNuls, encodingOf, type KnownEncoding, LineDecoder } from './line-decoder.ts';

const LINE_FEED = 10;

/** Receives a line and its number, from 1; returning `false` stops the reading. */
// biome-ignore lint/suspicious/noConfusingVoidType: a receiver that wants every line returns nothing.
export type LineReceiver = (text: string, line: number) => void | false;

/**
 * Splits a stream of UTF-8 bytes into lines. Each is decoded separately, since a slice would retain the entire chunk.
 * Lines end at LF. No more of an unfinished line is buffered than the decoder keeps.
 */
export class LineSplitter {
  /** The number of lines delivered so far. */
  lines = 0;
  /** Whether `end` found a last line that has text but no line terminator. */
  endsMidLine = false;
  readonly decoder: LineDecoder;
  readonly #onLine: LineReceiver;
  #carry: Buffer;
  #carried = 0;

  constructor(onLine: LineReceiver, maxLineBytes?: number) {
    this.#onLine = onLine;
    this.decoder = new LineDecoder(maxLineBytes);
    this.#carry = Buffer.allocUnsafe(1024);
  }

  /** Takes the next bytes, which may be overwritten after the call; false when the receiver wants no more. */
  push(chunk: Buffer): boolean {
    const { decoder } = this;
    decoder.hasNul =
      chunk.includes(0) || (decoder.hasNul && this.#carry.subarray(0, this.#carried).includes(0));
    let start = 0;
    if (this.#carried > 0) {
      const first = chunk.indexOf(LINE_FEED);
      this.#keep(first < 0 ? chunk : chunk.subarray(0, first), 0);
      if (first < 0) return true;
      if (!this.#flush()) return false;
      start = first + 1;
    }
    const end = chunk.lastIndexOf(LINE_FEED) + 1;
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
    const encoding = encodingOf(chunk.subarray(start, end));
    let from = start;
    while (from < end) {
      const at = chunk.indexOf(LINE_FEED, from);
      if (!this.#emit(chunk, from, at, encoding)) break;
      from = at + 1;
    }
    return from >= end;
  }

  #emit(bytes: Buffer, start: number, stop: number, encoding: KnownEncoding): boolean {
    const line = ++this.lines;
    return this.#onLine(this.decoder.decode(bytes, start, stop, line, encoding), line) !== false;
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
    const { decoder } = this;
    const limit =
      this.#carried > decoder.maxLineBytes ? decoder.lineLimit(this.#carry, 0) : decoder.maxJsonLineBytes;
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
}

/** Whether the text after the last line feed is an unfinished line: not blank, and not ended by a carriage return. */
export function isUnterminated(tail: string): boolean {
  return tail.trim() !== '' && !tail.endsWith('\r');
}
