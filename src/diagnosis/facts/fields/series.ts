import { median } from '../../../common/statistics/quantile.ts';
import { compareExcerpts, type Excerpt, excerptOf, type RecordRef } from '../excerpt.ts';
import { isPlausibleTime } from '../time-bins.ts';

/**
 * An interval in which a value was far above its baseline. It is not a fact, only a reason to read that window
 * again.
 */
export interface Excursion {
  startMs: number;
  endMs: number;
  /** Combines height and length: the sum of log2(value / baseline) over its values. */
  weight: number;
}

/** The baseline is the mean of about this many values. Nothing is reported before that many arrived. */
const MEMORY = 64;
const TIMES_USUAL = 2.5;
/** An excursion is significant with this many values in a row, or with one that is twice the previous maximum. */
const IN_A_ROW = 6;
const TIMES_HIGHEST = 2;
const MAX_KEPT = 4;

/**
 * Compares values with their exponentially weighted moving average (Roberts 1959) and keeps the heaviest
 * excursions.
 */
export class Excursions {
  #kept: Excursion[] = [];
  #open: Excursion | undefined;
  #inRow = 0;
  #isSignificant = false;
  #count = 0;
  #usual = 0;
  #highest = 0;

  add(value: number, timeMs: number): void {
    const limit = TIMES_USUAL * (Math.abs(this.#usual) + 1);
    const isFar = ++this.#count > MEMORY && value > limit;
    if (isFar) {
      this.#open ??= { startMs: timeMs, endMs: timeMs, weight: 0 };
      this.#open.endMs = timeMs;
      this.#open.weight += Math.log2((value * TIMES_USUAL) / limit);
      this.#isSignificant ||= ++this.#inRow >= IN_A_ROW || value > TIMES_HIGHEST * this.#highest;
    } else if (this.#open !== undefined) {
      if (this.#isSignificant) this.#kept = this.all();
      this.#open = undefined;
      this.#inRow = 0;
      this.#isSignificant = false;
    }
    if (value > this.#highest) this.#highest = value;
    this.#usual += ((isFar ? limit : value) - this.#usual) / Math.min(this.#count, MEMORY);
  }

  merge(other: Excursions): void {
    this.#kept = heaviest([...this.#kept, ...other.all()]);
  }

  /** The heaviest first, including one that is still open. */
  all(): Excursion[] {
    return this.#open !== undefined && this.#isSignificant
      ? heaviest([...this.#kept, this.#open])
      : this.#kept;
  }
}

function heaviest(excursions: Excursion[]): Excursion[] {
  return excursions.sort((a, b) => b.weight - a.weight).slice(0, MAX_KEPT);
}

/** A summary of a field's values in one time bin. `middle` is their median. */
export interface SeriesBin {
  startMs: number;
  count: number;
  min: number;
  max: number;
  firstMs: number;
  first: number;
  lastMs: number;
  last: number;
  middle: number;
}

/** A stored line and its value. */
type Sample = Excerpt & { value: number };

const MAX_POINTS = 1024;
const MAX_BINS = 256;
const MIN_BIN_MS = 1000;
/** Two sets of lines are kept: an even spread over time, and outliers. */
const MAX_SPREAD = 16;
const MAX_OUTLIERS = 48;
const OUTLIER_FACTOR = 2;

/** A numeric field over time: at most 1,024 evenly sampled points, and some of their lines. */
export class Series {
  /** The number of stored points. */
  size = 0;
  /** Computed from all values, including those that sampling drops. */
  readonly excursions = new Excursions();
  #times = new Float64Array(8);
  #values = new Float64Array(8);
  /** One value in this many is stored. */
  #stride = 1;
  #count = 0;
  #usual = Number.NaN;
  #spread: Sample[] = [];
  #spreadStride = 1;
  #outliers: Sample[] = [];
  #outlierPauseMs = 500;
  #lastOutlierMs = 0;
  #bins: SeriesBin[] | undefined;

  add(value: number, record: RecordRef, file: string): void {
    const timeMs = record.timeMs;
    if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
    this.excursions.add(value, timeMs);
    if (this.#count++ % this.#stride !== 0) return;
    this.#bins = undefined;
    if (this.#count % (this.#spreadStride * this.#stride) === 0) this.#keepSpread(value, record, file);
    // The baseline is a moving average. A new value has weight 1/16 and is capped at about twice the average.
    const usual = Number.isNaN(this.#usual) ? value : this.#usual;
    const far = value > OUTLIER_FACTOR * usual || value * OUTLIER_FACTOR < usual;
    this.#usual = usual + (Math.min(value, OUTLIER_FACTOR * usual + 1) - usual) / 16;
    if (far && timeMs - this.#lastOutlierMs >= this.#outlierPauseMs)
      this.#keepOutlier(timeMs, value, record, file);
    this.#push(timeMs, value);
    if (this.size >= MAX_POINTS) this.#halve();
  }

  merge(other: Series): void {
    this.#bins = undefined;
    this.#count += other.#count;
    this.excursions.merge(other.excursions);
    const points: [number, number][] = [];
    for (const series of [this, other]) {
      for (let i = 0; i < series.size; i++) points.push([series.#times[i] ?? 0, series.#values[i] ?? 0]);
    }
    points.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
    this.#stride = Math.max(this.#stride, other.#stride);
    this.size = 0;
    const step = Math.ceil(points.length / (MAX_POINTS - 1));
    for (let i = 0; i < points.length; i += step) this.#push(...(points[i] ?? [0, 0]));
    this.#spread = downsample(2, [...this.#spread, ...other.#spread].sort(compareExcerpts), MAX_SPREAD);
    this.#outliers = downsample(
      2,
      [...this.#outliers, ...other.#outliers].sort(compareExcerpts),
      MAX_OUTLIERS,
    );
  }

  /** The stored values in arrival order. */
  values(): Float64Array {
    return this.#values.subarray(0, this.size);
  }

  /** The non-empty bins in time order. There are at most 256, of equal width and at least 1 s wide. */
  bins(): readonly SeriesBin[] {
    this.#bins ??= this.#makeBins();
    return this.#bins;
  }

  /** Up to `limit` lines between two times, in time order. Outliers are preferred. */
  linesBetween(fromMs: number, toMs: number, limit: number): Excerpt[] {
    const lines: Excerpt[] = [];
    for (const excerpts of [this.#outliers, this.#spread]) {
      const within = excerpts.filter(({ timeMs = 0 }) => timeMs >= fromMs && timeMs <= toMs);
      for (const excerpt of downsample(2, within, limit)) {
        if (lines.length < limit && !lines.some((line) => line.line === excerpt.line)) lines.push(excerpt);
      }
    }
    return lines.sort(compareExcerpts);
  }

  /** The line between two times whose value is closest to `value`. Undefined if none is within a factor of two. */
  lineLike(value: number, fromMs: number, toMs: number): Excerpt | undefined {
    const off = (sample: Sample): number => Math.abs(Math.log2((sample.value + 1) / (value + 1)));
    return [...this.#outliers, ...this.#spread]
      .filter((sample) => (sample.timeMs ?? 0) >= fromMs && (sample.timeMs ?? 0) <= toMs && off(sample) <= 1)
      .sort((a, b) => off(a) - off(b))[0];
  }

  #push(timeMs: number, value: number): void {
    if (this.size === this.#times.length) {
      const times = new Float64Array(this.size * 2);
      const values = new Float64Array(this.size * 2);
      times.set(this.#times);
      values.set(this.#values);
      this.#times = times;
      this.#values = values;
    }
    this.#times[this.size] = timeMs;
    this.#values[this.size] = value;
    this.size++;
  }

  #halve(): void {
    let kept = 0;
    for (let i = 0; i < this.size; i += 2) {
      this.#times[kept] = this.#times[i] ?? 0;
      this.#values[kept] = this.#values[i] ?? 0;
      kept++;
    }
    this.size = kept;
    this.#stride *= 2;
  }

  #keepSpread(value: number, record: RecordRef, file: string): void {
    this.#spread.push(toSample(value, record, file));
    if (this.#spread.length < 2 * MAX_SPREAD) return;
    this.#spread = this.#spread.filter((_, i) => i % 2 === 1);
    this.#spreadStride *= 2;
  }

  #keepOutlier(timeMs: number, value: number, record: RecordRef, file: string): void {
    this.#lastOutlierMs = timeMs;
    this.#outliers.push(toSample(value, record, file));
    if (this.#outliers.length < MAX_OUTLIERS) return;
    this.#outliers = this.#outliers.filter((_, i) => i % 2 === 0);
    this.#outlierPauseMs *= 2;
  }

  /** Points are usually in time order already, and sorting would dominate the cost. */
  #isInOrder(): boolean {
    for (let i = 1; i < this.size; i++) if ((this.#times[i] ?? 0) < (this.#times[i - 1] ?? 0)) return false;
    return true;
  }

  #makeBins(): SeriesBin[] {
    const order: number[] = [];
    for (let i = 0; i < this.size; i++) order.push(i);
    const at = (i: number) => this.#times[i] ?? 0;
    if (!this.#isInOrder()) order.sort((a, b) => at(a) - at(b));
    const range = at(order.at(-1) ?? 0) - at(order[0] ?? 0);
    let widthMs = MIN_BIN_MS;
    while (range / widthMs >= MAX_BINS) widthMs *= 2;
    const bins: SeriesBin[] = [];
    let sample: number[] = [];
    let bin: SeriesBin | undefined;
    for (const i of order) {
      const timeMs = at(i);
      const value = this.#values[i] ?? 0;
      if (bin === undefined || timeMs >= bin.startMs + widthMs) {
        if (bin !== undefined) bin.middle = median(sample);
        sample = [];
        bin = {
          startMs: Math.floor(timeMs / widthMs) * widthMs,
          count: 0,
          min: value,
          max: value,
          firstMs: timeMs,
          first: value,
          lastMs: timeMs,
          last: value,
          middle: value,
        };
        bins.push(bin);
      }
      sample.push(value);
      bin.count++;
      bin.min = Math.min(bin.min, value);
      bin.max = Math.max(bin.max, value);
      bin.last = value;
      bin.lastMs = timeMs;
    }
    if (bin !== undefined) bin.middle = median(sample);
    return bins;
  }
}

/** Keeps every nth item so that at most `limit` remain. n is a power of `base`. */
function downsample<T>(base: number, list: readonly T[], limit: number): T[] {
  let step = 1;
  while (list.length / step > limit) step *= base;
  return list.filter((_, i) => i % step === 0);
}

function toSample(value: number, record: RecordRef, file: string): Sample {
  const { line, timeMs, text, content } = excerptOf(file, record);
  return { file, line, timeMs, text, content, value };
}
