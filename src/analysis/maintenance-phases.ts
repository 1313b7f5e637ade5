import type { Phase } from '../changes/change.ts';
import { contains, overlap, REACTION_MS } from '../evidence/time.ts';
import { isInMaintenance, type MaintenanceWindow } from '../timeline/maintenance.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Node } from '../topology/node.ts';

/** However long a cluster takes to form, at most this share of its logs counts as startup. */
const MAX_STARTUP_SHARE = 0.3;

/**
 * Returns a lookup of the phase that a node's cluster was in at a time: startup, planned maintenance (a graceful
 * restart or a leader handover), or running. A permanent shutdown covers only that node's lines and those that
 * follow immediately.
 */
export function createPhaseLookup(
  timelines: readonly ClusterTimeline[],
): (node: string, timeMs: number) => Phase {
  const systems = new Map(
    timelines.flatMap((timeline) => {
      const windows = plannedWindows(timeline);
      return timeline.nodes.map((node) => [node.name, { node, timeline, windows }] as const);
    }),
  );
  return (name, timeMs) => {
    const system = systems.get(name);
    if (system === undefined) return 'running';
    const { node, timeline, windows } = system;
    const isEarly = timeMs - timeline.startMs <= (timeline.endMs - timeline.startMs) * MAX_STARTUP_SHARE;
    if (isEarly && isInMaintenance(timeline.maintenance, node, timeMs, ['startup'])) return 'start-up';
    const current = windows.filter((window) => contains(window, timeMs));
    if (current.some(({ kind }) => kind !== 'shutdown')) return 'maintenance';
    if (current.some(({ startMs }) => timeMs <= startMs + REACTION_MS)) return 'shutdown';
    return current.some((window) => window.node === node) ? 'maintenance' : 'running';
  };
}

/** Restarts, shutdowns, and the handovers that no downtime forced. */
function plannedWindows({ maintenance, downtime }: ClusterTimeline): MaintenanceWindow[] {
  return [...maintenance.values()]
    .flat()
    .filter(({ kind }) => kind !== 'startup')
    .filter((window) => window.kind !== 'handover' || !downtime.some((down) => overlap(down, window)));
}

/** Returns a test for whether any node in a node's cluster was starting or in planned maintenance at a time. */
export function createMaintenanceTest(
  timelines: readonly ClusterTimeline[],
): (node: Node, timeMs: number) => boolean {
  const timelineOf = new Map(
    timelines.flatMap((timeline) => timeline.nodes.map(({ name }) => [name, timeline])),
  );
  return ({ name }, timeMs) => {
    const timeline = timelineOf.get(name);
    return timeline?.nodes.some((node) => isInMaintenance(timeline.maintenance, node, timeMs)) ?? false;
  };
}
