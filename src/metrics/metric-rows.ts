/** The rows of the table that metrics give: each change in the harmful direction, sized by its harm. */

import { mean } from 'simple-statistics';
import { groupBy, memoize } from '../common/collections.ts';
import type { Difference } from '../requests/difference.ts';
import { describeWithTime, quantityOf, shortName } from './describe.ts';
import type { Anomaly } from './detect/anomalies.ts';
import type { Outlier } from './groups.ts';
import { describeOutlier } from './groups.ts';
import { countsRequests, fullScaleOf, isOfMachine, resourceOf } from './metric-names.ts';
import { knownUnit, unitOfName } from './read/units.ts';
import type { Series } from './series.ts';
import { serviceOf } from './series.ts';
import type { Signal } from './signal.ts';
import { extremesOf, usualInterval } from './signal.ts';

type Reading = Pick<Difference, 'measure' | 'harm' | 'scope' | 'times'>;

/** What a row keeps of its harm. They are chosen, not fitted. */
const KEPT = { insignificant: 0.5, old: 0.5, ofMachine: 0.3 };
/** From this share of its limit on, a resource is short. */
const NEAR_LIMIT = 0.8;
/** From this share of throttled time on, requests wait for the CPU. */
const MIN_THROTTLED = 0.2;
/** A delay is half as harmful at this length as a long one of the same factor. */
const JITTER_MS = 10;
/** The labels and words of one part of a heap. Parts swell and shrink with each collection. */
const HEAP_PART = /space|pool|generation|area/i;

/** The row of each anomaly that can do harm. */
export function anomalyRows(
  anomalies: readonly Anomaly[],
  signals: readonly Signal[],
): Map<Anomaly, Difference> {
  const reachOf = reaches(anomalies, signals);
  const siblings = groupBy(signals, ({ series }) => `${serviceOf(series)} ${series.metric}`);
  const isReplaced = ({ change, end, signal: { series } }: Anomaly): boolean =>
    change === 'gap' &&
    end === undefined &&
    (siblings.get(`${serviceOf(series)} ${series.metric}`) ?? []).some(
      (other) => other.series.node !== series.node && (other.series.times[0] ?? 0) > (series.times[0] ?? 0),
    );
  return new Map(
    anomalies.flatMap((anomaly): [Anomaly, Difference][] => {
      const { signal, start, end, isSignificant, isOld, sharedWith = [] } = anomaly;
      const { series } = signal;
      const reading = read(anomaly, reachOf(anomaly));
      // A gap in the series of several nodes is one of the collector.
      if (!reading || isReplaced(anomaly) || sharedWith.some((other) => other.series.node !== series.node))
        return [];
      const kept =
        (isSignificant ? 1 : KEPT.insignificant) *
        (isOld ? KEPT.old : 1) *
        (isOfMachine(series.metric) && series.group !== undefined ? KEPT.ofMachine : 1);
      // A point reports the interval before it.
      const period = { startMs: start - (usualInterval(signal.times) || 0), endMs: end };
      const why = describeWithTime(anomaly, nameOf(series));
      return [[anomaly, { ...placeOf(series), ...reading, harm: reading.harm * kept, period, why }]];
    }),
  );
}

/** The row of a replica whose level is worse than that of its peers all the time. */
export function outlierRow(outlier: Outlier): Difference | [] {
  const { signal, level, peerLevel } = outlier;
  const { role, series } = signal;
  const isWorse = role === 'success' ? level < peerLevel : level > peerLevel;
  const isHarm = isWorse && (role === 'latency' || role === 'errors' || role === 'success');
  const why = `${nameOf(series)} has ${describeOutlier(outlier)}`;
  const reading: Reading = isHarm
    ? { measure: role === 'latency' ? 'time' : 'errors', harm: 0.4, scope: 'own' }
    : { measure: 'resource', harm: isWorse ? 0.4 : 0.2, scope: 'circumstance' };
  return { ...placeOf(series), ...reading, period: undefined, why };
}

function nameOf(series: Series): string {
  return `${quantityOf(series)}${series.node === serviceOf(series) ? '' : ` on ${series.node}`}`;
}

function placeOf(series: Series): Pick<Difference, 'component' | 'service' | 'file' | 'line'> {
  const [component = '', service = ''] = [series.node ?? series.group, serviceOf(series)];
  return { component: shortName(component), service: shortName(service), file: series.file, line: 1 };
}

/**
 * For a latency: the time that it adds to all requests of its service, against the most that this metric adds anywhere.
 * Where no series counts requests, all services weigh the same.
 */
function reaches(anomalies: readonly Anomaly[], signals: readonly Signal[]): (anomaly: Anomaly) => number {
  const counts = groupBy(
    signals.filter(({ role, series }) => role === 'traffic' && countsRequests(series.metric)),
    ({ series }) => series.node,
  );
  const rateOf = memoize((node: string | undefined) =>
    mean([1e-9, ...(counts.get(node)?.[0]?.values ?? [1])]),
  );
  const addedBy = ({ signal, before, during = before }: Anomaly): number =>
    (during - before) * rateOf(signal.series.node);
  const byMetric = groupBy(anomalies, ({ signal }) => signal.series.metric);
  const most = memoize((metric: string) => Math.max(...(byMetric.get(metric) ?? []).map(addedBy)));
  return (anomaly) => Math.max(0, addedBy(anomaly) / most(anomaly.signal.series.metric) || 0) ** (1 / 4);
}

function read(anomaly: Anomaly, reach: number): Reading | undefined {
  const { signal, change, score, before, during = before } = anomaly;
  const { role, series, meaning } = signal;

  if (change === 'gap' || meaning === 'restarts') return { measure: 'state', harm: score, scope: 'own' };
  if (change === 'reset') return { measure: 'resource', harm: score, scope: 'circumstance' };
  const isRise = during > before || change === 'saturation';
  const full = fullScaleOf(series, extremesOf(signal).max);
  if (role === 'other' || role === 'traffic')
    return {
      measure: role === 'other' ? 'resource' : 'traffic',
      harm: score / (isRise ? 3 : 4),
      scope: 'circumstance',
    };
  if (isRise === (role === 'success')) return undefined;
  if (role === 'resource') return readResource(anomaly, full);
  if (role !== 'latency') {
    // One failed request in five is an outage.
    const harm = full === undefined ? score : Math.sqrt(Math.min(1, (5 * Math.abs(during - before)) / full));
    return { measure: 'errors', harm, scope: 'inclusive' };
  }
  const unit = knownUnit(series.unit ?? unitOfName(series.metric)?.name ?? '');
  const factor = unit?.base === 'ms' ? unit.factor : undefined;
  const times = { before: before * (factor ?? 1), during: during * (factor ?? 1) };
  const noticed = factor === undefined ? 1 : 1 - JITTER_MS / (JITTER_MS + times.during - times.before);
  const harm = (1 - Math.sqrt(Math.max(0, before) / during)) * noticed * reach;
  return { measure: 'time', harm, scope: 'inclusive', times };
}

function readResource(
  { signal: { series }, change, score, before, during = before }: Anomaly,
  full: number | undefined,
): Reading | undefined {
  const kind = resourceOf(series.metric);
  const growth = 1 - Math.max(0, before) / during;
  const short = (harm: number): Reading => ({ measure: 'saturation', harm, scope: 'circumstance' });
  if (kind === 'throttling') return during >= MIN_THROTTLED ? short(Math.min(1, during) * growth) : undefined;
  // A CPU figure without a unit may count cores.
  const isShare = full !== undefined && (full === 100 || /util|ratio/i.test(series.metric));
  if (isShare && during >= NEAR_LIMIT * full) return short(Math.max(score, growth));
  if (kind === 'waiting' && during > 1) return short(score * growth);
  if (
    kind === 'memory' &&
    change !== 'trend' &&
    HEAP_PART.test([series.metric, ...Object.keys(series.labels)].join())
  )
    return undefined;
  if (change === 'saturation' && kind === 'other') return short(score);
  return {
    measure: 'resource',
    harm: (score * Math.sqrt(growth)) / (kind === 'memory' ? 2 : 1.5),
    scope: 'circumstance',
  };
}
