import type { Excerpt } from '../excerpt.ts';
import { compareExcerpts, excerptOf, type RecordRef } from '../excerpt.ts';
import type { HotKeyFact } from '../fact.ts';
import { TimeBins } from '../time-bins.ts';

const MAX_KEYS = 64;
const MAX_BINS = 64;
const BIN_MS = 1000;
const MAX_EXCERPTS = 6;
/** The minimum number of records to look for a hot key. */
const MIN_COUNT = 40;
const MIN_KEYS = 2;
/** A value is also hot if it takes `NEARLY_ALL` records and normally at most `MAX_USUAL`. */
const NEARLY_ALL = 0.85;
const MAX_USUAL = 0.6;
/** Its own rate must rise by this factor. A value is not hot just because the others dropped. */
const TIMES_RATE = 2;
const MIN_HOT = 20;
/** A value is hot if it takes this share of the records and this multiple of its baseline share. */
const HOT_SHARE = 0.4;
const TIMES_USUAL = 2.5;
/**
 * Single bins are unreliable when records are few. A hot interval also ends when its overall share falls below
 * this.
 */
const FADED = 0.3;
/** Below this share, a higher multiple of the baseline is required. */
const HALF = 0.55;
const TIMES_USUAL_BELOW = 3.5;
const MIN_BIN_RECORDS = 5;
const MIN_DURATION_MS = 4000;
/** A hot interval covers at most this share of the log. */
const MAX_TIME_SHARE = 0.75;

/** Counts each value of a key field over time. Values after the first 64 only count toward the total. */
export class KeyShares {
  readonly #all = new TimeBins(BIN_MS, MAX_BINS);
  readonly #byValue = new Map<
    string,
    { bins: TimeBins; excerpts: Excerpt[]; every: number; count: number }
  >();

  add(value: string, record: RecordRef, file: string): void {
    const { timeMs } = record;
    if (timeMs === undefined) return;
    this.#all.add(timeMs);
    let own = this.#byValue.get(value);
    if (own === undefined) {
      if (this.#byValue.size >= MAX_KEYS) return;
      own = { bins: new TimeBins(BIN_MS, MAX_BINS), excerpts: [], every: 1, count: 0 };
      this.#byValue.set(value, own);
    }
    own.bins.add(timeMs);
    if (own.count++ % own.every !== 0) return;
    own.excerpts.push(excerptOf(file, record));
    if (own.excerpts.length < 4 * MAX_EXCERPTS) return;
    own.excerpts = own.excerpts.filter((_, i) => i % 2 === 0);
    own.every *= 2;
  }

  merge(other: KeyShares): void {
    this.#all.merge(other.#all);
    for (const [value, theirs] of other.#byValue) {
      const own = this.#byValue.get(value);
      if (own === undefined) {
        if (this.#byValue.size < MAX_KEYS) this.#byValue.set(value, theirs);
        continue;
      }
      own.bins.merge(theirs.bins);
      own.count += theirs.count;
      own.every = Math.max(own.every, theirs.every);
      own.excerpts = [...own.excerpts, ...theirs.excerpts].sort(compareExcerpts).slice(0, 4 * MAX_EXCERPTS);
    }
  }

  /** Finds the busiest value that takes most of the records for a while but normally does not. */
  findHotKeys(stream: string, templateId: number, field: string): HotKeyFact[] {
    const total = countBetween(this.#all, Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
    if (this.#byValue.size < MIN_KEYS || total < MIN_COUNT) return [];
    const facts: HotKeyFact[] = [];
    for (const [value, { bins, excerpts: sample, count }] of this.#byValue) {
      if (count < MIN_HOT) continue;
      const hot = this.#hotInterval(bins);
      if (hot === undefined) continue;
      const excerpts = sample
        .filter(({ timeMs = 0 }) => timeMs >= hot.startMs && timeMs <= hot.endMs)
        .slice(0, MAX_EXCERPTS);
      facts.push({ kind: 'hot-key', stream, templateId, field, value, ...hot, excerpts });
    }
    return facts.sort((a, b) => b.count - a.count).slice(0, 1);
  }

  /** The largest interval in which a value dominates. Undefined if it always does. */
  #hotInterval(
    bins: TimeBins,
  ): Pick<HotKeyFact, 'startMs' | 'endMs' | 'usualShare' | 'share' | 'count'> | undefined {
    const widthMs = Math.max(this.#all.widthMs, bins.widthMs);
    const firstMs = this.#all.startOf(0);
    const binCount = Math.ceil((this.#all.length * this.#all.widthMs) / widthMs);
    let best: { from: number; to: number; own: number; all: number } | undefined;
    let run: typeof best;
    for (let i = 0; i < binCount; i++) {
      const fromMs = firstMs + i * widthMs;
      const all = countBetween(this.#all, fromMs, fromMs + widthMs);
      const own = countBetween(bins, fromMs, fromMs + widthMs);
      if (all === 0) continue;
      const hasFaded = run !== undefined && run.own + own < (run.all + all) * FADED;
      if (hasFaded || (all >= MIN_BIN_RECORDS && own < all * HOT_SHARE)) run = undefined;
      else if (run !== undefined) run = { from: run.from, to: i, own: run.own + own, all: run.all + all };
      else if (own >= all * HOT_SHARE) run = { from: i, to: i, own, all };
      if (run !== undefined && (best === undefined || run.own > best.own)) best = run;
    }
    if (best === undefined || best.own < MIN_HOT) return undefined;
    const lastedMs = (best.to - best.from + 1) * widthMs;
    if (lastedMs < MIN_DURATION_MS || lastedMs > binCount * widthMs * MAX_TIME_SHARE) return undefined;
    const startMs = firstMs + best.from * widthMs;
    const endMs = startMs + lastedMs;
    const outside =
      countBetween(this.#all, firstMs, startMs) + countBetween(this.#all, endMs, Number.POSITIVE_INFINITY);
    const ownOutside =
      countBetween(bins, firstMs, startMs) + countBetween(bins, endMs, Number.POSITIVE_INFINITY);
    const usualShare = ownOutside / Math.max(1, outside);
    const share = best.own / best.all;
    const isHot =
      (this.#byValue.size >= 4 && share >= usualShare * (share < HALF ? TIMES_USUAL_BELOW : TIMES_USUAL)) ||
      (share >= NEARLY_ALL && usualShare <= MAX_USUAL);
    const outsideMs = binCount * widthMs - lastedMs;
    const rises = best.own / lastedMs >= (ownOutside / outsideMs) * TIMES_RATE;
    if (outside < MIN_HOT || share < HOT_SHARE || !isHot || !rises) return undefined;
    return { startMs, endMs, usualShare, share, count: best.own };
  }
}

/** The number of records in the bins that start between two times. */
function countBetween(bins: TimeBins, fromMs: number, toMs: number): number {
  let sum = 0;
  for (let i = 0; i < bins.length; i++) {
    const startMs = bins.startOf(i);
    if (startMs >= fromMs && startMs < toMs) sum += bins.count(i);
  }
  return sum;
}
