/** Estimates of level and spread that a few outliers do not distort, for long series of numbers. */

import type { IndexRange } from './level-test.ts';
import { median } from './quantile.ts';

/** The standard deviation of normal data as a multiple of its median absolute deviation. */
const SIGMA_PER_MAD = 1.4826;
/** Estimates of spread use an evenly spaced sample of at most this many values. */
const MAX_SAMPLE = 400;

/** The median absolute deviation from `center`, scaled to estimate a standard deviation. */
export function robustSpread(values: Float64Array, center: number): number {
  return SIGMA_PER_MAD * sampledMedian(values.length, (i) => Math.abs((values[i] ?? 0) - center));
}

/** The robust standard deviation of the change from one value to the next. A few steps or spikes do not raise it. */
export function stepSpread(values: Float64Array): number {
  return (
    SIGMA_PER_MAD * sampledMedian(values.length - 1, (i) => Math.abs((values[i + 1] ?? 0) - (values[i] ?? 0)))
  );
}

function sampledMedian(count: number, valueAt: (index: number) => number): number {
  if (count <= 0) return 0;
  const size = Math.min(count, MAX_SAMPLE);
  return median(new Float64Array(size).map((_, i) => valueAt(Math.floor((i * count) / size))));
}

/** The median of each of `count` consecutive blocks of about equal length. Long blocks are sampled. */
export function blockMedians(values: Float64Array, count: number): Float64Array {
  const edge = (block: number): number => Math.floor((block * values.length) / count);
  return new Float64Array(count).map((_, block) => {
    const from = edge(block);
    return sampledMedian(edge(block + 1) - from, (i) => values[from + i] ?? 0);
  });
}

/**
 * The normal score that is about as improbable as Student's `t` with the given degrees of freedom. After Wallace,
 * "Bounds on normal approximations to Student's and the chi-square distributions" (1959).
 */
export function normalScore(t: number, degrees: number): number {
  return Math.sqrt(Math.max(0, degrees - 0.5) * Math.log1p((t * t) / degrees));
}

/**
 * The interval in which values above `limit` most outnumber the others, each of which counts `penalty` against it
 * (Kadane's maximum subarray, the offline form of a CUSUM test). Empty if no value is above the limit.
 */
export function densestInterval(values: Float64Array, limit: number, penalty: number): IndexRange {
  let [from, to, best, start, sum] = [0, 0, 0, 0, 0];
  for (let i = 0; i < values.length; i++) {
    sum += (values[i] ?? 0) > limit ? 1 : -penalty;
    if (sum <= 0) {
      sum = 0;
      start = i + 1;
    } else if (sum > best) {
      best = sum;
      from = start;
      to = i + 1;
    }
  }
  return { from, to };
}

/** The values of several arrays in one. */
export function concatenate(parts: readonly Float64Array[]): Float64Array {
  const all = new Float64Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
