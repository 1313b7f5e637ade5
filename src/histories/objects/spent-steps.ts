import type { Schedule } from './schedule.ts';

/**
 * Tracks how many indeterminate steps of each action have taken effect. Equal steps are used in invocation order,
 * so a count identifies them. Each vector of counts is interned as an id.
 */
export class SpentSteps {
  readonly #endless: Schedule['endless'];
  readonly #counts: number[][];
  readonly #ids = new Map<string, number>();
  readonly #more: number[][] = [[]];

  constructor(endless: Schedule['endless']) {
    this.#endless = endless;
    this.#counts = [endless.map(() => 0)];
    this.#ids.set(String(this.#counts[0]), 0);
  }

  get bytes(): number {
    return this.#counts.length * (this.#endless.length * 24 + 120);
  }

  /** Whether an unused step of the action at `index` was invoked before `time`. */
  has(spent: number, index: number, time: number): boolean {
    const call = this.#endless[index]?.calls[this.#counts[spent]?.[index] ?? 0];
    return call !== undefined && call < time;
  }

  /**
   * Whether no count of `few` exceeds that of `many`. Then anything possible after `many` is possible after `few`.
   */
  isWithin(few: number, many: number): boolean {
    if (few === many) return true;
    const more = this.#counts[many] ?? [];
    const less = this.#counts[few] ?? [];
    for (let i = 0; i < less.length; i++) if ((less[i] ?? 0) > (more[i] ?? 0)) return false;
    return true;
  }

  /** The id of the counts after one more step of the action at `index`. */
  spend(spent: number, index: number): number {
    const known = this.#more[spent]?.[index];
    if (known !== undefined) return known;
    const counts = [...(this.#counts[spent] ?? [])];
    counts[index] = (counts[index] ?? 0) + 1;
    const name = String(counts);
    let id = this.#ids.get(name);
    if (id === undefined) {
      id = this.#counts.push(counts) - 1;
      this.#ids.set(name, id);
      this.#more.push([]);
    }
    const row = this.#more[spent];
    if (row !== undefined) row[index] = id;
    return id;
  }
}
