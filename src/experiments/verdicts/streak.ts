/** Tells a command that has stopped passing from one that often fails by chance. */

import type { Failures } from '#common/statistics/fisher';

/** The runs without a fault that have failed since any run passed, and those without a fault before them. */
export interface Streak {
  readonly length: number;
  readonly before: Failures;
}

interface Bar {
  readonly runs: number;
  readonly chance: number;
}

/** From here on, the search gives no all-clear. */
export const FAILING: Bar = { runs: 5, chance: 0.01 };
/** From here on, no fault can be told from none, and the search ends. */
export const BROKEN: Bar = { runs: 12, chance: 0.001 };

/** Whether it is that long, and that unlikely at the earlier rate of failure. */
export function isStreak({ length, before }: Streak, { runs, chance }: Bar): boolean {
  return length >= runs && (before.failed / Math.max(1, before.runs)) ** length < chance;
}
