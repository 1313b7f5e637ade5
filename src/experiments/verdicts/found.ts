/** What counts as proof that some faults bring a failure about. */

import { type Failures, failsMoreOften, fisherTest } from '#common/statistics/fisher';
import type { Failure } from '../run.ts';

/**
 * The pairs of runs that prove it. Three would pass Fisher's test, but say little about its rate. A command that mostly
 * fails by itself needs many.
 */
export const LEAST_PAIRS = 4;
const MOST_PAIRS = 30;
/** A failure that also comes by itself is put to the test many times in a search, so 5% would be met by chance. */
const FLAKY_LEVEL = 0.001;
/** The share of its runs from which a failure counts as on demand. */
const CERTAIN = 0.8;

/** Runs with some faults and as many without, which started alike and came in random order. */
export interface Comparison {
  readonly under: Failures;
  readonly without: Failures;
}

export function isCertain({ failed, runs }: Failures): boolean {
  return failed >= CERTAIN * runs;
}

/** @param isFlaky whether any run without a fault has had the failure, before these or after them */
export function isProved({ under, without }: Comparison, isFlaky: boolean): boolean {
  if (Math.min(under.runs, without.runs) < LEAST_PAIRS) return false;
  return isFlaky ? fisherTest(under, without) <= FLAKY_LEVEL : failsMoreOften(under, without);
}

/** What fails less than half of the time is not on demand, and what is flaky anyway must become nearly certain. */
export function isHopeless({ under, without }: Comparison, isFlaky: boolean): boolean {
  const misses = under.runs - under.failed;
  return (
    misses > Math.max(1, under.failed / (isFlaky ? 4 : 1)) || Math.min(under.runs, without.runs) >= MOST_PAIRS
  );
}

export const DEFAULT_MARGIN_MS = 1_000;
/** A margin is known once the longest delay that passed is within this factor of it. */
export const MARGIN_PRECISION = 1.5;

/** A failure that needs only a delay is reported if its margin is under this. Any stall of half its limit may cause a time-out. */
export function marginLimitOf({ isTimeout, limitMs = Infinity }: Failure, marginMs: number): number {
  return Math.min(marginMs, isTimeout ? limitMs / 2 : Infinity);
}

/**
 * Whether nearly any delay causes a failure.
 * @param moved the runs with the delay at unrelated points
 * @param plain all runs without a fault, of which the last came after those and passed
 */
export function isIntolerance(moved: Failures, plain: Failures): boolean {
  return moved.failed === moved.runs && (plain.failed === 0 || fisherTest(moved, plain) <= FLAKY_LEVEL);
}
