/**
 * Picks the leads from a survey. A *lead* is a group of failed, rejected or slow requests that may be a problem.
 * `span-problems.ts` and `line-problems.ts` then count each lead in full.
 *
 * A lead is either a period that `findBadRequests` found, or *steady*: errors so frequent that they count without an
 * *onset*, which is a period in which they began.
 */

import type { Period } from '#common/interval';
import { contains } from '#common/interval';
import { MIN_FACTOR } from '#common/statistics/change-test';
import { logLikelihoodRatio } from '#common/statistics/significance';
import { isProbe } from '#formats/logs/requests/routes';
import type { Request } from '#telemetry/requests/request';
import { entryOf, inOrder } from '#telemetry/requests/request';
import type { Selector } from '#telemetry/requests/split';
import { splitByAttributes } from '#telemetry/requests/split';
import type { BadRequests } from '../bad-requests.ts';
import { contextOf, valueInContext } from '../context.ts';
import { MIN_BAD } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import { countOf, weightOf } from '../weights.ts';

export interface Lead {
  readonly failureMode: 'failed' | 'rejected' | 'slow';
  /** In time order. */
  readonly bad: readonly Request[];
  /** All requests of the same operations, in time order. */
  readonly all: readonly Request[];
  /** Undefined if the bad requests occur throughout the input. */
  readonly onset: Period | undefined;
  /** The values of one attribute that set the bad requests apart. */
  readonly selector: Selector | undefined;
  /** For slow requests: the multiple of the usual duration that each exceeds. */
  readonly factor: number | undefined;
  /** Set if `all` lacks the service's health probes, although it stands for all of its routes. */
  readonly lacksProbes?: boolean;
  /** The result of `findBadRequests` behind the lead. Absent for a steady lead. */
  readonly tested?: BadRequests;
}

/** The share of an operation's requests that must be bad for a steady lead: 10 of 200. */
const STEADY_SHARE = 0.05;
/** Steady rejections must be this share of the requests of a service, or of one replica or version: 100 of 200. */
const REJECTED_SHARE = 0.5;
/**
 * Steady rejections need `MIN_REJECTED` requests, or 3 if every request is rejected. Failures below `STEADY_SHARE` need
 * `MIN_SELECTED` requests with one attribute value, and must be half of the requests with that value: 10 of a tenant's
 * 20.
 */
const [MIN_REJECTED, MIN_SELECTED] = [10, 10];
const NOT_FOUND = 404;
/** Status 404 counts only if this share of a service's requests get it from routes that never succeed: 160 of 200. */
const NOT_FOUND_SHARE = 0.8;
/**
 * The log-likelihood ratio from which a steady lead has an onset. Chance reaches it about once in a hundred times,
 * given that both ends are chosen. 5 failures in a row beside 6 good requests score 7.6, and beside 5 only 6.9.
 */
const MIN_EVIDENCE = 7;

export function findLeads(survey: RequestSurvey): Lead[] {
  const begun = survey.problems.flatMap((tested): Lead | [] => {
    const { failureMode, origins, all, selectors, factor, hasHistory, isOngoing, startMs, endMs } = tested;
    if (failureMode !== 'failed' && failureMode !== 'rejected' && failureMode !== 'slow') return [];
    // Slowness at the start of the input that then passes is a cold start.
    if (failureMode === 'slow' && !hasHistory && !isOngoing) return [];
    return {
      failureMode,
      bad: origins,
      all,
      onset: { startMs, endMs },
      selector: selectors[0],
      factor,
      tested,
    };
  });
  const explained = new Set(
    begun.flatMap(({ all, failureMode }) => all.filter(({ outcome }) => outcome === failureMode)),
  );
  const byService = Map.groupBy(survey.byOperation, ([{ service }]) => service);
  const steady = [...byService.values()].flatMap((serviceOperations) => {
    const operations = serviceOperations.map(([, requests]) => requests);
    return [...steadyFailures(operations, explained), ...steadyRejections(operations, explained)];
  });
  return [...begun, ...steady];
}

type Operations = readonly (readonly Request[])[];

const isOfRun = ({ trace }: Request): boolean => !trace.isBaseline;

/** Whether the bad share of an operation is at least `limit`, and `MIN_FACTOR` (3) times that of the baseline. */
function exceeds(requests: readonly Request[], isBad: (request: Request) => boolean, limit: number): boolean {
  if (!requests.some(isBad)) return false;
  const shareOf = (some: readonly Request[]): number => countOf(some.filter(isBad)) / (countOf(some) || 1);
  const usual = shareOf(requests.filter((request) => !isOfRun(request)));
  return shareOf(requests.filter(isOfRun)) >= Math.max(limit, MIN_FACTOR * usual);
}

/** The steady lead, if any, of the failures that arise in one service and reach its users. */
function steadyFailures(operations: Operations, explained: ReadonlySet<Request>): Lead[] {
  const isBad = (request: Request): boolean =>
    request.outcome === 'failed' &&
    request.error !== undefined &&
    entryOf(request).outcome !== 'ok' &&
    !explained.has(request);
  const failingFrom = (share: number): Operations =>
    operations.filter((operation) => exceeds(operation, isBad, share));
  const lead = steadyLead('failed', failingFrom(STEADY_SHARE), isBad);
  if (lead.bad.length >= MIN_BAD) return [lead];
  // Rarer failures count if they are at least half of the requests with some attribute value.
  const failing = failingFrom(Number.MIN_VALUE);
  if (countOf(failing.flatMap((operation) => operation.filter(isBad))) < MIN_SELECTED) return [];
  const few = steadyLead('failed', failing, isBad);
  const { inside } = few.selector ?? {};
  return inside && inside.bad >= MIN_SELECTED && 2 * inside.bad >= inside.all ? [few] : [];
}

/**
 * The steady lead, if any, of one service's rejections. Some client errors are normal, so they count only if they are
 * at least half of the requests of the service, or of one replica or version.
 */
function steadyRejections(served: Operations, explained: ReadonlySet<Request>): Lead[] {
  if (!served.some((operation) => operation.some(({ outcome }) => outcome === 'rejected'))) return [];
  const work = served.filter(([first]) => !isProbe(first?.operation.name ?? ''));
  const operations = work.length > 0 ? work : served;
  const all = operations.flat().filter(isOfRun);
  // Lookups that find nothing and scanners cause 404s on a healthy service too, but then other requests succeed.
  const neverOk = operations.filter(
    (operation) => !operation.some((one) => isOfRun(one) && one.outcome === 'ok'),
  );
  const findsNothing =
    countOf(neverOk.flat().filter((one) => isOfRun(one) && one.status === NOT_FOUND)) >=
    NOT_FOUND_SHARE * countOf(all);
  const isBad = (request: Request): boolean =>
    request.outcome === 'rejected' &&
    request.error !== undefined &&
    (request.status !== NOT_FOUND || findsNothing) &&
    !explained.has(request);
  const rejected = operations.filter((operation) => exceeds(operation, isBad, STEADY_SHARE));
  // A path that was never found has no route, so its share is that of all requests.
  const lead = steadyLead('rejected', findsNothing && rejected.length > 0 ? operations : rejected, isBad);
  const isMost = countOf(lead.bad) >= REJECTED_SHARE * countOf(all);
  const { role, inside } = lead.selector ?? {};
  const isOfReplica =
    (role === 'instance' || role === 'version') && inside && inside.bad >= REJECTED_SHARE * inside.all;
  const isAll = all.every(isBad);
  return lead.bad.length >= (isAll ? MIN_BAD : MIN_REJECTED) && (isMost || isOfReplica)
    ? [{ ...lead, lacksProbes: findsNothing && operations.length < served.length }]
    : [];
}

function steadyLead(
  failureMode: Lead['failureMode'],
  operations: Operations,
  isBad: (request: Request) => boolean,
): Lead {
  const all = operations.flat().sort(inOrder);
  const items = all.filter(isOfRun);
  const bad = items.filter(isBad);
  const { selectors } = splitByAttributes({
    items: bad.length >= MIN_BAD ? items : [],
    usual: undefined,
    weigh: weightOf,
    isBad,
    attributesOf: contextOf,
    readValue: valueInContext,
  });
  return { failureMode, bad, all, onset: onsetOf(items, bad), selector: selectors[0], factor: undefined };
}

/**
 * The period from the first to the last bad request, if the good requests outside it are too many to be chance. The bad
 * share already makes a lead, so this needs less evidence than a search among all periods.
 */
function onsetOf(items: readonly Request[], bad: readonly Request[]): Period | undefined {
  const period = { startMs: bad[0]?.timeMs ?? 0, endMs: bad.at(-1)?.timeMs ?? 0 };
  const inside = items.filter(({ timeMs }) => contains(period, timeMs));
  // A request of a sample is one piece of evidence, however many it stands for.
  const isClear =
    logLikelihoodRatio(countOf(bad), countOf(inside), 0, items.length - inside.length) >= MIN_EVIDENCE;
  return bad.length > 0 && isClear ? period : undefined;
}
