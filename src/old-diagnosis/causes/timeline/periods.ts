/** What else went on in a period in which something failed or was slow. */

import { type Interval, lengthOf, type Period } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import { isInMaintenance } from '../../lifecycle/maintenance.ts';
import { MIN_OUTAGE_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import type { NodeActivity } from '../../records/nodes/evidence.ts';
import { endOf } from '../../records/observations/spells.ts';
import type { Dependencies } from './dependencies.ts';

/** The parts of the timeline that come before its rows. */
export interface Surroundings extends Omit<Lifecycle, 'facts'> {
  readonly dependencies: Dependencies;
}

/** The fewest records from which a normal rate is computed. */
const MIN_RECORDS_FOR_RATE = 15;

/** Whether one of some nodes, or a node that it calls, was starting or stopped on purpose for most of a period. */
export function isPlanned(
  { maintenance, dependencies }: Surroundings,
  nodes: readonly Node[],
  { startMs, endMs }: Period,
): boolean {
  return nodes
    .flatMap((node) => [node, ...(dependencies.get(node) ?? [])])
    .some((node) => [startMs, (startMs + endMs) / 2].every((ms) => isInMaintenance(maintenance, node, ms)));
}

/** Groups periods that overlap or follow each other within a timeout. Groups and their members are in time order. */
export function groupConcurrent<T extends Period>(periods: readonly T[]): T[][] {
  const groups: T[][] = [];
  let endMs = -Infinity;
  for (const period of periods.toSorted((a, b) => a.startMs - b.startMs)) {
    if (period.startMs > endMs + TIMEOUT_MS) groups.push([period]);
    else groups.at(-1)?.push(period);
    endMs = Math.max(endMs, period.endMs);
  }
  return groups;
}

/** A period as an interval that is open if the logs end too soon to show that it is over. */
export function intervalOf(system: Surroundings, { startMs, endMs }: Period): Interval {
  return { startMs, endMs: endOf(system, [{ timeMs: endMs }], TIMEOUT_MS) };
}

/** A node's load in a period, relative to the time before. Warnings and errors are left out: a fault adds those. */
export function loadFactor(system: Surroundings, node: Node, period: Period): number | undefined {
  return rateFactor(system, node, period, (own, from, to) => own.count(from, to) - own.problems(from, to));
}

/** The rate of all of a node's lines in a period, relative to the time before. */
export function lineFactor(system: Surroundings, node: Node, period: Period): number | undefined {
  return rateFactor(system, node, period, (own, from, to) => own.count(from, to));
}

/** Undefined if the node logged too little just before the period. */
function rateFactor(
  { activity, incarnations }: Surroundings,
  node: Node,
  period: Period,
  count: (own: NodeActivity, fromMs: number, toMs: number) => number,
): number | undefined {
  const own = activity.get(node);
  if (own === undefined || lengthOf(period) <= 0) return undefined;
  // A process logs more than usual while it starts.
  const fromMs = Math.max(
    period.startMs - lengthOf(period),
    incarnations.get(node)?.[0]?.startupEndMs ?? own.firstMs,
  );
  const before = fromMs < period.startMs ? count(own, fromMs, period.startMs) : 0;
  if (before < MIN_RECORDS_FOR_RATE) return undefined;
  const during = Math.max(0, count(own, period.startMs, period.endMs));
  return during / lengthOf(period) / (before / (period.startMs - fromMs));
}

/** A count as a rate. A short burst counts as spread over the shortest outage. */
export function perSecond(count: number, period: Period): number {
  return (count * 1_000) / Math.max(lengthOf(period), MIN_OUTAGE_MS);
}
