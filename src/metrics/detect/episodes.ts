/** Finds the stretch in which a series is furthest from its baseline: its change points are the stretch's ends. */

import { maxBy } from '../../common/collections.ts';
import { median, quantileOfSorted, sortedCopy } from '../../common/statistics/quantile.ts';
import {
  blockMedians,
  concatenate,
  densestInterval,
  type Interval,
  robustSpread,
  stepSpread,
  withoutSorted,
} from '../../common/statistics/robust.ts';
import { findOnset } from './onset.ts';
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
/** Excursions that fill more of the baseline than this are part of it, not earlier incidents. */
const MAX_INCIDENT_SHARE = { one: 0.4, several: 0.25 };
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
  const later = significant.filter(
    ({ from, before, during }) =>
      baseline !== undefined || (median(window.values.subarray(0, from)) - before) / (during - before) < 0.5,
  );
  const area = ({ from, to, before, during }: Episode): number => (to - from) * Math.abs(during - before);
  const main = maxBy(later, area) ?? maxBy(significant, area);
  if (main === undefined) return maxBy(all, ({ strength }) => strength);
  const sign = Math.sign(main.during - main.before);
  // A fault that worsens has a first stage, which the main episode may have taken for its baseline.
  const stages = later.filter(({ to, before, during }) => to >= main.from && sign * (during - before) > 0);
  const { from, before } = maxBy([main, ...stages], (stage) => -stage.from) ?? main;
  const values = window.values.map((value) => sign * value);
  const spread = robustSpread(baseline?.values ?? window.values.subarray(0, from), before);
  const onset = findOnset(values, main, sign * before, Math.max(spread, noiseFloor(before, sensitivity)));
  return { ...main, from: onset, before: from < main.from && onset < main.from ? before : main.before };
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
  const above = quantileOfSorted(sorted, 0.84) - center;
  const spread = Math.min(robustSpread(sorted, center), above || Infinity);
  const noise = baseline ? spread : Math.min(spread, stepSpread(values) / Math.SQRT2);
  const proposals = propose(window, center, noise, sensitivity);
  if (baseline === undefined) {
    // After an early step, the median is the new level.
    const head = values.subarray(0, Math.max(MIN_BASELINE_POINTS, Math.min(200, values.length / 20)));
    const first = median(head);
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
  const isHigh = ({ from, to }: Interval): boolean =>
    spread === 0 || (blockMedians(values.subarray(from, to), 1)[0] ?? center) > center + noise;
  return proposals.filter((interval) => interval.to > interval.from && isHigh(interval));
}

function judge(
  window: Sample,
  interval: Interval,
  given: Sample | undefined,
  sensitivity: Sensitivity,
): Episode | undefined {
  const length = interval.to - interval.from;
  const episode = sortedCopy(window.values.subarray(interval.from, interval.to));
  const during = quantileOfSorted(episode, 0.5);
  const similarTo = (values: Float64Array, level: number): Interval[] =>
    findExcursions(values, level + SIMILAR_HEIGHT * (during - level), length);
  // Most candidates are ordinary noise. This spares cutting them out.
  const isSmall = given === undefined && length < window.values.length / 10;
  if (isSmall && similarTo(window.values, quantileOfSorted(window.sorted, 0.5)).length > HABITUAL)
    return undefined;

  const baseline = given ?? without(window, [interval]);
  if (baseline.values.length < MIN_BASELINE_POINTS) return undefined;
  if (given === undefined && revisits(window, interval, baseline)) return undefined;
  const isFlat = quantileOfSorted(baseline.sorted, 0.1) === quantileOfSorted(baseline.sorted, 0.9);
  const similar = similarTo(baseline.values, quantileOfSorted(baseline.sorted, 0.5));
  const covered = similar.reduce((sum, { from, to }) => sum + to - from, 0) / baseline.values.length;
  if (similar.length >= HABITUAL || (similar.length >= 2 && covered > MAX_INCIDENT_SHARE.several))
    return undefined;
  // Where the episode was cut out, later points of the baseline have moved up by its length.
  const starts = similar.map(({ from }) => (given || from < interval.from ? from : from + length));
  if (isPeriodic([...starts, interval.from + (given?.values.length ?? 0)], length)) return undefined;

  // An earlier incident must not hide this one. Single outliers stay: they are the tail of the noise.
  const incidents = similar.filter(({ from, to }) => length > 1 && to - from > 1);
  const normal = covered > MAX_INCIDENT_SHARE.one ? baseline : without(baseline, incidents);
  const trials =
    length > 2 ? window.values.length / (length / 3) : Math.max(window.values.length, given ? 10 : 100);
  // Nothing shows how far the series drifted between the baseline files and the window.
  const horizon = given && !sensitivity.isContinuous ? interval.from + Math.ceil(length / 2) : 1;
  const measured = [
    measureDeviation(normal, episode, trials, horizon, sensitivity),
    isFlat ? measureFrequency(baseline, episode, trials, sensitivity) : undefined,
  ].flatMap((deviation) => deviation ?? []);
  const best = maxBy(measured, ({ strength }) => strength);
  return best && { ...interval, ...best, precedents: similar.length };
}

/** Whether the series keeps returning to the level of the baseline, which is then only a few of its troughs. */
function revisits({ values }: Sample, { from, to }: Interval, baseline: Sample): boolean {
  // Noise overlaps the baseline after a small step too, so this applies to a tiny or a smooth baseline only.
  const isSmooth = (): boolean =>
    stepSpread(baseline.values) < robustSpread(baseline.sorted, quantileOfSorted(baseline.sorted, 0.5)) / 2;
  const ratio = (to - from) / baseline.values.length;
  if (ratio <= 1 || (ratio <= 5 && !isSmooth())) return false;
  const level = quantileOfSorted(baseline.sorted, 0.75);
  const later = values.subarray(from + ((to - from) >> 2), to);
  return later.reduce((count, value) => count + Number(value <= level), 0) > later.length / 30;
}

/** Whether three or more excursions keep to a schedule. From four on, some of its runs may be missing. */
function isPeriodic(starts: readonly number[], length: number): boolean {
  const sorted = starts.toSorted((a, b) => a - b);
  const gaps = sorted.slice(1).map((position, i) => position - (sorted[i] ?? 0));
  if (gaps.length < 2) return false;
  return gaps.some((period) => {
    const tolerance = 1 + period / 25 + Math.min(length, period / 10);
    const runsIn = (gap: number): number => (gaps.length > 2 ? Math.max(1, Math.round(gap / period)) : 1);
    return period > 4 * tolerance && gaps.every((gap) => Math.abs(gap - runsIn(gap) * period) <= tolerance);
  });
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
