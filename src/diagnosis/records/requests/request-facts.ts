/** Turns the faults found in request lines into facts about each node, for the detectors. */

import { distinct, groupBy, maxBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import type { Period } from '../../../common/interval.ts';
import { MIN_FACTOR } from '../../../common/statistics/change-test.ts';
import { median } from '../../../common/statistics/quantile.ts';
import type { Failure } from '../../../logs/requests/served-request.ts';
import { inOrder } from '../../../requests/request.ts';
import { MIN_BAD } from '../../../requests/series.ts';
import { countOf, unitOf } from '../../../requests/weights.ts';
import type { Node } from '../../../system/node.ts';
import { excerptOf } from '../../read/excerpt.ts';
import type { FactBase, OfNode } from '../../read/fact.ts';
import { TIMEOUT_MS } from '../../read/time-scales.ts';
import { isRequestLine, type RequestLine } from './request-line.ts';
import { type LineSurvey, NO_ROUTE } from './survey-lines.ts';

/** Requests that a stream served or proxied failed or were slow far more often than at baseline. */
export interface BadRequestsFact extends FactBase {
  kind: 'bad-requests';
  /** Why they got no response, or else `error` (5xx), `slow` or `rejected` (4xx). */
  problem: Failure | 'error' | 'slow' | 'rejected';
  /** Their most common status. */
  status: number;
  /** The stream's names for the service, its affected servers, and its servers that were in use and unaffected. */
  service: string | undefined;
  servers: string[];
  healthyServers: string[];
  /** The bad requests, all requests in the interval, and the bad ones that another server then answered. */
  count: number;
  among: number;
  retried: number;
  /** The usual duration of their routes, and the geometric mean duration of the bad ones. */
  usualMs: number | undefined;
  tookMs: number;
}

/** A `BadRequestsFact` for one route. */
export interface BadRouteFact extends Omit<BadRequestsFact, 'kind'> {
  kind: 'bad-route';
  /** For example `GET /books/*`. */
  route: string;
  /** The number of other routes of the service that were in use and unaffected. */
  healthyRoutes: number;
  /** The number of requests that the route's mean rate predicts for the interval. */
  expected: number;
}

type Lines = readonly RequestLine[];
type Problem = 'unanswered' | 'error' | 'slow' | 'rejected';

/** From this share of bad requests on, a service or its servers suffer as a whole, and not only some routes. */
const WHOLE_SHARE: Readonly<Record<Problem, number>> = {
  unanswered: 0.04,
  error: 0.04,
  slow: 0.4,
  rejected: 0.2,
};
/** A request is slow above both this multiple of its usual duration and this margin over it. */
const SLOW = { times: 4, byMs: 100 };
/** This count and share of bad requests is an outage, even if the logs show no better time to compare with. */
const OUTAGE = { count: 10, share: 0.5 };
/** A healthy route has at least this many requests in the period, and at most this share of bad ones. */
const HEALTHY_ROUTE = { requests: 5, badShare: 0.2 };
/** A server that got no requests when this many were expected was ejected from the pool. */
const MIN_SKIPPED_REQUESTS = 10;

/** The `bad-requests` and `bad-route` facts of each node. `written` has the request lines of each. */
export function requestFacts(
  { survey }: LineSurvey,
  written: ReadonlyMap<Node, Lines>,
): OfNode<BadRequestsFact | BadRouteFact>[] {
  const isNotable = ({ outcome, durationMs, operation }: RequestLine): boolean => {
    const usualMs = survey.usual(operation).durationMs;
    return outcome !== 'ok' || durationMs > Math.max(usualMs * SLOW.times, usualMs + SLOW.byMs);
  };
  const faults = [
    ...survey.faults.map(({ origins }) => origins.filter(isRequestLine).filter(isNotable)),
    ...survey.otherErrors.map((own) => own.filter(isRequestLine).filter(({ failure }) => failure)),
  ];
  const tested = new Set(survey.faults.flatMap(({ origins }) => origins));
  const logs = [...written].flatMap(([node, own]) =>
    [...groupBy(own, serviceOf)].map(([service, all]) => ({ node, service, all: all.sort(inOrder) })),
  );
  const byService = groupBy(logs, ({ service }) => service);
  const usualMsOf = ({ operation }: RequestLine): number => survey.usual(operation).durationMs;
  return joinConcurrent(faults).flatMap(({ service, problem, lines }) => {
    const members = new Set(lines);
    const period = periodOf(lines);
    const parts = (byService.get(service) ?? []).map((log) => ({
      ...log,
      bad: log.all.filter((line) => members.has(line)),
      during: within(period, log.all),
    }));
    return affected(parts).flatMap(({ node, all, bad }) => {
      if (bad.length < MIN_BAD) return [];
      const scope = { node, all, problem, usualMsOf };
      const fact = describe(bad, scope);
      const isOutage = fact.count >= Math.max(OUTAGE.count, fact.among * OUTAGE.share);
      if (!isOutage && !bad.some((line) => tested.has(line))) return [];
      const isWhole = fact.count >= fact.among * WHOLE_SHARE[problem];
      return [...(isWhole ? [fact] : []), ...routeFacts(bad, scope, (line) => tested.has(line))];
    });
  });
}

function serviceOf({ operation }: RequestLine): string {
  return operation.service;
}

function problemOf({ failure, outcome }: RequestLine): Problem {
  return failure ? 'unanswered' : outcome === 'failed' ? 'error' : outcome === 'ok' ? 'slow' : outcome;
}

/** The time from the first to the last of some lines, which must be in order. */
function periodOf(lines: Lines): Period {
  return { startMs: lines[0]?.timeMs ?? 0, endMs: lines.at(-1)?.timeMs ?? 0 };
}

function within({ startMs, endMs }: Period, lines: Lines): Lines {
  return lines.filter(({ timeMs }) => timeMs >= startMs && timeMs <= endMs);
}

interface Incident {
  readonly service: string;
  readonly problem: Problem;
  /** In order. */
  lines: Lines;
}

/** Joins the concurrent faults of one service and problem into incidents. The tests split them by route and text. */
function joinConcurrent(faults: readonly Lines[]): Incident[] {
  const parts = faults.flatMap((all) =>
    [...groupBy(all, problemOf)].map(([problem, lines]) => ({
      service: lines[0]?.operation.service ?? '',
      problem,
      lines,
    })),
  );
  const incidents: Incident[] = [];
  for (const part of parts.sort((a, b) => periodOf(a.lines).startMs - periodOf(b.lines).startMs)) {
    const open = incidents.findLast(
      ({ service, problem }) => service === part.service && problem === part.problem,
    );
    if (open && periodOf(part.lines).startMs <= periodOf(open.lines).endMs + TIMEOUT_MS)
      open.lines = [...open.lines, ...part.lines].sort(inOrder);
    else incidents.push(part);
  }
  return incidents;
}

/** Of some instances, those whose share of bad requests is comparable to that of the one with the most. */
function affected<Part extends { bad: Lines; during: Lines }>(parts: readonly Part[]): Part[] {
  const shareOf = ({ bad, during }: Part): number => countOf(bad) / countOf(during);
  const worst = maxBy(parts, ({ bad }) => countOf(bad));
  return parts.filter((part) => worst && shareOf(part) * MIN_FACTOR >= shareOf(worst));
}

/** The lines that one node wrote about one service, in order, and how to count them. */
interface Scope {
  readonly node: Node;
  readonly all: Lines;
  readonly problem: Problem;
  usualMsOf(line: RequestLine): number;
}

function describe(found: Lines, { node, all, problem, usualMsOf }: Scope): OfNode<BadRequestsFact> {
  const { servers, healthyServers } = blame(found, all);
  const isBlamed = ({ upstream }: RequestLine): boolean =>
    healthyServers.length === 0 || upstream === undefined || servers.includes(upstream);
  const bad = found.filter(isBlamed);
  const period = periodOf(bad);
  const during = within(period, all).filter(isBlamed);
  const endMs = maxBy(bad, ({ loggedMs }) => loggedMs)?.loggedMs ?? period.endMs;
  const isDown = problem === 'unanswered' && countOf(bad) >= countOf(during) * OUTAGE.share;
  const usualMs = median(bad.map(usualMsOf).filter(Number.isFinite));
  return {
    kind: 'bad-requests',
    node,
    stream: node.name,
    startMs: period.startMs,
    endMs: Math.max(endMs, ...(isDown ? servers.map((server) => ejectedUntil(server, period, all)) : [])),
    excerpts: distinct(bad.slice(0, 3), bad.slice(-1)).map((line) => excerptOf(line.file, line.parse())),
    problem: problem === 'unanswered' ? commonestFailure(bad) : problem,
    status:
      maxBy(
        groupBy(bad, ({ status }) => status),
        ([, own]) => countOf(own),
      )?.[0] ?? 0,
    service: bad[0]?.callee,
    servers,
    healthyServers,
    count: countOf(bad),
    among: countOf(during),
    retried: countOf(bad.filter(({ failure, status }) => failure && status > 0 && status < 500)),
    usualMs: usualMs >= 0 ? Math.max(1, usualMs) : undefined,
    tookMs: Math.exp(sumBy(bad, ({ durationMs }) => Math.log(Math.max(1, durationMs || 0))) / bad.length),
  };
}

/** The servers to which most bad requests went, and the others that were in use. */
function blame(bad: Lines, all: Lines): Pick<BadRequestsFact, 'servers' | 'healthyServers'> {
  const period = periodOf(bad);
  const failed = groupBy(bad, ({ upstream }) => upstream);
  const inUse = [...groupBy(all, ({ upstream }) => upstream)].flatMap(([server, own]) => {
    const { startMs, endMs } = periodOf(own);
    if (server === undefined || startMs > period.endMs || endMs < period.startMs) return [];
    return { server, bad: failed.get(server) ?? [], during: within(period, own) };
  });
  const blamed = affected(inUse).filter((part) => part.bad.length > 0);
  const namesOf = (parts: typeof inUse): string[] => parts.map(({ server }) => server).sort();
  const isSpecific = 2 * sumBy(blamed, (part) => countOf(part.bad)) >= countOf(bad);
  return {
    servers: isSpecific || bad[0]?.callee !== undefined ? namesOf(blamed) : [],
    healthyServers: isSpecific ? namesOf(inUse.filter((part) => !blamed.includes(part))) : [],
  };
}

/**
 * When a server that stopped responding was back in use, if its proxy ejected it in between. One that never returns
 * and has a successor was replaced, as in a deployment.
 */
function ejectedUntil(server: string, { endMs }: Period, all: Lines): number {
  const servers = groupBy(all, ({ upstream }) => upstream);
  const own = servers.get(server) ?? [];
  const used = periodOf(own);
  const isReplaced = [...servers].some(
    ([other, lines]) => other !== undefined && periodOf(lines).startMs > used.startMs + TIMEOUT_MS,
  );
  const untilMs =
    own.find(({ timeMs }) => timeMs > endMs)?.timeMs ?? (isReplaced ? endMs : periodOf(all).endMs);
  return expectedIn({ startMs: endMs, endMs: untilMs }, own) >= MIN_SKIPPED_REQUESTS * unitOf(own)
    ? untilMs
    : endMs;
}

/** The number of requests that the mean rate of some lines predicts for a period. */
function expectedIn({ startMs, endMs }: Period, lines: Lines): number {
  const used = periodOf(lines);
  return (countOf(lines) * (endMs - startMs + 1)) / (used.endMs - used.startMs + 1);
}

/**
 * The failures from most to least specific, which breaks ties. `none-healthy` is only the fallback, since it soon
 * follows any of these.
 */
const FAILURES: readonly Failure[] = ['refused', 'unreachable', 'timeout', 'overflow'];

function commonestFailure(bad: Lines): Failure {
  const failed = groupBy(bad, ({ failure }) => failure);
  const seen = FAILURES.filter((failure) => failed.has(failure));
  return maxBy(seen, (failure) => countOf(failed.get(failure) ?? [])) ?? 'none-healthy';
}

/** One fact for each route with enough bad requests. A route that always fails may be only 1% of the traffic. */
function routeFacts(bad: Lines, scope: Scope, isBad: (line: RequestLine) => boolean): OfNode<BadRouteFact>[] {
  const routeOf = ({ operation }: RequestLine): string => operation.name;
  const routes = groupBy(scope.all, routeOf);
  routes.delete(NO_ROUTE);
  const period = periodOf(bad);
  const healthy = [...routes].flatMap(([route, own]) => {
    const during = within(period, own);
    const isInUse = during.length >= HEALTHY_ROUTE.requests;
    return isInUse && countOf(during.filter(isBad)) <= countOf(during) * HEALTHY_ROUTE.badShare ? route : [];
  });
  return [...groupBy(bad, routeOf)].flatMap(([route, own]) => {
    const all = routes.get(route);
    if (all === undefined || own.length < MIN_BAD) return [];
    return {
      ...describe(own, { ...scope, all }),
      kind: 'bad-route' as const,
      route,
      expected: expectedIn(periodOf(own), all),
      healthyRoutes: healthy.filter((other) => other !== route).length,
    };
  });
}
