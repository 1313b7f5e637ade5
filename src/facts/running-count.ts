import type { Spot } from './excerpt.ts';
import { ValueChain } from './value-chain.ts';

/** What a count stood at, and the thing that it had just counted. */
interface Last {
  count: number;
  thing: number;
}

const MAX_KEYS = 512;
/** So many things are counted one by one before the first is not, and after the last. */
const CALM_BEFORE = 20;
const CALM_AFTER = 10;
/** What falls again and again is a stock; a process that begins anew counts anew. */
const MAX_FALLS = 1;

/**
 * A count that goes up by one with each thing it counts (`parcel p-7 taken in, 41 on the shelf`). Where two things in a
 * row leave it at one value, both started from the same: one update is lost. Counts of what differs, and those with a
 * limit, stand still too, but do not go on one by one afterwards.
 */
export class RunningCount extends ValueChain {
  readonly #last = new Map<string | number, Last>();
  #before = 0;
  #after = 0;
  #falls = 0;

  /** `thing`: the hash of what is counted. */
  override add(key: string | number, thing: number, count: number, event: Spot, file: string): void {
    const last = this.#last.get(key);
    if (last === undefined && this.#last.size >= MAX_KEYS) return;
    this.#last.set(key, { count, thing });
    if (last === undefined || thing === last.thing) return;
    if (count === last.count + 1) {
      this.unbroken++;
      if (this.clashes === 0) this.#before++;
      this.#after++;
    } else if (count < last.count) this.#falls++;
    else if (count === last.count) {
      this.note(event, file);
      this.#after = 0;
    }
  }

  override merge(other: ValueChain): void {
    // Which part of a log came first is not known: each must be sure of its own clashes.
    const areSure = [this, other].every((part) => part.clashes === 0 || part.isSure());
    super.merge(other);
    if (!areSure) this.#falls = Number.POSITIVE_INFINITY;
    this.#before = Math.max(this.#before, CALM_BEFORE);
    this.#after = Math.max(this.#after, CALM_AFTER);
  }

  override isSure(): boolean {
    return this.#before >= CALM_BEFORE && this.#after >= CALM_AFTER && this.#falls <= MAX_FALLS;
  }
}
