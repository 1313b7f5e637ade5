/**
 * Finds which of the series that changed moved together, and which moved first, by correlating each pair at
 * several time lags. An anomaly is one change of a series, and a signal is the series as analyzed, with
 * counters as rates.
 */

import { sampleCorrelation } from 'simple-statistics';
import { countBelow } from '#common/binary-search';
import { firstOfEach, maxBy } from '#common/collections';
import { type MetricSignal, usualInterval } from '#telemetry/series/signal';
import type { CorrelationRow } from './answer-schema.ts';
import { shortName, twoDecimals } from './describe.ts';
import type { Anomaly } from './detect/anomalies.ts';

/** Only the pairs among this many series are tried. */
const MAX_SERIES = 10;
/** The most points by which an effect is taken to follow its cause. */
const MAX_LAG_STEPS = 30;
/** Points compared on each side of the first change. */
const REACH = 100;
const MIN_POINTS = 8;
const MIN_R = 0.7;

/** @param anomalies the most important first */
export function findCorrelations(anomalies: readonly Anomaly[]): CorrelationRow[] {
  const moved = anomalies.filter(({ change }) => change !== 'gap' && change !== 'reset');
  // Near copies, such as the percentiles of one latency, would fill the list with trivial pairs.
  const distinct = firstOfEach(
    moved,
    ({ signal: { series, role } }) => `${series.node ?? series.id} ${role === 'other' ? series.id : role}`,
  );
  const chosen = (moved.length <= MAX_SERIES / 2 ? moved : distinct).slice(0, MAX_SERIES);
  const rows = chosen.flatMap((a, i) => chosen.slice(0, i).flatMap((b) => correlate(b, a) ?? []));
  // Series that are already linked through others need no row of their own.
  const linked = new Map<string, Set<string>>();
  return rows.filter(({ a, b }) => {
    const [ofA, ofB] = [linked.get(a) ?? new Set([a]), linked.get(b) ?? new Set([b])];
    if (ofA === ofB && chosen.length > 3) return false;
    const all = new Set([...ofA, ...ofB]);
    for (const name of all) linked.set(name, all);
    return true;
  });
}

function correlate(anomaly: Anomaly, other: Anomaly): CorrelationRow | undefined {
  const [a, b] = [anomaly.signal, other.signal];
  const { clock, file } = a.series;
  if (clock !== b.series.clock || (clock === 'rows' && file !== b.series.file)) return undefined;
  // Any two trends correlate. Their changes from point to point do only if something links them.
  const isDifferenced = anomaly.change === 'trend' || other.change === 'trend';
  const interval = Math.max(usualInterval(a.times), usualInterval(b.times));
  if (!isDifferenced && Math.abs(anomaly.start - other.start) > MAX_LAG_STEPS * interval) return undefined;
  const center = isDifferenced ? Math.max(anomaly.start, other.start) : Math.min(anomaly.start, other.start);
  const from = Math.max(a.times[0] ?? 0, b.times[0] ?? 0, center - REACH * interval);
  const to = Math.min(a.times.at(-1) ?? 0, b.times.at(-1) ?? 0, from + 2 * REACH * interval);
  const count = Math.floor((to - from) / interval) + 1;
  if (!(count >= MIN_POINTS)) return undefined;
  const [x = [], y = []] = [a, b].map((signal) => {
    const values = Array.from({ length: count }, (_, i) => valueAt(signal, from + i * interval));
    return isDifferenced ? fluctuations(values) : values;
  });
  const reach = Math.min(MAX_LAG_STEPS, Math.floor(count / 4));
  const lags = Array.from({ length: 2 * reach + 1 }, (_, i) => Math.ceil(i / 2) * (i % 2 === 0 ? -1 : 1));
  const fits = lags
    .map((lag) => ({ lag, r: laggedCorrelation(x, y, lag) }))
    .filter(({ r }) => Number.isFinite(r));
  const best = maxBy(fits, ({ r }) => Math.abs(r));
  if (best === undefined || Math.abs(best.r) < MIN_R) return undefined;
  // A link that drives both trends moves the fluctuations the same way.
  if (isDifferenced && best.r * directionOf(anomaly) * directionOf(other) < 0) return undefined;
  // Fisher's z, in standard deviations. The limit is 3 (4 for trends) and not the usual 2, since the best of
  // many lags was picked.
  const score = Math.atanh(Math.min(1, Math.abs(best.r))) * Math.sqrt(x.length - Math.abs(best.lag) - 3);
  if (!(score > (isDifferenced ? 4 : 3))) return undefined;
  const [first, second] = (best.lag < 0 ? [b, a] : [a, b]).map(({ series }) => shortName(series.id));
  const lag = Math.round(Math.abs(best.lag) * interval);
  return {
    a: first ?? '',
    b: second ?? '',
    r: twoDecimals(best.r),
    ...(clock === 'rows' ? { lag_rows: lag } : { lag_ms: lag }),
    first: lag > 0 ? first : undefined,
  };
}

function directionOf({ before, during = before }: Anomaly): number {
  return Math.sign(during - before);
}

/** The value of the nearest point. */
export function valueAt({ times, values }: MetricSignal, time: number): number {
  const next = Math.min(countBelow(times, time), times.length - 1);
  const isEarlierNearer = time - (times[next - 1] ?? -Infinity) < (times[next] ?? 0) - time;
  return values[isEarlierNearer ? next - 1 : next] ?? 0;
}

/**
 * Second differences, which remove straight and gently curved trends. They are set to zero if they never
 * change sign, or are rounding errors (under 1e-4 of the range).
 */
function fluctuations(values: readonly number[]): number[] {
  const bends = values.slice(2).map((value, i) => value - 2 * (values[i + 1] ?? 0) + (values[i] ?? 0));
  const range = Math.max(...values) - Math.min(...values);
  const turns = bends.filter((bend, i) => bend * (bends[i - 1] ?? 0) < 0).length;
  const isSmooth = Math.max(...bends.map(Math.abs)) < range * 1e-4 || turns < 1;
  return isSmooth ? bends.map(() => 0) : bends;
}

/** The correlation of `x` with the values of `y` that come `lag` steps later. */
function laggedCorrelation(x: number[], y: number[], lag: number): number {
  if (lag < 0) return laggedCorrelation(y, x, -lag);
  return sampleCorrelation(x.slice(0, x.length - lag), y.slice(lag));
}
