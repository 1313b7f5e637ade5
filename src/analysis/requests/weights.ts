/**
 * Counts over requests of which some stand for many: the examples of a reduced capture, and random samples. For all
 * other requests, each function gives the plain count or quantile.
 */

import { sumBy } from '#common/counting';
import type { Period } from '#common/interval';
import type { Cell } from '#common/statistics/change-test';
import { median, weightedMedian } from '#common/statistics/quantile';
import { entryOf, type Request } from '#telemetry/requests/request';

export function weightOf({ standsFor, weight = 1 }: Request): number {
  return standsFor?.count ?? weight;
}

/** The weight for a share among some attributes. The source counted one of the entry request at that request. */
export function weightAmong(request: Request, names: readonly string[]): number {
  const entry = entryOf(request);
  const has = ({ attributes }: Request, wanted: string): boolean =>
    attributes.some(({ name }) => name === wanted);
  const isOfEntry = request.standsFor && names.some((name) => has(entry, name) && !has(request, name));
  return weightOf(isOfEntry ? entry : request);
}

export function hasExamples(requests: readonly Request[]): boolean {
  return requests.some(({ standsFor }) => standsFor !== undefined);
}

export function isSampled(requests: readonly Request[]): boolean {
  return requests.some((request) => weightOf(request) !== 1);
}

/** The number of requests that some stand for. */
export function countOf(requests: readonly Request[]): number {
  return Math.round(sumBy(requests, weightOf));
}

/** How many of the requests that one stands for are in a period, with both its ends. They are evenly spread. */
export function weightIn(
  { startMs, endMs }: Period,
  { timeMs, standsFor, trace, weight = 1 }: Request,
): number {
  if (trace.isBaseline) return 0;
  if (!standsFor) return timeMs >= startMs && timeMs <= endMs ? weight : 0;
  const sharedMs = Math.min(endMs, standsFor.endMs) - Math.max(startMs, standsFor.startMs) + 1;
  return (standsFor.count * Math.max(0, sharedMs)) / (standsFor.endMs - standsFor.startMs + 1);
}

/**
 * The number of requests that are one observation (Kish 1965). Tests divide their counts by it, since an example
 * that stands for a thousand is still one piece of evidence.
 * @param all the requests from which they were picked. A kind that was picked in full was counted, not estimated.
 */
export function unitOf(picked: readonly Request[], all?: readonly Request[]): number {
  if (!hasExamples(picked))
    return isSampled(picked)
      ? sumBy(picked, (request) => weightOf(request) ** 2) / sumBy(picked, weightOf)
      : 1;
  const members = new Set(picked);
  const mixed = new Set(all?.flatMap((request) => (members.has(request) ? [] : request.standsFor?.kind)));
  const variance = sumBy(
    picked,
    (request) => weightOf(request) ** (all && !mixed.has(request.standsFor?.kind) ? 1 : 2),
  );
  return variance / sumBy(picked, weightOf);
}

/** The median of a value. NaN without requests. */
export function medianOf(requests: readonly Request[], read: (request: Request) => number): number {
  const isEven = !hasExamples(requests) && requests.every(({ weight }) => weight === requests[0]?.weight);
  return isEven ? median(requests.map(read)) : weightedMedian(requests, read, weightOf);
}

/** The groups of some requests, the largest first. */
export function largestFirst<Key>(
  requests: readonly Request[],
  keyOf: (request: Request) => Key,
): [Key, Request[]][] {
  return Array.from(Map.groupBy(requests, keyOf), (group) => ({ group, count: countOf(group[1]) }))
    .sort((a, b) => b.count - a.count)
    .map(({ group }) => group);
}

/** The requests in each of some equal parts of a period, with the first and last time since its start. */
export function binsOf(requests: readonly Request[], { startMs, endMs }: Period, parts: number): Cell[] {
  const bins = Array.from({ length: parts }, () => ({ from: Infinity, to: -Infinity, count: 0 }));
  const widthMs = Math.ceil((endMs - startMs + 1) / parts);
  for (const request of requests) {
    const covered = request.standsFor ?? { startMs: request.timeMs, endMs: request.timeMs };
    const [from, to] = [covered.startMs - startMs, covered.endMs - startMs];
    for (let i = Math.max(0, Math.floor(from / widthMs)); i < parts && i * widthMs <= to; i++) {
      const part = { from: Math.max(from, i * widthMs), to: Math.min(to, (i + 1) * widthMs - 1) };
      const bin = bins[i];
      if (bin === undefined || request.trace.isBaseline) continue;
      bin.count += (weightOf(request) * (part.to - part.from + 1)) / (to - from + 1);
      bin.from = Math.min(bin.from, part.from);
      bin.to = Math.max(bin.to, part.to);
    }
  }
  return bins;
}
