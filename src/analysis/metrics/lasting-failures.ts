/**
 * Finds requests that fail from a series' first point on. The search for changes cannot see these, and the
 * comparison of nodes misses them if the peers fail too or omit their zero counts. A subject is a series with
 * its points in the time in question. Each finding is a `Difference`, which enters the ranking of suspects
 * with the weight `harm`.
 */

import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { median } from '#common/statistics/quantile';
import { countsRequests, fullScaleOf, roleOf } from '#telemetry/series/metric-names';
import type { MetricSignal } from '#telemetry/series/signal';
import type { Difference } from '../requests/difference.ts';
import { quantityOf, shortName } from './describe.ts';
import type { Subject } from './detect/anomalies.ts';
import { placeOf } from './metric-rows.ts';

/** The same harm as that of a replica with more errors than its peers. */
const HARM = 0.6;
/**
 * The share of failed requests that is reported: `alone` by itself, and `besidePeers` if `MIN_PEERS` peers
 * have no failures.
 */
const SHARE = { alone: 0.5, besidePeers: 0.05 };
const MIN_PEERS = 2;
const SUCCESS = /succe(?:ss|eded)|availability|^up$/i;

/** @param told the series that have a row already */
export function lastingFailures(subjects: readonly Subject[], told: ReadonlySet<MetricSignal>): Difference[] {
  const measured = subjects.filter(({ window }) => window.values.length > 0);
  const idle = new Set(
    [...Map.groupBy(measured.filter(isOfRequests), nodeOf)].flatMap(([node, nodeSignals]) =>
      nodeSignals.every(({ window }) => window.sorted.at(-1) === 0) ? [node] : [],
    ),
  );
  return [...Map.groupBy(measured, ({ signal }) => signal.series.metric).values()]
    .flatMap((same) => [...failedCounts(same), ...failedShares(same.filter((one) => !idle.has(nodeOf(one))))])
    .filter(([{ signal }]) => !told.has(signal))
    .map(([{ signal }, why]) => ({
      ...placeOf(signal.series),
      measure: 'errors',
      harm: HARM,
      scope: 'inclusive',
      period: undefined,
      why,
    }));
}

const nodeOf = ({ signal }: Subject): string | undefined => signal.series.node;
const levelOf = ({ window }: Subject): number => median(window.sorted);
const isOfRequests = ({ signal: { role, series } }: Subject): boolean =>
  role === 'traffic' && countsRequests(series.metric);

/** The nodes on which a count of requests has mostly the status of an error. */
function failedCounts(same: readonly Subject[]): [Subject, string][] {
  const isFailed = ({ signal: { role, series } }: Subject): boolean =>
    role === 'errors' && roleOf(series.metric) !== 'errors';
  if (!same.some(isFailed)) return [];
  const nodes = [...Map.groupBy(same, nodeOf).values()].map((nodeSignals) => {
    const failed = nodeSignals.filter(isFailed).sort((a, b) => levelOf(b) - levelOf(a));
    return { worst: failed[0], share: sumBy(failed, levelOf) / sumBy(nodeSignals, levelOf) };
  });
  // An export of nothing but errors may be the answer to a query for them.
  if (same.every(isFailed)) return [];
  return nodes.flatMap(({ worst, share }): [Subject, string][] => {
    const peers = nodes.filter(
      (other) =>
        other.share === 0 && (other.worst ?? worst)?.signal.series.group === worst?.signal.series.group,
    ).length;
    if (!worst || !(share >= (peers >= MIN_PEERS ? SHARE.besidePeers : SHARE.alone))) return [];
    const { series } = worst.signal;
    const others = peers > 0 ? `, against a median of 0 on ${counted(peers, 'other node')}` : '';
    const what = `${Math.round(100 * share)}% of ${shortName(series.metric)} are errors, chiefly ${quantityOf(series)}`;
    return [[worst, what + others]];
  });
}

/**
 * The success or error rates that never leave the bad half of their scale, provided that at least half of the
 * metric's series are like that.
 */
function failedShares(same: readonly Subject[]): [Subject, string][] {
  const failing = same.filter(({ signal: { role, series, isRate }, window: { sorted } }) => {
    const [min = 0, max = 0] = [sorted[0], sorted.at(-1)];
    // Without a percent sign, a number above 1 may be a count.
    const isPercent = fullScaleOf(series, Infinity) !== undefined;
    const full = series.metric === 'up' ? 1 : fullScaleOf(series, max);
    if (isRate || series.kind === 'counter' || full === undefined || (max > 1 && !isPercent)) return false;
    return role === 'errors'
      ? min >= SHARE.alone * full
      : role === 'success' && SUCCESS.test(series.metric) && max <= SHARE.alone * full;
  });
  return (2 * failing.length >= same.length ? failing : []).map((subject) => {
    const others =
      failing.length > 1
        ? `; ${counted(failing.length - 1, 'other series fails', 'other series fail')} too`
        : '';
    const [min, max] = [0, -1].map((at) => Number(subject.window.sorted.at(at)?.toPrecision(3)));
    return [
      subject,
      `${quantityOf(subject.signal.series)} is ${min === max ? min : `${min} to ${max}`} throughout${others}`,
    ];
  });
}
