/** Infers from traffic which services a waiting one calls. A slow network shows only in the latency of the caller. */

import { mean, sampleCorrelation } from 'simple-statistics';
import { groupBy } from '../common/collections.ts';
import { valueAt } from './correlations.ts';
import type { Signal } from './signal.ts';

const POINTS = { min: 20, max: 200 };
/** Above the maximum, two series are copies of one, such as that of a shared host. */
const R = { min: 0.3, max: 0.9999 };

export const serviceOf = ({ series }: Signal): string | undefined => series.group ?? series.node;

/** The other services whose traffic changes from point to point with that of the caller, each by one of its series. */
export function findCallees(caller: Signal, signals: readonly Signal[]): { signal: Signal; r: number }[] {
  const traffic = signals.filter(({ role, values }) => role === 'traffic' && values.length >= POINTS.min);
  const services = groupBy(traffic, serviceOf);
  const own = new Map(services.get(serviceOf(caller))?.map((signal) => [signal.series.metric, signal]));
  services.delete(serviceOf(caller));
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
