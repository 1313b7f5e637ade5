import { distinct, groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { quantile } from '../../common/statistics/quantile.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import type { RecordSample } from '../scan/record-sample.ts';
import type { Series, Variant } from '../summary/summary.ts';
import { bucketsOf } from '../summary/summary.ts';
import type { Change, ChangeInput, NodeLog, RecordSeverity } from './change.ts';
import { recordBody, recordSeverity } from './record-text.ts';

/** A bucket of the summary, with the series and the node that it belongs to. */
export interface NodeBucket extends Bucket {
  readonly series: Series;
  readonly node: NodeLog;
}

/** Records that a reader would call the same line, over all nodes. */
export interface LineKind {
  readonly templateId: number;
  readonly variant: Variant;
  readonly severity: RecordSeverity;
  readonly hasFailureSignal: boolean;
  readonly writers: readonly { readonly series: Series; readonly node: NodeLog }[];
  /** Its first record. */
  readonly sample: RecordSample;
}

/** A word with at most this many values is a state (`became leader`, `became follower`). With more it is a variable. */
const MAX_STATES = 4;
const MAX_DETAILS = 12;

/** Groups the series of a summary by template, level and error, and by wording if a template has only a few variants. */
export function lineKinds(input: ChangeInput): LineKind[] {
  const nodeOf = new Map(input.nodes.flatMap((node) => node.streams.map((key) => [key, node] as const)));
  const templates = groupBy(
    input.scan.summary.series.values(),
    ({ variant }) => `${input.finalId(variant.templateId)} ${variant.level}`,
  );
  return [...templates.values()].flatMap(split).flatMap((all): LineKind[] => {
    const writers = all
      .flatMap((series) => {
        const node = nodeOf.get(series.stream);
        return node ? { series, node, firstMs: series.untimed ? 0 : (series.times.cells[0] ?? 0) } : [];
      })
      .sort((a, b) => a.firstMs - b.firstMs);
    const first = writers[0]?.series;
    if (first === undefined) return [];
    const { variant } = first;
    const sample = input.scan.sampleFrom(first);
    const hasFailureSignal = variant.signals.some(input.isFailureSignal);
    const severity = recordSeverity(sample, hasFailureSignal);
    // Empty lines, separators and ASCII art say nothing.
    if (!sample.trace && !(severity === 'plain' ? /\p{L}{2}/u : /[\p{L}\d]/u).test(recordBody(sample)))
      return [];
    return [
      { templateId: input.finalId(variant.templateId), variant, severity, hasFailureSignal, writers, sample },
    ];
  });
}

function split(all: Series[]): Series[][] {
  const byVariant = groupBy(all, ({ variant }) => variant.key);
  if (byVariant.size <= MAX_STATES) return [...byVariant.values()];
  const byDetail = groupBy(all, ({ variant }) => `${variant.detail} ${variant.signals}`);
  if (byDetail.size <= MAX_DETAILS) return [...byDetail.values()];
  // With too many messages, group by the exception type, which comes first.
  const byType = groupBy(all, ({ variant }) => variant.detail.split(' ', 1)[0]);
  return byType.size <= MAX_DETAILS ? [...byType.values()] : [all];
}

/** The buckets of some writers, in time order. */
export function nodeBuckets(writers: LineKind['writers']): NodeBucket[] {
  const buckets: NodeBucket[] = [];
  for (const { series, node } of writers)
    for (const { startMs, endMs, count } of bucketsOf(series))
      buckets.push({ startMs, endMs, count, series, node });
  return buckets.sort((a, b) => a.startMs - b.startMs);
}

export function countRecords(buckets: readonly { readonly count: number }[]): number {
  return sumBy(buckets, ({ count }) => count);
}

export function lastTimeOf(buckets: readonly Bucket[]): number {
  return buckets.reduce((latest, { endMs }) => Math.max(latest, endMs), -Infinity);
}

/** All records of a kind as one change that quotes the first. */
export function wholeKind({
  templateId,
  variant,
  severity,
  hasFailureSignal,
  writers,
  sample,
}: LineKind): Change {
  return {
    change: 'new',
    sample,
    startMs: sample.timeMs,
    endMs: sample.timeMs,
    nodes: distinct(writers.map(({ node }) => node.name)),
    count: sumBy(writers, ({ series }) => series.count),
    severity,
    templateId,
    detail: variant.detail,
    signals: variant.signals,
    hasFailureSignal,
  };
}

/** A line that comes back with a longer period, such as a slow retry, stays one run once it has more than this many steps. */
const RUN_PERIODS = 3;
/** The longest of random pauses grows with their number, up to about this many usual ones. */
const MAX_RUN_PERIODS = 16;

/** Splits buckets, given in time order, at quiet gaps. */
export function splitAtGaps<T extends Bucket>(
  buckets: readonly T[],
  gapMs: number,
  maxGapMs = Infinity,
): T[][] {
  const steps = buckets.slice(1).map(({ startMs }, i) => startMs - (buckets[i]?.startMs ?? startMs));
  const limitMs = Math.max(
    gapMs,
    steps.length > RUN_PERIODS ? Math.min(steps.length, MAX_RUN_PERIODS) * quantile(steps, 0.4) : 0,
  );
  const runs: T[][] = [];
  let lastMs = -Infinity;
  for (const bucket of buckets) {
    if (bucket.startMs - lastMs > Math.min(limitMs, maxGapMs)) runs.push([]);
    runs.at(-1)?.push(bucket);
    lastMs = Math.max(lastMs, bucket.endMs);
  }
  return runs;
}
