import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import { contains, type Interval } from '../../common/interval.ts';
import type { Node } from '../../system/node.ts';
import { CLOCK_TOLERANCE_MS, LONG_TIMEOUT_MS, MIN_OUTAGE_MS, SETTLE_MS } from '../read/time-scales.ts';
import { isAfter } from '../records/observations/observation.ts';
import type { Observed } from '../records/observations/observed.ts';
import type { Incarnation, Incarnations } from './incarnations.ts';

/** A period in which errors from or about a node are expected, including the time that the cluster needs to settle. */
export interface MaintenanceWindow extends Interval {
  readonly node: Node;
  /**
   * `startup`: its first start, while the cluster forms. `restart`: from a graceful shutdown until it is back.
   * `shutdown`: stopped gracefully and not restarted. `handover`, which the timeline adds: it gave up or took the lead
   * in a planned change.
   */
  readonly kind: 'startup' | 'restart' | 'shutdown' | 'handover';
}

/** The maintenance windows of each node. */
export type Maintenance = ReadonlyMap<Node, readonly MaintenanceWindow[]>;

/** The kinds of window in which a node is starting or stopped on purpose. */
const EXPECTED_DOWN: readonly MaintenanceWindow['kind'][] = ['startup', 'restart', 'shutdown'];

/** Faults on which some software shuts down in an orderly way. */
const FORCES_SHUTDOWN: readonly Signal[] = [
  'no-route',
  'connection-timeout',
  'quorum-lost',
  'partition-detected',
  'no-space',
  'out-of-memory',
  'disk-error',
  'data-corruption',
];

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

/** Finds the planned work: cluster formation, and graceful restarts and shutdowns. */
export function maintenanceOf(observed: Observed, incarnations: Incarnations): Maintenance {
  const windows = [...incarnations.values()].flatMap((own) => [
    ...startupWindow(observed, own[0]),
    ...own.filter((one) => !isForcedToStop(observed, one)).flatMap(shutdownWindow),
  ]);
  return groupBy(
    windows.sort((a, b) => a.startMs - b.startMs),
    ({ node }) => node,
  );
}

/** The time at which a started process has settled: its start-up is over, and its peers have had time to reconnect. */
function settledMs({ startMs, readyMs = startMs, startupEndMs }: Incarnation): number {
  return Math.max(startupEndMs, readyMs + SETTLE_MS);
}

function startupWindow(observed: Observed, first: Incarnation | undefined): MaintenanceWindow[] {
  if (first?.startLine === undefined) return [];
  return [
    {
      kind: 'startup',
      node: first.node,
      startMs: observed.startMs - CLOCK_TOLERANCE_MS,
      endMs: settledMs(first),
    },
  ];
}

/**
 * Whether a process shut down because of a fault. When a whole cluster is stopped, the last members lose the
 * first, so errors do not count if another node had begun to shut down.
 */
function isForcedToStop(
  { observations }: Observed,
  { node, ending, endLine, killedBy }: Incarnation,
): boolean {
  if (killedBy !== undefined) return true;
  if (ending !== 'graceful' || endLine === undefined) return false;
  const toMs = endLine.timeMs;
  const errors = observations.find(FORCES_SHUTDOWN, { observer: node, fromMs: toMs - MIN_OUTAGE_MS, toMs });
  return (
    errors.some((error) => isAfter(endLine, error)) &&
    observations
      .find(['process-stopping'], { fromMs: toMs - LONG_TIMEOUT_MS, toMs })
      .every(({ observer }) => observer === node)
  );
}

function shutdownWindow({ node, ending, endLine, endMs, next }: Incarnation): MaintenanceWindow[] {
  if (ending !== 'graceful') return [];
  const startMs = (endLine?.timeMs ?? endMs) - CLOCK_TOLERANCE_MS;
  return [{ kind: next ? 'restart' : 'shutdown', node, startMs, endMs: next && settledMs(next) }];
}
