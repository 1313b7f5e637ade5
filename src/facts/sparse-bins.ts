/**
 * Counts over time of which only the bins that hold something are kept, so that calm costs nothing: a week with a few
 * thousand records is told as finely as a minute. Where more than `maxBins` would be filled, the width doubles. The result
 * depends on the set of times alone; merging works in any order.
 */
export class SparseBins {
  readonly #maxBins: number;
  #widthMs: number;
  /** Number of each filled bin, floor(time / width), and the records in it and all before it. */
  #numbers: number[] = [];
  #totals: number[] = [];
  #isInOrder = true;

  constructor(baseWidthMs: number, maxBins: number) {
    this.#widthMs = baseWidthMs;
    this.#maxBins = maxBins;
  }

  get widthMs(): number {
    this.#settle();
    return this.#widthMs;
  }

  /** Counts `n` records at a time. */
  add(timeMs: number, n = 1): void {
    this.#append(Math.floor(timeMs / this.#widthMs), n);
    // With room to spare, so that records out of order do not have all sorted each time.
    if (this.#numbers.length > this.#maxBins * 1.25) this.#settle();
  }

  merge(other: SparseBins): void {
    while (this.#widthMs < other.widthMs) this.#rebuild(2);
    const numbers = other.#numbers;
    if (this.#numbers.length === 0 && this.#widthMs === other.#widthMs) {
      this.#numbers = numbers.slice();
      this.#totals = other.#totals.slice();
      return;
    }
    for (let i = 0; i < numbers.length; i++)
      this.add((numbers[i] ?? 0) * other.#widthMs, countAt(other.#totals, i));
  }

  /** Records between two times; bins at the edges count in proportion. */
  countBetween(fromMs: number, toMs: number): number {
    this.#settle();
    return toMs > fromMs ? this.#countBefore(toMs) - this.#countBefore(fromMs) : 0;
  }

  /** Records in each of `most` stretches of `step` bins from that of a time on; the empty ones are left out. */
  filledStretches(fromMs: number, step: number, most: number): number[] {
    const first = Math.floor(fromMs / this.widthMs);
    const counts: number[] = [];
    let current = -1;
    for (let i = this.#indexFrom(first); i < this.#numbers.length; i++) {
      const stretch = Math.floor(((this.#numbers[i] ?? 0) - first) / step);
      if (stretch >= most) break;
      counts.push((stretch === current ? (counts.pop() ?? 0) : 0) + countAt(this.#totals, i));
      current = stretch;
    }
    return counts;
  }

  #append(number: number, n: number): void {
    const last = this.#numbers.length - 1;
    const latest = last < 0 ? Number.NEGATIVE_INFINITY : (this.#numbers[last] ?? 0);
    const total = (last < 0 ? 0 : (this.#totals[last] ?? 0)) + n;
    if (number === latest) {
      this.#totals[last] = total;
      return;
    }
    if (number < latest) this.#isInOrder = false;
    this.#numbers.push(number);
    this.#totals.push(total);
  }

  #countBefore(timeMs: number): number {
    const number = Math.floor(timeMs / this.#widthMs);
    const i = this.#indexFrom(number);
    const whole = i === 0 ? 0 : (this.#totals[i - 1] ?? 0);
    if (this.#numbers[i] !== number) return whole;
    return whole + (countAt(this.#totals, i) * (timeMs - number * this.#widthMs)) / this.#widthMs;
  }

  /** Place of the first filled bin whose number is at least that. */
  #indexFrom(number: number): number {
    let low = 0;
    let high = this.#numbers.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#numbers[middle] ?? 0) < number) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #settle(): void {
    if (!this.#isInOrder) this.#rebuild(1);
    while (this.#numbers.length > this.#maxBins) this.#rebuild(2);
  }

  /** Puts the bins in order of time, each `times` as wide. */
  #rebuild(times: number): void {
    const numbers = this.#numbers;
    const totals = this.#totals;
    const order = numbers.map((_, i) => i);
    if (!this.#isInOrder) order.sort((a, b) => (numbers[a] ?? 0) - (numbers[b] ?? 0));
    this.#numbers = [];
    this.#totals = [];
    this.#isInOrder = true;
    this.#widthMs *= times;
    for (const i of order) this.#append(Math.floor((numbers[i] ?? 0) / times), countAt(totals, i));
  }
}

function countAt(totals: readonly number[], i: number): number {
  return (totals[i] ?? 0) - (i === 0 ? 0 : (totals[i - 1] ?? 0));
}
