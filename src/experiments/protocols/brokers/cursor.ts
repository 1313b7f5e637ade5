/** Reads the big-endian fields of a packet in their order. A read past the end throws a `RangeError`. */
export class Cursor {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get left(): number {
    return this.#bytes.length - this.#at;
  }

  take(count: number): Buffer {
    return this.#bytes.subarray(this.#advance(count), this.#at);
  }

  /** Takes up to `count` bytes, since only the start of a long packet is kept. */
  takeUpTo(count: number = Infinity): Buffer {
    return this.take(Math.min(count, this.left));
  }

  text(count: number): string {
    return this.#bytes.toString('utf8', this.#advance(count), this.#at);
  }

  /** An unsigned integer of `size` bytes. An integer of eight bytes is exact only up to 53 bits. */
  unsigned(size: number): number {
    const at = this.#advance(size);
    return size === 8 ? Number(this.#bytes.readBigUInt64BE(at)) : this.#bytes.readUIntBE(at, size);
  }

  signed(size: number): number {
    const at = this.#advance(size);
    return size === 8 ? Number(this.#bytes.readBigInt64BE(at)) : this.#bytes.readIntBE(at, size);
  }

  /**
   * An integer with seven bits in each byte, the lowest first. Ten bytes, or 70 bits, are enough for any 64-bit
   * value.
   */
  varint(): number {
    for (let value = 0, shift = 0; shift < 70; shift += 7) {
      const byte = this.unsigned(1);
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return value;
    }
    throw new RangeError('A number is too long');
  }

  #advance(count: number): number {
    if (!(count >= 0 && count <= this.left)) throw new RangeError('A field does not fit into its packet');
    this.#at += count;
    return this.#at - count;
  }
}

/** Runs `read` until it finishes or the kept bytes end. @returns whether it finished */
export function readAsFarAsKept(read: () => void): boolean {
  try {
    read();
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}
