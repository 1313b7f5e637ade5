import type { Observation } from '../evidence/observation.ts';
import type { Interval } from '../evidence/time.ts';
import type { Excerpt } from '../facts/excerpt.ts';
import type { Node } from '../topology/node.ts';
import type { Incarnation, Incarnations } from './incarnations.ts';
import type { Maintenance } from './maintenance.ts';
import type { Observed } from './observed.ts';

/** Unplanned time in which a node's own log shows that it did not run. It starts at the node's last record. */
export type Downtime = ExitDowntime | SilentDowntime;

/** The process ended without a graceful shutdown. It lasts until the next incarnation is ready. */
export interface ExitDowntime extends Interval {
  readonly kind: 'exit';
  readonly node: Node;
  readonly incarnation: Incarnation;
}

/** The process logged nothing for unusually long, and did not restart. */
export interface SilentDowntime extends Interval {
  readonly kind: 'silence';
  readonly node: Node;
  /** The records on either side of the gap. */
  readonly before: Excerpt | undefined;
  readonly after: Excerpt | undefined;
  /** What it logged on resuming that shows lost time. */
  readonly onResume: readonly Observation[];
}

/** Finds the downtime of all nodes, in time order. */
export function downtimeOf(
  _observed: Observed,
  incarnations: Incarnations,
  _maintenance: Maintenance,
): Downtime[] {
  return [...incarnations.values()]
    .flat()
    .filter(({ ending }) => ending !== 'running' && ending !== 'graceful')
    .map((incarnation): ExitDowntime => {
      const { node, endMs, next } = incarnation;
      return { kind: 'exit', node, incarnation, startMs: endMs, endMs: next?.readyMs ?? next?.startMs };
    })
    .sort((a, b) => a.startMs - b.startMs);
}
