/**
 * The 64-bit keys by which forms, streams and repeats are looked up without building strings. These lookups happen for
 * every line of a log.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`. A
 * stream is the records of one file that name the same writer.
 */

import { extendHash, GOLDEN_RATIO } from '#common/hash';

const double = new Float64Array(1);
const halves = new Int32Array(double.buffer);

/** A hash of a sequence of numbers and texts, in two 32-bit halves. It is reused, so that hashing allocates nothing. */
export class Hash {
  low = 0;
  high = 0;

  start(low: number, high: number = 0): this {
    this.low = low | 0;
    this.high = high | 0;
    return this;
  }

  /** The low half is FNV-1a. The rotation in the other lets high bits affect low ones. */
  addInt(value: number): this {
    const { high } = this;
    this.low = extendHash(this.low, value);
    this.high = Math.imul((((high << 13) | (high >>> 19)) + value + 1) | 0, GOLDEN_RATIO);
    return this;
  }

  addNumber(value: number): this {
    const { high } = this;
    double[0] = value;
    const first = halves[0] ?? 0;
    const second = halves[1] ?? 0;
    this.low = extendHash(extendHash(this.low, first), second ^ (second >>> 16));
    this.high = Math.imul(
      (((high << 13) | (high >>> 19)) + Math.imul(first, 31) + second + 1) | 0,
      GOLDEN_RATIO,
    );
    return this;
  }

  /** The hash as one number of 52 bits. */
  get value(): number {
    return (this.high & 0xfffff) * 0x1_0000_0000 + (this.low >>> 0);
  }

  addText(text: string): this {
    for (let i = 0; i < text.length; i++) this.addInt(text.charCodeAt(i));
    return this.addInt(text.length);
  }
}

/** The integers in one cell of the map: the two halves of a key, and the position of its value. */
const CELL = 3;
const FIRST_CELLS = 64;

/** A map with a `Hash` as its key, by open addressing. It is several times as fast as a `Map` with such keys. */
export class HashMap<Value> {
  /** For each cell the two halves of a key, and the position of its value from 1. */
  #cells = new Int32Array(CELL * FIRST_CELLS);
  #mask = FIRST_CELLS - 1;
  readonly #values: Value[] = [];

  get size(): number {
    return this.#values.length;
  }

  /** In the order in which they were added. */
  get values(): readonly Value[] {
    return this.#values;
  }

  get({ low, high }: Hash): Value | undefined {
    const position = this.#cells[this.#find(low, high) + 2] ?? 0;
    return position === 0 ? undefined : this.#values[position - 1];
  }

  /** Adds a key that is not in the map, and returns the value. */
  add({ low, high }: Hash, value: Value): Value {
    this.#put(low, high, this.#values.push(value));
    // At most half of the cells are used, which keeps the searches short.
    if (this.#values.length * 2 > this.#mask) this.#grow();
    return value;
  }

  #find(low: number, high: number): number {
    const cells = this.#cells;
    const mixed = Math.imul(low ^ (low >>> 15) ^ high, GOLDEN_RATIO);
    for (let cell = mixed ^ (mixed >>> 16); ; cell++) {
      const at = (cell & this.#mask) * CELL;
      if (cells[at + 2] === 0 || (cells[at] === low && cells[at + 1] === high)) return at;
    }
  }

  #put(low: number, high: number, position: number): void {
    const at = this.#find(low, high);
    this.#cells[at] = low;
    this.#cells[at + 1] = high;
    this.#cells[at + 2] = position;
  }

  #grow(): void {
    const old = this.#cells;
    this.#cells = new Int32Array(old.length * 2);
    this.#mask = this.#mask * 2 + 1;
    for (let at = 0; at < old.length; at += CELL)
      if (old[at + 2] !== 0) this.#put(old[at] ?? 0, old[at + 1] ?? 0, old[at + 2] ?? 0);
  }
}
