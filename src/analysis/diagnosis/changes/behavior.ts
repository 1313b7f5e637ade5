/** Decides how each kind behaves, by comparing it with its own past and with the baseline. */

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

/** The buckets in which the writers of a kind logged anything. */
interface BucketRange {
  readonly from: number;
  readonly length: number;
}

/** The share of a log in which everything is seen for the first time. */
const WARM_UP = 0.1;
/** A kind that was absent for this share of a log comes back. */
const ABSENCE = 1 / 6;
/** A wait is unusual if it is this many times the longest between two records of the kind. */
const UNUSUAL_WAIT = 1.5;
/** Fewer records than this show no normal that a complaint could belong to. */
export const MIN_HISTORY = 50;
const MIN_SURGE = 8;
/** A log that covers fewer buckets has no past to compare with. */
const MIN_WINDOW = 6;
const MOSTLY = 0.9;
const PROGRAM_PROBLEMS: readonly Signal[] = ['program-error', 'unreadable-data', 'panic'];

export function changeOf(context: ChangeContext, log: KindLog): Change {
  const [behavior, rows = log.rows] = behaviorOf(context, log);
  return { behavior, log, rows, period: periodOf(context.run.table, rows) };
}

function behaviorOf(context: ChangeContext, log: KindLog): [Behavior, Rows?] {
  const { run, axis, baseline } = context;
  const { rows } = log;
  if (log.expectedBy !== undefined) return ['expected'];
  const inBaseline = baseline?.expected(log);
  const expected = inBaseline ?? 0;
  const isUsual = recordsOf(run, rows) <= MIN_FACTOR * expected;
  const cells = axis.cellsOf(rows, run.omitted.of(log));
  const [first, last] = [cells[0], cells.at(-1)];
  if (first === undefined || last === undefined) return [isUsual ? 'usual' : 'untimed'];
  const phase = excusingPhase(context, log);
  if (phase !== undefined) return [!isUsual && outlivesExcuse(context, log) ? 'failing' : phase];
  if (isUsual) return ['usual'];
  const rising = untilLastRise(run, log);
  if (rising !== undefined)
    return ['surge', rowsWithin(run.table, rows, periodOf(run.table, rising) ?? ALL_TIME)];
  if (inBaseline === 0) return ['new'];
  if (log.errorScore >= COMPLAINT && allRecords(run) < MIN_HISTORY) return ['new'];

  const window = windowOf(context, rows);
  // Only a logged start excuses a complaint, and not its place at the beginning of the logs.
  const atFirst = log.errorScore >= COMPLAINT ? 'new' : 'early';
  if (window.length < MIN_WINDOW) return [atFirst];
  const warmEnd = window.from + Math.ceil(WARM_UP * window.length);
  const later = cells.findIndex(({ bucket }) => bucket >= warmEnd);
  if (later < 0) return [atFirst];
  if (later > 0 && comesBack(cells.slice(later - 1), window))
    return ['surge', timedRows(run.table, rows).subarray(cells[later]?.first)];
  // What a complaint does during start-up says nothing about whether it is normal afterward.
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
  // Any service rejects a request now and then.
  const isScattered =
    (log.kind.status ?? 500) < 500 &&
    last.bucket - first.bucket >= window.length / 3 &&
    cells.length > recordsOf(run, rows) / 2;
  const spans = isScattered || (spansInput(cells, window) && !isBrief(run, rows));
  if (!spans && later === 0) return [expected > 0 ? 'surge' : 'new'];
  const surge = findSurge(context, rows, cells, window);
  if (surge !== undefined) return ['surge', surge];
  if (expected > 0) return ['surge'];
  if (!spans) return [atFirst];
  const isAsked = (log.errorScore >= ERROR || log.isBareFailure) && context.fit(log) > 0;
  return [log.isFailedWork || isAsked ? 'failing' : 'steady'];
}

/**
 * The phase that the records of a kind are in, if all are in one. A restart may bring a new program, so it excuses an
 * error only if that is known to be of another kind, such as a lost connection.
 */
function excusingPhase({ run, phaseOf }: ChangeContext, { rows, errorScore }: KindLog): Phase | undefined {
  const [first = 0] = rows;
  if (!rows.every((row) => phaseOf(row) !== undefined)) return undefined;
  const isOwnProblem =
    errorScore >= ERROR && run.signals.of(first).every((signal) => PROGRAM_PROBLEMS.includes(signal));
  return phaseOf(first) === 'planned restart' && isOwnProblem ? undefined : phaseOf(first);
}

/** The start or stop of a node explains none of its failed jobs, and no error that fits the symptom. */
function outlivesExcuse({ run, fit }: ChangeContext, log: KindLog): boolean {
  const signals = run.signals.of(log.rows[0] ?? 0);
  if (log.errorScore < ERROR || log.kind.status !== undefined || signals.some(isAboutPeer)) return false;
  return fit(log) > 0 || (log.isFailedWork && isAboutWork(log.kind.template));
}

function windowOf({ run, axis }: ChangeContext, rows: Rows): BucketRange {
  const writers = nodesOf(run, rows);
  // A log that has little but this kind, such as a file of errors, begins and ends with it.
  if (sumBy(writers, (node) => node.rows.length) * MOSTLY < rows.length) return { from: 0, length: BUCKETS };
  const { startMs, endMs } = spanOf(writers.flatMap(({ period }) => period ?? []));
  const from = axis.bucketAt(startMs);
  return { from, length: axis.bucketAt(endMs) + 1 - from };
}

function waitsBetween(cells: readonly BucketCell[]): number[] {
  return cells.slice(1).map(({ bucket }, i) => bucket - (cells[i]?.bucket ?? 0));
}

/** Whether the first wait is long, and far longer than the later ones. */
function comesBack(cells: readonly BucketCell[], { length }: BucketRange): boolean {
  const [first = 0, ...others] = waitsBetween(cells);
  return first >= ABSENCE * length && others.every((wait) => MIN_FACTOR * wait <= first);
}

/** Whether a kind is spread over half of the input or more, and waits no longer at the ends of its logs than in between. */
function spansInput(cells: readonly BucketCell[], { from, length }: BucketRange): boolean {
  const [first = 0, last = 0] = [cells[0]?.bucket, cells.at(-1)?.bucket];
  if (cells.length < 3 || last - first < BUCKETS / 2) return false;
  const usual = Math.max(WARM_UP * length, UNUSUAL_WAIT * Math.max(...waitsBetween(cells)));
  return first - from <= usual && from + length - 1 - last <= usual;
}

/** Whether a few records cover less than half of the time. The axis shortens quiet stretches, so they may still span it. */
function isBrief(run: Run, rows: Rows): boolean {
  const rowsPeriod = periodOf(run.table, rows);
  if (rowsPeriod === undefined || run.period === undefined || recordsOf(run, rows) >= MIN_SURGE) return false;
  return 2 * lengthOf(rowsPeriod) < lengthOf(run.period);
}

/** The records of the strongest rise after the warm-up. */
function findSurge(
  { run }: ChangeContext,
  rows: Rows,
  cells: readonly BucketCell[],
  window: BucketRange,
): Rows | undefined {
  if (recordsOf(run, rows) < MIN_SURGE) return undefined;
  const series = {
    cells: cells.map(({ bucket, count }) => ({
      from: bucket - window.from,
      to: bucket - window.from + 1,
      count,
    })),
    length: window.length,
    moment: 1,
  };
  const rises = findShifts(series, 'rise', run.kinds.length).filter(
    ({ from }) => from >= WARM_UP * window.length,
  );
  const rise = maxBy(rises, ({ score }) => score);
  const period = rise && periodOf(run.table, rows.subarray(cells[rise.first]?.first, cells[rise.end]?.first));
  return period && rowsWithin(run.table, rows, period);
}
