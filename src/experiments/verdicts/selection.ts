/** Detects when only some runs of a recording were passed in, since runs that were picked for passing prove nothing. */

import type { Failures } from '#common/statistics/fisher';
import { hasFailed, type Trial } from './trial.ts';

/** Why the later runs may have been picked for having passed. */
export function selectionOf(earlier: readonly Trial[], later: readonly Trial[]): string | undefined {
  const recordings = new Set(earlier.map(({ series }) => series?.id));
  if (later.some(({ series }) => series && recordings.has(series.id)))
    return 'these runs and the failed ones are of one recording, so nothing was changed between them; record the fix';
  const { runs } = leftOutOf(later);
  return runs > 0
    ? `these runs were picked from a recording with ${runs} more, which proves nothing; pass its whole folder`
    : undefined;
}

/**
 * Counts the runs of the same recordings that were not passed to the analysis. A run that shows only as a gap in the
 * run numbers counts as passed.
 */
export function leftOutOf(trials: readonly Trial[]): Failures {
  let [runs, failed] = [0, 0];
  for (const given of Map.groupBy(trials, ({ series }) => series?.id).values()) {
    const all = given.flatMap(({ series }) => series ?? []);
    const total = all.reduce((most, { number, saved }) => Math.max(most, number, saved.runs), 0);
    const totalFailed = all.reduce((most, { saved }) => Math.max(most, saved.failed), 0);
    runs += Math.max(0, total - given.length);
    failed += Math.max(0, totalFailed - given.filter(hasFailed).length);
  }
  return { failed: Math.min(failed, runs), runs };
}
