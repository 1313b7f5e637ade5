/**
 * Finds the nodes whose logs end while the logs of other nodes go on, and returns their last records.
 * `answer/record-rows.ts` quotes those records, since they may say why a node stopped.
 */

import { firstOfEach, tally } from '#common/collections';
import { timedRows } from '#common/time-order';
import { endAfter, type KindLog, type NodeLog, type Run } from '../run/run.ts';
import { separateRuns } from '../run/separate-runs.ts';
import type { ChangeContext } from './behavior.ts';

/**
 * A log ends early if the other logs go on for at least this time, and for at least one bucket of the axis.
 */
const MIN_REMAINING_MS = 5_000;
/**
 * The other logs must also go on for more than this many times the longest gap among the node's last
 * `RECENT_RECORDS` records. A node that logs every 10 s must be missing for more than 20 s.
 */
const WAIT_FACTOR = 2;
const RECENT_RECORDS = 100;
/** A log of 4 records or fewer has no regular rate, so its end means nothing. */
const MIN_RECORDS = 5;
/** The most records that are returned for one node. */
const LAST_RECORDS = 3;
/** If 3 or more logs end early with the same kind of line, that line is the normal end of their work. */
const ROUTINE_ENDS = 3;

/**
 * Returns a list of rows for each node that ends early: its last records, at most one of each kind. The node
 * that ends nearest to `nearMs` comes first.
 */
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
      // If a log holds only a start-up, its last line is enough to show how far the start-up got.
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
