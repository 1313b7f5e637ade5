/**
 * Finds stops: a regular, ordinary log line, such as a heartbeat, ceases for a time or for good while its
 * node goes on logging other lines. The input is the kinds of line in a run. The answer lists the stops, and
 * `problems/rules/dropouts.ts` makes a problem of a stop on a single node.
 *
 * The pause of a stop is the longest gap after a record of the kind.
 */

import { soleItem } from '#common/collections';
import type { Period } from '#common/interval';
import { countBefore, nextPause, type Rows, rowsWithin, timedRows } from '#common/time-order';
import { COMPLAINT } from '../run/error-score.ts';
import type { KindLog } from '../run/run.ts';
import { type Axis, BUCKETS } from './axis.ts';
import type { ChangeContext } from './behavior.ts';

export interface Stop {
  readonly log: KindLog;
  /** All records of the kind before the pause. */
  readonly rows: Rows;
  /** From the last of `rows` to the next record of the kind, or else to the last record of the node. */
  readonly pause: Period;
  readonly hasResumed: boolean;
  /** Whether `rows` belong to one node, while the other writers go on logging the kind. */
  readonly isOneWriterOnly?: boolean;
}

/**
 * At least 15 records must precede a pause, and 15 must be missing in it: 30 s of a line that comes every 2
 * s.
 */
const MIN_RECORDS = 15;
/** A pause is at least this many times any other gap: 40 s, if the next longest gap is 10 s. */
const MIN_FACTOR = 4;
/** The pause, and the regular time before it, each take this share of the axis: 60 s of a 10-minute run. */
const MIN_SHARE = 0.1;
/** A stop on one writer needs 2 other writers that go on, to show what is normal. */
const MIN_WRITERS = 3;

/** The stops of a run. The stop with the most records before its pause comes first. */
export function findStops(context: ChangeContext): Stop[] {
  return context.run.kinds
    .filter((log) => log.errorScore < COMPLAINT && log.rows.length >= MIN_RECORDS)
    .flatMap((log) => stopOf(context, log, log.rows) ?? stopOfOneWriter(context, log) ?? [])
    .sort((a, b) => b.rows.length - a.rows.length);
}

/** The stop of a kind on exactly one of its writers, while the other writers go on. */
function stopOfOneWriter(context: ChangeContext, log: KindLog): Stop | undefined {
  const { run } = context;
  // Omitted records are not counted by node.
  if (
    run.omitted.records > 0 ||
    run.nodes.length < MIN_WRITERS ||
    log.rows.length < MIN_WRITERS * MIN_RECORDS ||
    !hasPausingStream(context, log.rows)
  )
    return undefined;
  const lists = [...Map.groupBy(log.rows, (row) => run.table.stream[row]).values()].map((streamRows) =>
    Int32Array.from(streamRows),
  );
  const stop = soleItem(lists.flatMap((rows) => stopOf(context, log, rows) ?? []));
  if (stop === undefined) return undefined;
  const goesOn = (rows: Rows): boolean =>
    countBefore(run.table, rows, stop.pause.startMs) >= MIN_RECORDS &&
    rowsWithin(run.table, rows, stop.pause).length >= MIN_RECORDS;
  const writer = run.nodeOf(stop.rows[0] ?? 0);
  // A node may have several files, and the line may only have moved to another file.
  const isElsewhere = rowsWithin(run.table, log.rows, {
    ...stop.pause,
    startMs: stop.pause.startMs + 1,
    endMs: stop.pause.endMs - 1,
  }).some((row) => run.nodeOf(row) === writer);
  return !isElsewhere && lists.filter(goesOn).length >= MIN_WRITERS - 1
    ? { ...stop, isOneWriterOnly: true }
    : undefined;
}

/**
 * Whether any stream (one writer in one file) has enough records before a long enough pause. This cheap check
 * spares most kinds the split into a list per stream.
 */
function hasPausingStream({ run, axis }: ChangeContext, all: Rows): boolean {
  const { time, stream: streams } = run.table;
  const rows = timedRows(run.table, all);
  const leastMs = leastPauseMs(axis);
  const seen = new Map<number, { count: number; lastMs: number; row: number }>();
  for (let i = 0; i < rows.length; i++) {
    const row = rows[i] ?? 0;
    const timeMs = time[row] ?? 0;
    const ofStream = seen.get(streams[row] ?? 0);
    if (ofStream === undefined) seen.set(streams[row] ?? 0, { count: 1, lastMs: timeMs, row });
    else if (ofStream.count++ >= MIN_RECORDS && timeMs - ofStream.lastMs >= leastMs) return true;
    else ofStream.lastMs = timeMs;
  }
  return seen
    .values()
    .some(
      ({ count, lastMs, row }) =>
        count >= MIN_RECORDS && (run.nodeOf(row).period?.endMs ?? 0) - lastMs >= leastMs,
    );
}

function leastPauseMs(axis: Axis): number {
  return MIN_SHARE * BUCKETS * axis.widthMs;
}

function stopOf({ run, axis, phaseOf }: ChangeContext, log: KindLog, all: Rows): Stop | undefined {
  const { table } = run;
  const rows = timedRows(table, all);
  const endMs = run.nodeOf(rows.at(-1) ?? 0).period?.endMs ?? 0;
  const isSteady = nextPause(table, rows, 0, leastPauseMs(axis)) >= rows.length - 1;
  if (isSteady && endMs - table.timeOf(rows.at(-1) ?? 0) < leastPauseMs(axis)) return undefined;
  let [at, longest, second] = [0, 0, 0];
  for (let i = 0; i < rows.length; i++) {
    const fromMs = table.timeOf(rows[i] ?? 0);
    const wait = (i + 1 < rows.length ? table.timeOf(rows[i + 1] ?? 0) : endMs) - fromMs;
    // In reduced logs, a gap that has omitted records is not a real gap.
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
    Math.min(longest, regularMs) >= leastPauseMs(axis) &&
    (at * longest) / regularMs >= MIN_RECORDS;
  if (!isUnusual || (!hasResumed && !run.isWhole)) return undefined;
  // The node must log something outside start-up and teardown in the middle half of the pause. A node that is
  // silent altogether is reported by `facts/cluster/silences.ts`.
  const middle = { startMs: startMs + longest / 4, endMs: startMs + (3 * longest) / 4 };
  if (rowsWithin(table, run.nodeOf(last).rows, middle).every((row) => phaseOf(row) !== undefined))
    return undefined;
  const pause = { startMs, endMs: hasResumed ? table.timeOf(rows[at + 1] ?? 0) : endMs };
  return { log, rows: rows.subarray(0, at + 1), pause, hasResumed };
}
