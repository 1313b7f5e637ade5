/** Whether the runs that were given are all that were recorded. */

import { sumBy } from '#common/counting';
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

/** The runs of the same recordings that were not passed to the analysis. Those that only a gap in the numbers shows count as passed. */
export function leftOutOf(trials: readonly Trial[]): Failures {
  const recordings = Map.groupBy(
    trials.filter(({ series }) => series),
    ({ series }) => series?.id,
  );
  const lack = (total: (series: NonNullable<Trial['series']>) => number, isIn: (trial: Trial) => boolean) =>
    sumBy(recordings.values(), (given) => {
      const most = given.reduce((max, { series }) => Math.max(max, series ? total(series) : 0), 0);
      return Math.max(0, most - given.filter(isIn).length);
    });
  const runs = lack(
    ({ number, saved }) => Math.max(number, saved.runs),
    () => true,
  );
  const failed = lack(({ saved }) => saved.failed, hasFailed);
  return { failed: Math.min(failed, runs), runs };
}
