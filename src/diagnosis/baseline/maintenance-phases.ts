import type { Phase } from '../changes/change.ts';
import { overlap, REACTION_MS, unionOf } from '../evidence/time.ts';
import { EXPECTED_DOWN, isInMaintenance, type MaintenanceWindow } from '../timeline/maintenance.ts';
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
  const lookups = new Map(
    timelines.flatMap((timeline) => {
      const phaseOf = phasesOf(timeline);
      return timeline.nodes.map((node) => [node.name, (timeMs: number) => phaseOf(node, timeMs)] as const);
    }),
  );
  return (name, timeMs) => lookups.get(name)?.(timeMs) ?? 'running';
}

function phasesOf(timeline: ClusterTimeline): (node: Node, timeMs: number) => Phase {
  const { maintenance, startMs, endMs } = timeline;
  const windows = plannedWindows(timeline);
  const isTemporaryWork = unionOf(windows.filter(({ kind }) => kind !== 'shutdown'));
  const followsShutdown = unionOf(
    windows
      .filter(({ kind }) => kind === 'shutdown')
      .map((window) => ({ startMs: window.startMs, endMs: window.startMs + REACTION_MS })),
  );
  return (node, timeMs) => {
    const isEarly = timeMs - startMs <= (endMs - startMs) * MAX_STARTUP_SHARE;
    if (isEarly && isInMaintenance(maintenance, node, timeMs, ['startup'])) return 'start-up';
    if (isTemporaryWork(timeMs)) return 'maintenance';
    if (followsShutdown(timeMs)) return 'shutdown';
    return isInMaintenance(maintenance, node, timeMs, ['shutdown']) ? 'maintenance' : 'running';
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
  const tests = new Map(
    timelines.flatMap(({ nodes, maintenance }) => {
      const windows = nodes.flatMap((node) => maintenance.get(node) ?? []);
      const isPlanned = unionOf(windows.filter(({ kind }) => EXPECTED_DOWN.includes(kind)));
      return nodes.map(({ name }) => [name, isPlanned] as const);
    }),
  );
  return ({ name }, timeMs) => tests.get(name)?.(timeMs) ?? false;
}
