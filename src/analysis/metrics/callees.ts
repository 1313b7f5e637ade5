/**
 * Guesses which services a service with slow outgoing calls is calling, so that they can be ranked as
 * suspects. A callee's traffic rises and falls with its caller's. A row (`Difference`) is one finding for the
 * ranking, and its `harm` is its weight. The measure `transit` is the latency of a service's outgoing calls,
 * and `time` that of the requests it serves.
 */

import { mean, sampleCorrelation } from 'simple-statistics';
import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import { serviceOf } from '#telemetry/series/series';
import type { MetricSignal } from '#telemetry/series/signal';
import type { SystemMap } from '#telemetry/system/map';
import type { Difference } from '../requests/difference.ts';
import { valueAt } from './correlations.ts';
import { shortName, twoDecimals } from './describe.ts';
import type { Anomaly } from './detect/anomalies.ts';

/** A series needs `min` points for a correlation. Only the last `max` are used. */
const POINTS = { min: 20, max: 200 };
/**
 * The correlation that suggests a call. Above the maximum, two series are copies of one, such as that of a
 * shared host.
 */
const R = { min: 0.3, max: 0.9999 };

/** The other services whose traffic changes from point to point with that of the caller, each by one of its series. */
function findCallees(
  caller: MetricSignal,
  signals: readonly MetricSignal[],
): { signal: MetricSignal; r: number }[] {
  const traffic = signals.filter(({ role, values }) => role === 'traffic' && values.length >= POINTS.min);
  const services = Map.groupBy(traffic, ({ series }) => serviceOf(series));
  const callerSignals = new Map(
    services.get(serviceOf(caller.series))?.map((signal) => [signal.series.metric, signal]),
  );
  services.delete(serviceOf(caller.series));
  const correlate = (signal: MetricSignal): number[] => {
    const mine = callerSignals.get(signal.series.metric);
    if (mine === undefined) return [];
    const times = [...mine.times.subarray(-POINTS.max)];
    const changesOf = (measured: MetricSignal): number[] =>
      times.slice(1).map((time, i) => valueAt(measured, time) - valueAt(measured, times[i] ?? 0));
    return [sampleCorrelation(changesOf(mine), changesOf(signal))].filter((r) => r < R.max);
  };
  return [...services.values()].flatMap((all) => {
    const [[signal], rs] = [all, all.flatMap(correlate)];
    return signal && rs.length > 0 && mean(rs) >= R.min ? [{ signal, r: mean(rs) }] : [];
  });
}

const MAX_CALLERS = 3;

/**
 * A row for each service that the waiting callers may call, since a slow network shows only in the callers'
 * latency. The row weighs more if more callers point to it. A caller counts as waiting from half of the worst
 * harm. There are no rows if another service is itself slow, with over three quarters of that harm.
 */
export function calleeRows(
  rows: ReadonlyMap<Anomaly, Difference>,
  signals: readonly MetricSignal[],
  map: SystemMap,
): Difference[] {
  const waits = [...rows]
    .filter(([, { measure }]) => measure === 'transit')
    .sort(([, a], [, b]) => b.harm - a.harm);
  const most = waits[0]?.[1].harm ?? 0;
  const waiting = new Set(waits.flatMap(([, { service, harm }]) => (2 * harm >= most ? service : [])));
  const isSlowItself = ({ measure, service, harm }: Difference): boolean =>
    measure === 'time' && !waiting.has(service) && harm > 0.75 * most;
  if (rows.values().some(isSlowItself)) return [];
  const callers = firstOfEach(waits, ([, { service }]) => service).slice(
    0,
    Math.min(MAX_CALLERS, waiting.size),
  );
  const guesses = callers.flatMap(([{ signal }, row]) => {
    const known = map.calleesOf(row.service);
    return findCallees(signal, signals).flatMap(({ signal: { series }, r }) => {
      const service = shortName(serviceOf(series) ?? '');
      const isCaller = callers.some(([, other]) => other.service === service);
      return isCaller || (known.length > 0 && !known.includes(service)) ? [] : { row, service, r };
    });
  });
  return [...Map.groupBy(guesses, ({ service }) => service)].flatMap(
    ([service, serviceGuesses]): Difference | [] => {
      const [first] = serviceGuesses;
      if (first === undefined) return [];
      const harm = (first.row.harm * sumBy(serviceGuesses, ({ r }) => Math.sqrt(r))) / callers.length;
      const names = serviceGuesses.map(({ row }) => row.service).join(' and ');
      const why = `the slow calls of ${names} may go here, since their traffic moves together (r ${twoDecimals(first.r)})`;
      return { ...first.row, component: service, service, harm, scope: 'other-end', why };
    },
  );
}
