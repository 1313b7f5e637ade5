/**
 * The input buffer of the streaming JSON reader. It keeps the bytes of an unfinished value until the next
 * chunk arrives.
 */
import { isAscii } from 'node:buffer';

/** Joins input chunks in a reusable buffer. */
export class ChunkBuffer {
  #storage: Buffer = Buffer.alloc(0);
  bytes: Buffer = this.#storage;
  /** The number of bytes that were dropped. */
  offset = 0;
  /** `bytes` as text, or '' if they are not all ASCII. Decoded on demand. */
  #ascii: string | undefined;

  /** The text of a range. It may keep a whole chunk in memory, because one decoding is faster than many. */
  text(start: number, end: number): string {
    this.#ascii ??= isAscii(this.bytes) ? this.bytes.toString('latin1') : '';
    return this.#ascii === '' ? this.bytes.toString('utf8', start, end) : this.#ascii.slice(start, end);
  }

  append(piece: Buffer): void {
    const length = this.bytes.length + piece.length;
    if (length > this.#storage.length) {
      this.#storage = Buffer.allocUnsafe(Math.max(length, 2 * this.#storage.length));
      this.bytes.copy(this.#storage);
    }
    piece.copy(this.#storage, this.bytes.length);
    this.#setLength(length);
  }

  /** Drops the bytes before `from` and moves the rest to the front. */
  drop(from: number): void {
    if (from === 0) return;
    this.offset += from;
    this.#storage.copyWithin(0, from, this.bytes.length);
    this.#setLength(this.bytes.length - from);
  }

  #setLength(length: number): void {
    this.#ascii = undefined;
    this.bytes = this.#storage.subarray(0, length);
  }
}
