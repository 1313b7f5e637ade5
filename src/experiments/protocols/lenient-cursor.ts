/** Reads the fields of a packet in their order. Past the end of one that was cut short, they are empty or 0. */
export class LenientCursor {
  readonly bytes: Buffer;
  protected at = 0;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  get isRead(): boolean {
    return this.at >= this.bytes.length;
  }

  take(count: number = Infinity): Buffer {
    const from = this.at;
    this.at = Math.min(from + count, this.bytes.length);
    return this.bytes.subarray(from, this.at);
  }

  /** A string that ends with a zero. */
  terminated(): Buffer {
    const end = this.bytes.indexOf(0, this.at);
    const text = this.take(end < 0 ? Infinity : end - this.at);
    if (end >= 0) this.at++;
    return text;
  }
}
