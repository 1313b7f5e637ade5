import type { Level } from '../logs/event.ts';
import { quantile } from '../statistics/quantile.ts';
import { SparseBins } from './sparse-bins.ts';
import { isPlausibleTime } from './time-bins.ts';

const BIN_MS = 250;
/** A stream that writes without a break for a day is still told to the second. */
const MAX_BINS = 100_000;
const MAX_PROBLEM_BINS = 4_096;

/** Of logs with fewer records that bear a time, it is unknown when they were written. */
const LEAST_TIMED = 1 / 2;
/** A server may write its requests without times between records that have them. */
const MANY_TIMED = 50;
const LEAST_OF_MANY = 0.2;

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
  levelless = 0;
  warnings = 0;
  errors = 0;

  /** Whether its records mostly bear times, or many do; of the silence between a few that do nothing follows. */
  get tellsTimes(): boolean {
    return this.timed >= this.total * (this.timed >= MANY_TIMED ? LEAST_OF_MANY : LEAST_TIMED);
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
    else if (level === undefined) this.levelless++;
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
    this.levelless += other.levelless;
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
  busyStretches(fromMs: number, toMs: number, stretchMs: number): { busy: number; all: number } {
    const step = Math.max(1, Math.ceil(stretchMs / this.binMs));
    const all = Math.max(0, Math.floor(this.#binsBetween(fromMs, toMs) / step));
    return { busy: this.#bins.filledStretches(fromMs, step, all).length, all };
  }

  /** Usual records per second: the median over stretches long enough that most of them hold a record. */
  usualPerSecond(): number {
    const { firstMs, lastMs } = this;
    if (firstMs === undefined || lastMs === undefined) return 0;
    const length = this.#binsBetween(firstMs, lastMs) + 1;
    for (let step = 1; step <= length; step *= 2) {
      const all = Math.ceil(length / step);
      const filled = this.#bins.filledStretches(firstMs, step, all);
      const middle = Math.floor(all / 2) - (all - filled.length);
      if (middle >= 0) return (quantile(filled, (middle + 0.5) / filled.length) * 1000) / (step * this.binMs);
    }
    return 0;
  }

  #binsBetween(fromMs: number, toMs: number): number {
    return Math.floor(toMs / this.binMs) - Math.floor(fromMs / this.binMs);
  }
}
