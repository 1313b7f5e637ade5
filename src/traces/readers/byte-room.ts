import { lastTokenBefore, NEWLINE } from './json-scan.ts';

/** Zero bytes after the data keep a short lookahead within bounds. */
const PADDING = 16;

/** Joins input chunks in a reusable buffer. */
export class ByteRoom {
  #room: Buffer = Buffer.alloc(PADDING);
  bytes: Buffer = this.#room.subarray(0, 0);
  /** `bytes` followed by the padding. */
  padded: Buffer = this.#room;
  /** The last dropped byte, and the last dropped byte that was not white space. */
  #lastByte = NEWLINE;
  #lastToken = 0;

  /** Whether the byte at this index is the first of its line. */
  startsLine(at: number): boolean {
    return (at > 0 ? this.bytes[at - 1] : this.#lastByte) === NEWLINE;
  }

  /** The nearest byte before this index that is not white space, even if it was dropped; 0 if there is none. */
  tokenBefore(at: number): number {
    return lastTokenBefore(this.bytes, at) ?? this.#lastToken;
  }

  append(piece: Buffer): void {
    const length = this.bytes.length + piece.length;
    if (length + PADDING > this.#room.length) {
      const larger = Buffer.allocUnsafe(Math.max(length + PADDING, 2 * this.#room.length));
      this.bytes.copy(larger);
      this.#room = larger;
    }
    piece.copy(this.#room, this.bytes.length);
    this.#hold(length);
  }

  /** Drops the bytes before `from` and moves the rest to the front. */
  drop(from: number): void {
    this.#lastByte = this.bytes[from - 1] ?? this.#lastByte;
    this.#lastToken = this.tokenBefore(from);
    this.#room.copyWithin(0, from, this.bytes.length);
    this.#hold(this.bytes.length - from);
  }

  #hold(length: number): void {
    this.bytes = this.#room.subarray(0, length);
    this.padded = this.#room.subarray(0, length + PADDING).fill(0, length);
  }
}
