/** Runs the detectors on one series and names what they find. */

import { countBelow } from '../../common/binary-search.ts';
import { groupBy } from '../../common/collections.ts';
import { median, quantileOfSorted, sortedCopy } from '../../common/statistics/quantile.ts';
import { concatenate, densestInterval, stepSpread } from '../../common/statistics/robust.ts';
import type { Difference } from '../../requests/difference.ts';
import { fullScaleOf } from '../metric-names.ts';
import {
  extremesOf,
  type Points,
  pointsWithin,
  type Signal,
  type TimeWindow,
  usualInterval,
} from '../signal.ts';
import { type Episode, findEpisode, MIN_BASELINE_POINTS } from './episodes.ts';
import { findGap } from './gaps.ts';
import { findSaturation } from './saturation.ts';
import { findSawtooth, type Sawtooth } from './sawtooth.ts';
import {
  type Deviation,
  isRandomWalk,
  MIN_RELATIVE_CHANGE,
  noiseFloor,
  type Sample,
  type Sensitivity,
} from './significance.ts';
import { findTrend, isGradual } from './trend.ts';

type Change = 'step' | 'spike' | 'trend' | 'gap' | 'reset' | 'saturation';

export interface Anomaly {
  readonly signal: Signal;
  readonly change: Change;
  /** On the clock of the series. */
  readonly start: number;
  /** Undefined if it lasts to the end of the window. */
  readonly end: number | undefined;
  readonly before: number;
  /** Undefined for a gap. */
  readonly during: number | undefined;
  /** From 0 to 1: how large and how unusual the change is. */
  readonly score: number;
  /** False for a change that noise could explain. It is not listed, but may add to the case against a suspect. */
  readonly isSignificant: boolean;
  /** How often the series does something similar at other times. */
  readonly precedents?: number;
  /** Whether it was already under way when the data or the time in question began. */
  readonly isOld?: boolean;
  /** The usual time between the falls of a sawtooth, between resets or between restarts. */
  readonly period?: number | undefined;
  /** About a dozen values that show its shape. */
  readonly values?: readonly number[];
  /** The number of resets, or of missing points. */
  readonly count?: number;
  /** The other series with the same gap or reset. */
  readonly sharedWith?: readonly Signal[];
  /** Its row in the table, if it can do harm. */
  readonly row?: Difference | undefined;
}

/** One series with what it is compared to. */
export interface Subject {
  readonly signal: Signal;
  /** The points in the time in question. */
  readonly window: Points & Sample;
  /** The points before it, or those of the baseline files. Undefined if there are too few. */
  readonly baseline: Points | undefined;
  /** Whether the baseline directly precedes the window. */
  readonly isContinuous: boolean;
  /** The series of the baseline files, if it is the baseline. */
  readonly reference: Signal | undefined;
}

/** @param reference the same series in the baseline files */
export function toSubject(signal: Signal, time: TimeWindow, reference: Signal | undefined): Subject {
  const window = pointsWithin(signal, time);
  const earlier = pointsWithin(signal, { untilMs: (time.sinceMs ?? -Infinity) - 0.5 });
  const baseline = [reference, earlier].find((points) => (points?.values.length ?? 0) >= MIN_BASELINE_POINTS);
  return {
    signal,
    window: { ...window, sorted: sortedCopy(window.values) },
    baseline,
    isContinuous: baseline === earlier,
    reference: baseline === reference ? reference : undefined,
  };
}

const toSample = (values: Float64Array): Sample => ({ values, sorted: sortedCopy(values) });

/**
 * The main change of level in a series, if any.
 * @param alpha the accepted chance of a false alarm
 */
export function findLevelChange(subject: Subject, alpha: number): Anomaly | undefined {
  const { signal, window, isContinuous } = subject;
  if (window.values.length === 0 || signal.meaning === 'timestamp') return undefined;
  if (signal.meaning === 'restarts') return findRestarts(subject);
  const sensitivity = sensitivityOf(subject, alpha);
  const history = subject.reference ? window : pointsWithin(signal, { untilMs: window.times.at(-1) });
  const sawtooth = findSawtooth(history);
  if (sawtooth && !(subject.reference && findSawtooth(subject.reference)))
    return fromSawtooth(subject, history, sawtooth, sensitivity) ?? thinnedSpike(subject, sensitivity);
  const baseline = subject.baseline && toSample(subject.baseline.values);
  const episode = findEpisode(window, baseline, sensitivity);
  const found = episode && fromEpisode(subject, episode, window.values, sensitivity);

  const saturation = findSaturation(signal, window, baseline);
  if (saturation !== undefined) {
    const { before, during, isNew } = saturation;
    const score = isNew ? Math.max(0.7, found?.score ?? 0) : 0.3;
    const span = { ...spanOf(window, saturation.from, saturation.to), isOld: !isNew };
    return { signal, change: 'saturation', ...span, before, during, score, isSignificant: true };
  }
  const isOldTrend =
    found?.change === 'trend' && isContinuous && baseline && findTrend(baseline.values, sensitivity);
  const isChance = found?.isSignificant && !subject.reference && isRandomWalk(history.values, alpha);
  // The fall from a cold start may be larger than the fault that follows it.
  const isSettling =
    found !== undefined && (found.during ?? 0) < found.before === found.start > (window.times[0] ?? 0);
  if (found?.isSignificant && !isOldTrend && !isChance) return (isSettling && severalfold(subject)) || found;
  return (
    severalfold(subject) ??
    wholeTrend(subject, sensitivity) ??
    thinnedSpike(subject, sensitivity) ??
    (isChance ? undefined : found)
  );
}

/** The usual time between three or more events. */
const periodOf = (times: readonly number[]): number | undefined =>
  times.length < 3 ? undefined : usualInterval(Float64Array.from(times));

/** Every restart is a fault, however regular it is. */
function findRestarts({ signal, window }: Subject): Anomaly | undefined {
  const earlier = signal.values[countBelow(signal.times, window.times[0] ?? 0) - 1];
  const [before = 0, during = 0] = [earlier ?? window.values[0], window.values.at(-1)];
  const rises = [...window.times].filter(
    (_, i) => (window.values[i] ?? 0) > (window.values[i - 1] ?? before),
  );
  const [start] = rises;
  if (start === undefined) return undefined;
  const score = 0.8 - 0.2 / (during - before);
  const span = { start, end: undefined, period: periodOf(rises) };
  return { signal, change: 'step', ...span, before, during, score, isSignificant: true };
}

/** A sawtooth is an anomaly if it is new, if its troughs rise, or if the baseline files stay well below its peaks. */
function fromSawtooth(
  { signal, window, reference }: Subject,
  points: Points,
  sawtooth: Sawtooth,
  sensitivity: Sensitivity,
): Anomaly | undefined {
  const { kind, from, to, during, period } = sawtooth;
  const before = reference && kind === 'steady' ? extremesOf(reference).max : sawtooth.before;
  const span = spanOf(points, from, to);
  const since = window.times[0] ?? 0;
  const least = kind === 'steady' ? (during - sawtooth.before) / 2 : MIN_RELATIVE_CHANGE * Math.abs(before);
  if ((kind === 'steady' && !reference) || during - before < least || (span.end ?? since) < since)
    return undefined;
  const noise = Math.max(
    stepSpread(points.values.subarray(0, from || undefined)),
    noiseFloor(before, sensitivity),
  );
  const size = scoreOf({ before, during, sigmas: (during - before) / noise }, sensitivity);
  // Each repetition confirms a new pattern.
  const score = kind === 'leaking' ? size : (1 + size) / 2;
  const cycle = { isOld: span.start < since - period, period: kind === 'leaking' ? undefined : period };
  return { signal, change: 'trend', ...span, before, during, score, isSignificant: true, ...cycle };
}

function sensitivityOf({ signal, isContinuous }: Subject, alpha: number): Sensitivity {
  const full = signal.role === 'success' ? fullScaleOf(signal.series, extremesOf(signal).max) : undefined;
  // A success rate that falls from 99.9% to 98% has changed twentyfold.
  const magnitude = (level: number): number =>
    full !== undefined && level > 0.9 * full && level <= full
      ? Math.max(full - level, 0.02 * full)
      : Math.abs(level);
  return { alpha, quantum: signal.quantum, isContinuous, magnitude };
}

function spanOf({ times }: Points, from: number, to: number): Pick<Anomaly, 'start' | 'end'> {
  return { start: times[from] ?? 0, end: to < times.length ? times[to - 1] : undefined };
}

/** An episode that ends is a spike up to this many points or this share of the series, and a step if it is longer. */
const SPIKE = { points: 5, share: 0.1 };

function fromEpisode(
  subject: Subject,
  episode: Episode,
  values: Float64Array,
  sensitivity: Sensitivity,
): Anomaly {
  const { signal, window } = subject;
  const { from, to, before, precedents } = episode;
  const length = to - from;
  // One or two ordinary points at the very end do not show that a long episode is over.
  const lasts = values.length - to <= Math.min(2, length / 10);
  const isShort = length <= Math.max(SPIKE.points, SPIKE.share * signal.values.length);
  const isTrend = isGradual(values.subarray(from, to), before) && (lasts || !isShort);
  const change = isTrend ? 'trend' : length === 1 || (isShort && !lasts) ? 'spike' : 'step';
  const { min, max } = extremesOf({ times: window.times, values: values.subarray(from, to) });
  const during = change === 'step' ? episode.during : episode.during > before ? max : min;
  return {
    signal,
    change,
    ...spanOf(window, from, lasts ? values.length : to),
    before,
    during,
    score: (scoreOf(episode, sensitivity) * (length === 1 ? 0.8 : 1)) / Math.sqrt(1 + precedents),
    isSignificant: episode.strength >= 1,
    precedents,
  };
}

/** Grows with the distance in standard deviations and with the relative change, each with diminishing returns. */
function scoreOf(
  { before, during, sigmas }: Omit<Deviation, 'strength'>,
  { magnitude }: Sensitivity,
): number {
  const relative = Math.abs(during - before) / Math.min(magnitude(before), magnitude(during));
  const unusual = Math.log1p(sigmas) / (Math.log1p(sigmas) + 1);
  return unusual * (1 - 1 / (1 + 2 * Math.sqrt(Math.min(relative, 100))));
}

/** A plateau is this many times the level before it, and holds this share of the points above its threshold. */
const PLATEAU = { factor: 4, share: 0.75, points: 5 };

/**
 * A latency that stays at several times its earlier level. Latencies vary by factors, and percentiles over a sliding
 * window ramp so smoothly that the tests on differences take them for a random walk.
 */
function severalfold(subject: Subject): Anomaly | undefined {
  const { signal, window, baseline } = subject;
  const { values, sorted } = window;
  const low = baseline ? median(baseline.values) : quantileOfSorted(sorted, 0.25);
  const high = quantileOfSorted(sorted, 0.85);
  if (signal.role !== 'latency' || !(low > 0) || high < PLATEAU.factor * low) return undefined;
  const limit = Math.sqrt(low * high);
  const { from, to } = densestInterval(values, limit, 1);
  const earlier = (baseline?.values ?? values.subarray(0, from)).slice(-Math.max(PLATEAU.points, to - from));
  const shareAbove = (some: Float64Array): number =>
    some.filter((value) => value > limit).length / some.length;
  const [before, during] = [median(earlier), median(values.subarray(from, to))];
  const isClear =
    Math.min(earlier.length, to - from) >= PLATEAU.points &&
    to - from >= PLATEAU.share * shareAbove(values) * values.length &&
    shareAbove(earlier) <= 1 - PLATEAU.share &&
    during >= PLATEAU.factor * before;
  const score = 0.9 - before / during;
  return isClear
    ? { signal, change: 'step', ...spanOf(window, from, to), before, during, score, isSignificant: true }
    : undefined;
}

/** A trend over the window and the time before it, or one that the baseline files do not have. */
function wholeTrend(
  { signal, window, baseline, isContinuous }: Subject,
  sensitivity: Sensitivity,
): Anomaly | undefined {
  const earlier = isContinuous ? baseline : undefined;
  const whole = earlier && findTrend(concatenate([earlier.values, window.values]), sensitivity);
  const trend =
    whole ??
    (earlier && window.values.length < earlier.values.length
      ? undefined
      : findTrend(window.values, sensitivity));
  if (trend === undefined) return undefined;
  const { before, during } = trend;
  const usual = baseline && !isContinuous ? findTrend(baseline.values, sensitivity) : undefined;
  if (usual && (usual.during - usual.before) / (during - before) > 0.5) return undefined;
  return {
    signal,
    change: 'trend',
    start: (whole ? earlier : window)?.times[0] ?? 0,
    end: undefined,
    before,
    during,
    score: scoreOf(trend, sensitivity),
    isSignificant: true,
    isOld: whole !== undefined,
  };
}

/** A spike among the points that thinning dropped. */
function thinnedSpike(subject: Subject, sensitivity: Sensitivity): Anomaly | undefined {
  const { window, baseline } = subject;
  if (window.thinned === undefined || (baseline && !baseline.thinned)) return undefined;
  const before = quantileOfSorted(window.sorted, 0.5);
  const extremes = extremesOf(window);
  for (const side of ['max', 'min'] as const) {
    const [values, usual] = [window.thinned[side], baseline?.thinned?.[side]];
    // If the kept points come halfway to the extreme, they have already been judged.
    const kept = window.sorted.at(side === 'max' ? -1 : 0) ?? before;
    if (Math.abs(extremes[side] - before) <= 2 * Math.abs(kept - before)) continue;
    const episode = findEpisode(toSample(values), usual && toSample(usual), sensitivity);
    if (episode && episode.strength >= 1)
      return { ...fromEpisode(subject, episode, values, sensitivity), before };
  }
  return undefined;
}

/**
 * The longest gap and the first counter reset in the window.
 * @param dataEnd the last time at which any series of the same file has a point
 */
export function findInterruptions(
  signal: Signal,
  time: TimeWindow,
  dataEnd: number,
  alpha: number,
): Anomaly[] {
  const { recorded, series } = signal;
  const common = { signal, isSignificant: true };
  const found: Anomaly[] = [];
  const gap = series.clock === 'rows' ? undefined : findGap(recorded.times, dataEnd, time, alpha);
  if (gap !== undefined) {
    const { start, end, missing } = gap;
    const before = signal.values[Math.max(0, countBelow(signal.times, start) - 1)] ?? Number.NaN;
    const score = 0.75 - 1 / (2 + missing / 2);
    const isOld = start < (time.sinceMs ?? -Infinity) - 5 * usualInterval(recorded.times);
    const span = { start, end, count: missing, isOld };
    found.push({ ...common, change: 'gap', ...span, before, during: undefined, score });
  }
  const { sinceMs = -Infinity, untilMs = Infinity } = time;
  const resets = signal.resets.filter((reset) => reset.time >= sinceMs && reset.time <= untilMs);
  const [first] = resets;
  if (first !== undefined) {
    const times = resets.map((reset) => reset.time);
    const span = { start: first.time, end: times.at(-1), count: times.length, period: periodOf(times) };
    found.push({
      ...common,
      change: 'reset',
      ...span,
      before: first.before,
      during: first.after,
      score: 0.55,
    });
  }
  return found;
}

/** Reports a gap or reset once for all series of a node that share it, and once in all if every node has the gap. */
export function mergeInterruptions(anomalies: readonly Anomaly[], signals: readonly Signal[]): Anomaly[] {
  const seriesOfFile = groupBy(signals, ({ series }) => series.file);
  const moment = ({ change, start, end, signal }: Anomaly): string =>
    `${change} ${start} ${end} ${signal.series.file}`;
  return [...groupBy(anomalies, moment).values()].flatMap((same) => {
    const isEverywhere =
      same[0]?.change === 'gap' && same.length === seriesOfFile.get(same[0].signal.series.file)?.length;
    const parts = isEverywhere ? [same] : [...groupBy(same, ({ signal }) => signal.series.node).values()];
    return parts.flatMap(([first, ...others]) =>
      first === undefined ? [] : { ...first, sharedWith: others.map(({ signal }) => signal) },
    );
  });
}
