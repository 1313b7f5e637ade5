/**
 * Reduces a long series to the points that a chart can show, without losing spikes or gaps. Thinning is the
 * earlier sampling of a long series while it is read, which keeps the extremes of the dropped points.
 */
import type { AxisRange, Trace } from '#reports/metrics-charts';
import { type Points, pointsWithin, usualInterval } from '#telemetry/series/signal';

/** The number of equal parts of the time axis: about one for every two pixels of a chart. */
const BUCKETS = 500;
/** The line breaks at a pause of more than this many usual intervals and this share of the range. */
const BREAK = { intervals: 3.5, share: 0.01 };

/**
 * The lowest and the highest point in each of equal parts of a range, in their order, so that a spike of one point
 * survives. The extremes that thinning dropped count too.
 */
export function downsample(all: Points, [from, to]: AxisRange): Trace['points'] {
  const { times, values, thinned } = pointsWithin(all, { sinceMs: from, untilMs: to });
  const [lows, highs] = [thinned?.min ?? values, thinned?.max ?? values];
  const maxPause = Math.max(BREAK.intervals * usualInterval(times), BREAK.share * (to - from));
  const bucketOf = (i: number): number =>
    times.length <= 2 * BUCKETS ? i : Math.floor((((times[i] ?? 0) - from) * BUCKETS) / (to - from));
  const kept: Trace['points'] = [];
  for (let first = 0, next = 1; first < times.length; first = next++) {
    let [low, high] = [first, first];
    for (const bucket = bucketOf(first); next < times.length && bucketOf(next) === bucket; next++) {
      if ((lows[next] ?? 0) < (lows[low] ?? 0)) low = next;
      if ((highs[next] ?? 0) > (highs[high] ?? 0)) high = next;
    }
    const extremes: AxisRange[] = [[times[low] ?? 0, lows[low] ?? 0]];
    if (highs[high] !== lows[low]) extremes.push([times[high] ?? 0, highs[high] ?? 0]);
    kept.push(...(high < low ? extremes.reverse() : extremes));
    const last = times[next - 1] ?? 0;
    if ((times[next] ?? last) - last > maxPause) kept.push([last, null]);
  }
  return kept;
}
