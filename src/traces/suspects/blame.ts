/** Divides the blame for bad requests between their service and the one that they call. */

import { distinct, groupBy, maxBy, soleItem, tally } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { median } from '../../common/statistics/quantile.ts';
import { entryOf, type Request } from '../../requests/request.ts';
import { FACTORS, slowFrom, type Usual } from '../../requests/series.ts';
import { quote } from './excess.ts';
import type { Observations } from './observations.ts';

export interface Blame {
  /** The parts of the weight that go to the requests' own service and to the callee. */
  readonly own: number;
  readonly callee?: { readonly service: string; readonly part: number };
  /** What to say about the callee. */
  readonly note: string;
}

/** The part of a weight that goes to the less likely end of a call. */
const OTHER_END = 0.4;
const ALONE: Blame = { own: 1, note: '' };

/** @param bad requests of one operation, in order, with the same outcome and callee */
export function blameFor(bad: readonly [Request, ...Request[]], seen: Observations, usual: Usual): Blame {
  const [{ operation, isUnanswered, outcome, callee: named }] = bad;
  const all = seen.byOperation.get(operation) ?? [];
  // A call without an answer may not name its callee, which the other calls of its operation do.
  const callee =
    named ?? (isUnanswered ? soleItem(distinct(all.flatMap((one) => one.callee ?? []))) : undefined);
  const divide = (service: string | undefined, note: string, own: number, part: number): Blame =>
    service === undefined || service === operation.service ? ALONE : { own, callee: { service, part }, note };
  if (callee === undefined) {
    const waited = median(bad.map(({ ownMs }) => ownMs)) > slowFrom(usual(operation).ownMs, FACTORS[2]);
    const next = outcome === 'failed' && waited ? unreachedCallee(bad, all, seen) : undefined;
    return divide(next, ` without reaching ${quote(next ?? '')}`, 1, OTHER_END);
  }
  const calling = ` calling ${quote(callee)}`;
  if (isUnanswered) {
    const calls = seen.calls.filter((call) => call.callee === callee);
    if (calls.some((call) => !call.isUnanswered))
      return divide(callee, `${calling}, which recorded no span`, OTHER_END, 1);
    // Of a callee that never records spans, such as a database, only the caller's side is known.
    return divide(callee, calling, 1, calls.some((call) => call.outcome === 'ok') ? OTHER_END : 1);
  }
  if (outcome !== 'failed') {
    const odds = calleeOdds(bad, seen.calls, usual);
    const [own, part] = odds >= 1 ? [OTHER_END / odds, 1] : [1, OTHER_END * odds];
    return divide(callee, ` in transit to ${quote(callee)}`, own, part);
  }
  const late = bad.filter((call) => seen.children.get(call)?.some((one) => one.durationMs > call.durationMs));
  return 2 * late.length >= bad.length
    ? divide(callee, `${calling}, which answered too late`, OTHER_END, 1)
    : ALONE;
}

/** The callee that most good requests call first, and the bad ones do not. They may have waited for a connection to it. */
function unreachedCallee(
  bad: readonly Request[],
  all: readonly Request[],
  { children }: Observations,
): string | undefined {
  const firstCallee = (one: Request): string | undefined =>
    children.get(one)?.find(({ callee }) => callee !== undefined)?.callee;
  const good = all.filter(({ outcome }) => outcome === 'ok');
  const [callee, count = 0] = maxBy(tally(good.map(firstCallee)), ([, times]) => times) ?? [];
  return 2 * count > good.length && 2 * bad.filter(firstCallee).length < bad.length ? callee : undefined;
}

/** Time in transit belongs to the end whose calls with other services are slow at the same time. */
function calleeOdds(bad: readonly [Request, ...Request[]], calls: readonly Request[], usual: Usual): number {
  const [{ operation, callee }] = bad;
  const startMs = entryOf(bad[0]).timeMs;
  const lastEntry = entryOf(bad.at(-1) ?? bad[0]);
  const endMs = lastEntry.timeMs + lastEntry.durationMs;
  const during = calls.filter((one) => !one.trace.isBaseline && one.timeMs >= startMs && one.timeMs <= endMs);
  const slowShare = (some: readonly Request[]): number =>
    some.filter((one) => one.ownMs > slowFrom(usual(one.operation).ownMs, FACTORS[0])).length / some.length;
  const outgoing = groupBy(
    during.filter((one) => one.operation.service === operation.service),
    (one) => one.callee,
  );
  const incoming = groupBy(
    during.filter((one) => one.callee === callee),
    (one) => one.operation.service,
  );
  const ownShare = slowShare(outgoing.get(callee) ?? []) || 1;
  outgoing.delete(callee);
  incoming.delete(operation.service);
  // The mean over a service's other edges, smoothed toward one half, which is all that is known without any.
  const likeness = (edges: ReadonlyMap<unknown, readonly Request[]>): number =>
    (sumBy(edges.values(), (edge) => Math.min(1, slowShare(edge) / ownShare)) + 0.5) / (edges.size + 1);
  return likeness(incoming) / likeness(outgoing);
}
