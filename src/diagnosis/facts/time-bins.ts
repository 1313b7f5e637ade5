/** Times outside 1990 to 2100 come from clocks that were never set. They would make the bins uselessly wide. */
const EARLIEST_MS = Date.UTC(1990, 0);
const LATEST_MS = Date.UTC(2100, 0);

/** Whether a timestamp can be placed on the timeline. */
export function isPlausibleTime(timeMs: number): boolean {
  return timeMs >= EARLIEST_MS && timeMs <= LATEST_MS;
}

/**
 * A histogram over time with a bounded number of bins. Bins start at multiples of their width, and the width
 * doubles until the range fits. The result depends only on the set of times, so histograms merge in any order.
 */
export class TimeBins {
  widthMs: number;
  readonly #maxBins: number;
  /** Absolute number of the first bin: floor(time / width). */
  #first = 0;
  #length = 0;
  #counts: Uint32Array;

  constructor(baseWidthMs: number, maxBins: number) {
    this.widthMs = baseWidthMs;
    this.#maxBins = maxBins;
    this.#counts = new Uint32Array(8);
  }

  /** Number of bins between the first and the last record. */
  get length(): number {
    return this.#length;
  }

  /** Time at which bin `index` (from 0) starts. */
  startOf(index: number): number {
    return (this.#first + index) * this.widthMs;
  }

  /** The index of the bin for a time. It may lie outside 0..length. */
  indexOf(timeMs: number): number {
    return Math.floor(timeMs / this.widthMs) - this.#first;
  }

  count(index: number): number {
    return index < 0 || index >= this.#length ? 0 : (this.#counts[index] ?? 0);
  }

  /** Counts `n` records at a time; returns the new count of its bin. */
  add(timeMs: number, n = 1): number {
    let index = Math.floor(timeMs / this.widthMs) - this.#first;
    if (index < 0 || index >= this.#length) index = this.#reach(timeMs);
    const count = (this.#counts[index] ?? 0) + n;
    this.#counts[index] = count;
    return count;
  }

  merge(other: TimeBins): void {
    if (other.#length === 0) return;
    while (this.widthMs < other.widthMs) this.#double();
    for (let i = 0; i < other.#length; i++) {
      const n = other.count(i);
      if (n > 0) this.add(other.startOf(i), n);
    }
  }

  /** Extends the range to include a time and returns the index of its bin. */
  #reach(timeMs: number): number {
    if (this.#length === 0) {
      this.#first = Math.floor(timeMs / this.widthMs);
      this.#length = 1;
      return 0;
    }
    for (;;) {
      const bin = Math.floor(timeMs / this.widthMs);
      const first = Math.min(bin, this.#first);
      const length = Math.max(bin + 1, this.#first + this.#length) - first;
      if (length <= this.#maxBins) {
        this.#resize(first, length);
        return bin - first;
      }
      this.#double();
    }
  }

  #resize(first: number, length: number): void {
    const shift = this.#first - first;
    const used = this.#length;
    if (length > this.#counts.length) {
      const capacity = Math.min(this.#maxBins, length * 4);
      const counts = new Uint32Array(capacity);
      counts.set(this.#counts.subarray(0, used), shift);
      this.#counts = counts;
    } else if (shift > 0) {
      this.#counts.copyWithin(shift, 0, used);
      this.#counts.fill(0, 0, shift);
    }
    this.#first = first;
    this.#length = length;
  }

  /** Doubles the width in place. This is safe because no bin moves to a higher index. */
  #double(): void {
    const first = Math.floor(this.#first / 2);
    const length = this.#length === 0 ? 0 : Math.floor((this.#first + this.#length - 1) / 2) - first + 1;
    const counts = this.#counts;
    const odd = this.#first - 2 * first;
    for (let i = 0; i < this.#length; i++) {
      const to = (i + odd) >> 1;
      const opens = i === 0 || ((i + odd) & 1) === 0;
      counts[to] = (opens ? 0 : (counts[to] ?? 0)) + (counts[i] ?? 0);
    }
    counts.fill(0, length, this.#length);
    this.#first = first;
    this.#length = length;
    this.widthMs *= 2;
  }
}

/** A longer pause starts a new spell. */
const MAX_PAUSE_MS = 15_000;

/** Splits items into spells at pauses of more than 15 s. Spells and their items are in time order. */
export function groupSpells<T>(items: readonly T[], timeOf: (item: T) => number): T[][] {
  const sorted = [...items].sort((a, b) => timeOf(a) - timeOf(b));
  const groups: T[][] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  for (const item of sorted) {
    const timeMs = timeOf(item);
    const group = groups.at(-1);
    if (group === undefined || timeMs - lastMs > MAX_PAUSE_MS) groups.push([item]);
    else group.push(item);
    lastMs = timeMs;
  }
  return groups;
}
