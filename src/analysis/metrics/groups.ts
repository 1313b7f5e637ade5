/**
 * Computes percentiles by series, node and group (a node's service), and finds outliers: nodes that differ
 * from their peers. Peers are the nodes that report the same quantity and do the same work.
 *
 * A subject is a series with its window, the points in the time in question. A signal's role says what it
 * measures, and its quantum is the change that one event makes. An outlier's row (`Difference`) enters the
 * ranking of suspects with the weight `harm`.
 */

import { sumBy } from '#common/counting';
import { limitFor, MIN_FACTOR } from '#common/statistics/change-test';
import {
  type Apart,
  describeApart,
  findApart,
  MIN_VALUES,
  oddName,
  type Peer,
} from '#common/statistics/peers';
import { median, quantileOfSorted } from '#common/statistics/quantile';
import { concatenate } from '#common/statistics/robust';
import { isPlaceKey } from '#common/writer-keys';
import { countsRequests, fullScaleOf, isHeadroom } from '#telemetry/series/metric-names';
import { type Series, serviceOf } from '#telemetry/series/series';
import { extremesOf, type MetricSignal, movesOf } from '#telemetry/series/signal';
import { isPod } from '#telemetry/system/names';
import type { Difference } from '../requests/difference.ts';
import { familyOfName, groupOfName, isGroupLabel, withoutRelease } from '../requests/peers/names.ts';
import type { GroupRow, Percentiles } from './answer-schema.ts';
import { quantityOf, rounded, shortName, unitOf } from './describe.ts';
import type { Subject } from './detect/anomalies.ts';

/** Percentiles of several series are computed from at most about this many of their values. */
const MAX_POOLED = 50_000;

/** The percentiles of all points of some series in the time in question. */
export function percentilesOf(subjects: readonly Subject[]): Percentiles {
  const counts = subjects.map(({ signal: { series, recorded }, window }) =>
    series.thinned
      ? Math.round((window.values.length * series.points) / recorded.values.length)
      : window.values.length,
  );
  const points = counts.reduce((sum, count) => sum + count, 0);
  if (points === 0) return { points };
  const share = Math.min(1, MAX_POOLED / points);
  const [only] = subjects;
  const sorted =
    only && subjects.length === 1
      ? only.window.sorted
      : concatenate(
          subjects.map(({ window }, i) => resample(window.sorted, Math.ceil((counts[i] ?? 0) * share))),
        ).sort();
  const at = (quantile: number): number => rounded(quantileOfSorted(sorted, quantile));
  const max = subjects.reduce(
    (highest, { window }) =>
      Math.max(highest, window.thinned ? extremesOf(window).max : (window.sorted.at(-1) ?? highest)),
    -Infinity,
  );
  return {
    points,
    p50: at(0.5),
    p95: at(0.95),
    p99: at(0.99),
    max: rounded(max),
    unit: only && unitOf(only.signal),
  };
}

/** `count` values with the same distribution. */
function resample(sorted: Float64Array, count: number): Float64Array {
  if (count === sorted.length) return sorted;
  return new Float64Array(count).map((_, i) => sorted[Math.floor(((i + 0.5) * sorted.length) / count)] ?? 0);
}

/** A node or a group whose median is far from those of its peers. */
export interface Outlier {
  /** A series of the node or group that is farthest from its peers. */
  readonly signal: MetricSignal;
  /** The level of the nearest of the others. */
  readonly peerLevel: number;
  readonly apart: Apart<SeriesPeer>;
}

interface SeriesPeer extends Peer {
  readonly signal: MetricSignal;
}

export function describeOutlier({ signal, apart }: Outlier): string {
  const unit = unitOf(signal) ?? '';
  const write = (level: number): string =>
    `${Number(level.toPrecision(level >= 1_000 ? 12 : 3))}${/^\w/.test(unit) ? ' ' : ''}${unit}`;
  return describeApart(`median ${measureOf(signal.series)}`, apart, write);
}

/** The metric, with the labels that all peers share. */
function measureOf(series: Series): string {
  if (!Object.keys(series.labels).some(isGroupLabel)) return quantityOf(series);
  const values = sharedLabels(series).map(([, value]) => value);
  return shortName(values.length > 0 ? `${series.metric} (${values.join(', ')})` : series.metric);
}

/**
 * The name under which series are pooled. It includes a `quantile` or `le` label, since different quantiles
 * or buckets must not be pooled.
 */
function metricOf(signal: MetricSignal): string {
  const { metric, labels } = signal.series;
  const part = ['quantile', 'le'].find((name) => Object.hasOwn(labels, name));
  return part === undefined ? metric : `${metric}{${part}="${labels[part]}"}`;
}

/**
 * Rows for the metrics that have several series: overall, by group and by node. They are returned as functions,
 * because most are never shown. Metrics keep the order of `subjects`, after those with an outlier.
 */
export function groupRows(subjects: readonly Subject[], outliers: readonly Outlier[]): (() => GroupRow)[] {
  const outlierOf = new Map(outliers.map((outlier) => [outlier.signal, outlier]));
  const metrics = Map.groupBy(subjects, ({ signal }) => `${metricOf(signal)} ${unitOf(signal)}`);
  const rows: { rank: number; build: () => GroupRow }[] = [];
  for (const [order, members] of [...metrics.values()].filter((all) => all.length > 1).entries()) {
    const hasOutlier = members.some(({ signal }) => outlierOf.has(signal));
    const add = (
      level: GroupRow['level'],
      name: string | undefined,
      part: readonly Subject[],
      place: number,
    ): void => {
      const outlier =
        level === 'node' ? part.map(({ signal }) => outlierOf.get(signal)).find(Boolean) : undefined;
      const build = (): GroupRow => ({
        metric: shortName(part[0] ? metricOf(part[0].signal) : ''),
        level,
        name: name && shortName(name),
        series: part.length,
        ...percentilesOf(part),
        outlier: outlier && `differs from its peers: ${describeOutlier(outlier)}`,
      });
      // The first few rows of many metrics say more than all rows of one.
      rows.push({ rank: outlier ? -2 : hasOutlier && level === 'overall' ? -1 : order + place, build });
    };
    add('overall', undefined, members, 0);
    const groups = [...Map.groupBy(members, ({ signal }) => signal.series.group)].filter(
      ([name, part]) => name !== undefined && part.some(({ signal }) => signal.series.node !== name),
    );
    for (const [i, [name, part]] of groups.entries()) add('group', name, part, 1 + i);
    // A node with one series repeats the row of that series, so it comes last.
    const nodes = [...Map.groupBy(members, ({ signal }) => signal.series.node)].filter(
      ([name]) => name !== undefined,
    );
    for (const [i, [name, part]] of nodes.entries())
      add('node', name, part, 5 + 3 * i + (part.length === 1 ? metrics.size : 0));
  }
  return rows.sort((a, b) => a.rank - b.rank).map(({ build }) => build);
}

/** A rate of errors or successes must differ by one percentage point. Less is within a usual error budget. */
const MIN_SHARE_GAP = 0.01;

/** Compares each series with the same series on the other nodes and versions of its service. */
export function findOutliers(subjects: readonly Subject[]): Outlier[] {
  const comparable = subjects.filter(
    ({ signal, window }) => window.values.length > 0 && isComparable(signal),
  );
  const families = [
    ...Map.groupBy(comparable, ({ signal }) => `${peerKey(signal.series)} ${unitOf(signal)}`).values(),
  ].filter(({ length }) => length > 1);
  return families.flatMap((family) => outlierAmong(family, families.length) ?? []);
}

/** One reading of a counter shows only how long its process has run, and times have no ratio. */
const isComparable = ({ series, isRate, meaning }: MetricSignal): boolean =>
  !meaning && (isRate || series.kind !== 'counter');

/** The labels that say what is measured, and not where. */
function sharedLabels({ node, group, labels }: Series): [string, string][] {
  return Object.entries(labels).filter(
    ([name, value]) => value !== node && value !== group && !isPlaceKey(name) && !isGroupLabel(name),
  );
}

/** Matches a numbered name, whose stem states a role: `leaf4` is no peer of `spine1`. */
const NUMBERED = /^[a-z][a-z_-]{0,60}\d{1,3}$/i;

/** Equal for the same quantity on nodes that do the same work. Different services are not peers. */
function peerKey(series: Series): string {
  const { metric, node = '', group, labels } = series;
  const isInstance = Object.entries(labels).some(([name, value]) => value === node && isPlaceKey(name));
  const isOfGroup = group !== undefined && group !== node;
  const family = isOfGroup
    ? withoutRelease(group)
    : isInstance && !isPod(node) && !NUMBERED.test(node)
      ? ''
      : familyOfName(node);
  return JSON.stringify([metric, family, sharedLabels(series).sort()]);
}

function outlierAmong(family: readonly Subject[], tried: number): Outlier | undefined {
  const [{ signal: first } = {}] = family;
  if (first === undefined) return undefined;
  const ways = Object.keys(first.series.labels).filter(isGroupLabel);
  const peers = family.map(({ signal, window }): SeriesPeer => {
    const { node = '', group = node, labels } = signal.series;
    const byLabel = ways.map((way) => labels[way] && shortName(`${way}=${labels[way]}`));
    const byName = withoutRelease(group) === group ? groupOfName(node) : group;
    return {
      signal,
      name: shortName(node),
      groups: [...byLabel, byName && shortName(byName)],
      values: window.sorted,
    };
  });
  const highest = peers.reduce((most, { values }) => Math.max(most, values.at(-1) ?? 0), 0);
  const full =
    first.role === 'success' || first.role === 'errors' ? fullScaleOf(first.series, highest) : undefined;
  // A few points say nothing about their own noise, so their level must be several times that of the others.
  const isBrief = peers.every(({ values }) => values.length < MIN_VALUES);
  if (!isBrief && full === undefined && family.every(isTally)) return undefined;
  const origin = first.role === 'success' ? (full ?? 0) : 0;
  const usual = Math.abs(median(peers.map(({ values }) => median(values))) - origin);
  // Healthy peers have only zeros, which look like counts. If any peer has fractions, the metric is a share.
  const isErrorShare =
    first.role === 'errors' && peers.some(({ signal }) => !signal.isRate && signal.quantum === 0);
  const apartAt = (isLow: boolean): Apart<SeriesPeer> | undefined =>
    findApart(peers, {
      statistic: 'median',
      isLow,
      origin,
      minGap: Math.max(
        // A flag that is set on one node, such as "is leader", is a role and not a problem.
        first.role === 'success'
          ? 0
          : isErrorShare
            ? MIN_SHARE_GAP
            : peers.reduce((most, { signal }) => Math.max(most, signal.quantum), 0),
        MIN_SHARE_GAP * (full ?? 0),
        isBrief && origin === 0 ? (isLow ? 1 - 1 / MIN_FACTOR : MIN_FACTOR - 1) * usual : 0,
      ),
      minEvidence: isBrief ? 0 : limitFor(tried, peers.length),
    });
  const isLowWorse = first.role === 'success';
  const apart = apartAt(isLowWorse) ?? apartAt(!isLowWorse);
  const signal = apart?.odd[0].members[0]?.signal;
  // A latency of zero means that there were no requests.
  if (first.role === 'latency' && apart?.others[0].level === 0) return undefined;
  return apart && signal && { signal, peerLevel: apart.others[0].level, apart };
}

/** Whole numbers that never fall are a total or a setting, unless they are declared a gauge or named a latency. */
function isTally({ signal: { series, isRate, quantum, role }, window }: Subject): boolean {
  if (isRate || quantum !== 1 || series.kind === 'gauge' || role === 'success') return false;
  return movesOf(window.values).falls === 0 && !LATENCY.test(series.metric);
}

const LATENCY = /latency|duration|delay|lag|_ms$|seconds$/i;
/**
 * The harm of each sort of outlier. The weights are chosen by judgment, not fitted to data. A `slight`
 * difference is too common in healthy systems to be shown in a diagnosis.
 */
const HARM = { errors: 0.6, time: 0.3, timeByRatio: 0.15, notable: 0.4, slight: 0.1 };
/**
 * If more than one node and more than this share are slow, they more likely have another role, such as a
 * stage of a pipeline.
 */
const MAX_SLOW_SHARE = 0.125;
const OF_REQUESTS = /latency|request|response/i;
/**
 * Among a few nodes, some gauge always differs by chance. So a gauge is notable only with `peers` peers, or
 * at `ratio` times their level. A utilization must reach `share` of its limit.
 */
const NOTABLE = { peers: 4, ratio: 10, share: 0.5 };

/** A nearly idle node is reported only if its peers serve at least this many requests. */
const MIN_SERVED = 1;

/** The row of a replica or a version whose level differs from that of its peers all the time. */
export function outlierRow(outlier: Outlier): Difference {
  const { signal, peerLevel, apart } = outlier;
  const { role, series } = signal;
  const { odd, others } = apart;
  const [{ level, members }] = odd;
  const isWorse = role === 'success' ? level < peerLevel : level > peerLevel;
  const isFew = odd.length <= Math.max(1, MAX_SLOW_SHARE * (odd.length + others.length));
  const peers = sumBy(others, (other) => other.members.length);
  const service = shortName(serviceOf(series) ?? '');
  const name = oddName(apart);
  const isLabel = members.some(({ groups }) => groups.slice(0, -1).includes(name));
  const common = {
    component: isLabel ? service : name,
    service,
    period: undefined,
    file: series.file,
    line: 1,
    isOfPeers: true,
    why: describeOutlier(outlier),
  };
  if (isWorse && (role === 'errors' || (role === 'success' && !isHeadroom(series.metric))))
    return { ...common, measure: 'errors', harm: HARM.errors, scope: 'own' };
  // If many nodes are slow, they may be waiting for the others, so they only count as contributing. This
  // applies only to request latencies: in a job, the slow nodes may be one of its stages.
  if (role === 'latency' && isWorse && !isFew && OF_REQUESTS.test(series.metric))
    return { ...common, measure: 'time', harm: HARM.notable, scope: 'contributing' };
  if (role === 'latency') {
    const harm = isWorse && isFew ? HARM.time + HARM.timeByRatio * (1 - peerLevel / level) : 0;
    return { ...common, measure: 'time', harm, scope: 'own' };
  }
  if (
    role === 'traffic' &&
    countsRequests(series.metric) &&
    isFew &&
    level * NOTABLE.ratio <= peerLevel &&
    peerLevel >= MIN_SERVED
  )
    return { ...common, measure: 'traffic', harm: HARM.notable, scope: 'contributing' };
  const full = role === 'resource' ? fullScaleOf(series, level) : undefined;
  const isLarge =
    full === undefined
      ? peers >= NOTABLE.peers ||
        ((role === 'resource' || LATENCY.test(series.metric)) && level >= NOTABLE.ratio * (peerLevel || 1))
      : level >= NOTABLE.share * full;
  const isNotable = isWorse && isFew && (isLarge || role === 'success');
  return {
    ...common,
    measure: 'resource',
    harm: isNotable ? HARM.notable : HARM.slight,
    scope: 'contributing',
  };
}
