/** Where no calls are known, infers from traffic which services a waiting one calls. */

import { mean, sampleCorrelation } from 'simple-statistics';
import { groupBy, maxBy } from '../common/collections.ts';
import type { Difference } from '../requests/difference.ts';
import type { SystemMap } from '../system/map.ts';
import { valueAt } from './correlations.ts';
import { shortName, twoDecimals } from './describe.ts';
import type { Anomaly } from './detect/anomalies.ts';
import { isOutgoing } from './metric-names.ts';
import { serviceOf } from './series.ts';
import type { Signal } from './signal.ts';

const POINTS = { min: 20, max: 200 };
/** Above the maximum, two series are copies of one, such as that of a shared host. */
const R = { min: 0.3, max: 0.9999 };

/** The other services whose traffic changes from point to point with that of the caller, each by one of its series. */
function findCallees(caller: Signal, signals: readonly Signal[]): { signal: Signal; r: number }[] {
  const traffic = signals.filter(({ role, values }) => role === 'traffic' && values.length >= POINTS.min);
  const services = groupBy(traffic, ({ series }) => serviceOf(series));
  const own = new Map(
    services.get(serviceOf(caller.series))?.map((signal) => [signal.series.metric, signal]),
  );
  services.delete(serviceOf(caller.series));
  const correlate = (signal: Signal): number[] => {
    const mine = own.get(signal.series.metric);
    if (mine === undefined) return [];
    const times = [...mine.times.subarray(-POINTS.max)];
    const changesOf = (one: Signal): number[] =>
      times.slice(1).map((time, i) => valueAt(one, time) - valueAt(one, times[i] ?? 0));
    return [sampleCorrelation(changesOf(mine), changesOf(signal))].filter((r) => r < R.max);
  };
  return [...services.values()].flatMap((all) => {
    const [[signal], rs] = [all, all.flatMap(correlate)];
    return signal && rs.length > 0 && mean(rs) >= R.min ? [{ signal, r: mean(rs) }] : [];
  });
}

/**
 * A slow network shows only in the latency of the caller's own calls. If that is the most harmful change, each service
 * that it may call gets a row as the other end.
 */
export function calleeRows(
  rows: ReadonlyMap<Anomaly, Difference>,
  signals: readonly Signal[],
  map: SystemMap,
): Difference[] {
  const waits = [...rows].filter(
    ([{ signal, isSignificant }, { measure }]) =>
      measure === 'time' && isSignificant && isOutgoing(signal.series.metric),
  );
  const [anomaly, row] = maxBy(waits, ([, { harm }]) => harm) ?? [];
  if (!anomaly || !row) return [];
  const known = map.calleesOf(row.service);
  return findCallees(anomaly.signal, signals).flatMap(({ signal: { series }, r }): Difference | [] => {
    const service = shortName(serviceOf(series) ?? '');
    if (known.length > 0 && !known.includes(service)) return [];
    const why = `the slow calls of ${row.service} may go here, since their traffic moves together (r ${twoDecimals(r)})`;
    return {
      ...row,
      measure: 'transit',
      component: service,
      service,
      harm: (row.harm * Math.sqrt(r)) / 2,
      scope: 'other-end',
      why,
    };
  });
}
