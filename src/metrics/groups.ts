/** Percentiles by series, node and group, and nodes that stand out from their peers. */

import { groupBy } from '../common/collections.ts';
import { median, quantileOfSorted } from '../common/statistics/quantile.ts';
import { concatenate, robustSpread } from '../common/statistics/robust.ts';
import type { GroupRow, Percentiles } from './answer-schema.ts';
import { rounded, shortName, unitOf } from './describe.ts';
import type { Subject } from './detect/anomalies.ts';
import type { Series } from './series.ts';
import { extremesOf, type MetricSignal } from './signal.ts';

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

/** A node whose median is far from those of its peers. */
export interface Outlier {
  readonly signal: MetricSignal;
  readonly level: number;
  readonly peerLevel: number;
  readonly peers: number;
}

export function describeOutlier({ level, peerLevel, peers }: Outlier): string {
  return `median ${rounded(level)} against ${rounded(peerLevel)} on its ${peers} peers`;
}

/** The series of one metric. Values in other units, and the quantiles of a summary, must not be pooled. */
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
  const metrics = groupBy(subjects, ({ signal }) => `${metricOf(signal)} ${unitOf(signal)}`);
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
        outlier: outlier && describeOutlier(outlier),
      });
      // The first few rows of many metrics say more than all rows of one.
      rows.push({ rank: outlier ? -2 : hasOutlier && level === 'overall' ? -1 : order + place, build });
    };
    add('overall', undefined, members, 0);
    const groups = [...groupBy(members, ({ signal }) => signal.series.group)].filter(
      ([name, part]) => name !== undefined && part.some(({ signal }) => signal.series.node !== name),
    );
    for (const [i, [name, part]] of groups.entries()) add('group', name, part, 1 + i);
    // A node with one series repeats the row of that series, so it comes last.
    const nodes = [...groupBy(members, ({ signal }) => signal.series.node)].filter(
      ([name]) => name !== undefined,
    );
    for (const [i, [name, part]] of nodes.entries())
      add('node', name, part, 5 + 3 * i + (part.length === 1 ? metrics.size : 0));
  }
  return rows.sort((a, b) => a.rank - b.rank).map(({ build }) => build);
}

const MIN_PEERS = 2;
/** An outlier's median is at least this many times that of its peers, or that many times smaller. */
const MIN_RATIO = 1.5;

/** Compares each series with the same series on the other nodes of its group. */
export function findOutliers(subjects: readonly Subject[]): Outlier[] {
  const owned = subjects.filter(
    ({ signal, window }) =>
      signal.series.node !== undefined && window.values.length > 0 && isComparable(signal),
  );
  const families = groupBy(owned, ({ signal }) => `${peerKey(signal.series)} ${unitOf(signal)}`);
  return [...families.values()].flatMap(outliersAmong);
}

/** One reading of a counter shows only how long its process has run, and times have no ratio. */
const isComparable = ({ series, isRate, meaning }: MetricSignal): boolean =>
  !meaning && (isRate || series.kind !== 'counter');

const INSTANCE_LABEL =
  /^(?:node|host|hostname|instance|pod|server|replica|agent|worker|member)(?:[._]?(?:id|name))?$/i;

/** Equal for the same quantity on nodes that do the same work. Different services are not peers. */
function peerKey({ metric, node = '', group, labels }: Series): string {
  const entries = Object.entries(labels);
  const isInstance = entries.some(([name, value]) => value === node && INSTANCE_LABEL.test(name));
  const stem = node.replace(/\d+/g, '').replace(/[-_. ][a-z]$/i, '');
  const family = group !== undefined && group !== node ? group : isInstance ? '' : stem;
  const others = entries.filter(([name, value]) => value !== node && !INSTANCE_LABEL.test(name));
  return JSON.stringify([metric, family, others.sort()]);
}

function outliersAmong(family: readonly Subject[]): Outlier[] {
  if (new Set(family.map(({ signal }) => signal.series.node)).size <= MIN_PEERS) return [];
  const members = family.map(({ signal, window: { sorted } }) => {
    const level = quantileOfSorted(sorted, 0.5);
    return { signal, level, noise: robustSpread(sorted, level), points: sorted.length };
  });
  const center = median(members.map(({ level }) => level));
  const distance = ({ level }: { level: number }): number => Math.abs(level - center);
  const sorted = members.toSorted((a, b) => distance(a) - distance(b));
  // The nearer three quarters are the peers, so that a few outliers do not hide each other.
  const peers = sorted.slice(0, Math.max(MIN_PEERS, Math.floor(0.75 * sorted.length)));
  const peerLevel = median(peers.map(({ level }) => level));
  const scatter = peers.reduce((widest, peer) => Math.max(widest, distance(peer)), 0);
  const noise = median(peers.map((peer) => peer.noise));
  // Two or three values can agree by chance, and single points say nothing about their own noise.
  const margin = peers.length < 4 ? 8 : 5;
  return sorted
    .slice(peers.length)
    .filter((member) => {
      const { level, signal, points } = member;
      const [low, high] = [Math.abs(level), Math.abs(peerLevel)].sort((a, b) => a - b);
      const ratio = points < 5 ? 2 * MIN_RATIO : MIN_RATIO;
      // A flag that is set on one node, such as "is leader", is a role and not a fault.
      const isFlag = signal.role !== 'success' && distance(member) <= signal.quantum;
      const isFar = distance(member) > Math.max(margin * scatter, (points < 20 ? 6 : 4) * noise);
      return isFar && !isFlag && (high ?? 0) >= ratio * (low ?? 0);
    })
    .map(({ signal, level }) => ({ signal, level, peerLevel, peers: members.length - 1 }));
}
