/** Tells a command that has stopped passing from one that often fails by chance. */

import type { Failures } from '#common/statistics/fisher';

/**
 * `length` counts the runs without a fault that have failed since the last passing run. `before` has the earlier runs
 * without a fault.
 */
export interface Streak {
  readonly length: number;
  readonly before: Failures;
}

interface Bar {
  readonly runs: number;
  readonly chance: number;
}

/**
 * After 5 failures in a row with under 1% chance, the search no longer says "nothing found". A command that used to
 * fail 20% of its runs needs 5 failures in a row, and one that failed 50% needs 7.
 */
export const FAILING: Bar = { runs: 5, chance: 0.01 };
/** After 12 failures in a row with under 0.1% chance, the search ends, since a fault's effect can no longer be seen. */
export const BROKEN: Bar = { runs: 12, chance: 0.001 };

/** Whether a streak is long enough for a bar, and unlikely enough at the earlier failure rate. */
export function isStreak({ length, before }: Streak, { runs, chance }: Bar): boolean {
  return length >= runs && (before.failed / Math.max(1, before.runs)) ** length < chance;
}
