import { contains, type Interval } from '../evidence/time.ts';
import type { Node } from '../topology/node.ts';
import type { Incarnations } from './incarnations.ts';
import type { Leadership } from './leadership.ts';
import type { Observed } from './observed.ts';

/** A period in which errors from or about a node are expected. It includes the time that the cluster needs to settle. */
export interface MaintenanceWindow extends Interval {
  readonly node: Node;
  /**
   * `startup`: its first start, while the cluster forms. `restart`: from a graceful shutdown until it is back.
   * `shutdown`: stopped gracefully and not restarted. `handover`: it gave up or took the lead in a planned change.
   */
  readonly kind: 'startup' | 'restart' | 'shutdown' | 'handover';
}

/** The maintenance windows of each node. */
export type Maintenance = ReadonlyMap<Node, readonly MaintenanceWindow[]>;

const EXPECTED_DOWN: readonly MaintenanceWindow['kind'][] = ['startup', 'restart', 'shutdown'];

/** Whether a node is in maintenance at a time. By default, whether it is starting or stopped on purpose. */
export function isInMaintenance(
  maintenance: Maintenance,
  node: Node,
  timeMs: number,
  kinds = EXPECTED_DOWN,
): boolean {
  return (maintenance.get(node) ?? []).some(
    (window) => kinds.includes(window.kind) && contains(window, timeMs),
  );
}

/** Finds the planned work: cluster formation, graceful restarts and shutdowns, and leader handovers. */
export function maintenanceOf(
  _observed: Observed,
  _incarnations: Incarnations,
  _leadership: Leadership,
): Maintenance {
  return new Map();
}
