/** Tells a resource that may be saturated from a small one that grows, where no limit is known. */

import { groupBy } from '../../../common/collections.ts';
import { median } from '../../../common/statistics/quantile.ts';
import type { Anomaly, Subject } from '../../../metrics/detect/anomalies.ts';

const HOG_FACTOR = 10;
const MIN_PEERS = 2;

/** The lasting steps of a resource to ten times both its own earlier level and the usual level of the other nodes. */
export function findHogs(anomalies: readonly Anomaly[], subjects: readonly Subject[]): Set<Anomaly> {
  const byMetric = groupBy(subjects, ({ signal }) => signal.series.metric);
  const isHog = ({ signal, row, change, end, before, during = before }: Anomaly): boolean => {
    const isLasting = change === 'step' && end === undefined;
    if (row?.measure !== 'resource' || signal.role !== 'resource' || !isLasting) return false;
    if (during < HOG_FACTOR * before) return false;
    const levels = (byMetric.get(signal.series.metric) ?? [])
      .filter((peer) => peer.signal.series.node !== signal.series.node && peer.window.values.length > 0)
      .map(({ window: { sorted } }) => sorted[sorted.length >> 1] ?? 0);
    const usual = levels.length >= MIN_PEERS ? median(Float64Array.from(levels)) : 0;
    return usual > 0 && during >= HOG_FACTOR * usual;
  };
  return new Set(anomalies.filter(isHog));
}
