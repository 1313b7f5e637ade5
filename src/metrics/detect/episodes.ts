/** Finds the stretch in which a series is furthest from its baseline: its change points are the stretch's ends. */

import { maxBy } from '../../statistics/collections.ts';
import {
  concatenate,
  densestInterval,
  type Interval,
  medianOf,
  quantileOfSorted,
  robustSpread,
  sortedCopy,
  stepSpread,
  withoutSorted,
} from '../../statistics/robust.ts';
import {
  type Deviation,
  findExcursions,
  MIN_RELATIVE_CHANGE,
  measureDeviation,
  measureFrequency,
  noiseFloor,
  type Sample,
  type Sensitivity,
} from './significance.ts';

export interface Episode extends Interval, Deviation {
  /** How often the baseline does something similar. */
  readonly precedents: number;
}

export const MIN_BASELINE_POINTS = 3;
/** Excursions that occur this often are how the series normally behaves. */
const HABITUAL = 5;
/** The share of an episode's height that an excursion must reach to count as similar. */
const SIMILAR_HEIGHT = 0.6;
/** Each proposal looks for values above a third of the previous one's limit. */
const MAX_PROPOSALS = 6;

/**
 * The main episode in either direction, even if it falls short of significance.
 * @param baseline if absent, each candidate is compared with the rest of the window
 */
export function findEpisode(
  window: Sample,
  baseline: Sample | undefined,
  sensitivity: Sensitivity,
): Episode | undefined {
  if (window.values.length === 0) return undefined;
  const mirrored = { ...sensitivity, magnitude: (level: number) => sensitivity.magnitude(-level) };
  const falls = findRises(negate(window), baseline && negate(baseline), mirrored).map((fall) => ({
    ...fall,
    before: 0 - fall.before,
    during: 0 - fall.during,
  }));
  const all = [...findRises(window, baseline, sensitivity), ...falls];
  const significant = all.filter(({ strength }) => strength >= 1);
  // A step can also be read as an episode that ends at the step. What came first is the baseline.
  const later = significant.filter(({ from }) => baseline !== undefined || from > 0);
  const area = ({ from, to, before, during }: Episode): number => (to - from) * Math.abs(during - before);
  return maxBy(later, area) ?? maxBy(significant, area) ?? maxBy(all, ({ strength }) => strength);
}

function negate({ values, sorted }: Sample): Sample {
  const [negated, reversed] = [new Float64Array(values.length), new Float64Array(values.length)];
  for (let i = 0; i < values.length; i++) {
    negated[i] = 0 - (values[i] ?? 0);
    reversed[i] = 0 - (sorted[values.length - 1 - i] ?? 0);
  }
  return { values: negated, sorted: reversed };
}

function findRises(window: Sample, baseline: Sample | undefined, sensitivity: Sensitivity): Episode[] {
  const { values, sorted } = baseline ?? window;
  const center = quantileOfSorted(sorted, 0.5);
  const spread = robustSpread(sorted, center);
  const noise = baseline ? spread : Math.min(spread, stepSpread(values) / Math.SQRT2);
  const proposals = propose(window, center, noise, sensitivity);
  if (baseline === undefined) {
    // After an early step, the median is the new level.
    const head = values.subarray(0, Math.max(MIN_BASELINE_POINTS, Math.min(200, values.length / 20)));
    const first = medianOf(head);
    if (first < center - noise)
      proposals.push(...propose(window, first, robustSpread(head, first), sensitivity));
  }
  const distinct = new Map(proposals.map((interval) => [`${interval.from} ${interval.to}`, interval]));
  return [...distinct.values()].flatMap((interval) => judge(window, interval, baseline, sensitivity) ?? []);
}

/** Candidate episodes, from the run around the peak down to long stretches just above the noise. */
function propose(
  { values, sorted }: Sample,
  center: number,
  spread: number,
  sensitivity: Sensitivity,
): Interval[] {
  const peak = sorted.at(-1) ?? center;
  const noise = Math.max(spread, noiseFloor(center, sensitivity));
  const least = MIN_RELATIVE_CHANGE * sensitivity.magnitude(center);
  if (peak <= center || peak - center < least) return [];
  const widen = ({ from, to }: Interval, height: number): Interval => {
    const limit = center + Math.min(height, Math.max(3 * noise, height / 10));
    while ((values[from - 1] ?? limit) > limit) from--;
    while ((values[to] ?? limit) > limit) to++;
    return { from, to };
  };
  const top = values.indexOf(peak);
  const proposals = [widen({ from: top, to: top + 1 }, (peak - center) / 2)];
  const lowest = Math.max(1.2 * noise, least / 2);
  for (let height = (peak - center) / 2, i = 0; i < MAX_PROPOSALS; height /= 3, i++) {
    const isLast = height <= lowest || i === MAX_PROPOSALS - 1;
    const limit = isLast ? lowest : height;
    proposals.push(widen(densestInterval(values, center + limit, 1), limit));
    if (isLast) break;
  }
  if (spread === 0) proposals.push(densestInterval(values, center + least, 0.1));
  return proposals.filter(
    ({ from, to }) =>
      to > from && medianOf(values.subarray(from, to)) + (spread === 0 ? Infinity : 0) > center + 1.5 * noise,
  );
}

function judge(
  window: Sample,
  interval: Interval,
  given: Sample | undefined,
  sensitivity: Sensitivity,
): Episode | undefined {
  const length = interval.to - interval.from;
  const episode = sortedCopy(window.values.subarray(interval.from, interval.to));
  const baseline = given ?? without(window, [interval]);
  if (baseline.values.length < MIN_BASELINE_POINTS) return undefined;
  const before = quantileOfSorted(baseline.sorted, 0.5);
  const isFlat = quantileOfSorted(baseline.sorted, 0.1) === quantileOfSorted(baseline.sorted, 0.9);
  const limit = before + SIMILAR_HEIGHT * (quantileOfSorted(episode, 0.5) - before);
  const similar = findExcursions(baseline.values, limit, length);
  if (similar.length >= HABITUAL) return undefined;
  // Where the episode was cut out, later points of the baseline have moved up by its length.
  const starts = similar.map(({ from }) => (given || from < interval.from ? from : from + length));
  if (isPeriodic([...starts, interval.from + (given?.values.length ?? 0)])) return undefined;

  // An earlier incident must not hide this one. Single outliers stay: they are the tail of the noise.
  const incidents = similar.filter(({ from, to }) => length > 1 && to - from > 1);
  const rest = without(baseline, incidents);
  const normal = rest.values.length >= 0.7 * baseline.values.length ? rest : baseline;
  const trials = window.values.length;
  const horizon = given ? interval.from + Math.ceil(length / 2) : Math.ceil(length / 2);
  const measured = [
    measureDeviation(normal, episode, trials, horizon, sensitivity),
    isFlat ? measureFrequency(baseline, episode, trials, sensitivity) : undefined,
  ].flatMap((deviation) => deviation ?? []);
  const best = maxBy(measured, ({ strength }) => strength);
  return best && { ...interval, ...best, precedents: similar.length };
}

/** Whether three or more positions are evenly spaced, as those of a scheduled job are. */
function isPeriodic(positions: readonly number[]): boolean {
  const sorted = positions.toSorted((a, b) => a - b);
  const gaps = sorted.slice(1).map((position, i) => position - (sorted[i] ?? 0));
  return gaps.length >= 2 && Math.max(...gaps) <= 1.1 * Math.min(...gaps) + 1;
}

/** A sample without some intervals, which must be ascending and disjoint. */
function without(sample: Sample, intervals: readonly Interval[]): Sample {
  if (intervals.length === 0) return sample;
  const { values, sorted } = sample;
  const kept = intervals.map(({ to }, i) => values.subarray(to, intervals[i + 1]?.from));
  const removed = concatenate(intervals.map(({ from, to }) => values.subarray(from, to)));
  return {
    values: concatenate([values.subarray(0, intervals[0]?.from), ...kept]),
    sorted: withoutSorted(sorted, removed.sort()),
  };
}
