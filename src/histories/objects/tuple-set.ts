/** A hash set of fixed-width integer tuples that gives each an id. Flat arrays keep millions of them cheap. */
export class TupleSet {
  readonly #width: number;
  #tuples: Int32Array;
  /** Tuple id plus one; 0 is empty. The length is a power of two, and the table is at most half full. */
  #slots = new Int32Array(1024);
  size = 0;

  constructor(width: number) {
    this.#width = width;
    this.#tuples = new Int32Array(width * 512);
  }

  get bytes(): number {
    return this.#tuples.byteLength + this.#slots.byteLength;
  }

  /** Adds the tuple at `from` in `source` and returns its id. Ids are assigned in insertion order. */
  add(source: Int32Array, from: number): number {
    const width = this.#width;
    const mask = this.#slots.length - 1;
    let slot = hash(source, from, width) & mask;
    for (let place = this.#slots[slot] ?? 0; place > 0; place = this.#slots[slot] ?? 0) {
      if (this.#holds(place - 1, source, from)) return place - 1;
      slot = (slot + 1) & mask;
    }
    if ((this.size + 1) * width > this.#tuples.length) this.#tuples = grown(this.#tuples);
    for (let i = 0; i < width; i++) this.#tuples[this.size * width + i] = source[from + i] ?? 0;
    this.size += 1;
    this.#slots[slot] = this.size;
    if (this.size * 2 > this.#slots.length) this.#rehash();
    return this.size - 1;
  }

  #holds(index: number, source: Int32Array, from: number): boolean {
    const at = index * this.#width;
    for (let i = 0; i < this.#width; i++) if (this.#tuples[at + i] !== source[from + i]) return false;
    return true;
  }

  #rehash(): void {
    this.#slots = new Int32Array(this.#slots.length * 2);
    const mask = this.#slots.length - 1;
    for (let index = 0; index < this.size; index++) {
      let slot = hash(this.#tuples, index * this.#width, this.#width) & mask;
      while (this.#slots[slot] !== 0) slot = (slot + 1) & mask;
      this.#slots[slot] = index + 1;
    }
  }
}

/** A copy with twice the capacity. */
export function grown(numbers: Int32Array): Int32Array {
  const larger = new Int32Array(numbers.length * 2);
  larger.set(numbers);
  return larger;
}

/** Multiply and shift, as in MurmurHash3. */
function hash(source: Int32Array, from: number, width: number): number {
  let sum = 0x9747b28c;
  for (let i = 0; i < width; i++) {
    const part = Math.imul(source[from + i] ?? 0, 0xcc9e2d51);
    sum = Math.imul(sum ^ ((part << 15) | (part >>> 17)), 0x85ebca6b);
    sum ^= sum >>> 13;
  }
  return sum ^ (sum >>> 16);
}
