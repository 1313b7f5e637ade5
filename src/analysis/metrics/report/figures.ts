/**
 * Chooses what the report of `analyze_metrics` plots, and reduces it to the data of charts and their
 * captions. A signal is a series as analyzed, with counters as rates, and a subject is a signal with its
 * baseline. An anomaly is a change over time, an outlier is a node that differs from its peers, and a check
 * is a threshold rule applied to one series.
 */

import { counted } from '#common/plural';
import { quantileOfSorted, sortedCopy } from '#common/statistics/quantile';
import type { AxisRange, ScalingChart, SeriesChart, Trace } from '#reports/metrics-charts';
import {
  type MetricSignal,
  type Points,
  ratesOf,
  type TimeWindow,
  usualInterval,
} from '#telemetry/series/signal';
import type { ScalingRow } from '../answer-schema.ts';
import { describeWithTime, rounded, shortName, unitOf } from '../describe.ts';
import type { Anomaly, Subject } from '../detect/anomalies.ts';
import { MIN_BASELINE_POINTS } from '../detect/episodes.ts';
import { describeOutlier, type Outlier } from '../groups.ts';
import { type Curve, fitModels } from '../scaling.ts';
import type { Check } from '../thresholds.ts';
import { downsample } from './downsample.ts';

/** What an answer was made from. Each list has the most important first. */
export interface Evidence {
  readonly time: TimeWindow;
  readonly scaleBy: string | undefined;
  /** Whether input was left unread. */
  readonly isPartial: boolean;
  readonly subjects: readonly Subject[];
  readonly anomalies: readonly Anomaly[];
  readonly outliers: readonly Outlier[];
  /** For each rule, the series that it was checked against. */
  readonly checks: readonly (readonly Check[])[];
  readonly fits: readonly { readonly curve: Curve; readonly row: ScalingRow }[];
}

export interface Figure<Data> {
  series: string;
  caption: string;
  data: Data;
}

export interface Figures<Data> {
  shown: Figure<Data>[];
  total: number;
}

const MAX_FIGURES = 60;
/** A change that takes less than this share of the time axis gets a close-up, if the series has this many points. */
const CLOSE_UP = { share: 0.03, points: 300 };
/** The models are continued to this multiple of the largest size. */
const EXTRAPOLATION = 4;
const CURVE_STEPS = 30;
const ESTIMATE = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 2 });

/** A reason to plot a series. A counter can be plotted twice: as its rate, and as recorded. */
interface Topic {
  readonly signal: MetricSignal;
  readonly isRate: boolean;
  readonly anomaly?: Anomaly;
  readonly outlier?: Outlier;
  readonly check?: Check;
}

/** The first breach of each rule, then anomalies, outliers, other breaches, and the closest call of each other rule. */
export function seriesFigures({
  time,
  subjects,
  anomalies,
  outliers,
  checks,
  isPartial,
}: Evidence): Figures<SeriesChart> {
  const fromCheck = (check: Check): Topic => ({ signal: check.signal, isRate: check.rule.isRate, check });
  const breaches = checks.map((all) => all.filter(({ holds }) => !holds).map(fromCheck));
  const topics: Topic[] = [
    ...breaches.flatMap((all) => all.slice(0, 1)),
    ...anomalies.map((anomaly) => {
      const { signal, change } = anomaly;
      return { signal, isRate: signal.isRate && change !== 'reset', anomaly };
    }),
    ...outliers.map((outlier) => ({ signal: outlier.signal, isRate: outlier.signal.isRate, outlier })),
    ...breaches.flatMap((all) => all.slice(1)),
    ...checks.flatMap(([first]) => (first?.holds ? fromCheck(first) : [])),
  ];
  const keyOf = ({ signal, isRate }: Topic): string => `${isRate} ${signal.series.id}`;
  const checksOf = Map.groupBy(checks.flat().map(fromCheck), keyOf);
  const charts = [...Map.groupBy(topics, keyOf)];
  const subjectOf = new Map(subjects.map((subject) => [subject.signal, subject]));
  const ofFile = Map.groupBy(subjects, ({ signal }) => signal.series.file);
  const shown = charts.slice(0, MAX_FIGURES).flatMap(([key, chartSeries]) => {
    const [first] = chartSeries;
    if (first === undefined) return [];
    const { signal, isRate } = first;
    // The series of a file share an axis, so that onsets can be compared and one that stops is seen to stop.
    const neighbors = (ofFile.get(signal.series.file) ?? [])
      .map((subject) => subject.signal)
      .filter(({ series }) => series.clock === signal.series.clock);
    return plotSeries(signal, isRate, {
      range: rangeOf([signal, ...neighbors].map(({ recorded }) => recorded)),
      time: signal.series.clock === 'epoch' ? time : {},
      subject: isRate === signal.isRate ? subjectOf.get(signal) : undefined,
      anomalies: chartSeries.flatMap(({ anomaly }) => anomaly ?? []),
      outlier: chartSeries.find(({ outlier }) => outlier)?.outlier,
      checks: (checksOf.get(key) ?? []).flatMap(({ check }) => check ?? []),
      isPartial,
    });
  });
  return { shown, total: charts.length };
}

function rangeOf(all: readonly Points[]): AxisRange {
  return [
    all.reduce((first, { times }) => Math.min(first, times[0] ?? first), Infinity),
    all.reduce((last, { times }) => Math.max(last, times.at(-1) ?? last), -Infinity),
  ];
}

interface Context {
  readonly range: AxisRange;
  readonly time: TimeWindow;
  /** Undefined if the plotted values are not those that were compared with a baseline. */
  readonly subject: Subject | undefined;
  readonly anomalies: readonly Anomaly[];
  readonly outlier: Outlier | undefined;
  readonly checks: readonly Check[];
  readonly isPartial: boolean;
}

function plotSeries(signal: MetricSignal, isRate: boolean, context: Context): Figure<SeriesChart> {
  const { range, time, subject, anomalies, outlier, checks, isPartial } = context;
  const { series, recorded } = signal;
  const points = isRate === signal.isRate ? signal : isRate ? ratesOf(recorded, series) : recorded;
  const trace = (part: AxisRange): Trace => ({
    clock: series.clock,
    range: part,
    points: downsample(points, part),
  });
  const lastTime = Math.min(range[1], time.untilMs ?? Infinity);
  const intervals = anomalies.map(({ start, end }): AxisRange => [start, end ?? lastTime]);
  const moved = anomalies.find(({ change }) => change !== 'gap' && change !== 'reset');
  const usual = subject && usualValues(subject, moved);
  const level = moved?.before ?? (usual && quantileOfSorted(usual, 0.5));
  const band: AxisRange | undefined = usual && [quantileOfSorted(usual, 0.05), quantileOfSorted(usual, 0.95)];
  const closeUp = intervals[0] && closeUpOf(intervals[0], range, points);
  const run = subject?.reference;
  const sentences = [
    ...anomalies.map((anomaly) => describeWithTime(anomaly, 'It')),
    outlier && `It stands out: ${describeOutlier(outlier)}`,
    ...checks.map(({ rule, holds, value }) =>
      holds
        ? `It meets ${rule.text}${isPartial ? ' in the part that was read' : ''} (value ${rounded(value)})`
        : `It breaches ${rule.text} (value ${rounded(value)})`,
    ),
    band &&
      `Its usual ${band[0] === band[1] ? 'value is' : `range is ${rounded(band[0])} to`} ${rounded(band[1])}`,
  ];
  return {
    series: shortName(series.id),
    caption: `${sentences.filter(Boolean).join('. ')}.`,
    data: {
      unit: unitOf({ ...signal, isRate }),
      whole: trace(range),
      closeUp: closeUp && trace(closeUp),
      baselineRun: run && {
        clock: run.series.clock,
        range: rangeOf([run]),
        points: downsample(run, rangeOf([run])),
      },
      level,
      band,
      peerLevel: outlier?.peerLevel,
      anomalies: intervals,
      thresholds: checks.map(({ rule, limit }) => ({ rule: rule.text, limit })),
      bounds: (['since', 'until'] as const).flatMap((name) => {
        const bound = time[`${name}Ms`];
        return bound === undefined ? [] : { name, time: bound };
      }),
    },
  };
}

/** The sorted values of the baseline, or else of the rest of the series, without episodes like the anomaly. */
function usualValues({ baseline, window }: Subject, moved: Anomaly | undefined): Float64Array | undefined {
  if (moved === undefined) return baseline && sortedCopy(baseline.values);
  const { start, end = Infinity, before, during = before, precedents = 0 } = moved;
  const others =
    baseline?.values ??
    window.values.filter((_, i) => (window.times[i] ?? 0) < start || (window.times[i] ?? 0) > end);
  const usual = others.filter((value) => precedents === 0 || (value - before) / (during - before) < 0.5);
  return usual.length >= MIN_BASELINE_POINTS ? usual.sort() : undefined;
}

function closeUpOf(
  [start, end]: AxisRange,
  [first, last]: AxisRange,
  { times }: Points,
): AxisRange | undefined {
  if (times.length < CLOSE_UP.points || end - start > CLOSE_UP.share * (last - first)) return undefined;
  const margin = Math.max(3 * (end - start), 30 * usualInterval(times));
  return [Math.max(first, start - margin), Math.min(last, end + margin)];
}

export function scalingFigures({ fits, scaleBy = '' }: Evidence): Figures<ScalingChart> {
  const measurable = fits.filter(({ row }) => row.sizes > 0);
  const shown = measurable.slice(0, MAX_FIGURES).map(({ curve, row }) => plotScaling(curve, row, scaleBy));
  return { shown, total: measurable.length };
}

function plotScaling(curve: Curve, row: ScalingRow, scaleBy: string): Figure<ScalingChart> {
  const { series, best_fit, next_best, candidates = [], reason, sizes } = row;
  const measurements = curve.measure();
  const names = best_fit === 'undecided' ? candidates.slice(0, 2) : [best_fit, next_best ?? []].flat();
  const { points, models } = fitModels(measurements, names);
  const measured = points.map(({ size, cost }) => {
    // Sizes that were merged have no measurements of their own.
    const costs = (points.length === sizes && measurements.get(size)) || [cost];
    const [low, high] = [costs.reduce((a, b) => Math.min(a, b)), costs.reduce((a, b) => Math.max(a, b))];
    return { size, cost, low, high };
  });
  const [smallest, largest] = [points[0]?.size ?? 1, points.at(-1)?.size ?? 1];
  const beyond = EXTRAPOLATION * largest;
  const steps = (from: number, to: number): number[] =>
    Array.from({ length: CURVE_STEPS }, (_, i) => from * (to / from) ** (i / CURVE_STEPS));
  const grid = [...steps(smallest, largest), ...steps(largest, beyond), beyond];
  const predictions = models
    .slice(0, best_fit === 'undecided' ? 2 : 1)
    .map(({ name, costAt }) => `${ESTIMATE.format(costAt(beyond))} by ${name}`);
  const sentences = [
    best_fit === 'undecided'
      ? `Undecided${models.length > 0 ? ` (${candidates.join(', ')})` : ''}: ${reason}`
      : `${best_fit} fits best over ${counted(sizes, 'size')}${next_best ? `, ahead of ${next_best}` : ''}`,
    models.length > 0 &&
      `Extrapolated to a size of ${rounded(beyond)}, it is about ${predictions.join(' or ')}`,
  ];
  return {
    series,
    caption: `${sentences.filter(Boolean).join('. ')}.`,
    data: {
      sizeName: shortName(scaleBy),
      unit: curve.signals.every(({ isRate }) => !isRate) ? curve.signals[0]?.series.unit : undefined,
      measured,
      models: models.map(({ name, costAt }) => ({ name, points: grid.map((size) => [size, costAt(size)]) })),
    },
  };
}
