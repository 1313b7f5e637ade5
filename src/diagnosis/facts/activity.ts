import { countBelow } from '../../common/binary-search.ts';

import type { Level } from '../../logs/event.ts';
import { type Omitted, spread } from './omitted.ts';
import { isPlausibleTime } from './time-bins.ts';

/**
 * A histogram over time that stores only non-empty bins, so a week with a few thousand records has the same
 * resolution as a minute. The bin width doubles when more than `maxBins` would be filled. The result depends only
 * on the set of times, so histograms merge in any order.
 */
export class SparseBins {
  readonly #maxBins: number;
  #widthMs: number;
  /** For each non-empty bin: its number, floor(time / width), and the cumulative count up to and including it. */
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
    // The slack avoids a full sort for every out-of-order record.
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

  /** The number of records between two times. Bins at the edges count in proportion. */
  countBetween(fromMs: number, toMs: number): number {
    this.#normalize();
    return toMs > fromMs ? this.#countBefore(toMs) - this.#countBefore(fromMs) : 0;
  }

  /**
   * The counts of up to `maxWindows` windows of `step` bins, starting at the bin of `fromMs`. Empty windows are
   * omitted.
   */
  nonEmptyWindows(fromMs: number, step: number, maxWindows: number): number[] {
    const first = Math.floor(fromMs / this.widthMs);
    const counts: number[] = [];
    let current = -1;
    for (let i = countBelow(this.#numbers, first); i < this.#numbers.length; i++) {
      const window = Math.floor(((this.#numbers[i] ?? 0) - first) / step);
      if (window >= maxWindows) break;
      counts.push((window === current ? (counts.pop() ?? 0) : 0) + countAt(this.#totals, i));
      current = window;
    }
    return counts;
  }

  /** The start of each non-empty bin that begins between two times. */
  timesBetween(fromMs: number, toMs: number): number[] {
    const { widthMs } = this;
    const [first, end] = [fromMs, toMs].map((ms) => countBelow(this.#numbers, ms / widthMs));
    return this.#numbers.slice(first, end).map((number) => number * widthMs);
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
    const i = countBelow(this.#numbers, number);
    const before = i === 0 ? 0 : (this.#totals[i - 1] ?? 0);
    if (this.#numbers[i] !== number) return before;
    return before + (countAt(this.#totals, i) * (timeMs - number * this.#widthMs)) / this.#widthMs;
  }

  #normalize(): void {
    if (!this.#isInOrder) this.#rebuild(1);
    while (this.#numbers.length > this.#maxBins) this.#rebuild(2);
  }

  /** Sorts the bins by time and makes them `times` as wide. */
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
/** Enough for one-second resolution on a stream that writes continuously for a day. */
const MAX_BINS = 100_000;
const MAX_PROBLEM_BINS = 4_096;
const MAX_OMITTED_PARTS = 256;

/** The share of records that need a timestamp for the log's timing to be trusted. */
const MIN_TIMED_SHARE = 1 / 2;
/** With this many timestamps a lower share is enough: a server may mix untimed request lines with timed records. */
const MANY_TIMED = 50;
const MIN_TIMED_SHARE_OF_MANY = 0.2;

/** Counts the records, warnings and errors of one stream over time, in bounded memory. */
export class Activity {
  readonly #bins = new SparseBins(BIN_MS, MAX_BINS);
  readonly #problems = new SparseBins(BIN_MS, MAX_PROBLEM_BINS);
  /** The earliest and latest timestamps. */
  firstMs: number | undefined;
  lastMs: number | undefined;
  /** The log was not read to its end, so `lastMs` says nothing about the process. */
  isCut = false;
  total = 0;
  /** Records with a plausible timestamp. */
  timed = 0;
  withoutLevel = 0;
  warnings = 0;
  errors = 0;

  /** Whether enough records have timestamps for the gaps between them to be meaningful. */
  get hasTimestamps(): boolean {
    return this.timed >= this.total * (this.timed >= MANY_TIMED ? MIN_TIMED_SHARE_OF_MANY : MIN_TIMED_SHARE);
  }

  /** The resolution of all queries by time. */
  get binMs(): number {
    return this.#bins.widthMs;
  }

  /** Counts a record. Without a plausible timestamp it only adds to the totals. */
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

  /** Counts omitted records, of which some are warnings and errors. */
  addOmitted(omitted: Omitted, warnings: number, errors: number): void {
    this.total += omitted.count;
    this.timed += omitted.count;
    this.warnings += warnings;
    this.errors += errors;
    this.firstMs = Math.min(this.firstMs ?? omitted.fromMs, omitted.fromMs);
    this.lastMs = Math.max(this.lastMs ?? omitted.toMs, omitted.toMs);
    spread(omitted, BIN_MS, MAX_OMITTED_PARTS, (timeMs, n) => this.#bins.add(timeMs, n));
    const problems = { ...omitted, count: warnings + errors };
    spread(problems, BIN_MS, MAX_OMITTED_PARTS, (timeMs, n) => this.#problems.add(timeMs, n));
  }

  merge(other: Activity): void {
    this.isCut ||= other.isCut;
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

  /** The number of records between two times. Bins at the edges count in proportion. */
  countBetween(fromMs: number, toMs: number): number {
    return this.#bins.countBetween(fromMs, toMs);
  }

  /** The same for warnings and errors. */
  problemsBetween(fromMs: number, toMs: number): number {
    return this.#problems.countBetween(fromMs, toMs);
  }

  /** Splits a time range into windows of `windowMs`, and counts those with a record (`busy`) and all of them. */
  activeWindows(fromMs: number, toMs: number, windowMs: number): { busy: number; all: number } {
    const step = Math.max(1, Math.ceil(windowMs / this.binMs));
    const all = Math.max(0, Math.floor(this.#binsBetween(fromMs, toMs) / step));
    return { busy: this.#bins.nonEmptyWindows(fromMs, step, all).length, all };
  }

  /** The times of the bins with records between two times. */
  timesBetween(fromMs: number, toMs: number): number[] {
    return this.#bins.timesBetween(fromMs, toMs);
  }

  #binsBetween(fromMs: number, toMs: number): number {
    return Math.floor(toMs / this.binMs) - Math.floor(fromMs / this.binMs);
  }
}
