import type { Observation } from '../evidence/observation.ts';
import type { Node } from '../topology/node.ts';
import type { Downtime } from './downtime.ts';
import type { Incarnations } from './incarnations.ts';
import type { Maintenance } from './maintenance.ts';
import type { Observed } from './observed.ts';

/** One record in which a node reports that it cannot reach another. */
export interface ContactLoss {
  readonly observer: Node;
  readonly subject: Node;
  readonly timeMs: number;
  readonly line: Observation;
  /** The downtime of either node that coincides with it, if any. */
  readonly during: Downtime | undefined;
}

/** Contact losses that are close in time and that planned work does not explain. */
export interface Outage {
  readonly startMs: number;
  readonly endMs: number;
  /** In time order. */
  readonly losses: readonly ContactLoss[];
}

/** Finds who could not reach whom, in time order. */
export function outagesOf(
  _observed: Observed,
  _incarnations: Incarnations,
  _maintenance: Maintenance,
  _downtime: readonly Downtime[],
): Outage[] {
  return [];
}
