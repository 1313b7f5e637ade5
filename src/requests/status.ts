/** Traffic, errors and latency in numbers: of each service, and of the dependencies of a fault. */

import { groupBy } from '../common/collections.ts';
import { sumBy } from '../common/counting.ts';
import type { Period } from '../common/interval.ts';
import type { BadRequests } from './bad-requests.ts';
import { entryOf, isServed, type Request } from './request.ts';
import { before, quantilesOf, weightIn, weightOf } from './weights.ts';

export interface Vitals {
  readonly requests: number;
  readonly failed: number;
  /** How many were refused without failing, as with HTTP 401 or 429. */
  readonly rejected: number;
  /** How many came from outside the system. */
  readonly entries: number;
  /** NaN without durations. */
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly p99Ms: number;
}

/** Of some requests, as far as they are in a period. */
export function vitalsOf(all: readonly Request[], period: Period, withBaseline = false): Vitals {
  const weigh = (one: Request): number =>
    withBaseline && one.trace.isBaseline ? weightOf(one) : weightIn(period, one);
  const requests = all.filter(weigh);
  const timed = requests.filter(({ durationMs }) => durationMs >= 0);
  const at = quantilesOf(timed, ({ durationMs }) => durationMs, weigh);
  const count = (isCounted: (one: Request) => boolean): number => sumBy(requests.filter(isCounted), weigh);
  return {
    requests: count(() => true),
    failed: count(({ outcome }) => outcome === 'failed'),
    rejected: count(({ outcome }) => outcome === 'rejected'),
    entries: count(({ parent }) => !parent),
    p50Ms: at(0.5),
    p95Ms: at(0.95),
    p99Ms: at(0.99),
  };
}

/** The requests that came into each service during a period, the busiest entry services first. */
export function serviceStatus(
  requests: readonly Request[],
  period: Period,
): (Vitals & { service: string })[] {
  const served = requests.filter((request) => isServed(request) && weightIn(period, request) > 0);
  return [...groupBy(served, ({ operation }) => operation.service)]
    .map(([service, own]) => ({ service, ...vitalsOf(own, period) }))
    .sort((a, b) => b.entries - a.entries || b.requests - a.requests);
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
      const earlier = vitalsOf(own, before(period.startMs), true);
      const during = vitalsOf(own, period);
      const expectedFailures = (earlier.failed * during.requests) / earlier.requests;
      const isFlat =
        Math.min(earlier.requests, during.requests) >= MIN_CALLS &&
        during.failed <= MAX_GROWTH * expectedFailures &&
        during.p95Ms <= MAX_GROWTH * earlier.p95Ms;
      return isFlat ? { name, before: earlier, during } : [];
    })
    .sort((a, b) => b.during.requests - a.during.requests);
}

/** The service that a request came into, or the server without spans that it called. */
function dependencyOf(request: Request): string | undefined {
  if (isServed(request)) return request.operation.service;
  return request.isUnanswered ? request.callee : undefined;
}
