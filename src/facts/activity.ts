import type { Level } from '../logs/event.ts';
import { quantile } from '../statistics/quantile.ts';
import { isPlausibleTime } from './time-bins.ts';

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
    this.#normalize();
    return this.#widthMs;
  }

  /** Counts `n` records at a time. */
  add(timeMs: number, n = 1): void {
    this.#append(Math.floor(timeMs / this.#widthMs), n);
    // With room to spare, so that records out of order do not have all sorted each time.
    if (this.#numbers.length > this.#maxBins * 1.25) this.#normalize();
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
    this.#normalize();
    return toMs > fromMs ? this.#countBefore(toMs) - this.#countBefore(fromMs) : 0;
  }

  /** Records in each of `most` stretches of `step` bins from that of a time on; the empty ones are left out. */
  nonEmptyWindows(fromMs: number, step: number, maxWindows: number): number[] {
    const first = Math.floor(fromMs / this.widthMs);
    const counts: number[] = [];
    let current = -1;
    for (let i = this.#indexFrom(first); i < this.#numbers.length; i++) {
      const window = Math.floor(((this.#numbers[i] ?? 0) - first) / step);
      if (window >= maxWindows) break;
      counts.push((window === current ? (counts.pop() ?? 0) : 0) + countAt(this.#totals, i));
      current = window;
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
    const before = i === 0 ? 0 : (this.#totals[i - 1] ?? 0);
    if (this.#numbers[i] !== number) return before;
    return before + (countAt(this.#totals, i) * (timeMs - number * this.#widthMs)) / this.#widthMs;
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

  #normalize(): void {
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

const BIN_MS = 250;
/** A stream that writes without a break for a day is still told to the second. */
const MAX_BINS = 100_000;
const MAX_PROBLEM_BINS = 4_096;

/** Of logs with fewer records that bear a time, it is unknown when they were written. */
const MIN_TIMED_SHARE = 1 / 2;
/** A server may write its requests without times between records that have them. */
const MANY_TIMED = 50;
const MIN_TIMED_SHARE_OF_MANY = 0.2;

/** Records of one stream over time: how many, how many warnings and errors, in bounded memory. */
export class Activity {
  readonly #bins = new SparseBins(BIN_MS, MAX_BINS);
  readonly #problems = new SparseBins(BIN_MS, MAX_PROBLEM_BINS);
  /** Time of the first and last record in the order of time; undefined before the first. */
  firstMs: number | undefined;
  lastMs: number | undefined;
  total = 0;
  /** Records with a time. */
  timed = 0;
  /** Records that tell no level. */
  withoutLevel = 0;
  warnings = 0;
  errors = 0;

  /** Whether its records mostly bear times, or many do; of the silence between a few that do nothing follows. */
  get hasTimestamps(): boolean {
    return this.timed >= this.total * (this.timed >= MANY_TIMED ? MIN_TIMED_SHARE_OF_MANY : MIN_TIMED_SHARE);
  }

  /** Width of a bin, ms; answers about times are exact to one bin. */
  get binMs(): number {
    return this.#bins.widthMs;
  }

  /** Counts a record; one without a plausible time counts in the totals alone. */
  add(timeMs: number | undefined, level: Level | undefined): void {
    this.total++;
    const isError = level === 'error' || level === 'fatal';
    if (isError) this.errors++;
    else if (level === 'warn') this.warnings++;
    else if (level === undefined) this.withoutLevel++;
    if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
    this.timed++;
    if (this.firstMs === undefined || timeMs < this.firstMs) this.firstMs = timeMs;
    if (this.lastMs === undefined || timeMs > this.lastMs) this.lastMs = timeMs;
    this.#bins.add(timeMs);
    if (isError || level === 'warn') this.#problems.add(timeMs);
  }

  merge(other: Activity): void {
    this.total += other.total;
    this.timed += other.timed;
    this.withoutLevel += other.withoutLevel;
    this.warnings += other.warnings;
    this.errors += other.errors;
    if (other.firstMs !== undefined) this.firstMs = Math.min(this.firstMs ?? other.firstMs, other.firstMs);
    if (other.lastMs !== undefined) this.lastMs = Math.max(this.lastMs ?? other.lastMs, other.lastMs);
    this.#bins.merge(other.#bins);
    this.#problems.merge(other.#problems);
  }

  /** Records between two times; bins at the edges count in proportion. */
  countBetween(fromMs: number, toMs: number): number {
    return this.#bins.countBetween(fromMs, toMs);
  }

  /** Warnings and errors between two times, likewise. */
  problemsBetween(fromMs: number, toMs: number): number {
    return this.#problems.countBetween(fromMs, toMs);
  }

  /** How many of the stretches of `stretchMs` between two times hold a record, and how many stretches there are. */
  activeWindows(fromMs: number, toMs: number, windowMs: number): { busy: number; all: number } {
    const step = Math.max(1, Math.ceil(windowMs / this.binMs));
    const all = Math.max(0, Math.floor(this.#binsBetween(fromMs, toMs) / step));
    return { busy: this.#bins.nonEmptyWindows(fromMs, step, all).length, all };
  }

  /** Usual records per second: the median over stretches long enough that most of them hold a record. */
  usualPerSecond(): number {
    const { firstMs, lastMs } = this;
    if (firstMs === undefined || lastMs === undefined) return 0;
    const length = this.#binsBetween(firstMs, lastMs) + 1;
    for (let step = 1; step <= length; step *= 2) {
      const all = Math.ceil(length / step);
      const filled = this.#bins.nonEmptyWindows(firstMs, step, all);
      const middle = Math.floor(all / 2) - (all - filled.length);
      if (middle >= 0) return (quantile(filled, (middle + 0.5) / filled.length) * 1000) / (step * this.binMs);
    }
    return 0;
  }

  #binsBetween(fromMs: number, toMs: number): number {
    return Math.floor(toMs / this.binMs) - Math.floor(fromMs / this.binMs);
  }
}
