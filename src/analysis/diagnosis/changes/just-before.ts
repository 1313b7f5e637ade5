/** What happened shortly before an onset that is not routine: rare lines, new instances, and the line before each failure. */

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
  /** `rare`: all records of a kind just before the onset. `instance`: the first record of a node. `each`: see `lineBeforeEach`. */
  readonly type: 'rare' | 'instance' | 'each';
  readonly rows: Rows;
  /** The replicas of its writers that were logging at the time, and have no such record. */
  readonly notOn: readonly string[];
}

/** How far back to look: this many buckets, but no less than the time. */
const REACH = { buckets: 5, minMs: 10_000 };
/** What each node logs more often than this is no rare line. */
const MAX_REPEATS = 3;
const MAX_LINES_OF_EVENT = 2;
/** Before this share of the records, nothing can be called rare. */
const MIN_HISTORY = 0.1;

const ROUTINE: ReadonlySet<Behavior> = new Set(['usual', 'steady', 'start-up']);

/** The precursors of an onset, the nearest first. */
export function findPrecursors(
  context: ChangeContext,
  changes: readonly Change[],
  onsetMs: number,
): Precursor[] {
  const { run, axis } = context;
  const { table } = run;
  const window = { startMs: onsetMs - Math.max(REACH.minMs, REACH.buckets * axis.widthMs), endMs: onsetMs };
  const hasHistory = (row: number): boolean =>
    countBefore(table, run.rows, table.timeOf(row)) >= MIN_HISTORY * run.rows.length;
  // The recorder starts a recording's services one after the other, which is no news.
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
      // It is the end of an earlier run.
      (isTeardown(first) && repeatsOf(run).length > 1) ||
      // Others like it are only missing from its kind because they were folded.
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
    return { type: 'rare', rows, notOn: silentReplicas(run, writers, change.log.rows, onsetMs) };
  });
  const arrivals = instances.map(
    ({ rows }): Precursor => ({ type: 'instance', rows: rows.subarray(0, 1), notOn: [] }),
  );
  const timeOf = (precursor: Precursor): number => table.timeOf(firstRow(precursor));
  // The lines of one node in one second tell one event, which the first of them name.
  const eventOf = (precursor: Precursor): string =>
    `${table.stream[firstRow(precursor)]} ${Math.floor(timeOf(precursor) / 1_000)}`;
  const all = [...arrivals, ...rare].sort((a, b) => timeOf(a) - timeOf(b) || firstRow(a) - firstRow(b));
  return firstOfEach(all, eventOf, MAX_LINES_OF_EVENT).reverse();
}

function silentReplicas(run: Run, writers: readonly string[], rows: Rows, timeMs: number): string[] {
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

/** A line counts as coming before each failure if at least this share of its records does. */
const MIN_FOLLOWED = 0.5;
const MIN_FAILURES = 3;

/**
 * The records that directly precede those of a complaint in their logs, if they are the same ordinary line each time, and
 * that line, with the values that they share, mostly precedes the complaint.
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
  return before.length >= MIN_FOLLOWED * all.length ? { type: 'each', rows: before, notOn: [] } : undefined;
}
