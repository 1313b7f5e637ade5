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
const MAX_BLOCKS = 48;
/** A line replaces the highest or lowest of its block if it is beyond it by this factor, which bounds the copying. */
const OUTLIER_FACTOR = 1.5;

/** The lines that are kept of some consecutive points. */
type Block = Record<'first' | 'high' | 'low', Sample>;

const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** Picks one index in `stride`, evenly but without a period: every fourth request may go to the same backend. */
export function isPicked(index: number, stride: number): boolean {
  return ((index * GOLDEN_RATIO) % 1) * stride < 1;
}

/** A numeric field over time: at most 1,024 evenly sampled points, and some of their lines. */
export class Series {
  /** Computed from all values, including those that sampling drops. */
  readonly excursions = new Excursions();
  #times: number[] = [];
  #values: number[] = [];
  /** One value in this many is stored. */
  #stride = 1;
  #count = 0;
  #blocks: Block[] = [];
  /** The number of values in a block, and the count at which the next one begins. */
  #blockSize = 1;
  #nextBlock = 0;

  /** The number of stored points. */
  get size(): number {
    return this.#times.length;
  }

  add(value: number, record: RecordRef, file: string): void {
    const timeMs = record.timeMs;
    if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
    this.excursions.add(value, timeMs);
    if (!isPicked(this.#count++, this.#stride)) return;
    this.#keepLine(value, record, file);
    this.#times.push(timeMs);
    this.#values.push(value);
    if (this.size >= MAX_POINTS) this.#halve();
  }

  merge(other: Series): void {
    this.#count += other.#count;
    this.excursions.merge(other.excursions);
    const points = [...this.points(), ...other.points()];
    points.sort((a, b) => a.timeMs - b.timeMs || a.value - b.value);
    this.#stride = Math.max(this.#stride, other.#stride);
    const step = Math.ceil(points.length / (MAX_POINTS - 1));
    const picked = points.filter((_, i) => isPicked(i, step));
    this.#times = picked.map(({ timeMs }) => timeMs);
    this.#values = picked.map(({ value }) => value);
    this.#blocks = [...this.#blocks, ...other.#blocks].sort((a, b) => compareExcerpts(a.first, b.first));
    if (this.#blocks.length > MAX_BLOCKS) this.#joinBlocks();
  }

  /** The stored points in time order. */
  points(): { timeMs: number; value: number }[] {
    const points = this.#values.map((value, i) => ({ timeMs: this.#times[i] ?? 0, value }));
    return points.sort((a, b) => a.timeMs - b.timeMs);
  }

  /** The non-empty bins in time order. There are at most 256, of equal width and at least 1 s wide. */
  bins(): SeriesBin[] {
    const points = this.points();
    const range = (points.at(-1)?.timeMs ?? 0) - (points[0]?.timeMs ?? 0);
    let widthMs = MIN_BIN_MS;
    while (range / widthMs >= MAX_BINS) widthMs *= 2;
    const bins: SeriesBin[] = [];
    let sample: number[] = [];
    let bin: SeriesBin | undefined;
    for (const { timeMs, value } of points) {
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

  /** Up to `limit` lines between two times whose values are wanted, in time order. */
  linesBetween(fromMs: number, toMs: number, limit: number, isWanted?: (value: number) => boolean): Sample[] {
    const lines = [...new Set(this.#blocks.flatMap(({ first, high, low }) => [first, high, low]))]
      .filter(({ timeMs = 0, value }) => timeMs >= fromMs && timeMs <= toMs && isWanted?.(value) !== false)
      .sort(compareExcerpts);
    if (lines.length <= limit) return lines;
    const step = (lines.length - 1) / Math.max(1, limit - 1);
    return Array.from({ length: limit }, (_, i) => lines[Math.round(i * step)] ?? []).flat();
  }

  /** The line between two times whose value is closest to `value`. Undefined if none is within a factor of two. */
  lineLike(value: number, fromMs: number, toMs: number): Excerpt | undefined {
    const off = (sample: Sample): number => Math.abs(Math.log2((sample.value + 1) / (value + 1)));
    return this.linesBetween(fromMs, toMs, Infinity)
      .filter((sample) => off(sample) <= 1)
      .sort((a, b) => off(a) - off(b))[0];
  }

  #halve(): void {
    this.#times = this.#times.filter((_, i) => isPicked(i, 2));
    this.#values = this.#values.filter((_, i) => isPicked(i, 2));
    this.#stride *= 2;
  }

  #keepLine(value: number, record: RecordRef, file: string): void {
    const block = this.#blocks.at(-1);
    if (block === undefined || this.#count >= this.#nextBlock) {
      if (this.#blocks.length >= MAX_BLOCKS) this.#joinBlocks();
      const first = toSample(value, record, file);
      this.#blocks.push({ first, high: first, low: first });
      this.#nextBlock = this.#count + this.#blockSize;
    } else if (Math.abs(value) > sizeOf(block.high) * OUTLIER_FACTOR)
      block.high = toSample(value, record, file);
    else if (Math.abs(value) * OUTLIER_FACTOR < sizeOf(block.low)) block.low = toSample(value, record, file);
  }

  #joinBlocks(): void {
    this.#blocks = this.#blocks.flatMap((block, i, all) => {
      if (i % 2 === 1) return [];
      const { high, low } = all[i + 1] ?? block;
      return {
        first: block.first,
        high: sizeOf(high) > sizeOf(block.high) ? high : block.high,
        low: sizeOf(low) < sizeOf(block.low) ? low : block.low,
      };
    });
    this.#blockSize = Math.ceil(this.#count / this.#blocks.length);
  }
}

function sizeOf({ value }: Sample): number {
  return Math.abs(value);
}

function toSample(value: number, record: RecordRef, file: string): Sample {
  const { line, timeMs, text, content } = excerptOf(file, record);
  return { file, line, timeMs, text, content, value };
}
