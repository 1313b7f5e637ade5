import type { Catalog } from '../../catalog/patterns/catalog.ts';
import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import type { TimeBins } from '../facts/time-bins.ts';
import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import type { StreamScan } from '../scan/stream-scan.ts';

const BINS = 24;
/** Fewer records do not establish a rate. */
const MIN_RECORDS = 16;
/** Noise fills at least this share of the bins that a uniform rate would fill. */
const MIN_FILLED_SHARE = 0.75;
/** A bin is a surge if it exceeds the median by this factor and by `SURGE_RECORDS`. */
const SURGE_FACTOR = 4;
const SURGE_RECORDS = 8;
/** Noise occurs within this many bins of both ends of the log. */
const EDGE_BINS = 3;
/** In a shorter log, a constant error may be the reason why it was collected. */
const MIN_SPAN_MS = 600_000;

/** Constant leader changes are normal for some software, such as locks and leases. */
const LEADERSHIP: ReadonlySet<Signal> = new Set(['leader-elected', 'role-primary', 'role-replica']);

/** A time range in milliseconds since the epoch. */
interface Span {
  startMs: number;
  endMs: number;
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
  span: Span,
): { baseline: SignalExcerpt[]; notable: SignalExcerpt[] } {
  const baseline: SignalExcerpt[] = [];
  const notable: SignalExcerpt[] = [];
  const binsOf = (signal: Signal, own: readonly SignalExcerpt[]): boolean[] | undefined => {
    const canBeNoise = signals.get(signal)?.tone === 'bad' || LEADERSHIP.has(signal);
    if (!canBeNoise || span.endMs - span.startMs < MIN_SPAN_MS || beginsLate(own, span)) return undefined;
    const histograms = streams.flatMap(({ rates }) => rates.get(signal) ?? []);
    return baselineBins(histograms, span);
  };
  const bins = new Map(
    [...groupBy(excerpts, ({ signal }) => signal)].map(([signal, own]) => [signal, binsOf(signal, own)]),
  );
  for (const excerpt of excerpts)
    (bins.get(excerpt.signal)?.[binOf(excerpt.timeMs, span)] ? baseline : notable).push(excerpt);
  return { baseline, notable };
}

/** Noise begins within this time from the start of the log. */
const STARTED_MS = 90_000;
const LATE_FACTOR = 3;

/**
 * Whether the gap before a signal's first record is far longer than any later one. An incident may fill most of a log.
 */
function beginsLate(excerpts: readonly SignalExcerpt[], { startMs }: Span): boolean {
  const times = excerpts
    .map(({ timeMs }) => timeMs)
    .filter((timeMs) => timeMs !== undefined)
    .sort((a, b) => a - b);
  const longestMs = times.reduce((max, timeMs, i) => Math.max(max, timeMs - (times[i - 1] ?? timeMs)), 0);
  return (times[0] ?? startMs) - startMs > Math.max(STARTED_MS, longestMs * LATE_FACTOR);
}

/** For each bin, whether its count is normal. Undefined if the rate is not even over the span. */
function baselineBins(rates: readonly TimeBins[], span: Span): boolean[] | undefined {
  const counts = new Array<number>(BINS).fill(0);
  let total = 0;
  for (const bins of rates) {
    for (let i = 0; i < bins.length; i++) {
      const n = bins.count(i);
      if (n === 0) continue;
      const bin = binOf(bins.startOf(i) + bins.widthMs / 2, span);
      counts[bin] = (counts[bin] ?? 0) + n;
      total += n;
    }
  }
  const filled = counts.filter((count) => count > 0).sort((a, b) => a - b);
  const usual = filled[filled.length >> 1] ?? 0;
  const evenTotal = Math.min(total, usual * BINS);
  const expected = BINS * (1 - (1 - 1 / BINS) ** evenTotal);
  const always =
    counts.slice(0, EDGE_BINS).some((count) => count > 0) &&
    counts.slice(-EDGE_BINS).some((count) => count > 0);
  if (
    !always ||
    total < MIN_RECORDS ||
    filled.length < expected * MIN_FILLED_SHARE ||
    filled.length < BINS / 2
  )
    return undefined;
  return counts.map((count) => count < Math.max(usual * SURGE_FACTOR, usual + SURGE_RECORDS));
}

function binOf(timeMs: number | undefined, span: Span): number {
  const share = ((timeMs ?? span.startMs) - span.startMs) / (span.endMs - span.startMs);
  return Math.min(BINS - 1, Math.max(0, Math.floor(share * BINS)));
}
