/** Fisher's exact test, one-sided: whether one series of runs fails more often than another. */

import { partitionPoint } from '../binary-search.ts';

export interface Failures {
  readonly failed: number;
  readonly runs: number;
}

/** 5%, with room for rounding: 3 of 3 against 0 of 3 has exactly that chance. */
const LEVEL = 0.05 + 1e-9;

/**
 * The chance that `higher` has at least its observed number of failures, given the total, if both series fail
 * equally often.
 */
export function fisherTest(higher: Failures, lower: Failures): number {
  const failed = higher.failed + lower.failed;
  let logChance =
    logChoose(higher.runs, higher.failed) +
    logChoose(lower.runs, lower.failed) -
    logChoose(higher.runs + lower.runs, failed);
  let chance = 0;
  for (let failures = higher.failed; failures <= Math.min(failed, higher.runs); failures++) {
    chance += Math.exp(logChance);
    const other = failed - failures;
    logChance += Math.log(((higher.runs - failures) * other) / ((failures + 1) * (lower.runs - other + 1)));
  }
  return Math.min(1, chance);
}

/** Whether p ≤ 0.05. */
export function failsMoreOften(higher: Failures, lower: Failures): boolean {
  return fisherTest(higher, lower) <= LEVEL;
}

/** How many passing runs `lower` lacks for p ≤ 0.05. Infinity if `higher` never failed. */
export function moreRunsNeeded(higher: Failures, lower: Failures): number {
  if (higher.failed === 0) return Infinity;
  const isTooFew = (more: number): boolean => !failsMoreOften(higher, { ...lower, runs: lower.runs + more });
  let enough = 1;
  while (isTooFew(enough)) enough *= 2;
  return partitionPoint(enough, isTooFew);
}

function logChoose(n: number, k: number): number {
  let sum = 0;
  for (let i = 1; i <= k; i++) sum += Math.log((n - k + i) / i);
  return sum;
}
