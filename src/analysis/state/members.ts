/** A map from names to values that is faster than `Map` for the large objects and tables of a snapshot. */

/** The seed of the hash is random, so that no file can be written to make its names collide. */
const SEED = Math.floor(Math.random() * 2 ** 32) | 0;

/**
 * Values by name, in the order of insertion. The hashes are in one typed array, and names that are asked for in order
 * are found without hashing. With a `Map`, comparing tables of half a million rows takes 1.5 times as long.
 */
export class OrderedMembers<Value> {
  readonly names: string[] = [];
  /** By the position of the name; undefined after `delete`. */
  readonly values: (Value | undefined)[] = [];
  size = 0;
  /** Open addressing. Each slot is a hash and a position plus one. */
  #slots = new Int32Array(16);
  #next = 0;

  constructor(entries: Iterable<readonly [string, Value]> = []) {
    for (const [name, value] of entries) this.set(name, value);
  }

  get(name: string): Value | undefined {
    if (this.names[this.#next] === name) return this.values[this.#next++];
    const position = this.#slots[this.#slotOf(name, hashOf(name)) + 1] ?? 0;
    if (position === 0) return undefined;
    this.#next = position;
    return this.values[position - 1];
  }

  /** @returns whether the name is new */
  set(name: string, value: Value): boolean {
    const hash = hashOf(name);
    const slot = this.#slotOf(name, hash);
    const position = this.#slots[slot + 1] ?? 0;
    const isNew = position === 0 || this.values[position - 1] === undefined;
    if (isNew) this.size++;
    if (position > 0) this.values[position - 1] = value;
    else {
      this.names.push(name);
      this.#slots[slot] = hash;
      this.#slots[slot + 1] = this.values.push(value);
      if (this.names.length * 4 > this.#slots.length) this.#grow();
    }
    return isNew;
  }

  deleteAt(position: number): void {
    if (this.values[position] !== undefined) this.size--;
    this.values[position] = undefined;
  }

  forEach(visit: (value: Value, name: string, position: number) => void): void {
    for (let i = 0; i < this.names.length; i++) {
      const value = this.values[i];
      if (value !== undefined) visit(value, this.names[i] ?? '', i);
    }
  }

  *keys(): Generator<string> {
    for (const [i, name] of this.names.entries()) if (this.values[i] !== undefined) yield name;
  }

  /** The slot of a name, or the free one where it belongs. */
  #slotOf(name: string, hash: number): number {
    const slots = this.#slots;
    const mask = slots.length - 2;
    for (let slot = hash & mask; ; slot = (slot + 2) & mask) {
      const position = slots[slot + 1] ?? 0;
      if (position === 0 || (slots[slot] === hash && this.names[position - 1] === name)) return slot;
    }
  }

  #grow(): void {
    const old = this.#slots;
    const slots = new Int32Array(old.length * 2);
    const mask = slots.length - 2;
    for (let from = 0; from < old.length; from += 2) {
      if (old[from + 1] === 0) continue;
      const hash = old[from] ?? 0;
      let slot = hash & mask;
      while (slots[slot + 1] !== 0) slot = (slot + 2) & mask;
      slots[slot] = hash;
      slots[slot + 1] = old[from + 1] ?? 0;
    }
    this.#slots = slots;
  }
}

function hashOf(name: string): number {
  let hash = SEED;
  for (let i = 0; i < name.length; i++) {
    hash = Math.imul(hash ^ name.charCodeAt(i), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}
