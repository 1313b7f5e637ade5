/**
 * Runs the detectors on one series and classifies each finding as an anomaly: a step, spike, trend, gap,
 * counter reset or saturation.
 *
 * A signal is a series as analyzed, with counters as rates. The window is the time in question, and the
 * baseline is the normal data that it is compared with. An episode is a stretch in which the series leaves
 * its level. A spread is a robust estimate of the standard deviation. A sawtooth climbs and falls back
 * repeatedly. Thinning is the sampling of a long series, which keeps the extremes of the dropped points.
 *
 * An anomaly's score, from 0 to 1, serves for ranking. A saturation scores at least 0.7 if it is new and 0.3
 * if not, restarts 0.6 to 0.8, a gap up to 0.75, and a counter reset 0.55.
 */

import { countBelow } from '#common/binary-search';
import { median, sortedCopy } from '#common/statistics/quantile';
import { blockMedians, concatenate, robustSpread, stepSpread } from '#common/statistics/robust';
import { fullScaleOf } from '#telemetry/series/metric-names';
import {
  extremesOf,
  type MetricSignal,
  type Points,
  pointsWithin,
  type TimeWindow,
  usualInterval,
} from '#telemetry/series/signal';
import type { Difference } from '../../requests/difference.ts';
import {
  findEpisode,
  findRamp,
  type LevelChange,
  MIN_BASELINE_POINTS,
  MIN_RELATIVE_CHANGE,
  noiseFloor,
  type Sensitivity,
} from './episodes.ts';
import { findGap } from './gaps.ts';
import { findSaturation } from './saturation.ts';
import { findSawtooth, isGradual, type Sawtooth } from './sawtooth.ts';

type AnomalyKind = 'step' | 'spike' | 'trend' | 'gap' | 'reset' | 'saturation';

export interface Anomaly {
  readonly signal: MetricSignal;
  readonly change: AnomalyKind;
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
  /**
   * Set if the anomaly comes and goes: how many of its points left the usual level, and how many points it
   * spans.
   */
  readonly affected?: readonly [some: number, all: number] | undefined;
  /** The other series with the same gap or reset. */
  readonly sharedWith?: readonly MetricSignal[];
  /** The anomaly's entry for the ranking of suspects, if it can do harm. */
  readonly row?: Difference | undefined;
}

/** One series with what it is compared to. */
export interface Subject {
  readonly signal: MetricSignal;
  /** The points in the time in question. */
  readonly window: Points & { readonly sorted: Float64Array };
  /** The points before it, or those of the baseline files. Undefined if there are too few. */
  readonly baseline: Points | undefined;
  /** Whether the baseline directly precedes the window. */
  readonly isContinuous: boolean;
  /** The series of the baseline files, if it is the baseline. */
  readonly reference: MetricSignal | undefined;
}

/** @param reference the same series in the baseline files */
export function toSubject(
  signal: MetricSignal,
  time: TimeWindow,
  reference: MetricSignal | undefined,
): Subject {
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

/**
 * The main change of level in a series, if any.
 * @param tried the number of series that are tested in the same way
 */
export function findLevelChange(subject: Subject, tried: number): Anomaly | undefined {
  const { signal, window, baseline, reference } = subject;
  if (window.values.length === 0 || signal.meaning === 'timestamp') return undefined;
  if (signal.meaning === 'restarts') return findRestarts(subject);
  // A shortcut for constant series, which most of a device's are. A constant series may still be at its
  // limit, though.
  const isFlat = !baseline && !window.thinned && window.sorted[0] === window.sorted.at(-1);
  if (isFlat && findSaturation(signal, window, undefined) === undefined) return undefined;
  const sensitivity = sensitivityOf(signal, tried);
  const history = reference ? window : pointsWithin(signal, { untilMs: window.times.at(-1) });
  const sawtooth = findSawtooth(history);
  if (sawtooth && !(reference && findSawtooth(reference)))
    return fromSawtooth(subject, history, sawtooth, sensitivity) ?? thinnedSpike(subject, sensitivity);
  const shift = findShift(subject, window.values, baseline?.values, sensitivity);
  const early = earlySpike(subject, sensitivity);
  // The return from a spike at the start looks like a step.
  const found = early && shift && countBelow(window.times, shift.start) < HEAD_POINTS ? undefined : shift;

  const saturation = findSaturation(signal, window, baseline?.values);
  if (saturation !== undefined) {
    const { before, during, isNew } = saturation;
    const score = isNew ? Math.max(0.7, found?.score ?? 0) : 0.3;
    const span = { ...spanOf(window, saturation.from, saturation.to), isOld: !isNew };
    return { signal, change: 'saturation', ...span, before, during, score, isSignificant: true };
  }
  const main =
    found?.isSignificant && found.change !== 'trend'
      ? found
      : (findTrend(subject, history, sensitivity) ?? thinnedSpike(subject, sensitivity) ?? early ?? found);
  return main && withRecurringLevel(main, subject);
}

/**
 * The old level recurs if, in each of `parts` equal parts of a change, more than `share` of the points are
 * near it. This is only tested if the change is at least `factor` times `spreads` spreads of the old level.
 */
const RECURRING = { parts: 3, share: 0.1, spreads: 3, factor: 3 };

/**
 * Reclassifies a change as spikes if the old level keeps returning during it, as when a second process begins
 * to write to the series.
 */
function withRecurringLevel(anomaly: Anomaly, { signal, window, baseline }: Subject): Anomaly {
  const { change, start, end = Infinity, before, during = before, affected } = anomaly;
  if (change === 'spike') return anomaly;
  if (affected) return { ...anomaly, change: 'spike' };
  const earlier = baseline?.values ?? signal.values.subarray(0, countBelow(signal.times, start));
  const stretch = window.values.subarray(
    countBelow(window.times, start),
    countBelow(window.times, end + 1e-3),
  );
  const reach = Math.abs(during - before) / RECURRING.factor;
  if (earlier.length === 0 || RECURRING.spreads * robustSpread(earlier, before) > reach) return anomaly;
  const hasLeft = (value: number): boolean => Math.abs(value - before) > reach / 2;
  const size = stretch.length / RECURRING.parts;
  const recurs = Array.from({ length: RECURRING.parts }, (_, i) =>
    stretch.subarray(i * size, (i + 1) * size),
  ).every((part) => part.filter(hasLeft).length < (1 - RECURRING.share) * part.length);
  const others = stretch.filter(hasLeft);
  if (!recurs || others.length === 0) return anomaly;
  return { ...anomaly, change: 'spike', during: median(others), affected: [others.length, stretch.length] };
}

/** The usual time between three or more events. */
const periodOf = (times: readonly number[]): number | undefined =>
  times.length < 3 ? undefined : usualInterval(Float64Array.from(times));

/** Every restart is a problem, however regular it is. */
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
  const size = scoreOf(
    { before, during },
    stepSpread(points.values.subarray(0, from || undefined)),
    sensitivity,
  );
  // Each repetition confirms a new pattern.
  const score = kind === 'leaking' ? size : (1 + size) / 2;
  const cycle = { isOld: span.start < since - period, period: kind === 'leaking' ? undefined : period };
  return { signal, change: 'trend', ...span, before, during, score, isSignificant: true, ...cycle };
}

function sensitivityOf(signal: MetricSignal, tried: number): Sensitivity {
  const full = signal.role === 'success' ? fullScaleOf(signal.series, extremesOf(signal).max) : undefined;
  // A success rate above 90% is measured by its failures: from 95% to 90%, they double. Failures count as at
  // least 2%, so that a tiny dip from 99.99% is not a large change.
  const magnitude = (level: number): number =>
    full !== undefined && level > 0.9 * full && level <= full
      ? Math.max(full - level, 0.02 * full)
      : Math.abs(level);
  return { tried, quantum: signal.quantum, magnitude, worse: full === undefined ? 1 : -1 };
}

function spanOf({ times }: Points, from: number, to: number): Pick<Anomaly, 'start' | 'end'> {
  return { start: times[from] ?? 0, end: to < times.length ? times[to - 1] : undefined };
}

/** An episode that ends is a spike up to this many points or this share of the series, and a step if it is longer. */
const SPIKE = { points: 5, share: 0.1 };

/** An episode goes on while its series keeps this share of its height, and is this many spreads from its usual level. */
const UNSETTLED = { share: 0.25, spreads: 6 };
/**
 * The drift of baseline files is the range of the medians of this many blocks. A change under twice the drift
 * is not significant.
 */
const DRIFT_BLOCKS = 4;

/** The main episode among values that belong to the points of the window, as a step, spike or trend. */
function findShift(
  { signal, window, reference }: Subject,
  values: Float64Array,
  baseline: Float64Array | undefined,
  sensitivity: Sensitivity,
): Anomaly | undefined {
  const offset = baseline?.length ?? 0;
  const episode = findEpisode(baseline ? concatenate([baseline, values]) : values, offset, sensitivity);
  if (episode === undefined) return undefined;
  const { before, precedents } = episode;
  const from = episode.from - offset;
  const spread = robustSpread(baseline ?? values.subarray(0, from), before);
  const isUnsettled = (value = before): boolean =>
    (value - before) / (episode.during - before) > UNSETTLED.share &&
    Math.abs(value - before) > UNSETTLED.spreads * spread;
  let to = episode.to - offset;
  while (isUnsettled(values[to])) to++;
  const stretch = values.subarray(from, to);
  // One or two ordinary points at the very end do not show that a long episode is over.
  const lasts = values.length - to <= Math.min(2, stretch.length / 10);
  const isShort = stretch.length <= Math.max(SPIKE.points, SPIKE.share * signal.values.length);
  const isTrend = isGradual(stretch, before) && (lasts || !isShort);
  const change = isTrend ? 'trend' : stretch.length === 1 || (isShort && !lasts) ? 'spike' : 'step';
  const { min, max } = extremesOf({ times: window.times, values: stretch });
  const [points, count = points] = [(lasts ? values.length : to) - from, episode.count];
  const score = scoreOf(episode, spread, sensitivity);
  // The series may have drifted between the baseline files and the window, as far as it does within them.
  const levels = reference && baseline ? blockMedians(baseline, Math.min(offset, DRIFT_BLOCKS)) : [0];
  const isDrift = Math.abs(episode.during - before) < 2 * (Math.max(...levels) - Math.min(...levels));
  return {
    signal,
    change,
    ...spanOf(window, from, lasts ? values.length : to),
    before,
    during: change === 'step' ? episode.during : episode.during > before ? max : min,
    score: (score * (stretch.length === 1 ? 0.8 : 1)) / Math.sqrt(1 + precedents),
    isSignificant: episode.isSignificant && !isDrift,
    precedents,
    affected: change === 'step' && count < points ? [count, points] : undefined,
  };
}

/**
 * A score from 0 to 1. It grows with the change in units of `spread` and with the relative change, each with
 * diminishing returns.
 */
function scoreOf(
  { before, during }: Pick<LevelChange, 'before' | 'during'>,
  spread: number,
  sensitivity: Sensitivity,
): number {
  const { magnitude } = sensitivity;
  const change = Math.abs(during - before);
  const distance = Math.log1p(change / Math.max(spread, noiseFloor(before, sensitivity)));
  const relative = change / Math.min(magnitude(before), magnitude(during));
  return (distance / (distance + 1)) * (1 - 1 / (1 + 2 * Math.sqrt(Math.min(relative, 100))));
}

/**
 * A ramp in the window and the time before it, unless it ended before the window or the baseline files have
 * one of over half its height.
 */
function findTrend(
  { signal, window, reference }: Subject,
  history: Points,
  sensitivity: Sensitivity,
): Anomaly | undefined {
  const ramp = findRamp(history.values, sensitivity);
  if (ramp === undefined) return undefined;
  const { from, to, before, during } = ramp;
  const usual = reference && findRamp(reference.values, sensitivity);
  if (usual && (usual.during - usual.before) / (during - before) > 0.5) return undefined;
  const span = spanOf(history, from, history.values.length);
  const since = window.times[0] ?? 0;
  if ((history.times[to - 1] ?? 0) < since) return undefined;
  const change = 2 * to > from + history.values.length ? 'trend' : 'step';
  const score = scoreOf(ramp, stepSpread(history.values) / Math.SQRT2, sensitivity);
  return { signal, change, ...span, before, during, score, isSignificant: true, isOld: span.start < since };
}

/** A spike at the start of a series lies within these points, and is over by the last of them. */
const HEAD_POINTS = SPIKE.points + 1;

/**
 * A spike among the first points. They have no level before them, so the later points are their baseline. A
 * start on the harmless side is not reported, since most series begin at zero.
 */
function earlySpike(subject: Subject, sensitivity: Sensitivity): Anomaly | undefined {
  const { times, values } = subject.window;
  const length = Math.min(HEAD_POINTS, values.length >> 1);
  if (subject.baseline || length < MIN_BASELINE_POINTS) return undefined;
  const [head, rest] = [values.subarray(0, length), values.subarray(length)];
  const { worse } = sensitivity;
  // Most series end the test here: many later points are as bad as any of the first.
  const worst = Math.max(...head.subarray(0, MIN_BASELINE_POINTS).map((value) => worse * value));
  if (rest.filter((value) => worse * value >= worst).length > SPIKE.share * rest.length) return undefined;
  // Raising the number of tests makes the significance limit as strict as for a search of the whole series.
  const tried = (sensitivity.tried * values.length) / length;
  const found = findShift(subject, head, rest, { ...sensitivity, tried });
  if (!found?.isSignificant || found.change !== 'spike') return undefined;
  const { start, before, during = before } = found;
  return countBelow(times, start) < MIN_BASELINE_POINTS && worse * (during - before) > 0 ? found : undefined;
}

/** A spike among the points that thinning dropped. */
function thinnedSpike(subject: Subject, sensitivity: Sensitivity): Anomaly | undefined {
  const { window, baseline } = subject;
  if (window.thinned === undefined || (baseline && !baseline.thinned)) return undefined;
  const before = median(window.values);
  const extremes = extremesOf(window);
  for (const side of ['max', 'min'] as const) {
    // If the kept points come halfway to the extreme, they have already been judged.
    const kept = window.sorted.at(side === 'max' ? -1 : 0) ?? before;
    if (Math.abs(extremes[side] - before) <= 2 * Math.abs(kept - before)) continue;
    const found = findShift(subject, window.thinned[side], baseline?.thinned?.[side], sensitivity);
    if (found?.isSignificant) return { ...found, before };
  }
  return undefined;
}

/**
 * The longest gap and the first counter reset in the window.
 * @param dataEnd the last time at which any series of the same file has a point
 */
export function findInterruptions(
  signal: MetricSignal,
  time: TimeWindow,
  dataEnd: number,
  tried: number,
): Anomaly[] {
  const { recorded, series } = signal;
  const common = { signal, isSignificant: true };
  const found: Anomaly[] = [];
  // A quantile or a mean has no value while nothing is observed. Its count shows whether it is still reported.
  const gap =
    series.clock === 'rows' || series.derived ? undefined : findGap(recorded.times, dataEnd, time, tried);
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
export function mergeInterruptions(
  anomalies: readonly Anomaly[],
  signals: readonly MetricSignal[],
): Anomaly[] {
  const seriesOfFile = Map.groupBy(signals, ({ series }) => series.file);
  const moment = ({ change, start, end, signal }: Anomaly): string =>
    `${change} ${start} ${end} ${signal.series.file}`;
  return [...Map.groupBy(anomalies, moment).values()].flatMap((same) => {
    const isEverywhere =
      same[0]?.change === 'gap' && same.length === seriesOfFile.get(same[0].signal.series.file)?.length;
    const parts = isEverywhere ? [same] : [...Map.groupBy(same, ({ signal }) => signal.series.node).values()];
    return parts.flatMap(([first, ...others]) =>
      first === undefined ? [] : { ...first, sharedWith: others.map(({ signal }) => signal) },
    );
  });
}
