/**
 * Turns each anomaly (a change of a series) in the harmful direction into a row (`Difference`) for the
 * ranking of suspects. The row's `harm`, from 0 to 1, is its weight. It depends on the series' role, such as
 * latency or errors, on the size of the change, and on its reach: how much of the traffic it affects. Traffic
 * and resources are divided by 1.5, and series of unknown meaning by 3, so that they weigh less than errors
 * and latency.
 */

import { mean } from 'simple-statistics';
import { memoize } from '#common/collections';
import {
  countsRequests,
  fullScaleOf,
  isHeadroom,
  isOfMachine,
  isOfRejections,
  isOutgoing,
  isTimeSince,
  resourceOf,
  tailOf,
} from '#telemetry/series/metric-names';
import { knownUnit, unitOfName } from '#telemetry/series/read/units';
import type { Series } from '#telemetry/series/series';
import { fileAt, serviceOf } from '#telemetry/series/series';
import type { MetricSignal } from '#telemetry/series/signal';
import { extremesOf, usualInterval } from '#telemetry/series/signal';
import type { Difference } from '../requests/difference.ts';
import { describeWithTime, quantityOf, shortName } from './describe.ts';
import type { Anomaly } from './detect/anomalies.ts';

type Impact = Pick<Difference, 'measure' | 'harm' | 'scope' | 'times'>;

/**
 * The factors that reduce the harm of weak evidence: a change that is insignificant, is old, lasts one point,
 * is a single count, is in a time since some event, or is of the whole machine. They are chosen by judgment,
 * not fitted to data.
 */
const KEPT = { insignificant: 0.5, old: 0.5, onePoint: 0.3, oneCount: 0.3, uptime: 0.1, ofMachine: 0.3 };
/** From this share of its limit on, a resource is short. */
const NEAR_LIMIT = 0.8;
/** Below this share of its limit, a resource counts less the further it is from it. */
const NOTICEABLE_USE = 0.25;
/** From this share of throttled time on, requests wait for the CPU. */
const MIN_THROTTLED = 0.2;
/**
 * The harm of a rise in latency is halved if it adds only this many milliseconds, and shrinks further below
 * that.
 */
const JITTER_MS = 10;
/** A shorter wait for the runtime or a pool is not felt. */
const MIN_PAUSE_MS = 100;
/** The labels and words of a heap and its parts, which swell and shrink with each collection. */
const HEAP = /heap|space|pool|generation|area/i;

/** The row of each anomaly that can do harm. */
export function anomalyRows(
  anomalies: readonly Anomaly[],
  signals: readonly MetricSignal[],
): Map<Anomaly, Difference> {
  const reachOf = reaches(anomalies, signals);
  const byService = Map.groupBy(signals, ({ series }) => serviceOf(series));
  return new Map(
    anomalies.flatMap((anomaly): [Anomaly, Difference][] => {
      const { signal, change, start, end, isSignificant, isOld, precedents = 0 } = anomaly;
      const { series, times } = signal;
      const reading =
        change === 'gap'
          ? readGap(anomaly, byService.get(serviceOf(series)) ?? [])
          : read(anomaly, reachOf(anomaly));
      const isFromStart = start <= (times[0] ?? 0) && change !== 'trend' && change !== 'spike';
      // What is high at first and then settles is warming up.
      if (!reading || (isFromStart && end !== undefined)) return [];
      const kept =
        (isSignificant ? 1 : KEPT.insignificant / Math.sqrt(1 + precedents)) *
        (isOld || isFromStart ? KEPT.old : 1) *
        (end === start ? KEPT.onePoint : 1) *
        (isOneCount(anomaly) ? KEPT.oneCount : 1) *
        (signal.role === 'other' && change !== 'reset' && change !== 'gap' && isTimeSince(series.metric)
          ? KEPT.uptime
          : 1) *
        (isOfMachine(series.metric) && series.group !== undefined ? KEPT.ofMachine : 1);
      // A point reports the interval before it.
      const period = { startMs: start - (usualInterval(times) || 0), endMs: end };
      const why = describeWithTime(anomaly, nameOf(series));
      return [
        [
          anomaly,
          {
            ...placeOf(series),
            file: fileAt(series, start),
            ...reading,
            harm: reading.harm * kept,
            period,
            why,
          },
        ],
      ];
    }),
  );
}

/** Whether a count moved by the least that it can. For `up`, ready replicas or restarts, that is all it takes. */
function isOneCount({
  signal: { quantum, role, meaning, series },
  change,
  before,
  during,
}: Anomaly): boolean {
  const isCount = role !== 'success' && !meaning && change !== 'saturation' && !fullScaleOf(series, 1);
  return isCount && during !== undefined && Math.abs(during - before) < 1.5 * quantum;
}

function nameOf(series: Series): string {
  return `${quantityOf(series)}${series.node === serviceOf(series) ? '' : ` on ${series.node}`}`;
}

export function placeOf(series: Series): Pick<Difference, 'component' | 'service' | 'file' | 'line'> {
  const [component = '', service = ''] = [series.node ?? series.group, serviceOf(series)];
  return { component: shortName(component), service: shortName(service), file: series.file, line: 1 };
}

/**
 * Returns the reach of an anomaly, from 0 to 1. For a latency, it is the added time multiplied by the node's
 * request rate, relative to the largest such product for the metric. For traffic, it is the change relative
 * to the metric's peak. Otherwise it is the node's request rate relative to the busiest node's, or 1 if
 * unknown. The fourth root keeps quiet services in play: 1/16 of the traffic gives 0.5.
 */
function reaches(
  anomalies: readonly Anomaly[],
  signals: readonly MetricSignal[],
): (anomaly: Anomaly) => number {
  const counts = Map.groupBy(
    signals.filter(
      ({ role, series, values }) => role === 'traffic' && countsRequests(series.metric) && values.length > 0,
    ),
    ({ series }) => series.node,
  );
  const rateOf = memoize((node: string | undefined) => mean([...(counts.get(node)?.[0]?.values ?? [1])]));
  const busiest = Math.max(1e-9, ...[...counts.keys()].map(rateOf));
  const addedBy = ({ signal, before, during = before }: Anomaly): number =>
    (during - before) * rateOf(signal.series.node);
  const byMetric = Map.groupBy(anomalies, ({ signal }) => signal.series.metric);
  const most = memoize((metric: string) => Math.max(...(byMetric.get(metric) ?? []).map(addedBy)));
  const traffic = Map.groupBy(
    signals.filter(({ role }) => role === 'traffic'),
    ({ series }) => series.metric,
  );
  const peakOf = memoize((metric: string) =>
    (traffic.get(metric) ?? []).reduce((peak, signal) => Math.max(peak, extremesOf(signal).max), 0),
  );
  return (anomaly) => {
    const { signal, before, during = before } = anomaly;
    const { role, series } = signal;
    if (role === 'traffic') return (Math.abs(during - before) / peakOf(series.metric) || 0) ** (1 / 4);
    const share =
      role === 'latency'
        ? addedBy(anomaly) / most(series.metric)
        : counts.has(series.node)
          ? rateOf(series.node) / busiest
          : 1;
    return Math.max(0, share || 0) ** (1 / 4);
  };
}

/**
 * A gap does harm only if the node went silent: most of its series stop, and no new series replaces them. A
 * single series also stops when its requests do, and the series of several nodes stop when their collector
 * does.
 */
function readGap(
  { signal, score, start, end, sharedWith = [] }: Anomaly,
  ofService: readonly MetricSignal[],
): Impact | undefined {
  const { node, metric } = signal.series;
  const ofNode = ofService.filter(({ series }) => series.node === node);
  const isReplaced =
    end === undefined &&
    ofService.some(
      ({ series, times }) => series.metric === metric && (times[0] ?? 0) > (signal.times[0] ?? start),
    );
  const isSilent =
    2 * (1 + sharedWith.length) > ofNode.length && sharedWith.every(({ series }) => series.node === node);
  return isSilent && !isReplaced ? { measure: 'uptime', harm: score, scope: 'own' } : undefined;
}

function read(anomaly: Anomaly, reach: number): Impact | undefined {
  const { signal, change, score, before, during = before } = anomaly;
  const { role, series, meaning } = signal;
  if (meaning === 'restarts') return { measure: 'uptime', harm: score, scope: 'own' };
  if (change === 'reset') return { measure: 'resource', harm: score, scope: 'contributing' };
  const [low = 0, high = 0] = [Math.abs(before), Math.abs(during)].sort((a, b) => a - b);
  const growth = change === 'saturation' ? Math.max(0.5, 1 - low / high) : 1 - low / high;
  if (role === 'traffic')
    return { measure: 'traffic', harm: (score * growth * reach) / 1.5, scope: 'contributing' };
  if (role === 'other') return { measure: 'resource', harm: (score * growth) / 3, scope: 'contributing' };
  if ((during > before || change === 'saturation') === (role === 'success')) return undefined;
  const full = fullScaleOf(series, extremesOf(signal).max);
  const unit = knownUnit(series.unit ?? unitOfName(series.metric)?.name ?? '');
  const factor = unit?.base === 'ms' && !signal.isRate ? unit.factor : undefined;
  if (role === 'resource' || (role === 'success' && isHeadroom(series.metric)))
    return readResource(anomaly, growth, role === 'resource' ? full : undefined, factor);
  if (role !== 'latency') {
    // One failed request in five is an outage.
    const harm = full === undefined ? score : Math.sqrt(Math.min(1, (5 * (high - low)) / full));
    return { measure: 'errors', harm: harm * reach, scope: 'inclusive' };
  }
  if (isOfRejections(series)) return undefined;
  const times = { before: before * (factor ?? 1), during: during * (factor ?? 1), share: tailOf(series) };
  const noticed = factor === undefined ? 1 : 1 - JITTER_MS / (JITTER_MS + times.during - times.before);
  const harm = (1 - Math.sqrt(1 - growth)) * noticed * reach * times.share ** (1 / 8);
  return { measure: isOutgoing(series.metric) ? 'transit' : 'time', harm, scope: 'inclusive', times };
}

/**
 * @param full the value of a share at its limit
 * @param factor converts a time to milliseconds
 */
function readResource(
  { signal: { series }, change, score, during = 0 }: Anomaly,
  growth: number,
  full: number | undefined,
  factor: number | undefined,
): Impact | undefined {
  const kind = resourceOf(series.metric);
  const short = (harm: number): Impact => ({ measure: 'saturation', harm, scope: 'contributing' });
  if (kind === 'throttling') return during >= MIN_THROTTLED ? short(Math.min(1, during) * growth) : undefined;
  if (kind === 'waiting' || kind === 'pauses') {
    const isFelt = factor === undefined ? kind === 'waiting' && during > 1 : during * factor >= MIN_PAUSE_MS;
    return isFelt ? short(score * growth) : undefined;
  }
  // A CPU figure without a unit may count cores.
  const isShare = full !== undefined && (full === 100 || /util|ratio/i.test(series.metric));
  if (isShare && during >= NEAR_LIMIT * full) return short(Math.max(score, growth));
  if (kind === 'other' && change === 'saturation') return short(score);
  const isHeap = kind === 'memory' && HEAP.test([series.metric, ...Object.keys(series.labels)].join());
  if (isHeap && (change !== 'trend' || isHeadroom(series.metric))) return undefined;
  const use = isShare ? Math.min(1, Math.abs(during) / (NOTICEABLE_USE * full)) ** (1 / 4) : 1;
  return { measure: 'resource', harm: (score * Math.sqrt(growth) * use) / 1.5, scope: 'contributing' };
}
