/** Regular lines that stop while their nodes go on logging. */

import type { Period } from '../../common/interval.ts';
import { COMPLAINT } from '../run/gravity.ts';
import type { KindLog } from '../run/run.ts';
import { type Rows, rowsWithin, timedRows } from '../run/time-order.ts';
import { BUCKETS } from './axis.ts';
import type { Setting } from './behavior.ts';

export interface Stop {
  readonly log: KindLog;
  /** All records of the kind before the pause. */
  readonly rows: Rows;
  /** From the last of them to the next record of the kind, or else to the last record of its node. */
  readonly pause: Period;
  readonly hasResumed: boolean;
}

/** So many records must precede a pause, and be missing in it. */
const MIN_RECORDS = 15;
/** A pause is this many times longer than any other wait. */
const MIN_FACTOR = 4;
/** Both the pause and the time in which the kind was regular are at least this share of the input. */
const MIN_SHARE = 0.1;

/** The stops of a run, the one with the most missing records first. */
export function findStops(setting: Setting): Stop[] {
  return setting.run.kinds
    .flatMap(
      (log) => (log.gravity < COMPLAINT && log.rows.length >= MIN_RECORDS && stopOf(setting, log)) || [],
    )
    .sort((a, b) => b.rows.length - a.rows.length);
}

function stopOf({ run, axis, phaseOf }: Setting, log: KindLog): Stop | undefined {
  const { table } = run;
  const rows = timedRows(table, log.rows);
  const endMs = run.nodeOf(rows.at(-1) ?? 0).period?.endMs ?? 0;
  let [at, longest, second] = [0, 0, 0];
  for (let i = 0; i < rows.length; i++) {
    const fromMs = table.timeOf(rows[i] ?? 0);
    const wait = (i + 1 < rows.length ? table.timeOf(rows[i + 1] ?? 0) : endMs) - fromMs;
    // In reduced logs, a wait with omitted records is none.
    if (wait <= second || run.omitted.within(log, { startMs: fromMs, endMs: fromMs + wait }) > 0) continue;
    if (wait > longest) [at, longest, second] = [i, wait, longest];
    else second = wait;
  }
  const last = rows[at] ?? 0;
  const startMs = table.timeOf(last);
  const regularMs = startMs - table.timeOf(rows[0] ?? 0);
  const hasResumed = at + 1 < rows.length;
  const isUnusual =
    at + 1 >= MIN_RECORDS &&
    longest >= MIN_FACTOR * second &&
    Math.min(longest, regularMs) >= MIN_SHARE * BUCKETS * axis.widthMs &&
    (at * longest) / regularMs >= MIN_RECORDS;
  if (!isUnusual || (!hasResumed && !run.isWhole)) return undefined;
  // A node that is silent altogether is a fact about the node.
  const middle = { startMs: startMs + longest / 4, endMs: startMs + (3 * longest) / 4 };
  if (rowsWithin(table, run.nodeOf(last).rows, middle).every((row) => phaseOf(row) !== undefined))
    return undefined;
  const pause = { startMs, endMs: hasResumed ? table.timeOf(rows[at + 1] ?? 0) : endMs };
  return { log, rows: rows.subarray(0, at + 1), pause, hasResumed };
}
