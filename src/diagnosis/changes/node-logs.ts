/** The logs of the nodes, as the tests for changes need them. */

import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { quantile } from '../../common/statistics/quantile.ts';
import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import { type Source, sourcesOf } from '../evidence/coordination/records.ts';
import { LONG_TIMEOUT_MS, SETTLE_MS } from '../evidence/time.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Run } from './baseline/profile.ts';
import type { ChangeInput, KeptLog, NodeLog } from './change.ts';

const GAPS_PER_LOG = 40;
const MAX_GAP_MS = 300_000;

export function inputOf({ scan, built }: Run, timelines: readonly ClusterTimeline[]): ChangeInput {
  const { facts, startMs, endMs, catalog } = built.input;
  const finalId = (templateId: number): number => scan.miner.resolve(templateId);
  const restarts = groupBy(
    timelines
      .flatMap(({ incarnations }) => [...incarnations.values()].flatMap((own) => own.slice(1)))
      .filter(({ ending }) => ending === 'running' || ending === 'graceful'),
    ({ node }) => node.name,
  );
  // Start-up is over at the latest when the first process begins to shut down.
  const stops = new Map(
    timelines.flatMap(({ incarnations }) =>
      [...incarnations].map(([{ name }, [first]]) => [name, first?.endLine?.timeMs] as const),
    ),
  );
  const factsByNode = groupBy(facts, ({ node }) => node);
  const nodes = [...built.collectors].map(([node, collector]): NodeLog => {
    const { activity, templates } = collector;
    const merged = [...groupBy(templates, ([id]) => finalId(id))];
    const resource = built.streamsOf.get(node)?.[0]?.resources?.[0];
    // A log of complaints alone is empty while all is well. If it begins late or has mostly errors, it shows no start.
    const onlyComplains =
      activity.errors + activity.warnings === activity.total &&
      (activity.errors > activity.warnings || (activity.firstMs ?? 0) > startMs + SETTLE_MS);
    return {
      name: node.name,
      cluster: (resource?.isDeclared && resource.service) || node.cluster,
      service: resource?.service ?? node.service ?? node.cluster,
      streams: node.streams,
      startMs: activity.firstMs,
      endMs: activity.lastMs,
      startupEndMs: onlyComplains
        ? startMs
        : Math.min(
            stops.get(node.name) ?? Infinity,
            built.input.activity.get(node)?.startupEndMs ?? collector.startupEndMs(endMs),
          ),
      restartsMs: restarts.get(node.name)?.map((one) => one.startMs) ?? [],
      count: activity.total,
      counts: new Map(merged.map(([id, own]) => [id, sumBy(own, ([, { count }]) => count)])),
      facts: factsByNode.get(node) ?? [],
    };
  });
  const isFailureSignal = (signal: Signal): boolean => catalog.signals.get(signal)?.tone === 'bad';
  const typicalMs = quantile(
    nodes.map(({ startMs = endMs }) => endMs - startMs),
    0.75,
  );
  return { nodes, scan, span: { startMs, endMs }, gapMs: gapFor(typicalMs), finalId, isFailureSignal };
}

/** Slow systems are watched for longer, so the gap between incidents grows with the length of a log. */
export function gapFor(lengthMs: number): number {
  return Math.min(MAX_GAP_MS, Math.max(LONG_TIMEOUT_MS, lengthMs / GAPS_PER_LOG));
}

/** The logs with their kept records, which this parses. */
export function keptLogs(
  { nodes, finalId }: ChangeInput,
  { collectors, followed }: BuiltEvidence,
): KeptLog[] {
  const byTemplate = (sources: readonly Source[] = []): KeptLog['records'] =>
    new Map(
      [...groupBy(sources, ({ templateId }) => finalId(templateId))].map(([id, own]) => [
        id,
        own.flatMap(({ stats }) => stats.kept).sort((a, b) => (a.event.timeMs ?? 0) - (b.event.timeMs ?? 0)),
      ]),
    );
  const isNew = ({ stats, episode }: Source): boolean => (episode?.knownUntilMs ?? 0) < stats.missingFromMs;
  const first = groupBy(sourcesOf(collectors.values()), ({ stream }) => stream);
  const episodes = followed.episodes.map((sources) => groupBy(sources.filter(isNew), ({ stream }) => stream));
  return nodes.map((node) => ({
    ...node,
    records: byTemplate(first.get(node.name)),
    inEpisodes: episodes.map((byNode) => byTemplate(byNode.get(node.name))),
  }));
}
