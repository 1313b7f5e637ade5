/**
 * Turns a metric *series* (the recorded values of one quantity) into a *signal*, the form that is analyzed. A *counter*
 * is a running total, which says little until it becomes a rate. Many files do not declare their counters, so counters
 * are also recognized by name and values. A *reset* is a counter's fall when its process restarts. A *delta* is a
 * series whose points each count the events since the previous point. A *thinned* series has had points dropped to
 * bound memory, and keeps the minimum and maximum that each remaining point stands for.
 */

import { countBelow } from '#common/binary-search';
import { sumBy } from '#common/counting';
import { median } from '#common/statistics/quantile';
import { counterHintOf, isTimeSince, meaningOf, type Role, roleOfSeries } from './metric-names.ts';
import type { Reset, Series, Thinned } from './series.ts';

/** The values of a series and their times. Missing values are left out. */
export interface Points {
  readonly times: Float64Array;
  readonly values: Float64Array;
  readonly thinned?: Thinned | undefined;
}

/** A series as it is analyzed: a counter has become its rate per second, or per row if it has no times. */
export interface MetricSignal extends Points {
  readonly series: Series;
  /** What the metric measures, such as errors or latency. */
  readonly role: Role;
  readonly isRate: boolean;
  /** Set for a running count of restarts, which is analyzed as recorded, and for values that are points in time. */
  readonly meaning?: 'restarts' | 'timestamp' | undefined;
  /** The values as recorded. */
  readonly recorded: Points;
  readonly resets: readonly Reset[];
  /**
   * The change in `values` that one event makes: 1 for a count, or 0.1 for the rate of a counter that is sampled every
   * 10 s. It is 0 if the recorded values are not all integers.
   */
  readonly quantum: number;
}

/** The time in question in epoch milliseconds. Both ends are inclusive. */
export interface TimeWindow {
  readonly sinceMs?: number | undefined;
  readonly untilMs?: number | undefined;
}

/** @param infersCounters whether a series of no declared kind may be taken for a counter */
export function toSignal(series: Series, infersCounters = true): MetricSignal {
  const recorded = finitePoints(series);
  const isCounter =
    series.kind === 'counter' ||
    (infersCounters && series.kind === 'unknown' && isEvidentCounter(series.metric, recorded.values)) ||
    isUptime(series, recorded);
  const meaning = meaningOf(series, recorded.values);
  const common = { series, role: roleOfSeries(series), meaning, recorded };
  const quantum = recorded.values.every(Number.isInteger) ? 1 : 0;
  if (meaning || (!isCounter && series.kind !== 'delta') || recorded.values.length < 2)
    return { ...common, ...recorded, isRate: false, resets: [], quantum };
  const perInterval = quantum / (usualInterval(recorded.times) / timeUnit(series));
  return { ...common, ...ratesOf(recorded, series), isRate: true, quantum: perInterval };
}

/**
 * Converts all series. A total that never moves, as on an idle port, is taken for a counter if another series of the
 * same metric is one.
 */
export function toSignals(
  all: readonly Series[],
  infersCounters: (series: Series) => boolean = () => true,
): MetricSignal[] {
  const signals = all.map((series) => toSignal(series, infersCounters(series)));
  const counters = new Set(
    signals.flatMap(({ isRate, series }) => (isRate && series.kind === 'unknown' ? series.metric : [])),
  );
  return signals.map((signal) => {
    const { series, isRate, values } = signal;
    const isIdle =
      !isRate && series.kind === 'unknown' && counters.has(series.metric) && movesOf(values).falls === 0;
    return isIdle ? { ...toSignal({ ...series, kind: 'counter' }), series } : signal;
  });
}

function finitePoints({ times, values, thinned }: Series): Points {
  if (values.every(Number.isFinite)) return { times, values, thinned };
  const keep = (column: Float64Array): Float64Array => column.filter((_, i) => Number.isFinite(values[i]));
  return {
    times: keep(times),
    values: keep(values),
    thinned: thinned && { min: keep(thinned.min), max: keep(thinned.max) },
  };
}

/**
 * A count per interval may rise many times in a row during an incident, and so look like a counter. A series whose name
 * could mean either needs this many rises to be taken for a counter.
 */
const MAX_CHANCE_RISES = 12;

/** Whether the name suits a counter and the values only rise, except for rare falls to less than half. */
function isEvidentCounter(metric: string, values: Float64Array): boolean {
  const hint = counterHintOf(metric);
  if (hint === undefined) return false;
  if (
    values.some((value, i) => value < 0 || (value < (values[i - 1] ?? 0) && value > (values[i - 1] ?? 0) / 2))
  )
    return false;
  const { rises, falls } = movesOf(values);
  // Three rises confirm a name such as `requests_total`. Resets are rare: at most one for every four rises.
  return rises >= (hint === 'likely' ? 3 : MAX_CHANCE_RISES) && rises >= 4 * falls;
}

/** The units in which uptimes are counted, in milliseconds. SNMP counts hundredths of a second. */
const TICKS = [1000, 10, 1];
/** An uptime keeps the pace of the clock to within this share, over at least this many points. */
const PACE = { tolerance: 0.05, points: 8 };

/** Whether a series is the time since some event: it grows as fast as the clock, and has at most one reset. */
function isUptime({ metric, clock, kind }: Series, { times, values }: Points): boolean {
  if (clock === 'rows' || kind === 'delta' || values.length < PACE.points) return false;
  const { rises, falls } = movesOf(values);
  if (falls > 1 || rises < (values.length - 1 - falls) * (1 - PACE.tolerance) || !isTimeSince(metric))
    return false;
  const steps = [...values.keys()].filter((i) => (values[i] ?? 0) >= (values[i - 1] ?? Infinity));
  // A pace is the milliseconds that pass per unit of the value. Both halves of the series must have the same tick.
  const paces = [steps.slice(0, steps.length >> 1), steps.slice(steps.length >> 1)].map((half) => {
    const gain = (column: Float64Array): number =>
      sumBy(half, (i) => (column[i] ?? 0) - (column[i - 1] ?? 0));
    return gain(times) / gain(values);
  });
  return TICKS.some((ms) => paces.every((pace) => Math.abs(pace / ms - 1) <= PACE.tolerance));
}

/** How often a value is above and below the previous one. */
export function movesOf(values: ArrayLike<number>): { rises: number; falls: number } {
  let [rises, falls] = [0, 0];
  for (let i = 1; i < values.length; i++) {
    rises += Number((values[i] ?? 0) > (values[i - 1] ?? 0));
    falls += Number((values[i] ?? 0) < (values[i - 1] ?? 0));
  }
  return { rises, falls };
}

/** The divisor of a rate's time: 1,000 ms for a rate per second, or 1 row for a series without times. */
const timeUnit = (series: Series): number => (series.clock === 'rows' ? 1 : 1000);

/** The rate over each interval, at its end. The interval of a reset has no known rate and is left out. */
export function ratesOf({ times, values }: Points, series: Series): Points & { resets: Reset[] } {
  const rates = { times: new Float64Array(values.length), values: new Float64Array(values.length) };
  const resets = [...(series.resets ?? [])];
  const isDelta = series.kind === 'delta';
  // A delta that was thinned still covers only one of the original intervals.
  const unit = timeUnit(series) * (isDelta && series.thinned ? series.points / values.length : 1);
  let count = 0;
  for (let i = 1; i < values.length; i++) {
    const [time, before, after] = [times[i] ?? 0, isDelta ? 0 : (values[i - 1] ?? 0), values[i] ?? 0];
    if (after < before && !isDelta) resets.push({ time, before, after });
    else {
      rates.times[count] = time;
      rates.values[count++] = ((after - before) * unit) / (time - (times[i - 1] ?? 0));
    }
  }
  return { times: rates.times.subarray(0, count), values: rates.values.subarray(0, count), resets };
}

/** The median time between points, from at most 200 evenly spaced intervals. NaN for fewer than two points. */
export function usualInterval(times: Float64Array): number {
  const count = Math.max(0, Math.min(times.length - 1, 200));
  const steps = new Float64Array(count);
  for (let sample = 0; sample < count; sample++) {
    const i = Math.floor((sample * (times.length - 1)) / count);
    steps[sample] = (times[i + 1] ?? 0) - (times[i] ?? 0);
  }
  return median(steps);
}

/** The points within a window, as views. */
export function pointsWithin(
  points: Points,
  { sinceMs = -Infinity, untilMs = Infinity }: TimeWindow,
): Points {
  const { times, values, thinned } = points;
  const [from, next] = [countBelow(times, sinceMs), countBelow(times, untilMs)];
  const to = times[next] === untilMs ? next + 1 : next;
  return {
    times: times.subarray(from, to),
    values: values.subarray(from, to),
    thinned: thinned && { min: thinned.min.subarray(from, to), max: thinned.max.subarray(from, to) },
  };
}

/** The lowest and highest value, including those that thinning dropped. Infinite if there are no points. */
export function extremesOf({ values, thinned }: Points): { min: number; max: number } {
  const [lows, highs] = [thinned?.min ?? values, thinned?.max ?? values];
  let [min, max] = [Infinity, -Infinity];
  for (let i = 0; i < values.length; i++) {
    if ((lows[i] ?? min) < min) min = lows[i] ?? min;
    if ((highs[i] ?? max) > max) max = highs[i] ?? max;
  }
  return { min, max };
}
