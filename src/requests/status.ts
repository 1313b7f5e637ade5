/** Traffic, errors and latency in numbers: of each service, and of the dependencies of a fault. */

import { groupBy } from '../common/collections.ts';
import { quantileOfSorted, sortedCopy } from '../common/statistics/quantile.ts';
import type { Watch } from '../common/statistics/usual-rate.ts';
import type { BadRequests } from './bad-requests.ts';
import { entryOf, isServed, type Request } from './request.ts';

export interface Vitals {
  readonly requests: number;
  readonly failed: number;
  /** NaN without durations. */
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly p99Ms: number;
}

export function vitalsOf(requests: readonly Request[]): Vitals {
  const sorted = sortedCopy(requests.flatMap(({ durationMs }) => (durationMs >= 0 ? durationMs : [])));
  const at = (share: number): number => (sorted.length > 0 ? quantileOfSorted(sorted, share) : Number.NaN);
  return {
    requests: requests.length,
    failed: requests.filter(({ outcome }) => outcome === 'failed').length,
    p50Ms: at(0.5),
    p95Ms: at(0.95),
    p99Ms: at(0.99),
  };
}

export interface ServiceStatus extends Vitals {
  readonly service: string;
  /** How many of its requests came from outside the system. */
  readonly entries: number;
  /** How many it refused without failing, as with HTTP 401 or 429. */
  readonly rejected: number;
}

/** The requests that came into each service during a period, the busiest entry services first. */
export function serviceStatus(requests: readonly Request[], period: Watch): ServiceStatus[] {
  const served = requests.filter((request) => isServed(request) && isWithin(period, request));
  return [...groupBy(served, ({ operation }) => operation.service)]
    .map(([service, own]) => ({
      service,
      entries: own.filter(({ parent }) => !parent).length,
      rejected: own.filter(({ outcome }) => outcome === 'rejected').length,
      ...vitalsOf(own),
    }))
    .sort((a, b) => b.entries - a.entries || b.requests - a.requests);
}

function isWithin({ startMs, endMs }: Watch, { timeMs, trace }: Request): boolean {
  return timeMs >= startMs && timeMs <= endMs && !trace.isBaseline;
}

/** A service or a server, as its callers saw it before and during a fault. */
export interface Dependency {
  readonly name: string;
  readonly before: Vitals;
  readonly during: Vitals;
}

/** Fewer calls on either side show nothing. */
const MIN_CALLS = 10;
/** Not passing the test is not enough to be called flat. */
const MAX_GROWTH = 1.5;

/** What the requests of some faults depend on, as far as it neither failed more nor slowed down. The busiest first. */
export function flatDependencies(faults: readonly BadRequests[], requests: readonly Request[]): Dependency[] {
  const origins = faults.flatMap((fault) => fault.origins);
  const entries = new Set(origins.map((origin) => entryOf(origin).operation));
  const services = new Set(origins.map(({ operation }) => operation.service));
  const affected = new Set<string | undefined>();
  for (const origin of origins)
    for (let at: Request | undefined = origin; at; at = at.parent)
      affected.add(dependencyOf(at)).add(at.operation.service);
  const period = {
    startMs: Math.min(...faults.map(({ startMs }) => startMs)),
    endMs: Math.max(...faults.map(({ endMs }) => endMs)),
  };
  const calls = requests.filter(
    (call) =>
      call.parent && (services.has(call.parent.operation.service) || entries.has(entryOf(call).operation)),
  );
  return [...groupBy(calls, dependencyOf)]
    .flatMap(([name, own]): Dependency | [] => {
      if (name === undefined || affected.has(name)) return [];
      const before = vitalsOf(own.filter(({ timeMs, trace }) => timeMs < period.startMs || trace.isBaseline));
      const during = vitalsOf(own.filter((call) => isWithin(period, call)));
      const expectedFailures = (before.failed * during.requests) / before.requests;
      const isFlat =
        Math.min(before.requests, during.requests) >= MIN_CALLS &&
        during.failed <= MAX_GROWTH * expectedFailures + 2 &&
        during.p95Ms <= MAX_GROWTH * before.p95Ms;
      return isFlat ? { name, before, during } : [];
    })
    .sort((a, b) => b.during.requests - a.during.requests);
}

/** The service that a request came into, or the server without spans that it called. */
function dependencyOf(request: Request): string | undefined {
  if (isServed(request)) return request.operation.service;
  return request.isUnanswered ? request.callee : undefined;
}
