/**
 * Finds ids, such as orders, that finish late or take their steps in the wrong order. A step is a type of log
 * line. The routine gives the usual order of steps (`path`) and the step that finishes an id (`closing`).
 * Only ids that crowd in one period are reported, since scattered ones are noise.
 */

import { median, quantile } from '#common/statistics/quantile';
import type { Run } from '../../run/run.ts';
import type { CasePair, IdAnomaly } from './anomaly.ts';
import { firstOf, MIN_IDS, rowsAt } from './items.ts';
import { earliest, isCrowded, positionsOf, type Routine } from './routine.ts';

/** An id is late if it takes five times the 95th percentile of the first ids, and more than 2 s. */
const LATE_FACTOR = 5;
const MIN_LATE_MS = 2_000;
const NEARLY_ALL = 0.95;
/** Two nodes that log the ends of one message may stamp them in either order within this time. */
const RACE_MS = 1_000;

export function findLate({ table }: Run, { family, closing }: Routine): IdAnomaly[] {
  if (closing === undefined) return [];
  const finished = family.items.flatMap((item): CasePair | [] => {
    const [row] = rowsAt(item, closing);
    return row === undefined ? [] : { item, earlier: firstOf(item), row };
  });
  if (finished.length < MIN_IDS) return [];
  const lengthOf = ({ earlier, row }: CasePair): number => table.timeOf(row) - table.timeOf(earlier);
  const usual = earliest(finished).map(lengthOf);
  const limitMs = 1000 * Math.ceil(Math.max(MIN_LATE_MS, LATE_FACTOR * quantile(usual, NEARLY_ALL)) / 1000);
  const positions = positionsOf(finished, (pair) => lengthOf(pair) > limitMs);
  if (!isCrowded(positions, finished.length)) return [];
  const cases = positions.flatMap((position) => finished[position] ?? []);
  const [among, usualMs] = [finished.length, median(usual)];
  return [{ type: 'late', family, step: closing, cases, among, limitMs, usualMs, isFailure: false }];
}

/**
 * Checks each pair of consecutive steps of the usual path. Concurrent steps change places all the time, so a
 * change of order counts only if it begins at some point in the logs.
 */
export function findReordered(run: Run, { family, path }: Routine): IdAnomaly[] {
  const { table } = run;
  for (const [i, step] of path.entries()) {
    const usuallyFirst = path[i - 1];
    if (usuallyFirst === undefined) continue;
    const pairs = family.items.flatMap((item): CasePair | [] => {
      const [earlier, row] = [usuallyFirst, step].map((wanted) => item.rows[item.steps.indexOf(wanted)]);
      return earlier === undefined || row === undefined ? [] : { item, earlier, row };
    });
    const positions = positionsOf(pairs, ({ earlier, row }) => {
      const slackMs = run.nodeOf(earlier) === run.nodeOf(row) ? 0 : RACE_MS;
      return table.timeOf(earlier) - table.timeOf(row) > slackMs;
    });
    if (!isCrowded(positions, pairs.length)) continue;
    const cases = positions.flatMap((position) => pairs[position] ?? []);
    return [{ type: 'reordered', family, step, cases, among: pairs.length, isFailure: false }];
  }
  return [];
}
