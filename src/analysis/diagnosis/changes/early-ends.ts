/** The last records of the nodes whose logs end while those of others go on. */

import { firstOfEach, tally } from '#common/collections';
import { timedRows } from '#common/time-order';
import { endAfter, type KindLog, type NodeLog, type Run } from '../run/run.ts';
import { separateRuns } from '../run/separate-runs.ts';
import type { ChangeContext } from './behavior.ts';

/** A log ends early if the others go on for longer than this, than a bucket, and than twice its longest recent wait. */
const MIN_REMAINING_MS = 5_000;
const WAIT_FACTOR = 2;
const RECENT_RECORDS = 100;
/** Fewer records show no rhythm that could have ended. */
const MIN_RECORDS = 5;
const LAST_RECORDS = 3;
/** If so many logs end early with the same line, that is how their work ends. */
const ROUTINE_ENDS = 3;

/** For each such node its last few records, one of each kind. The node that ends nearest to a time comes first. */
export function findEarlyEnds({ run, axis, phaseOf }: ChangeContext, nearMs: number): number[][] {
  if (!run.isWhole) return [];
  const distanceOf = ({ period }: NodeLog): number => Math.abs((period?.endMs ?? 0) - nearMs);
  const early = separateRuns(run).flatMap((part) =>
    part.nodes.filter((node) => endsEarly(part, node, Math.max(MIN_REMAINING_MS, axis.widthMs))),
  );
  const lastKindOf = ({ rows }: NodeLog): KindLog => run.kindOf(rows.at(-1) ?? 0);
  const endings = tally(early.map(lastKindOf));
  return early
    .filter((node) => (endings.get(lastKindOf(node)) ?? 0) < ROUTINE_ENDS)
    .sort((a, b) => distanceOf(a) - distanceOf(b))
    .map(({ rows, period }) => {
      // Of a log that has nothing but its start, the last line tells how far that came.
      const isBrief = period !== undefined && period.endMs - period.startMs < MIN_REMAINING_MS;
      const count = isBrief || phaseOf(rows.at(-1) ?? 0) === 'start-up' ? 1 : LAST_RECORDS;
      const last = Array.from(timedRows(run.table, rows).subarray(-count)).reverse();
      return firstOfEach(last, (row) => run.kindOf(row), 1).reverse();
    });
}

function endsEarly(run: Run, { name, rows, period }: NodeLog, minMs: number): boolean {
  const [{ table }, endMs] = [run, endAfter(run, rows)];
  if (name === undefined || period === undefined || endMs - period.endMs < minMs) return false;
  const times = Array.from(timedRows(table, rows).subarray(-RECENT_RECORDS), (row) => table.timeOf(row));
  const longestMs = Math.max(...times.map((timeMs, i) => timeMs - (times[i - 1] ?? timeMs)));
  return times.length >= MIN_RECORDS && endMs - period.endMs > WAIT_FACTOR * longestMs;
}
