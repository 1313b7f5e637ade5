/**
 * Finds ids, such as orders, that stop before their closing step, which is the type of log line that finishes
 * the other ids. An id may merely be unfinished when the logs end, so it counts as stopped only after an
 * unusually long wait.
 */

import { memoize } from '#common/collections';
import type { Period } from '#common/interval';
import { quantile } from '#common/statistics/quantile';
import type { Run } from '../../run/run.ts';
import type { IdAnomaly } from './anomaly.ts';
import { firstOf, lastOf, rowsAt, type WorkItem } from './items.ts';
import { does, type WorkStep } from './lines.ts';
import { EXCEPTIONAL, isCrowded, positionsOf, type Routine } from './routine.ts';

/**
 * An id has stopped once it has waited twice the 95th percentile of the finished ids' waits at the same step.
 */
const PATIENCE = 2;
const NEARLY_ALL = 0.95;
/** Logs that are collected together still end a moment apart. */
const MIN_WAIT_MS = 2_000;

export function findStopped(run: Run, { family, closing }: Routine): IdAnomaly[] {
  const { items } = family;
  if (closing === undefined || !run.isWhole) return [];
  const open = new Set(items.filter(({ steps }) => !steps.includes(closing)));
  if (open.size === 0) return [];
  const waits = waitsOf(run, items, closing);
  const patienceAt = memoize((step: WorkStep) =>
    Math.max(MIN_WAIT_MS, PATIENCE * quantile(waits.get(step) ?? [0], NEARLY_ALL)),
  );
  const watchOf = watcher(run, items, closing);
  // An id in a queue has not stopped while the ids before it still leave that step.
  const leftMs = new Map<WorkStep, number>();
  const stopped = new Set<WorkItem>();
  for (const item of items) {
    const { steps, rows } = item;
    const last = steps.at(-1) ?? closing;
    // A step that no finished id passes through is another ending, such as a refusal.
    if (open.has(item) && waits.has(last) && !last.isSetback) {
      const { startMs, endMs } = watchOf(item);
      const sinceMs = Math.max(run.table.timeOf(lastOf(item)), leftMs.get(last) ?? 0);
      if (run.table.timeOf(firstOf(item)) >= startMs && endMs - sinceMs > patienceAt(last)) stopped.add(item);
    }
    for (const [i, step] of steps.slice(0, -1).entries())
      leftMs.set(step, Math.max(leftMs.get(step) ?? 0, run.table.timeOf(rows[i + 1] ?? 0)));
  }
  if (stopped.size === 0) return [];
  const positions = positionsOf(items, (item) => stopped.has(item));
  const isRare = stopped.size <= (1 - NEARLY_ALL) * items.length;
  const isAbandoned =
    does(closing, 'finish') &&
    [...stopped].some(({ steps }) => steps.some((step) => does(step, 'claim', 'take')));
  const isFailure = family.isWork && (isCrowded(positions, items.length) || (isRare && isAbandoned));
  const isTold = stopped.size <= EXCEPTIONAL * items.length || (family.isWork && isRare && stopped.size > 1);
  if (!isFailure && !isTold) return [];
  const cases = [...stopped].map((item) => ({ item, row: lastOf(item) }));
  const [among, others] = [items.length, open.size - stopped.size];
  return [{ type: 'stopped', family, step: closing, cases, among, others, isFailure }];
}

/** For each step, how long the finished ids waited between it and their next step. */
function waitsOf({ table }: Run, items: readonly WorkItem[], closing: WorkStep): Map<WorkStep, number[]> {
  const waits = new Map<WorkStep, number[]>();
  for (const { rows, steps } of items)
    for (const [i, step] of steps.slice(0, Math.max(0, steps.indexOf(closing))).entries())
      waits.getOrInsert(step, []).push(table.timeOf(rows[i + 1] ?? 0) - table.timeOf(rows[i] ?? 0));
  return waits;
}

/**
 * Returns the period in which the logs would show the closing step of an id. If the id's last writer closes
 * ids, this is the period of that writer's log. Otherwise it is the period that the logs of all closing nodes
 * share, since any of them might have got the id.
 */
function watcher(run: Run, items: readonly WorkItem[], closing: WorkStep): (item: WorkItem) => Period {
  const closers = new Set(items.flatMap((item) => rowsAt(item, closing).map(run.nodeOf)));
  const shared = { startMs: -Infinity, endMs: Infinity };
  for (const { period = shared } of closers) {
    shared.startMs = Math.max(shared.startMs, period.startMs);
    shared.endMs = Math.min(shared.endMs, period.endMs);
  }
  return (item) => {
    const writer = run.nodeOf(lastOf(item));
    return (closers.has(writer) && writer.period) || shared;
  };
}
