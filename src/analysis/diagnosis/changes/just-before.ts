/**
 * Finds precursors: unusual things that the logs show shortly before the onset (the start) of an incident,
 * such as a configuration reload or a new instance. A precursor is no complaint itself, but may be the
 * trigger. `problems/judge.ts` passes in the changes and the onset, and `answer/record-rows.ts` lists the
 * result.
 */

import { firstOfEach } from '#common/collections';
import { countBefore, type Rows, rowsWithin } from '#common/time-order';
import { baseName } from '#telemetry/system/names';
import { replicaTrafficOf } from '#telemetry/table/replica-traffic';
import { stepInTime } from '#telemetry/table/table';
import { COMPLAINT } from '../run/error-score.ts';
import { recordsOf } from '../run/omitted.ts';
import { repeatsOf, stagesOf } from '../run/recordings.ts';
import { type NodeLog, type Run, writersOf } from '../run/run.ts';
import type { ChangeContext } from './behavior.ts';
import { type Behavior, type Change, firstRow, isComplaint } from './change.ts';

export interface Precursor {
  /**
   * - `rare`: the records of a rare or new kind of line, just before the onset
   * - `instance`: the first record of a node that appeared just before the onset
   * - `each`: the line that comes before each failure (see `lineBeforeEach`)
   */
  readonly type: 'rare' | 'instance' | 'each';
  readonly rows: Rows;
  /** The replicas of the writing nodes that were logging at the onset, and never logged such a line. */
  readonly notOn: readonly string[];
}

/** How far to look back: 5 buckets of the axis, but at least 10 s. That is 50 s in a 10-minute run. */
const LOOK_BACK = { buckets: 5, minMs: 10_000 };
/**
 * A line is rare with at most this many records per writer in the whole run: 6 if two nodes just wrote it.
 */
const MAX_REPEATS = 3;
/** At most 2 precursors are kept of what one writer logs in one second. */
const MAX_LINES_OF_EVENT = 2;
/** Everything is new where the logs begin, so none of the first 100 of 1,000 records can be a precursor. */
const MIN_HISTORY_SHARE = 0.1;

const ROUTINE: ReadonlySet<Behavior> = new Set(['usual', 'steady', 'start-up']);

/** The precursors of an onset, the nearest first. */
export function findPrecursors(
  context: ChangeContext,
  changes: readonly Change[],
  onsetMs: number,
): Precursor[] {
  const { run, axis } = context;
  const { table } = run;
  const window = {
    startMs: onsetMs - Math.max(LOOK_BACK.minMs, LOOK_BACK.buckets * axis.widthMs),
    endMs: onsetMs,
  };
  const hasHistory = (row: number): boolean =>
    countBefore(table, run.rows, table.timeOf(row)) >= MIN_HISTORY_SHARE * run.rows.length;
  // The recorder starts a recording's services one after the other, so those starts are not precursors.
  const { isPreparing, isTeardown } = stagesOf(run);
  const instances = run.nodes.filter(
    ({ name, rows }) =>
      name !== undefined &&
      !isPreparing(rows[0] ?? 0) &&
      rowsWithin(table, rows.subarray(0, 1), window).length > 0 &&
      hasHistory(rows[0] ?? 0),
  );
  const { foldOf } = replicaTrafficOf(run.loaded);
  const rare = changes.flatMap((change): Precursor | [] => {
    const rows = rowsWithin(table, change.log.rows, window);
    const [first] = rows;
    if (
      first === undefined ||
      isPreparing(first) ||
      // In a recording of repeated runs, a teardown line belongs to the previous run.
      (isTeardown(first) && repeatsOf(run).length > 1) ||
      // The line only seems rare, because similar messages between replicas were folded out of its kind.
      (foldOf.size > 0 && run.rowsByForm[table.form[first] ?? 0]?.some((row) => foldOf.has(row))) ||
      isComplaint(change) ||
      ROUTINE.has(change.behavior) ||
      !hasHistory(first)
    )
      return [];
    const writers = writersOf(run, rows);
    const isRare = recordsOf(run, change.log.rows) <= MAX_REPEATS * Math.max(1, writers.length);
    const isFirst = change.behavior === 'new' && first === firstRow(change);
    if (!(isFirst || isRare) || instances.includes(run.nodeOf(first))) return [];
    return { type: 'rare', rows, notOn: replicasWithoutLine(run, writers, change.log.rows, onsetMs) };
  });
  const arrivals = instances.map(
    ({ rows }): Precursor => ({ type: 'instance', rows: rows.subarray(0, 1), notOn: [] }),
  );
  const timeOf = (precursor: Precursor): number => table.timeOf(firstRow(precursor));
  // The lines of one node in one second describe one event, and the first lines name that event.
  const eventOf = (precursor: Precursor): string =>
    `${table.stream[firstRow(precursor)]} ${Math.floor(timeOf(precursor) / 1_000)}`;
  const all = [...arrivals, ...rare].sort((a, b) => timeOf(a) - timeOf(b) || firstRow(a) - firstRow(b));
  return firstOfEach(all, eventOf, MAX_LINES_OF_EVENT).reverse();
}

function replicasWithoutLine(run: Run, writers: readonly string[], rows: Rows, timeMs: number): string[] {
  const serviceOf = (name: string): string => baseName(run.loaded.inputs.map.serviceOf(name));
  const services = new Set(writers.map(serviceOf));
  const ever = new Set(writersOf(run, rows));
  const isLogging = ({ period }: NodeLog): boolean =>
    period !== undefined && period.startMs <= timeMs && period.endMs >= timeMs;
  return run.nodes.flatMap((node) =>
    node.name !== undefined && !ever.has(node.name) && services.has(serviceOf(node.name)) && isLogging(node)
      ? node.name
      : [],
  );
}

/**
 * At least this share of a line's records must be followed by the failure. A line that comes before each of 4
 * failures may occur at most 8 times in all.
 */
const MIN_FOLLOWED_SHARE = 0.5;
/** A line before only 1 or 2 failures may be there by chance. */
const MIN_FAILURES = 3;

/**
 * Finds the ordinary line that directly precedes every record of a complaint in the same log, such as
 * `loading tenant 42` before each crash. Values that are the same each time, like the 42, count as part of
 * the line. Undefined if there is no such line, or if the line mostly occurs without the complaint.
 */
export function lineBeforeEach(run: Run, { rows }: Change): Precursor | undefined {
  const { table } = run;
  const before = rows.map((row) => row - stepInTime(table.fileOf(row)));
  const [model = -1] = before;
  const isAlike = (row: number, i: number): boolean =>
    table.stream[row] === table.stream[rows[i] ?? 0] && table.form[row] === table.form[model];
  // In reduced logs, the row before a record need not be the record before it.
  if (run.omitted.records > 0) return undefined;
  if (rows.length < MIN_FAILURES || !before.every(isAlike) || run.kindOf(model).errorScore >= COMPLAINT)
    return undefined;
  const agrees = (row: number, position: number): boolean =>
    table.valueAt(row, position) === table.valueAt(model, position);
  const form = table.formOf(model);

  const shared = [...form.slots.keys()].filter((position) => before.every((row) => agrees(row, position)));
  const all =
    run.rowsByForm[form.id]?.filter((row) => shared.every((position) => agrees(row, position))) ?? before;
  return before.length >= MIN_FOLLOWED_SHARE * all.length
    ? { type: 'each', rows: before, notOn: [] }
    : undefined;
}
