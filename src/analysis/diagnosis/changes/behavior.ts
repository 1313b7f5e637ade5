/**
 * Classifies each kind of log line as new, surging, steady and so on (see `Behavior` in `change.ts`), by
 * comparing its records with the earlier part of the run and with the baseline. `observe.ts` calls `changeOf`
 * once per kind, and the later stages work on the resulting changes.
 *
 * Terms:
 * - kind: the records that share a message template, level, status and cause
 * - complaint: a warning, an error, or a line that is worded as a failure
 * - bucket: one of the 60 parts of the run's time axis (`axis.ts`)
 * - window: the buckets from the first to the last record of the nodes that write the kind
 * - phase: a context in which complaints are expected, such as start-up or a planned restart
 * - symptom: the user's description of what went wrong
 * - baseline: a healthy run to compare with, if the user gave one
 * - cell: a bucket in which the kind has records, with their count
 */

import type { Signal } from '#catalog/patterns/names';
import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { ALL_TIME, lengthOf, spanOf } from '#common/interval';
import { findShifts, MIN_FACTOR } from '#common/statistics/change-test';
import { periodOf, type Rows, rowsWithin, timedRows } from '#common/time-order';
import { COMPLAINT, ERROR, isAboutWork } from '../run/error-score.ts';
import { isAboutPeer } from '../run/form-signals.ts';
import type { Phase } from '../run/observations.ts';
import { allRecords, recordsOf } from '../run/omitted.ts';
import { type KindLog, nodesOf, type Run } from '../run/run.ts';
import { type Axis, BUCKETS, type BucketCell } from './axis.ts';
import type { Baseline } from './baseline.ts';
import type { Behavior, Change } from './change.ts';
import { untilLastRise } from './totals.ts';

/** What the kinds of a run are judged against. */
export interface ChangeContext {
  readonly run: Run;
  readonly axis: Axis;
  readonly baseline: Baseline | undefined;
  phaseOf(row: number): Phase | undefined;
  /** How well a kind fits the symptom, from 0 to 1. */
  fit(log: KindLog): number;
}

/** A window: `length` buckets, beginning with the bucket `from`. */
interface BucketRange {
  readonly from: number;
  readonly length: number;
}

/**
 * The warm-up is this first share of a window: 6 of 60 buckets. Every kind is seen for the first time there.
 */
const WARM_UP_SHARE = 0.1;
/**
 * A kind from the warm-up can come back as a surge after a gap of this share of the window: 10 of 60 buckets.
 */
const MIN_ABSENCE_SHARE = 1 / 6;
/**
 * The gap between a kind and either end of its window may be this many times the longest gap within the kind.
 * A kind with gaps of up to 8 buckets still spans the input if it begins 12 buckets into the window.
 */
const EDGE_GAP_FACTOR = 1.5;
/**
 * A run with fewer records is too short to show what is normal: among 49 records, no complaint is `steady`.
 */
export const MIN_HISTORY = 50;
/** A kind with 7 records or fewer is not tested for a rise in its rate. */
const MIN_SURGE_RECORDS = 8;
/** A window of 5 buckets or fewer has no past to compare with, so its kinds are `new` or `early`. */
const MIN_WINDOW_BUCKETS = 6;
/** A kind with more than 90 of every 100 records of its writers gets the whole axis as its window. */
const DOMINANT_SHARE = 0.9;
const PROGRAM_PROBLEMS: readonly Signal[] = ['program-error', 'unreadable-data', 'panic'];

export function changeOf(context: ChangeContext, log: KindLog): Change {
  const [behavior, rows = log.rows] = behaviorOf(context, log);
  return { behavior, log, rows, period: periodOf(context.run.table, rows) };
}

/**
 * Returns the behavior and, for a surge that covers only part of the kind, the rows of that part. The first
 * rule that applies decides, and the rules come in three numbered steps.
 *
 * These behaviors may be part of an incident: `new` (not seen before), `surge` (far more frequent, or back
 * after an absence), `failing` (reports a failure, though not a new one) and `untimed` (has no times).
 *
 * These behaviors are background: `steady` (logged throughout), `usual` (the baseline has the kind too),
 * `early` (only where the logs begin), and the phases, among them `expected` (a memory calls the kind
 * harmless).
 */
function behaviorOf(context: ChangeContext, log: KindLog): [Behavior, Rows?] {
  const { run, axis, baseline } = context;
  const { rows } = log;
  // 1. Rules that need no window: the memory, the phases, the baseline, running totals and short runs.
  if (log.expectedBy !== undefined) return ['expected'];
  const inBaseline = baseline?.expected(log);
  const expected = inBaseline ?? 0;
  // If the baseline predicts 10 records, up to 30 are usual.
  const isUsual = recordsOf(run, rows) <= MIN_FACTOR * expected;
  const cells = axis.cellsOf(rows, run.omitted.of(log));
  const [first, last] = [cells[0], cells.at(-1)];
  if (first === undefined || last === undefined) return [isUsual ? 'usual' : 'untimed'];
  const phase = excusingPhase(context, log);
  if (phase !== undefined) return [!isUsual && isFailureDespitePhase(context, log) ? 'failing' : phase];
  if (isUsual) return ['usual'];
  // A running total, such as `failed=1, 2, 3, 3, 3`, reports new failures only up to its last rise.
  const rising = untilLastRise(run, log);
  if (rising !== undefined)
    return ['surge', rowsWithin(run.table, rows, periodOf(run.table, rising) ?? ALL_TIME)];
  if (inBaseline === 0) return ['new'];
  if (log.errorScore >= COMPLAINT && allRecords(run) < MIN_HISTORY) return ['new'];

  // 2. Rules on where the records lie in the window. `later` is the index of the first cell after the
  // warm-up: 0 if the kind has no record in the warm-up, and -1 if all of its records are there.
  const window = windowOf(context, rows);
  // A complaint is excused only by a logged start-up, and not by being at the beginning of the logs.
  const behaviorAtStart = log.errorScore >= COMPLAINT ? 'new' : 'early';
  if (window.length < MIN_WINDOW_BUCKETS) return [behaviorAtStart];
  const warmEnd = window.from + Math.ceil(WARM_UP_SHARE * window.length);
  const later = cells.findIndex(({ bucket }) => bucket >= warmEnd);
  if (later < 0) return [behaviorAtStart];
  if (later > 0 && comesBack(cells.slice(later - 1), window))
    return ['surge', timedRows(run.table, rows).subarray(cells[later]?.first)];
  // Records in an opening phase must not make a complaint look steady. If a connection error is logged during
  // start-up and again only near the end, the records from the first one outside a phase do not span the
  // input, and so are a surge.
  const afterward = timedRows(run.table, rows).subarray(
    Math.max(
      0,
      rows.findIndex((row) => context.phaseOf(row) === undefined),
    ),
  );
  if (
    log.errorScore >= COMPLAINT &&
    afterward.length > 0 &&
    afterward[0] !== rows[0] &&
    !spansInput(axis.cellsOf(afterward, run.omitted.of(log)), window)
  )
    return ['surge', rowsWithin(run.table, rows, periodOf(run.table, afterward) ?? ALL_TIME)];
  // 3. Rules on whether the kind spans the input, and whether its rate rises. Any service rejects a request
  // now and then, so thinly spread statuses below 500 count as spanning the input. In a window of 60, 10
  // records are thinly spread if they fall into at least 6 buckets, with the first and the last at least 20
  // apart.
  const isScattered =
    (log.kind.status ?? 500) < 500 &&
    last.bucket - first.bucket >= window.length / 3 &&
    cells.length > recordsOf(run, rows) / 2;
  const spans = isScattered || (spansInput(cells, window) && !isBrief(run, rows));
  if (!spans && later === 0) return [expected > 0 ? 'surge' : 'new'];
  const surge = findSurge(context, rows, cells, window);
  if (surge !== undefined) return ['surge', surge];
  // The baseline has the kind, but the run has more than 3 times the predicted count.
  if (expected > 0) return ['surge'];
  if (!spans) return [behaviorAtStart];
  // A bare failure is a line without a level or a status that is worded as a failure. It counts as an error.
  const fitsSymptom = (log.errorScore >= ERROR || log.isBareFailure) && context.fit(log) > 0;
  return [log.isFailedWork || fitsSymptom ? 'failing' : 'steady'];
}

/**
 * The phase of a kind's first record, if every record of the kind is in some phase. A planned restart may
 * deploy new code, so a restart excuses an error only if the error is known not to be the program's own, such
 * as a lost connection.
 */
function excusingPhase({ run, phaseOf }: ChangeContext, { rows, errorScore }: KindLog): Phase | undefined {
  const [first = 0] = rows;
  if (!rows.every((row) => phaseOf(row) !== undefined)) return undefined;
  const isOwnProblem =
    errorScore >= ERROR && run.signals.of(first).every((signal) => PROGRAM_PROBLEMS.includes(signal));
  return phaseOf(first) === 'planned restart' && isOwnProblem ? undefined : phaseOf(first);
}

/**
 * Whether an error counts although it is in a phase. The start or stop of a node does not explain a failed
 * job, or an error that fits the symptom.
 */
function isFailureDespitePhase({ run, fit }: ChangeContext, log: KindLog): boolean {
  const signals = run.signals.of(log.rows[0] ?? 0);
  if (log.errorScore < ERROR || log.kind.status !== undefined || signals.some(isAboutPeer)) return false;
  return fit(log) > 0 || (log.isFailedWork && isAboutWork(log.kind.template));
}

function windowOf({ run, axis }: ChangeContext, rows: Rows): BucketRange {
  const writers = nodesOf(run, rows);
  // A log with little but this kind, such as a file of errors, begins and ends with the kind, so the kind
  // would always seem to span that log.
  if (sumBy(writers, (node) => node.rows.length) * DOMINANT_SHARE < rows.length)
    return { from: 0, length: BUCKETS };
  const { startMs, endMs } = spanOf(writers.flatMap(({ period }) => period ?? []));
  const from = axis.bucketAt(startMs);
  return { from, length: axis.bucketAt(endMs) + 1 - from };
}

function waitsBetween(cells: readonly BucketCell[]): number[] {
  return cells.slice(1).map(({ bucket }, i) => bucket - (cells[i]?.bucket ?? 0));
}

/**
 * Whether a kind returns after a long absence: its first gap is long, and at least 3 times each later gap. In
 * a window of 60, records in the buckets 2, 32, 33 and 35 come back.
 */
function comesBack(cells: readonly BucketCell[], { length }: BucketRange): boolean {
  const [first = 0, ...others] = waitsBetween(cells);
  return first >= MIN_ABSENCE_SHARE * length && others.every((wait) => MIN_FACTOR * wait <= first);
}

/**
 * Whether a kind is logged throughout: it has records in at least 3 buckets, its first and last buckets are
 * at least 30 apart, and it leaves no unusual gap at either end of its window.
 */
function spansInput(cells: readonly BucketCell[], { from, length }: BucketRange): boolean {
  const [first = 0, last = 0] = [cells[0]?.bucket, cells.at(-1)?.bucket];
  if (cells.length < 3 || last - first < BUCKETS / 2) return false;
  const usual = Math.max(WARM_UP_SHARE * length, EDGE_GAP_FACTOR * Math.max(...waitsBetween(cells)));
  return first - from <= usual && from + length - 1 - last <= usual;
}

/**
 * Whether a kind has fewer than 8 records, which cover less than half of the run's real time. Such a kind can
 * still seem to span the axis, because the axis shortens idle stretches.
 */
function isBrief(run: Run, rows: Rows): boolean {
  const rowsPeriod = periodOf(run.table, rows);
  if (rowsPeriod === undefined || run.period === undefined || recordsOf(run, rows) >= MIN_SURGE_RECORDS)
    return false;
  return 2 * lengthOf(rowsPeriod) < lengthOf(run.period);
}

/**
 * The records of the strongest rise in a kind's rate after the warm-up. Undefined if the rate does not rise.
 */
function findSurge(
  { run }: ChangeContext,
  rows: Rows,
  cells: readonly BucketCell[],
  window: BucketRange,
): Rows | undefined {
  if (recordsOf(run, rows) < MIN_SURGE_RECORDS) return undefined;
  const series = {
    cells: cells.map(({ bucket, count }) => ({
      from: bucket - window.from,
      to: bucket - window.from + 1,
      count,
    })),
    length: window.length,
    // `moment` is the distance within which records count as one burst: here, one bucket.
    moment: 1,
  };
  const rises = findShifts(series, 'rise', run.kinds.length).filter(
    ({ from }) => from >= WARM_UP_SHARE * window.length,
  );
  const rise = maxBy(rises, ({ score }) => score);
  const period = rise && periodOf(run.table, rows.subarray(cells[rise.first]?.first, cells[rise.end]?.first));
  return period && rowsWithin(run.table, rows, period);
}
