/**
 * The statistical rules by which a search proves that some faults cause a failure. Runs are made in pairs, one with the
 * faults and one without. A failure's margin is the shortest delay that causes the failure.
 */

import { type Failures, failsMoreOften, fisherTest } from '#common/statistics/fisher';
import type { Failure } from '../run.ts';

/**
 * A proof takes from 4 to 30 pairs of runs. Failing 3 of 3 against 0 of 3 would pass Fisher's test, but say little
 * about the failure rate. A command that mostly fails by itself needs many pairs.
 */
export const LEAST_PAIRS = 4;
const MOST_PAIRS = 30;
/**
 * The significance level for a failure that also occurs without faults. A search tests such a failure many times, so
 * the usual 5% would be met by chance. Failing 7 of 7 against 0 of 7 passes (p = 0.0003), and 6 of 6 against 0 of 6
 * does not (p = 0.0011).
 */
const FLAKY_LEVEL = 0.001;
/** A failure counts as reproducible on demand if it occurs in at least 80% of the runs, as in 4 of 5. */
const CERTAIN = 0.8;

/** Runs with some faults and an equal number without, which started alike and came in random order. */
export interface Comparison {
  readonly under: Failures;
  readonly without: Failures;
}

export function isCertain({ failed, runs }: Failures): boolean {
  return failed >= CERTAIN * runs;
}

/** @param isFlaky whether any run without a fault has had the failure, before or after the compared runs */
export function isProved({ under, without }: Comparison, isFlaky: boolean): boolean {
  if (Math.min(under.runs, without.runs) < LEAST_PAIRS) return false;
  return isFlaky ? fisherTest(under, without) <= FLAKY_LEVEL : failsMoreOften(under, without);
}

/**
 * Whether to give up on a proof: after 30 pairs, or once too many runs pass under the faults. More than one pass is too
 * many if the passes outnumber the failures, as with 3 passes and 2 failures. For a flaky failure, the limit is one
 * pass for every 4 failures.
 */
export function isHopeless({ under, without }: Comparison, isFlaky: boolean): boolean {
  const misses = under.runs - under.failed;
  return (
    misses > Math.max(1, under.failed / (isFlaky ? 4 : 1)) || Math.min(under.runs, without.runs) >= MOST_PAIRS
  );
}

export const DEFAULT_MARGIN_MS = 1_000;
/** A margin is known once it is at most 1.5 times the longest delay that passed: 300 ms fails, and 200 ms passes. */
export const MARGIN_PRECISION = 1.5;

/**
 * A failure that needs only a delay is reported if its margin is below the returned limit. For a time-out, the limit is
 * at most half of that time-out, since any longer stall may cause it: 200 ms for a time-out of 400 ms.
 */
export function marginLimitOf({ isTimeout, limitMs = Infinity }: Failure, marginMs: number): number {
  return Math.min(marginMs, isTimeout ? limitMs / 2 : Infinity);
}

/**
 * Whether nearly any delay causes the failure, so that the place of the delay does not matter.
 * @param moved the runs with the delay at unrelated points
 * @param plain all runs without a fault. The last of them came after the `moved` runs, and passed.
 */
export function isIntolerance(moved: Failures, plain: Failures): boolean {
  return moved.failed === moved.runs && (plain.failed === 0 || fisherTest(moved, plain) <= FLAKY_LEVEL);
}
