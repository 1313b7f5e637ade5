import type { Catalog } from '../../catalog/patterns/catalog.ts';
import type { Signal } from '../../catalog/patterns/names.ts';
import { memoize } from '../../common/collections.ts';
import { type Bucket, behaviorOf, findLulls, type Watch } from '../../common/statistics/usual-rate.ts';
import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import { listBuckets } from '../summary/time-counts.ts';
import { contains, SAME_MOMENT_MS } from './time.ts';

/** In a shorter log, a constant error may be the reason why it was collected. */
const MIN_SPAN_MS = 600_000;
/** Constant leader changes are normal for some software, such as locks and leases. */
const LEADERSHIP: ReadonlySet<Signal> = new Set(['leader-elected', 'role-primary', 'role-replica']);
/** The time is cut into this many parts. Any error may be noise here, so it must be frequent. */
const PARTS = 24;
/** Noise occurs in this share of the parts, and within this share of the time from either end. */
const COVER = { filled: 0.6, edge: 0.25 };

/**
 * The surges of a series that is noise: steady up to the end. Undefined for any other series.
 * @param parts a few incidents pass for steady too, so noise must occur in most of this many equal parts of the time
 */
export function surgesOfNoise(
  buckets: readonly Bucket[],
  watch: Watch,
  parts: number,
): readonly Bucket[] | undefined {
  const shares = buckets.map(({ startMs }) => (startMs - watch.startMs) / (watch.endMs + 1 - watch.startMs));
  const filled = new Set(shares.map((share) => Math.max(0, Math.floor(share * parts))));
  const reachesEnds =
    shares.some((share) => share <= COVER.edge) && shares.some((share) => share >= 1 - COVER.edge);
  if (!reachesEnds || filled.size < parts * COVER.filled) return undefined;
  // A change that is missed here hides a fault, so the limit is that of a single series.
  const { kind, surges } = behaviorOf(buckets, watch, 1);
  const hasEnded = (): boolean => findLulls(buckets, watch, 1).some(({ endMs }) => endMs >= watch.endMs);
  return kind === 'steady' && !hasEnded() ? surges : undefined;
}

/**
 * Separates a node's baseline noise from its notable excerpts. Noise is a signal that occurs all the time at an even
 * rate, such as failed logins from the internet or a probe that is always refused.
 * @param streams their histograms count all records of each signal; the excerpts are only a sample
 */
export function splitBaseline(
  excerpts: readonly SignalExcerpt[],
  streams: readonly StreamScan[],
  { signals }: Catalog,
  watch: Watch,
): { baseline: SignalExcerpt[]; notable: SignalExcerpt[] } {
  const baseline: SignalExcerpt[] = [];
  const notable: SignalExcerpt[] = [];
  const surgesOf = memoize((signal: Signal) => {
    const canBeNoise = signals.get(signal)?.tone === 'bad' || LEADERSHIP.has(signal);
    if (!canBeNoise || watch.endMs - watch.startMs < MIN_SPAN_MS) return undefined;
    return surgesOfNoise(
      streams.flatMap(({ rates }) => rates.get(signal) ?? []).flatMap(listBuckets),
      watch,
      PARTS,
    );
  });
  for (const excerpt of excerpts) {
    const { signal, timeMs = watch.startMs } = excerpt;
    const isNoise = surgesOf(signal)?.every((surge) => !contains(surge, timeMs, SAME_MOMENT_MS));
    (isNoise ? baseline : notable).push(excerpt);
  }
  return { baseline, notable };
}
