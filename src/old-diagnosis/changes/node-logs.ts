/** The logs of the nodes, as the tests for changes need them. */

import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import { quantile } from '../../common/statistics/quantile.ts';
import type { SystemMap } from '../../system/map.ts';
import type { Incarnation } from '../lifecycle/incarnations.ts';
import type { Lifecycle } from '../lifecycle/lifecycle.ts';
import { openingOf } from '../lifecycle/startup.ts';
import { LONG_TIMEOUT_MS, SETTLE_MS } from '../read/time-scales.ts';
import type { ScannedLogs } from '../records/read-logs.ts';
import type { Work } from '../work/work.ts';
import type { ChangeInput, NodeLog } from './change.ts';

const GAPS_PER_LOG = 40;
const MAX_GAP_MS = 300_000;

/** Logs that were read, with what the steps before the changes found in them. */
export interface Run extends ScannedLogs {
  readonly lifecycles: readonly Lifecycle[];
  readonly work: Work;
  readonly map?: SystemMap;
  /** When a node that is ready now had finished its first start, by the state. */
  readonly readyMsOf?: ((node: string) => number | undefined) | undefined;
}

export function inputOf({ scan, built, lifecycles, readyMsOf, map }: Run): ChangeInput {
  const { startMs, endMs, catalog } = built.input;
  const finalId = (templateId: number): number => scan.miner.resolve(templateId);
  const processes = new Map(
    lifecycles.flatMap(({ incarnations }) =>
      [...incarnations].map(([{ name }, own]) => [name, own] as const),
    ),
  );
  // The first starts that logged being ready, the latest first.
  const starts = [...processes.values()]
    .flatMap(([first]) => (first?.readyMs === undefined ? [] : first))
    .sort((a, b) => (b.readyMs ?? 0) - (a.readyMs ?? 0));
  const formedMs = (own: Incarnation | undefined): number | undefined =>
    own && starts.find(({ startMs }) => Math.abs(startMs - own.startMs) <= SETTLE_MS)?.readyMs;
  const nodes = [...built.streamStats].map(([node, stats]): NodeLog => {
    const { activity, templates } = stats;
    const merged = [...groupBy(templates, ([id]) => finalId(id))];
    const resource = built.streamsOf.get(node)?.[0]?.resources?.[0];
    const [first, ...later] = processes.get(node.name) ?? [];
    return {
      name: node.name,
      cluster: (resource?.isDeclared && resource.service) || node.cluster,
      service:
        resource?.service ??
        node.service ??
        (map?.get(node.name)?.kind === 'service' ? node.name : node.cluster),
      streams: node.streams,
      startMs: activity.firstMs,
      endMs: activity.lastMs,
      startupEndMs: Math.max(
        first?.startupEndMs ?? openingOf(stats, built.input).endMs,
        readyMsOf?.(node.name) ?? 0,
      ),
      formedMs: formedMs(first),
      restarts: later.flatMap((one) =>
        one.ending === 'running' || one.ending === 'graceful'
          ? { startMs: one.startMs, endMs: one.startupEndMs }
          : [],
      ),
      count: activity.total,
      templates: new Map(merged.map(([id, own]) => [id, own.map(([, stats]) => stats)])),
    };
  });
  const isFailureSignal = (signal: Signal): boolean => catalog.signals.get(signal)?.tone === 'bad';
  const typicalMs = quantile(
    nodes.map(({ startMs = endMs }) => endMs - startMs),
    0.75,
  );
  return { nodes, scan, span: { startMs, endMs }, gapMs: gapFor(typicalMs), finalId, isFailureSignal };
}

/** The quiet time that separates two incidents. It grows with the log's length, as slow systems are watched longer. */
export function gapFor(lengthMs: number): number {
  return Math.min(MAX_GAP_MS, Math.max(LONG_TIMEOUT_MS, lengthMs / GAPS_PER_LOG));
}

/** The least share of templates that two replicas have in common. */
const REPLICA_SHARE = 0.5;

/** Whether two nodes of a service log the same. If they do not, they have different roles. */
export function areReplicas(a: NodeLog, b: NodeLog): boolean {
  let shared = 0;
  for (const id of a.templates.keys()) if (b.templates.has(id)) shared++;
  return shared >= REPLICA_SHARE * Math.max(a.templates.size, b.templates.size) - 1;
}
