/**
 * Holds the times and values of one series in typed arrays. series-store.ts fills a `PointBuffer` for each series,
 * and assemble.ts uses the functions below to join parts and resolve repeated times.
 *
 * Thinning bounds the memory: it merges each run of neighboring points into one entry, which keeps one value and
 * the run's minimum and maximum. The stride is the number of points in a full run.
 */

import { concatenate } from '#common/statistics/robust';
import type { Thinned } from '../series.ts';

const INITIAL_CAPACITY = 4;
const GROWTH = 1.5;
/**
 * Thinning treats a series as a counter if it falls at less than this share of its points: at most 9 falls in
 * 10,000 points. A counter's values must stay at their exact times.
 */
const COUNTER_FALL_SHARE = 0.001;

/** The points of a series in time order. */
export interface SortedPoints {
  times: Float64Array;
  values: Float64Array;
  thinned: Thinned | undefined;
}

/**
 * The extremes and the number of points (the weight) of each thinned entry. Entries added since the last thinning
 * are single points, and are not listed.
 */
interface MergedPoints extends Thinned {
  readonly weights: Uint32Array;
}

/** Collects the points of one series in any order. Thinning merges neighbors in time into runs of equal length. */
export class PointBuffer {
  /** The number of entries held. */
  length = 0;
  /** The number of points added, and how many of them have a value. */
  added = 0;
  present = 0;
  #times: Float64Array = new Float64Array(INITIAL_CAPACITY);
  #values: Float64Array = new Float64Array(INITIAL_CAPACITY);
  #runs: MergedPoints | undefined;
  #stride = 1;
  #falls = 0;
  /** Steps back in time since the last sort. */
  #reversals = 0;

  /** Adds a point. A value that is not finite counts as missing. */
  add(time: number, value: number): void {
    const at = this.length++;
    if (at === this.#times.length) this.#resize(Math.ceil(at * GROWTH) + 1);
    if (at > 0) {
      const isBack = time < (this.#times[at - 1] ?? 0);
      const previous = this.#values[at - 1] ?? 0;
      if (isBack) this.#reversals++;
      if (isBack ? value > previous : value < previous) this.#falls++;
    }
    const isPresent = Number.isFinite(value);
    this.#times[at] = time;
    this.#values[at] = isPresent ? value : Number.NaN;
    this.added++;
    if (isPresent) this.present++;
  }

  /**
   * Reduces the buffer to about `limit` entries. With 10,000 points and a limit of 3,000, the stride is 4 and 2,500
   * entries remain. A run keeps its first time, its extremes and one value. For a counter, that is the first value.
   * Otherwise a hash of the time picks the value, so that periodic data does not alias and buffers with the same
   * times pick the same rows.
   * @param isAligned pick by hash even in a counter, because the rows of different series are compared
   */
  thin(limit: number, isCounter: boolean, isAligned: boolean): void {
    const previousStride = this.#stride;
    while (this.added > limit * this.#stride) this.#stride *= 2;
    const isUnchanged = this.#stride === previousStride && this.#runs?.weights.length === this.length;
    if (this.#stride === 1 || isUnchanged) return;
    this.#sort();
    const keepsFirst = !isAligned && (isCounter || this.#falls < this.added * COUNTER_FALL_SHARE);
    const [times, values, runs, stride] = [this.#times, this.#values, this.#runs, this.#stride];
    const runCount = runs?.weights.length ?? 0;
    const { min, max, weights } = emptyRuns(this.length);
    let last = -1;
    for (let i = 0; i < this.length; i++) {
      const value = values[i] ?? 0;
      const weight = i < runCount ? (runs?.weights[i] ?? 1) : 1;
      const low = i < runCount ? (runs?.min[i] ?? 0) : value;
      const high = i < runCount ? (runs?.max[i] ?? 0) : value;
      const total = last < 0 ? Infinity : (weights[last] ?? 0) + weight;
      if (total > stride) {
        last++;
        times[last] = times[i] ?? 0;
        values[last] = value;
        min[last] = low;
        max[last] = high;
        weights[last] = weight;
        continue;
      }
      weights[last] = total;
      if (Number.isNaN(value)) continue;
      if (Number.isNaN(values[last]) || (!keepsFirst && hash(times[i] ?? 0, total) * total < weight))
        values[last] = value;
      if (!(low >= (min[last] ?? 0))) min[last] = low;
      if (!(high <= (max[last] ?? 0))) max[last] = high;
    }
    this.length = last + 1;
    this.#resize(this.length);
    this.#runs = {
      min: min.slice(0, this.length),
      max: max.slice(0, this.length),
      weights: weights.slice(0, this.length),
    };
  }

  /** The points in time order; times may repeat. If the buffer was ever thinned, call `thin` first. */
  finish(): SortedPoints {
    this.#sort();
    return {
      times: this.#times.subarray(0, this.length),
      values: this.#values.subarray(0, this.length),
      thinned: this.#runs && { min: this.#runs.min, max: this.#runs.max },
    };
  }

  #resize(capacity: number): void {
    const resized = (old: Float64Array): Float64Array => {
      const array = new Float64Array(capacity);
      array.set(old.length > capacity ? old.subarray(0, capacity) : old);
      return array;
    };
    this.#times = resized(this.#times);
    this.#values = resized(this.#values);
  }

  #sort(): void {
    if (this.#reversals === 0) return;
    this.#reversals = 0;
    const [times, values, runs] = [this.#times, this.#values, this.#runs];
    const order = timeOrder(times.subarray(0, this.length));
    this.#times = gather(order, (i) => times[i]);
    this.#values = gather(order, (i) => values[i]);
    if (runs === undefined) return;
    this.#runs = {
      min: gather(order, (i) => runs.min[i] ?? values[i]),
      max: gather(order, (i) => runs.max[i] ?? values[i]),
      weights: order.map((i) => runs.weights[i] ?? 1),
    };
  }
}

function emptyRuns(length: number): MergedPoints {
  return { min: new Float64Array(length), max: new Float64Array(length), weights: new Uint32Array(length) };
}

/** A number in [0, 1) that depends only on its arguments. */
function hash(time: number, salt: number): number {
  let bits = Math.imul((time % 2 ** 32) ^ Math.imul(salt, 0x9e3779b1), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 15), 0xc2b2ae35);
  return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
}

/** The indexes in time order. Equal times keep their order, or reverse it if the input is newest first. */
function timeOrder(times: Float64Array): Uint32Array {
  let trend = 0;
  for (let i = 1; i < times.length; i++) trend += Math.sign((times[i] ?? 0) - (times[i - 1] ?? 0));
  const order = new Uint32Array(times.length).map((_, i) => (trend < 0 ? times.length - 1 - i : i));
  return order.sort((a, b) => (times[a] ?? 0) - (times[b] ?? 0));
}

function gather(order: Uint32Array, valueAt: (index: number) => number | undefined): Float64Array {
  const array = new Float64Array(order.length);
  for (let i = 0; i < order.length; i++) array[i] = valueAt(order[i] ?? 0) ?? 0;
  return array;
}

/** Joins the parts of one series. */
export function joinPoints(parts: readonly SortedPoints[]): SortedPoints {
  const [first] = parts;
  if (first !== undefined && parts.length === 1) return first;
  const order = timeOrder(concatenate(parts.map(({ times }) => times)));
  const sorted = (arrayOf: (part: SortedPoints) => Float64Array): Float64Array => {
    const all = concatenate(parts.map(arrayOf));
    return gather(order, (i) => all[i]);
  };
  return {
    times: sorted(({ times }) => times),
    values: sorted(({ values }) => values),
    thinned: parts.some(({ thinned }) => thinned)
      ? {
          min: sorted(({ thinned, values }) => thinned?.min ?? values),
          max: sorted(({ thinned, values }) => thinned?.max ?? values),
        }
      : undefined,
  };
}

/** The number of points that have the time of their predecessor and another value. */
export function countConflicts({ times, values }: SortedPoints): number {
  let conflicts = 0;
  for (let i = 1; i < times.length; i++) {
    if (times[i] === times[i - 1] && Math.abs((values[i] ?? 0) - (values[i - 1] ?? 0)) > 0) conflicts++;
  }
  return conflicts;
}

/** Keeps the last value of each time. Changes the arrays of its argument. */
export function dropRepeats({ times, values, thinned }: SortedPoints): SortedPoints {
  let last = -1;
  for (let i = 0; i < times.length; i++) {
    const isRepeat = last >= 0 && times[i] === times[last];
    if (isRepeat && Number.isNaN(values[i])) continue;
    if (!isRepeat) last++;
    times[last] = times[i] ?? 0;
    values[last] = values[i] ?? 0;
    if (thinned === undefined) continue;
    const { min, max } = thinned;
    if (!(isRepeat && (min[last] ?? 0) < (min[i] ?? 0))) min[last] = min[i] ?? 0;
    if (!(isRepeat && (max[last] ?? 0) > (max[i] ?? 0))) max[last] = max[i] ?? 0;
  }
  const kept = (array: Float64Array): Float64Array => array.subarray(0, last + 1);
  return {
    times: kept(times),
    values: kept(values),
    thinned: thinned && { min: kept(thinned.min), max: kept(thinned.max) },
  };
}

/** Spaces points with equal times evenly over the shortest interval of the series. Changes its argument. */
export function spreadRepeats(column: SortedPoints): SortedPoints {
  const { times } = column;
  let interval = Infinity;
  for (let i = 1; i < times.length; i++) {
    const step = (times[i] ?? 0) - (times[i - 1] ?? 0);
    if (step > 0 && step < interval) interval = step;
  }
  if (interval === Infinity) interval = 1000;
  for (let start = 0, end = 1; start < times.length; start = end++) {
    const time = times[start] ?? 0;
    while (times[end] === time) end++;
    for (let i = start + 1; i < end; i++) times[i] = time + (interval * (i - start)) / (end - start);
  }
  // Very many points in one millisecond exceed the precision of the times.
  return dropRepeats(column);
}
