import { median, quantileOfSorted, sortedCopy } from '../common/statistics/quantile.ts';
import { rankSum } from '../common/statistics/significance.ts';

/** A reservoir sample (Vitter's algorithm R) with a fixed seed. */
export class Sample {
  count = 0;
  readonly values: number[] = [];
  readonly #limit: number;
  #state = 0x2545f491;

  constructor(limit = 5000) {
    this.#limit = limit;
  }

  add(value: number): void {
    this.count += 1;
    if (this.values.length < this.#limit) {
      this.values.push(value);
      return;
    }
    this.#state = (Math.imul(this.#state, 1664525) + 1013904223) >>> 0;
    const at = Math.floor((this.#state / 2 ** 32) * this.count);
    if (at < this.#limit) this.values[at] = value;
  }
}

/** A robust standard deviation: 1.4826 times the median absolute deviation. */
export function robustDeviation(values: ArrayLike<number>, center = median(values)): number {
  return 1.4826 * median(Float64Array.from(values, (value) => Math.abs(value - center)));
}

export interface Shift {
  /** The winsorized mean of the second sample minus that of the first. */
  difference: number;
  /** Welch's t for that difference. */
  t: number;
  /** The z-score of the Mann-Whitney test. Positive if the second sample tends to be larger. */
  z: number;
  medians: [number, number];
  /** 90th percentiles. */
  tails: [number, number];
}

const MIN_VALUES = 3;
/** Values above this quantile of the pooled samples are clamped to it, if there are enough values. */
const WINSOR = 0.98;

/** Returns undefined if either sample is too small. */
export function compareSamples(first: Sample, second: Sample): Shift | undefined {
  if (first.values.length < MIN_VALUES || second.values.length < MIN_VALUES) return undefined;
  const [a, b] = [sortedCopy(first.values), sortedCopy(second.values)];
  const all = sortedCopy([...a, ...b]);
  const max = all.length >= 50 ? quantileOfSorted(all, WINSOR) : Number.POSITIVE_INFINITY;
  const [ma, mb] = [moments(a, max), moments(b, max)];
  const difference = mb.mean - ma.mean;
  const error = Math.sqrt(ma.variance / a.length + mb.variance / b.length) + 1e-9;
  return {
    difference,
    t: difference / error,
    z: rankSum(a, b).z,
    medians: [quantileOfSorted(a, 0.5), quantileOfSorted(b, 0.5)],
    tails: [quantileOfSorted(a, 0.9), quantileOfSorted(b, 0.9)],
  };
}

function moments(values: Float64Array, max: number): { mean: number; variance: number } {
  let sum = 0;
  for (const value of values) sum += Math.min(value, max);
  const mean = sum / values.length;
  let squares = 0;
  for (const value of values) squares += (Math.min(value, max) - mean) ** 2;
  return { mean, variance: squares / Math.max(1, values.length - 1) };
}
