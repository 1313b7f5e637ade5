/**
 * Finds where a series that reports at regular intervals has no points, which suggests that its process or
 * its collector was down.
 */

import { maxBy } from '#common/collections';
import { limitFor } from '#common/statistics/change-test';
import { logLikelihoodRatio } from '#common/statistics/significance';
import { type TimeWindow, usualInterval } from '#telemetry/series/signal';

export interface Gap {
  /** When the first missing point was due. */
  readonly start: number;
  /** The next point. Undefined if the series does not return. */
  readonly end: number | undefined;
  readonly missing: number;
}

/** One or two missed points are no gap. */
const MIN_MISSING = 3;
/** Fewer points do not show the usual interval. */
const MIN_POINTS = 4;
/** Points that are much closer together than the gap is long are a burst of events, and follow no schedule. */
const MAX_MISSING_PER_POINT = 1000;

/**
 * The longest gap in the window, unless the series skips points so often that chance or a schedule explains it.
 * @param dataEnd the last time at which other series of the same source have a point
 * @param tried the number of series that are tested in the same way
 */
export function findGap(
  times: Float64Array,
  dataEnd: number,
  { sinceMs = -Infinity, untilMs = Infinity }: TimeWindow,
  tried: number,
): Gap | undefined {
  if (times.length < MIN_POINTS) return undefined;
  const interval = usualInterval(times);
  const gaps: Gap[] = [];
  for (let last = 0; last < times.length; last++) {
    const [time, end] = [times[last] ?? 0, times[last + 1]];
    const missing = Math.round(((end ?? dataEnd + interval) - time) / interval) - 1;
    if (missing > 0) gaps.push({ start: time + interval, end, missing });
  }
  const longest = maxBy(
    gaps.filter(({ start, end = Infinity }) => start <= untilMs && end > sinceMs),
    ({ missing }) => missing,
  );
  if (longest === undefined || longest.missing < MIN_MISSING) return undefined;
  if (longest.missing > MAX_MISSING_PER_POINT * times.length) return undefined;
  const others = gaps.filter((gap) => gap !== longest);
  // Three more gaps of over half this length suggest a schedule.
  if (others.filter(({ missing }) => missing > longest.missing / 2).length >= 3) return undefined;
  const skipped = others.reduce((sum, { missing }) => sum + Math.min(missing, longest.missing / 2), 0);
  const score = logLikelihoodRatio(longest.missing, longest.missing, skipped, skipped + times.length);
  return skipped === 0 || score >= limitFor(tried, times.length) ? longest : undefined;
}
