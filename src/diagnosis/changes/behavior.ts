/** Decides how each kind behaves, by comparing it with its own past and with the baseline. */

import { maxBy } from '../../common/collections.ts';
import { findShifts, MIN_FACTOR } from '../../common/statistics/change-test.ts';
import { COMPLAINT, isFailedWork } from '../run/gravity.ts';
import type { KindLog, NodeLog, Run } from '../run/run.ts';
import type { Phase } from '../run/statement.ts';
import { periodOf, type Rows, rowsWithin, timedRows } from '../run/time-order.ts';
import { type Axis, BUCKETS, type Cell } from './axis.ts';
import type { Baseline } from './baseline.ts';
import type { Behavior, Change } from './change.ts';

/** What the kinds of a run are judged against. */
export interface Setting {
  readonly run: Run;
  readonly axis: Axis;
  readonly baseline: Baseline | undefined;
  phaseOf(row: number): Phase | undefined;
}

/** The buckets in which the writers of a kind logged anything. */
interface Window {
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
const MIN_HISTORY = 50;
const MIN_SURGE = 8;

export function changeOf(setting: Setting, log: KindLog): Change {
  const [behavior, rows = log.rows] = behaviorOf(setting, log);
  return { behavior, log, rows, period: periodOf(setting.run.table, rows) };
}

function behaviorOf(setting: Setting, log: KindLog): [Behavior, Rows?] {
  const { run, axis, baseline } = setting;
  const { rows } = log;
  const expected = baseline?.expected(run, log) ?? 0;
  const isUsual = rows.length <= MIN_FACTOR * expected;
  const cells = axis.cellsOf(rows);
  const [first, last] = [cells[0], cells.at(-1)];
  if (first === undefined || last === undefined) return [isUsual ? 'usual' : 'untimed'];
  const outside = rows.findIndex((row) => setting.phaseOf(row) === undefined);
  if (outside < 0) return [setting.phaseOf(rows[0] ?? 0) ?? 'start-up'];
  if (isUsual) return ['usual'];
  if (baseline !== undefined && expected === 0) return ['new'];
  if (log.gravity >= COMPLAINT && run.rows.length < MIN_HISTORY) return ['new'];

  const window = windowOf(setting, rows);
  const warmEnd = window.from + Math.ceil(WARM_UP * window.length);
  const spans = spansInput(cells, window);
  if (!spans && first.bucket >= warmEnd) return [expected > 0 ? 'surge' : 'new'];
  const surge = findSurge(setting, rows, cells, window);
  if (surge !== undefined) return ['surge', surge];
  if (expected > 0) return ['surge'];
  if (spans) return [isFailedWork(log.kind, run.signals.of(rows[0] ?? 0)) ? 'failing' : 'steady'];
  if (last.bucket < warmEnd) return ['early'];
  const later = cells.findIndex(({ bucket }) => bucket >= warmEnd);
  const absence = (cells[later]?.bucket ?? 0) - (cells[later - 1]?.bucket ?? 0);
  if (absence >= ABSENCE * window.length)
    return ['surge', timedRows(run.table, rows).subarray(cells[later]?.first)];
  return [log.gravity >= COMPLAINT ? 'new' : 'early'];
}

function windowOf({ run, axis }: Setting, rows: Rows): Window {
  const writers = new Set<NodeLog>();
  for (let i = 0; i < rows.length && writers.size < run.nodes.length; i++)
    writers.add(run.nodeOf(rows[i] ?? 0));
  let [from, to] = [BUCKETS, 0];
  for (const { period } of writers) {
    if (period === undefined) continue;
    from = Math.min(from, axis.bucketAt(period.startMs));
    to = Math.max(to, axis.bucketAt(period.endMs) + 1);
  }
  // A log that has nothing but this kind, such as a file of errors, says nothing about the time around it.
  const others = [...writers].reduce((count, node) => count + node.rows.length, -rows.length);
  return others < rows.length / 10 || to - from < BUCKETS / 2
    ? { from: 0, length: BUCKETS }
    : { from, length: to - from };
}

/** Whether a kind is spread over half of the window or more, and waits no longer at its ends than in between. */
function spansInput(cells: readonly Cell[], { from, length }: Window): boolean {
  const buckets = cells.map(({ bucket }) => bucket);
  const [first = 0, last = 0] = [buckets[0], buckets.at(-1)];
  if (buckets.length < 3 || last - first < length / 2) return false;
  const waits = buckets.slice(1).map((bucket, i) => bucket - (buckets[i] ?? 0));
  const longest = Math.max(...waits);
  const usual = Math.max(WARM_UP * length, UNUSUAL_WAIT * longest);
  // One long wait among short ones lies between two bursts.
  const isTwoBursts = longest >= ABSENCE * length && waits.filter((wait) => 3 * wait > longest).length === 1;
  return !isTwoBursts && first - from <= usual && from + length - 1 - last <= usual;
}

/** The records of the strongest rise after the warm-up. */
function findSurge({ run }: Setting, rows: Rows, cells: readonly Cell[], window: Window): Rows | undefined {
  if (rows.length < MIN_SURGE) return undefined;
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
