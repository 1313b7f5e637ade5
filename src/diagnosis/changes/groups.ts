import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { type Episode, type RecordSample, sampleAt, type Variant } from '../scan/variants.ts';
import type { Change, DigestInput, NodeLog, RecordSeverity } from './change.ts';
import { parseSample, recordSeverity } from './record-text.ts';

/** An episode with the node that wrote it. */
export interface NodeEpisode extends Episode {
  node: NodeLog;
}

/** Records that a reader would call the same line, over all nodes. */
export interface Group {
  templateId: number;
  variants: readonly Variant[];
  /** In time order; never empty. */
  episodes: [NodeEpisode, ...NodeEpisode[]];
  severity: RecordSeverity;
}

/**
 * A word with at most this many values is a state (`became leader`, `became follower`). With more it is a
 * variable.
 */
const MAX_STATES = 4;
const MAX_DETAILS = 12;

/** Groups variants by template, level and error, and by wording if a template has only a few variants. */
export function groupVariants(input: DigestInput): Group[] {
  const nodeOf = new Map(input.nodes.flatMap((node) => node.streams.map((key) => [key, node] as const)));
  const templates = groupBy(
    input.variants,
    ({ templateId, level }) => `${input.finalId(templateId)} ${level}`,
  );
  return [...templates.values()].flatMap(split).flatMap((variants): Group[] => {
    const episodes: NodeEpisode[] = [];
    for (const { streams } of variants)
      for (const [key, own] of streams) {
        const node = nodeOf.get(key);
        if (node === undefined) continue;
        for (const { first, startMs, endMs, count, ordinal } of own.episodes)
          episodes.push({ first, startMs, endMs, count, ordinal, node });
      }
    const [first, ...later] = episodes.sort(byTime);
    if (first === undefined) return [];
    const signals = variants.flatMap((variant) => variant.signals);
    const severity = recordSeverity(firstSample(first), signals.some(input.isFailureSignal));
    const templateId = input.finalId(variants[0]?.templateId ?? 0);
    return [{ templateId, variants, episodes: [first, ...later], severity }];
  });
}

function split(variants: Variant[]): Variant[][] {
  if (variants.length <= MAX_STATES) return variants.map((variant) => [variant]);
  const byDetail = groupBy(variants, ({ detail, signals }) => `${detail} ${signals}`);
  if (byDetail.size <= MAX_DETAILS) return [...byDetail.values()];
  // With too many messages, group by the exception type, which comes first.
  const byType = groupBy(variants, ({ detail }) => detail.split(' ', 1)[0]);
  return byType.size <= MAX_DETAILS ? [...byType.values()] : [variants];
}

/** The first record of an episode, parsed once. */
function firstSample(episode: Episode): RecordSample {
  if ('text' in episode.first) episode.first = parseSample(episode.first);
  else if ('source' in episode.first) episode.first = sampleAt(episode.first);
  return episode.first;
}

function byTime(a: Episode, b: Episode): number {
  return (a.startMs ?? 0) - (b.startMs ?? 0) || a.ordinal - b.ordinal;
}

/** Builds one change from episodes of a group. It quotes the first. */
export function toChange(
  change: Change['change'],
  { templateId, variants, severity }: Group,
  episodes: readonly [NodeEpisode, ...NodeEpisode[]],
): Change {
  const [first] = episodes;
  return {
    change,
    sample: firstSample(first),
    startMs: first.startMs,
    endMs: first.endMs && episodes.reduce((latest, { endMs = 0 }) => Math.max(latest, endMs), 0),
    nodes: [...new Set(episodes.map(({ node }) => node.name))],
    count: countRecords(episodes),
    severity,
    templateId,
    detail: variants[0]?.detail ?? '',
    signals: variants[0]?.signals ?? [],
  };
}

export function countRecords(episodes: readonly Episode[]): number {
  return sumBy(episodes, ({ count }) => count);
}
