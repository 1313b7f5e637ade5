/**
 * Replaces the raw series of Prometheus-style histograms (`_bucket`, `_sum`, `_count`) by p50, p95, p99 and mean
 * per interval, which the analysis can treat like any gauge. assemble.ts calls this once all files are read.
 *
 * A family is the name that the raw series share: `latency` for `latency_bucket{le="0.5"}`, which counts the
 * observations up to 0.5.
 */

import { movesOf } from '../signal.ts';
import type { SeriesDraft, SeriesIdentity } from './identity.ts';
import { formatLabels, type Labels } from './labels.ts';
import { unitOfName } from './units.ts';

const QUANTILES = [
  ['p50', 0.5],
  ['p95', 0.95],
  ['p99', 0.99],
] as const;
/** The suffixes of the series that replace a histogram. */
export const STATISTICS = ['p50', 'p95', 'p99', 'mean'] as const;
/**
 * A series of no declared type is taken for a counter if its values are whole numbers, rise, and fall at no more
 * than this share of the points: 10 falls in 100 points.
 */
const RESET_SHARE = 0.1;

interface HistogramPart {
  family: string;
  role: 'bucket' | 'sum' | 'count';
}

/** The histogram or summary that a series may be a part of. */
export function histogramPart({ metric, labels }: SeriesIdentity): HistogramPart | undefined {
  if (!Number.isNaN(upperBound(labels))) return { family: metric.replace(/_bucket$/, ''), role: 'bucket' };
  if (metric.endsWith('_sum')) return { family: metric.slice(0, -4), role: 'sum' };
  return metric.endsWith('_count') ? { family: metric.slice(0, -6), role: 'count' } : undefined;
}

function upperBound(labels: Labels): number {
  const text = labels.get('le') ?? 'none';
  return /^\+?inf/i.test(text) ? Infinity : Number(text);
}

function withoutBound(labels: Labels): Labels {
  return new Map([...labels].filter(([name]) => name !== 'le'));
}

/**
 * Replaces the buckets of each histogram by its quantiles per interval, and the sum of a histogram or summary by the
 * mean per interval. The count stays.
 */
export function summarizeHistograms(drafts: readonly SeriesDraft[]): SeriesDraft[] {
  const families = Map.groupBy(drafts, (draft) => {
    const part = histogramPart(draft);
    if (part === undefined) return draft;
    return `${draft.clock} ${draft.node} ${part.family}${formatLabels(withoutBound(draft.labels))}`;
  });
  return [...families.values()].map(withCorrectedKind).flatMap((members) => {
    if (members.length === 1) return members;
    const withRole = (role: HistogramPart['role']): SeriesDraft[] =>
      members.filter((member) => histogramPart(member)?.role === role);
    const buckets = withRole('bucket').sort((a, b) => upperBound(a.labels) - upperBound(b.labels));
    const [[sum], [count]] = [withRole('sum'), withRole('count')];
    const hasBuckets = buckets.length > 1;
    // Two columns of a table may end in `_sum` and `_count` by chance.
    const hasMean = sum && count && (hasBuckets || count.header === undefined);
    return [
      ...(hasBuckets ? quantiles(buckets) : buckets),
      ...(hasMean ? [mean(sum, count)] : sum ? [sum] : []),
      ...(count ? [count] : []),
    ];
  });
}

/**
 * Some exporters declare a histogram cumulative but send the count of each interval, which falls about as often as
 * it rises. The series become deltas if the count falls at least 3 times and more than half as often as it rises: 6
 * falls against 10 rises.
 */
function withCorrectedKind(members: SeriesDraft[]): SeriesDraft[] {
  const count = members.find(
    (member) => member.kind === 'counter' && histogramPart(member)?.role === 'count',
  );
  const { rises, falls } = movesOf(count?.values ?? []);
  return falls >= 3 && falls > rises / 2 ? members.map((member) => ({ ...member, kind: 'delta' })) : members;
}

function quantiles(buckets: readonly SeriesDraft[]): SeriesDraft[] {
  const total = buckets.at(-1);
  if (total === undefined) return [];
  const bounds = buckets.map(({ labels }) => upperBound(labels));
  const { times, amounts } = perInterval(buckets, total);
  const counts = new Float64Array(buckets.length);
  return QUANTILES.map(([statistic, share]) => {
    const values = times.map((_, i) => {
      for (let b = 0; b < counts.length; b++) counts[b] = amounts[b]?.[i] ?? 0;
      return bucketQuantile(share, bounds, counts);
    });
    return derive(total, statistic, times, values);
  });
}

function mean(sum: SeriesDraft, count: SeriesDraft): SeriesDraft {
  const { times, amounts } = perInterval([sum, count], count);
  const values = times.map((_, i) => {
    const events = amounts[1]?.[i] ?? 0;
    return events > 0 ? (amounts[0]?.[i] ?? 0) / events : Number.NaN;
  });
  return derive(sum, 'mean', times, values);
}

function derive(
  from: SeriesDraft,
  statistic: string,
  times: Float64Array,
  values: Float64Array,
): SeriesDraft {
  const family = histogramPart(from)?.family ?? from.metric;
  return {
    ...from,
    metric: `${family}_${statistic}`,
    labels: withoutBound(from.labels),
    shown: withoutBound(from.shown),
    kind: 'gauge',
    unit: from.unit ?? unitOfName(family),
    times,
    values,
    thinned: undefined,
    points: values.reduce((present, value) => present + Number(!Number.isNaN(value)), 0),
    derived: { from: family, statistic },
  };
}

/**
 * What each part gained in each interval of `total`. Deltas, rates and a single scrape are taken as they are. After a
 * reset, the new values are the gain.
 */
function perInterval(
  parts: readonly SeriesDraft[],
  total: SeriesDraft,
): { times: Float64Array; amounts: Float64Array[] } {
  const aligned = parts.map((part) => valuesAt(part, total.times));
  if (!isCumulative(total)) return { times: total.times, amounts: aligned };
  // A bucket is empty until its first point, so its cumulative count just before that point equals the count of the
  // next lower bucket.
  for (const [b, values] of aligned.entries()) {
    const before = values.findIndex((value) => !Number.isNaN(value)) - 1;
    if (before >= 0 && parts[b]?.labels.has('le'))
      values[before] = aligned.findLast((lower, at) => at < b && !Number.isNaN(lower[before]))?.[before] ?? 0;
  }
  const times = total.times.subarray(1);
  const isReset = (i: number): boolean => (total.values[i + 1] ?? 0) < (total.values[i] ?? 0);
  const amounts = aligned.map((values) =>
    times.map((_, i) => (values[i + 1] ?? 0) - (isReset(i) ? 0 : (values[i] ?? 0))),
  );
  return { times, amounts };
}

function isCumulative({ kind, values }: SeriesDraft): boolean {
  if (values.length < 2 || kind === 'delta' || kind === 'gauge') return false;
  if (kind === 'counter') return true;
  const { rises, falls } = movesOf(values);
  return rises > 0 && falls <= values.length * RESET_SHARE && values.every((value) => !(value % 1 > 0));
}

/** The values of a series at the `wanted` times; NaN where the series has no point. */
function valuesAt({ times, values }: SeriesDraft, wanted: Float64Array): Float64Array {
  let at = 0;
  return wanted.map((time) => {
    while ((times[at] ?? Infinity) < time) at++;
    return times[at] === time ? (values[at] ?? 0) : Number.NaN;
  });
}

/**
 * Interpolates linearly within the bucket of the rank, as PromQL's `histogram_quantile` does. A rank in the unbounded
 * bucket gives the highest bound. NaN without observations.
 * @param counts the observations up to each bound
 */
function bucketQuantile(share: number, bounds: readonly number[], counts: Float64Array): number {
  const rank = share * (counts.at(-1) ?? 0);
  if (!(rank > 0)) return Number.NaN;
  let lower = Math.min(0, bounds[0] ?? 0);
  let below = 0;
  for (const [i, upper] of bounds.entries()) {
    const count = counts[i] ?? 0;
    if (Number.isNaN(count)) continue;
    if (count >= rank)
      return upper === Infinity ? lower : lower + ((upper - lower) * (rank - below)) / (count - below);
    [lower, below] = [upper, count];
  }
  return Number.NaN;
}
