/**
 * Reads the packets of MySQL's protocol, and the fields in them. A packet has a length of three bytes, a sequence
 * number and its content, of which only the start is kept.
 */

import { MAX_MESSAGE_BYTES } from '../dissector.ts';
import type { Input, Parser } from '../input.ts';
import { LenientCursor } from '../lenient-cursor.ts';

/** A packet of this length goes on in the next one. */
const FULL_LENGTH = 0xff_ff_ff;
const MAX_INTEGER_BYTES = 6;
/** The first bytes of a length-encoded integer that say how many bytes follow. */
const INTEGER_SIZES: Readonly<Record<number, number>> = { 252: 2, 253: 3, 254: 8 };

/** The first byte of a server's packet. */
export const MARK = { ok: 0, moreData: 1, localFile: 0xfb, end: 0xfe, error: 0xff } as const;

/** The start of a packet's content. */
export class Packet extends LenientCursor {
  /** The size of the whole content, of which `bytes` may be only the start. */
  readonly length: number;
  readonly sequence: number;

  constructor(bytes: Buffer, length: number = bytes.length, sequence: number = 0) {
    super(bytes);
    this.length = length;
    this.sequence = sequence;
  }

  /** The next byte, which stays unread. */
  get mark(): number | undefined {
    return this.bytes[this.at];
  }

  /** Whether the packet ends a list of rows or columns. A row that begins with the same byte has the full length. */
  get isEnd(): boolean {
    return this.bytes[0] === MARK.end && this.length < FULL_LENGTH;
  }

  integer(size: number): number {
    const from = this.at;
    this.at = Math.min(from + size, this.bytes.length);
    return this.at - from < size ? 0 : this.bytes.readUIntLE(from, Math.min(size, MAX_INTEGER_BYTES));
  }

  /** A length-encoded integer, exactly. */
  bigCount(): bigint {
    if (this.mark !== MARK.end) return BigInt(this.count());
    const bytes = this.take(9);
    return bytes.length < 9 ? 0n : bytes.readBigUInt64LE(1);
  }

  /** A length-encoded integer. */
  count(): number {
    const first = this.integer(1);
    const size = INTEGER_SIZES[first];
    return size ? this.integer(size) : first;
  }

  /** A length-encoded string. */
  string(): Buffer {
    return this.take(this.count());
  }
}

/** The packets of one side. Each is valid until the next is read. */
export class Packets {
  readonly input: Input;
  private isContinued = false;

  constructor(input: Input) {
    this.input = input;
  }

  /** Waits for the first byte of the next message. */
  *next(): Parser {
    if (this.isContinued) yield* this.skipContinuation();
    yield* this.input.next();
  }

  *read(): Parser<Packet> {
    if (this.isContinued) yield* this.skipContinuation();
    const header = (yield* this.input.bytes(4)).readUInt32LE();
    const length = header & FULL_LENGTH;
    this.isContinued = length === FULL_LENGTH;
    const bytes = yield* this.input.bytes(length, Math.min(length, MAX_MESSAGE_BYTES));
    return new Packet(bytes, length, header >>> 24);
  }

  private *skipContinuation(): Parser {
    while (this.isContinued) {
      const length = (yield* this.input.bytes(4)).readUIntLE(0, 3);
      this.isContinued = length === FULL_LENGTH;
      yield* this.input.bytes(length, 0);
    }
  }
}
