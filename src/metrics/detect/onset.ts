/** Dates a rise that is known to be there. */

import { median } from '../../common/statistics/quantile.ts';
import type { Interval } from '../../common/statistics/robust.ts';

/** The least area of an earlier stage: in standard deviations, and as a multiple of the largest run before it. */
const STAGE = { sigmas: 6, runs: 1.5 };
/** A ramp is followed back in stages of half the height, down to this share of the level or this many stages. */
const LEAST = { share: 0.05, stages: 12 };

/**
 * The index at which the values leave the level `before`. A jump is dated where it passes half of its height, so noise
 * does not move it. If the values just before it are raised by more than ever before, they are an earlier stage.
 * @param rise where the values are high; it may begin too early or too late
 * @param sigma the spread around `before`
 */
export function findOnset(values: Float64Array, rise: Interval, before: number, sigma: number): number {
  const jumpWithin = ({ from, to }: Interval, level: number): number => {
    const part = values.subarray(from, to);
    const half = before / 2 + level / 2;
    const share = part.filter((value) => value > half).length / part.length;
    // Low values count less against a fault that comes and goes.
    return share === 0 ? from : from + Math.min(tailAbove(part, half, share ** 2), part.length - 1);
  };
  const high = values.subarray(rise.from, rise.to).filter((value) => value > before);
  let onset = jumpWithin(rise, median(high));
  const limit = before + Math.max(sigma, LEAST.share * Math.abs(before));
  for (let stages = 0; stages < LEAST.stages; stages++) {
    const earlier = values.subarray(0, onset);
    const from = tailAbove(earlier, limit, 1.5);
    const [usual, stage] = [earlier.subarray(0, from), earlier.subarray(from)];
    const area = largestRun(stage, limit);
    if (!(area > Math.max(STAGE.sigmas * sigma, STAGE.runs * largestRun(usual, limit)))) break;
    onset = jumpWithin({ from, to: onset }, median(stage));
  }
  return onset;
}

/** The start of the tail in which values above `limit` most outnumber the others, which count `penalty` each. */
function tailAbove(values: Float64Array, limit: number, penalty: number): number {
  let [start, best, sum] = [values.length, 0, 0];
  for (let i = values.length - 1; i >= 0; i--) {
    sum += (values[i] ?? 0) > limit ? 1 : -penalty;
    if (sum > best) [start, best] = [i, sum];
  }
  return start;
}

/** The largest area that consecutive values enclose above `limit`. */
function largestRun(values: Float64Array, limit: number): number {
  let [largest, area] = [0, 0];
  for (const value of values) {
    area = value > limit ? area + value - limit : 0;
    largest = Math.max(largest, area);
  }
  return largest;
}
