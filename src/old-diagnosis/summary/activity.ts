import { distinct } from '../../common/collections.ts';
import type { Period } from '../../common/interval.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import type { Level } from '../../logs/event.ts';
import { isPlausibleTime } from '../../logs/times/calendar.ts';
import {
  addEvenly,
  addTime,
  countBetween,
  firstAfter,
  lastBefore,
  listBuckets,
  mergeHistograms,
  newHistogram,
} from './histogram.ts';

/** The bucket limit, enough for one-second resolution on a stream that writes continuously for a day. */
const MAX_BUCKETS = 100_000;
const MAX_PROBLEM_BUCKETS = 4_096;

/** The share of records that need a timestamp for the log's timing to be trusted. */
const MIN_TIMED_SHARE = 1 / 2;
/** With this many timestamps a lower share is enough: a server may mix untimed request lines with timed records. */
const MANY_TIMED = 50;
const MIN_TIMED_SHARE_OF_MANY = 0.2;

/** Counts the records, warnings and errors of one stream over time, in bounded memory. */
export class Activity {
  readonly #records = newHistogram(MAX_BUCKETS);
  readonly #problems = newHistogram(MAX_PROBLEM_BUCKETS);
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
    addTime(this.#records, timeMs);
    if (isError || level === 'warn') addTime(this.#problems, timeMs);
  }

  /** Counts omitted records, of which some are warnings and errors. */
  addOmitted(omitted: Bucket, warnings: number, errors: number): void {
    this.total += omitted.count;
    this.timed += omitted.count;
    this.warnings += warnings;
    this.errors += errors;
    this.firstMs = Math.min(this.firstMs ?? omitted.startMs, omitted.startMs);
    this.lastMs = Math.max(this.lastMs ?? omitted.endMs, omitted.endMs);
    addEvenly(this.#records, omitted);
    addEvenly(this.#problems, { ...omitted, count: warnings + errors });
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
    mergeHistograms(this.#records, other.#records);
    mergeHistograms(this.#problems, other.#problems);
  }

  /** The number of records from one time up to another. */
  countBetween(startMs: number, endMs: number): number {
    return countBetween(this.#records, startMs, endMs);
  }

  /** The number of warnings and errors from one time up to another. */
  problemsBetween(startMs: number, endMs: number): number {
    return countBetween(this.#problems, startMs, endMs);
  }

  lastBefore(timeMs: number): number | undefined {
    return lastBefore(this.#records, timeMs);
  }

  firstAfter(timeMs: number): number | undefined {
    return firstAfter(this.#records, timeMs);
  }

  /** Cuts a period into steps, and returns the start of each step that has a record. */
  activeSteps(period: Period, stepMs: number): number[] {
    const steps = listBuckets(this.#records, period).flatMap(({ startMs }) =>
      startMs < period.startMs ? [] : Math.floor((startMs - period.startMs) / stepMs),
    );
    return distinct(steps).map((step) => period.startMs + step * stepMs);
  }
}
