import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { RecordSample } from '../scan/record-sample.ts';
import { bucketsOf, type Series, type Variant } from '../summary/summary.ts';
import type { Change, DigestInput, NodeLog, RecordSeverity } from './change.ts';
import { recordSeverity } from './record-text.ts';

/** Records of one series without a long gap between them. */
interface Episode {
  first: () => RecordSample;
  ordinal: number;
  startMs: number | undefined;
  endMs: number | undefined;
  count: number;
}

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
  const seriesOf = groupBy([...input.scan.summary.series.values()], ({ variant }) => variant);
  const templates = groupBy(
    [...seriesOf.keys()],
    ({ templateId, level }) => `${input.finalId(templateId)} ${level}`,
  );
  return [...templates.values()].flatMap(split).flatMap((variants): Group[] => {
    const episodes: NodeEpisode[] = [];
    for (const series of variants.flatMap((variant) => seriesOf.get(variant) ?? [])) {
      const node = nodeOf.get(series.stream);
      if (node) for (const episode of episodesOf(series, input)) episodes.push({ ...episode, node });
    }
    const [first, ...later] = episodes.sort(byTime);
    if (first === undefined) return [];
    const signals = variants.flatMap((variant) => variant.signals);
    const severity = recordSeverity(first.first(), signals.some(input.isFailureSignal));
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

function episodesOf(series: Series, input: DigestInput, gapMs = 3_000): Episode[] {
  const untimed = series.untimed ? [{ ...series.untimed, startMs: undefined, endMs: undefined }] : [];
  const episodes: Episode[] = [];
  for (const { startMs, endMs, count } of [...untimed, ...bucketsOf(series)]) {
    const last = episodes.at(-1);
    if (last && (startMs ?? 0) - (last.endMs ?? Infinity) <= gapMs) {
      last.count += count;
      last.endMs = endMs;
      continue;
    }
    const { ordinal } = series.samples.records.find(({ atMs }) => atMs >= (startMs ?? atMs)) ?? series.last;
    episodes.push({ first: () => input.scan.sampleFrom(series, startMs), ordinal, startMs, endMs, count });
  }
  return episodes.length > 12 ? episodesOf(series, input, gapMs * 2) : episodes;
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
    sample: first.first(),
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
