/**
 * Counts and medians over requests of which some stand for many, for all tests in this folder. The *weight* of a
 * request is the number of requests that it stands for.
 *
 * A request from a random *sample* has a `weight`. A request from a *reduced capture*, for which the source counted the
 * requests and sent only a few, is an *example*: `standsFor` holds the count and the period of the requests like it.
 * Any other request has the weight 1, so each function gives the plain count or median.
 */

import { sumBy } from '#common/counting';
import type { Period } from '#common/interval';
import type { Cell } from '#common/statistics/change-test';
import { median, weightedMedian } from '#common/statistics/quantile';
import { entryOf, type Request } from '#telemetry/requests/request';

export function weightOf({ standsFor, weight = 1 }: Request): number {
  return standsFor?.count ?? weight;
}

/**
 * The weight of a request in a share by the attributes `names`. If only the entry request has one of them, the entry's
 * weight applies, since the source counted that attribute at the entry.
 */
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

/** The total weight of the requests, rounded. */
export function countOf(requests: readonly Request[]): number {
  return Math.round(sumBy(requests, weightOf));
}

/**
 * The part of a request's weight that falls in a period, both ends included. The requests behind an example are taken
 * to be evenly spread: an example of 600 requests in 60 s has about 100 in any 10 s of them.
 */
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
 * The number of requests that count as one observation (Kish 1965). Tests divide their counts by this unit: 10 sampled
 * requests with the weight 100 stand for 1,000, but have the unit 100 and so are 10 observations.
 * @param all the requests from which `picked` was picked. A kind of example that was picked in full has an exact count,
 *   so its unit is 1.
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

/** The weighted median of a value. NaN without requests. */
export function medianOf(requests: readonly Request[], read: (request: Request) => number): number {
  const isEven = !hasExamples(requests) && requests.every(({ weight }) => weight === requests[0]?.weight);
  return isEven ? median(requests.map(read)) : weightedMedian(requests, read, weightOf);
}

/** Groups requests by a key, the group with the largest total weight first. */
export function largestFirst<Key>(
  requests: readonly Request[],
  keyOf: (request: Request) => Key,
): [Key, Request[]][] {
  return Array.from(Map.groupBy(requests, keyOf), (group) => ({ group, count: countOf(group[1]) }))
    .sort((a, b) => b.count - a.count)
    .map(({ group }) => group);
}

/**
 * Splits a period into `parts` equal bins. Each bin has the weight that falls in it, and its first and last occupied
 * time as offsets from the start of the period.
 */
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
