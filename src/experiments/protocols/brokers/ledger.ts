/**
 * A map with a limit on its memory, in which a broker's connection remembers things by id, such as requests whose
 * replies may come in any order. The weight of an entry is an estimate of its bytes.
 */

const MAX_WEIGHT = 4 * 1024 * 1024;
const WEIGHT_OF_ENTRY = 256;

/** About how many bytes the ledgers of one connection may still take. */
export class Allowance {
  left: number = MAX_WEIGHT;
}

/** A map that takes no further entries while its allowance is used up. */
export class Ledger<Key, Value> {
  readonly #allowance: Allowance;
  readonly #entries = new Map<Key, { value: Value; weight: number }>();

  constructor(allowance: Allowance) {
    this.#allowance = allowance;
  }

  get hasRoom(): boolean {
    return this.#allowance.left > 0;
  }

  /** @param text the text that the value keeps in memory, whose length counts toward the weight */
  set(key: Key, value: Value, text: string): void {
    this.take(key);
    if (!this.hasRoom) return;
    const weight = WEIGHT_OF_ENTRY + text.length;
    this.#allowance.left -= weight;
    this.#entries.set(key, { value, weight });
  }

  get(key: Key): Value | undefined {
    return this.#entries.get(key)?.value;
  }

  take(key: Key): Value | undefined {
    const entry = this.#entries.get(key);
    this.#entries.delete(key);
    this.#allowance.left += entry?.weight ?? 0;
    return entry?.value;
  }

  /** Removes and returns the oldest entries for as long as they pass a test. Without a test, all entries. */
  takeWhile(passes: (key: Key, value: Value, taken: number) => boolean = () => true): Value[] {
    const values: Value[] = [];
    for (const [key, { value }] of this.#entries) {
      if (!passes(key, value, values.length)) break;
      this.take(key);
      values.push(value);
    }
    return values;
  }
}
