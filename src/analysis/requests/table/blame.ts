/**
 * Decides who is to blame for a group of bad requests: their own service, the service that they call, or one instance
 * or host. `problem-rows.ts` multiplies the harm of the problem by each side's part, and makes a row for each.
 */

import { distinct, firstOfEach, maxBy, soleItem, tally } from '#common/collections';
import { highestFirst, sumBy } from '#common/counting';
import { contains } from '#common/interval';
import { listAndCount } from '#common/shorten';
import { limitFor, MIN_FACTOR } from '#common/statistics/change-test';
import { median } from '#common/statistics/quantile';
import { logLikelihoodRatio } from '#common/statistics/significance';
import { entryOf, type Request } from '#telemetry/requests/request';
import type { Share } from '#telemetry/requests/split';
import { evenSample, shareOf } from '#telemetry/requests/split';
import { hostOf, instanceOf } from '../context.ts';
import type { FailureMode } from '../series.ts';
import { FACTORS, slowFrom } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import { quote } from './excess.ts';

export interface Blame {
  /** The factor on the harm for the requests' own service. `callee.part` is the factor for the callee. */
  readonly own: number;
  readonly callee?: { readonly service: string; readonly part: number };
  /** The words about the callee that are added to the row's sentence. */
  readonly note: string;
}

/** The factor for the less likely end of a call. Of a harm of 0.5, the likelier end gets 0.5 and the other end 0.2. */
const OTHER_END = 0.4;
const CALLEES_SHOWN = 3;
export const UNDIVIDED: Blame = { own: 1, note: '' };

/** Blames the caller if the bad calls go to several callees. Undefined if nearly all go to one callee. */
export function blameForSeveral(bad: readonly Request[]): Blame | undefined {
  const callees = highestFirst(tally(bad.flatMap(({ callee }) => callee ?? [])));
  if ((callees[0]?.[1] ?? 0) >= NEARLY_ALL * sumBy(callees, ([, count]) => count)) return undefined;
  return { own: 1, note: ` calling ${listAndCount(callees, CALLEES_SHOWN, ([name]) => quote(name))}` };
}

/**
 * Divides the blame between the two ends of a call.
 * @param bad requests of one operation, in time order, with the same callee
 */
export function blameFor(
  bad: readonly [Request, ...Request[]],
  failureMode: FailureMode,
  survey: RequestSurvey,
): Blame {
  const { usual } = survey;
  const [{ operation, isUnanswered, callee: named }] = bad;
  const all = survey.byOperation.get(operation) ?? [];
  // A call without an answer may not name its callee, which the other calls of its operation do.
  const callee =
    named ?? (isUnanswered ? soleItem(distinct(all.flatMap((request) => request.callee ?? []))) : undefined);
  const divide = (service: string | undefined, note: string, own: number, part: number): Blame =>
    service === undefined || service === operation.service
      ? UNDIVIDED
      : { own, callee: { service, part }, note };
  const isWaiting = median(bad.map(({ ownMs }) => ownMs)) > slowFrom(usual(operation).ownMs, FACTORS[2]);
  const period = { startMs: bad[0].timeMs, endMs: bad.at(-1)?.timeMs };
  const isOtherSuccess = (call: Request): boolean =>
    call.outcome === 'ok' && call.operation !== operation && contains(period, call.timeMs);
  if (callee === undefined) {
    const next =
      failureMode === 'failed' && isWaiting && !bad[0].isPoolWait ? unreachedCallee(bad, all) : undefined;
    return divide(next, ` without reaching ${quote(next ?? '')}`, 1, OTHER_END);
  }
  const calling = ` calling ${quote(callee)}`;
  // The request was wrong, or the callee has become stricter.
  if (failureMode === 'rejected') return divide(callee, calling, OTHER_END, 1);
  if (isUnanswered) {
    const calls = survey.callsTo(callee);
    if (calls.some((call) => !call.isUnanswered))
      return divide(callee, `${calling}, which recorded no span for them`, OTHER_END, 1);
    // If a callee never records spans, as a database does not, only the caller's side is known. A quick error while
    // other operations on that callee succeed is the callee's answer to a wrong request.
    const isAnswer =
      failureMode === 'failed' && bad[0].status < 500 && !isWaiting && calls.some(isOtherSuccess);
    return isAnswer ? divide(callee, calling, 1, OTHER_END) : divide(callee, calling, OTHER_END, 1);
  }
  if (failureMode !== 'failed') {
    const odds = calleeOdds(bad, survey);
    const [own, part] = odds >= 1 ? [OTHER_END / odds ** 2, 1] : [1, OTHER_END * odds ** 2];
    return divide(callee, ` in transit to ${quote(callee)}`, own, part);
  }
  const late = bad.filter((call) => call.children.some((child) => child.durationMs > call.durationMs));
  return 2 * late.length >= bad.length
    ? divide(callee, `${calling}, which answered too late`, OTHER_END, 1)
    : UNDIVIDED;
}

/**
 * The callee that most good requests call first, if most bad requests call nothing. The bad requests may have waited
 * for a connection to that callee.
 */
function unreachedCallee(bad: readonly Request[], all: readonly Request[]): string | undefined {
  const firstCallee = (request: Request): string | undefined =>
    request.children.find(({ callee }) => callee !== undefined)?.callee;
  const good = all.filter(({ outcome }) => outcome === 'ok');
  const [callee, count = 0] = maxBy(tally(good.map(firstCallee)), ([, times]) => times) ?? [];
  return 2 * count > good.length && 2 * bad.filter(firstCallee).length < bad.length ? callee : undefined;
}

/**
 * The odds that slow transit is the callee's fault and not the caller's. The fault is likelier at the end whose calls
 * with other services are slow at the same time.
 */
function calleeOdds(
  bad: readonly [Request, ...Request[]],
  { callsFrom, callsTo, usual }: RequestSurvey,
): number {
  const [{ operation, callee = '' }] = bad;
  const startMs = entryOf(bad[0]).timeMs;
  const lastEntry = entryOf(bad.at(-1) ?? bad[0]);
  const endMs = lastEntry.timeMs + lastEntry.durationMs;
  const isDuring = (call: Request): boolean =>
    !call.trace.isBaseline && isAnsweredCall(call) && call.timeMs >= startMs && call.timeMs <= endMs;
  const slowShare = (some: readonly Request[]): number =>
    some.filter((request) => request.ownMs > slowFrom(usual(request.operation).ownMs, FACTORS[0])).length /
    some.length;
  const outgoing = Map.groupBy(callsFrom(operation.service).filter(isDuring), (request) => request.callee);
  const incoming = Map.groupBy(callsTo(callee).filter(isDuring), (request) => request.operation.service);
  const ownShare = slowShare(outgoing.get(callee) ?? []) || 1;
  outgoing.delete(callee);
  incoming.delete(operation.service);
  // How slow a service's other edges are, from 0 to 1, compared with this edge. The mean is smoothed toward 0.5, which
  // is the result if there are no other edges.
  const likeness = (edges: ReadonlyMap<unknown, readonly Request[]>): number =>
    (sumBy(edges.values(), (edge) => Math.min(1, slowShare(edge) / ownShare)) + 0.5) / (edges.size + 1);
  return likeness(incoming) / likeness(outgoing);
}

/** An instance or a callee is blamed alone if it takes part in this share of the bad requests: 45 of 50. */
const NEARLY_ALL = 0.9;
/** `findFaultyPlace` samples this number of requests, and reads this number of spans in the trace of each. */
const MAX_COMPARED = { requests: 1_000, spans: 200 };

/** An instance or a host that has a problem alone, and the shares of bad requests through it and through its peers. */
interface Apart {
  readonly service: string;
  readonly component: string;
  readonly inside: Share;
  readonly outside: Share;
}

/**
 * The instance, or else the host, that nearly all bad requests pass through, if the requests through its peers are
 * significantly better. The instance may belong to any service in the traces.
 * @param during the requests of the problem's operations in its period
 */
export function findFaultyPlace(
  during: readonly Request[],
  isBad: (request: Request) => boolean,
): Apart | undefined {
  const sampled = evenSample(during, MAX_COMPARED.requests);
  const bad = sampled.filter(isBad).length;
  const passes = sampled.flatMap((request) =>
    firstOfEach(
      [request, ...request.trace.requests.slice(0, MAX_COMPARED.spans)],
      ({ operation }) => operation.service,
    ).map((through) => ({ through, bad: Number(isBad(request)) })),
  );
  const services = Map.groupBy(passes, ({ through }) => through.operation.service);
  const shareIn = (some: typeof passes): Share => ({
    bad: sumBy(some, (pass) => pass.bad),
    all: some.length,
  });
  const findBy = (placeOf: (request: Request) => string | undefined): Apart | undefined => {
    const found = [...services].flatMap(([service, all]) => {
      const places = Map.groupBy(all, ({ through }) => placeOf(through));
      return [...places].flatMap(([component, componentPlaces]) => {
        const inside = shareIn(componentPlaces);
        if (component === undefined || inside.bad < NEARLY_ALL * bad) return [];
        const outside = shareIn(all.filter(({ through }) => placeOf(through) !== component));
        const score = logLikelihoodRatio(inside.bad, inside.all, outside.bad, outside.all);
        const isApart =
          shareOf(inside) >= MIN_FACTOR * shareOf(outside) && score >= limitFor(services.size * places.size);
        return isApart
          ? { service: placeOf === hostOf ? component : service, component, inside, outside, score }
          : [];
      });
    });
    return maxBy(found, ({ score }) => score);
  };
  return findBy(instanceOf) ?? findBy(hostOf);
}

/**
 * Whether a call has a span from its callee, so that the time in transit is known. A message to a consumer does not
 * count, since the sender does not wait for it.
 */
export function isAnsweredCall({ children: [child] }: Request): boolean {
  return child !== undefined && child.queueMs === undefined;
}
