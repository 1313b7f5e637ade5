/** The groups of bad requests that are worth counting: those that began at some time, and those that need no onset. */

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
  /** All requests of their operations, in order. */
  readonly all: readonly Request[];
  /** Undefined if they are bad throughout. */
  readonly onset: Period | undefined;
  /** The values of one attribute that set the bad requests apart. */
  readonly selector: Selector | undefined;
  /** For slow requests: how many times the usual duration they take at least. */
  readonly factor: number | undefined;
  /** Set if `all` lacks the service's health probes, although it stands for all of its routes. */
  readonly lacksProbes?: boolean;
  /** What the tests found, if it has an onset. */
  readonly tested?: BadRequests;
}

/** The share of an operation's requests from which failures count without an onset. */
const STEADY_SHARE = 0.05;
/** Without an onset or a replica that stands out, rejections count only if they are most of a service's answers. */
const REJECTED_SHARE = 0.5;
const [MIN_REJECTED, MIN_APART] = [10, 10];
const NOT_FOUND = 404;
/** The share of a service's answers from which those with that status count. */
const NOT_FOUND_SHARE = 0.8;
/** The log-likelihood ratio that chance reaches about once in a hundred times, given that both ends are chosen. */
const MIN_EVIDENCE = 7;

export function findLeads(survey: RequestSurvey): Lead[] {
  const begun = survey.problems.flatMap((tested): Lead | [] => {
    const { failureMode, origins, all, selectors, factor, hasHistory, isOngoing, startMs, endMs } = tested;
    if (failureMode !== 'failed' && failureMode !== 'rejected' && failureMode !== 'slow') return [];
    // Slowness that the input begins with, and that passes, is a cold start.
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
  const told = new Set(
    begun.flatMap(({ all, failureMode }) => all.filter(({ outcome }) => outcome === failureMode)),
  );
  const byService = Map.groupBy(survey.byOperation, ([{ service }]) => service);
  const steady = [...byService.values()].flatMap((serviceOperations) => {
    const operations = serviceOperations.map(([, requests]) => requests);
    return [...steadyFailures(operations, told), ...steadyRejections(operations, told)];
  });
  return [...begun, ...steady];
}

type Operations = readonly (readonly Request[])[];

const isOfRun = ({ trace }: Request): boolean => !trace.isBaseline;

/** Whether the bad share of an operation is at least `limit`, and well above that of the baseline. */
function exceeds(requests: readonly Request[], isBad: (request: Request) => boolean, limit: number): boolean {
  if (!requests.some(isBad)) return false;
  const shareOf = (some: readonly Request[]): number => countOf(some.filter(isBad)) / (countOf(some) || 1);
  const usual = shareOf(requests.filter((request) => !isOfRun(request)));
  return shareOf(requests.filter(isOfRun)) >= Math.max(limit, MIN_FACTOR * usual);
}

/** The failures that arise in the operations of one service, reach its users, and are too many to be its normal. */
function steadyFailures(operations: Operations, told: ReadonlySet<Request>): Lead[] {
  const isBad = (request: Request): boolean =>
    request.outcome === 'failed' &&
    request.error !== undefined &&
    entryOf(request).outcome !== 'ok' &&
    !told.has(request);
  const failingFrom = (share: number): Operations =>
    operations.filter((operation) => exceeds(operation, isBad, share));
  const lead = steadyLead('failed', failingFrom(STEADY_SHARE), isBad);
  if (lead.bad.length >= MIN_BAD) return [lead];
  // Fewer count if they are most of the requests with some attribute.
  const failing = failingFrom(Number.MIN_VALUE);
  if (countOf(failing.flatMap((operation) => operation.filter(isBad))) < MIN_APART) return [];
  const few = steadyLead('failed', failing, isBad);
  const { inside } = few.selector ?? {};
  return inside && inside.bad >= MIN_APART && 2 * inside.bad >= inside.all ? [few] : [];
}

/** Clients ask for what they may not have at any time, but not from one replica only, and not in most requests. */
function steadyRejections(served: Operations, told: ReadonlySet<Request>): Lead[] {
  if (!served.some((operation) => operation.some(({ outcome }) => outcome === 'rejected'))) return [];
  const work = served.filter(([first]) => !isProbe(first?.operation.name ?? ''));
  const operations = work.length > 0 ? work : served;
  const all = operations.flat().filter(isOfRun);
  // A lookup may well find nothing, and scanners ask for anything. But then some requests work.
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
    !told.has(request);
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
 * The period of the bad requests, if the good ones around it are too many to be chance. Their share already makes them
 * a lead, so this takes less evidence than a search among all periods.
 */
function onsetOf(items: readonly Request[], bad: readonly Request[]): Period | undefined {
  const period = { startMs: bad[0]?.timeMs ?? 0, endMs: bad.at(-1)?.timeMs ?? 0 };
  const inside = items.filter(({ timeMs }) => contains(period, timeMs));
  // A request of a sample is one piece of evidence, however many it stands for.
  const isClear =
    logLikelihoodRatio(countOf(bad), countOf(inside), 0, items.length - inside.length) >= MIN_EVIDENCE;
  return bad.length > 0 && isClear ? period : undefined;
}
