import type { Phase } from '../changes/types.ts';
import type { ClusterModel } from '../diagnosis/hypothesis.ts';
import type { Span } from '../diagnosis/span.ts';

/** Peers notice a graceful shutdown within so long. */
const NOTICED_MS = 3_000;
/** A restarted node and its peers settle within so long. */
const SETTLING_MS = 15_000;
/** However long a cluster takes to form, no more than this share of its logs counts as start-up. */
const MAX_FORMING_SHARE = 0.3;

/**
 * What the cluster of a node was doing at a time: starting for the first time, planned maintenance (a graceful restart,
 * a leader handover), or neither. A node that was stopped for good explains only what follows at once.
 */
export function phaseTest(models: readonly ClusterModel[]): (node: string, timeMs: number) => Phase {
  const clusterOf = new Map(
    models.flatMap((model) => {
      const cluster = { model, maintenance: maintenanceOf(model) };
      return model.input.nodes.map(({ name }) => [name, cluster] as const);
    }),
  );
  return (name, timeMs) => {
    const cluster = clusterOf.get(name);
    if (cluster === undefined) return 'running';
    const { input, isForming } = cluster.model;
    const isEarly = timeMs - input.startMs <= (input.endMs - input.startMs) * MAX_FORMING_SHARE;
    const node = input.nodes.find((each) => each.name === name);
    if (isEarly && node !== undefined && isForming(node, timeMs)) return 'start-up';
    const work = cluster.maintenance.find(
      ({ fromMs, toMs, stopped }) => timeMs >= fromMs && timeMs <= toMs && (stopped ?? name) === name,
    );
    return work === undefined ? 'running' : work.isForGood ? 'shutdown' : 'maintenance';
  };
}

/** `stopped`: the only node that it concerns. */
type Maintenance = Span & { stopped?: string; isForGood?: boolean };

function maintenanceOf({ lives, handovers, crashes, pauses }: ClusterModel): Maintenance[] {
  const restarts = [...lives].flatMap(([node, own]) =>
    own.flatMap((life, i): Maintenance[] => {
      if (life.ending !== 'orderly') return [];
      const fromMs = life.endBy?.timeMs ?? life.endMs;
      const next = own[i + 1] ?? life.successor;
      if (next !== undefined) return [{ fromMs, toMs: (next.readyMs ?? next.startMs) + SETTLING_MS }];
      return [
        { fromMs, toMs: fromMs + NOTICED_MS, isForGood: true },
        { fromMs, toMs: life.endMs, stopped: node.name },
      ];
    }),
  );
  const isForced = ({ fromMs, toMs }: Span): boolean =>
    [...crashes, ...pauses].some((down) => down.fromMs <= toMs && (down.toMs ?? toMs) >= fromMs);
  return [...restarts, ...handovers.filter((handover) => !isForced(handover))];
}
