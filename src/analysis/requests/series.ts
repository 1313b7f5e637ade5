/**
 * Defines what makes a request bad, and builds the series that `bad-requests.ts` searches for a rise. A *test* marks
 * requests as bad in one way, such as "more than 4 times as slow as usual". A *series* is the requests of one operation
 * or service, in time order, with one test. A *segment* is the part of a series with one value of an attribute, such as
 * `region=eu`.
 */

import { firstOfEach, maxBy, memoize } from '#common/collections';
import { increment, sumBy } from '#common/counting';
import { median } from '#common/statistics/quantile';
import { shapeOf } from '#formats/logs/templates/shape';
import type { Attribute } from '#telemetry/requests/attributes';
import { isOutcome } from '#telemetry/requests/attributes';
import type { Operation, Request } from '#telemetry/requests/request';
import { isServed, stepsIn } from '#telemetry/requests/request';
import { segmentsOf } from './context.ts';
import { countOf, medianOf, weightOf } from './weights.ts';

/**
 * The ways in which a request can be bad. `calls`: the request makes more calls than usual. `queued`: its message
 * waited long for the consumer. `empty`: it succeeded with a far smaller answer than usual.
 */
export type FailureMode = 'failed' | 'rejected' | 'slow' | 'calls' | 'queued' | 'empty';

export function isErrorMode(failureMode: FailureMode): boolean {
  return failureMode === 'failed' || failureMode === 'rejected';
}

/** A quantity other than own time that can make a request bad: a number of calls, a wait in a queue or a size. */
export interface Amount {
  /** The operation that is called, or the attribute. */
  readonly name: string;
  readonly usual: number;
  of(request: Request): number;
}

/** One way in which a request can be bad. */
export interface Test {
  readonly failureMode: FailureMode;
  /** For a bad request, the request of its trace at which the error arose or the time was spent. */
  originOf(request: Request): Request | undefined;
  /** For a test of slowness: the multiple of the usual duration that a bad request exceeds. */
  readonly factor?: number;
  readonly amount?: Amount;
  /** Whether the test counts errors with different texts together. */
  readonly isMixed?: boolean;
}

export interface RequestSeries {
  readonly test: Test;
  /** The requests of an operation or a service, in order. */
  readonly all: readonly Request[];
  /** The requests that are tested: `all`, or those in `segment`. */
  readonly tested: readonly Request[];
  readonly segment?: Attribute | undefined;
}

/** A series with the positions of its bad requests in `tested`. */
export interface MarkedSeries extends RequestSeries {
  readonly badAt: readonly number[];
}

/** Fewer bad requests are never significant. Such series are dropped, so they do not raise the limit for the others. */
export const MIN_BAD = 3;
/**
 * The multiples of the usual duration that are tested: for a usual 50 ms, above 100, 200, 500 and 1,500 ms. The high
 * multiples separate a slow tail from the usual spread.
 */
export const FACTORS = [2, 4, 10, 30] as const;
/** A shorter usual duration is rounded up to this one, to ignore jitter. A 2 ms operation is slow only above 20 ms. */
const MIN_USUAL_MS = 10;
/**
 * The first requests of a series, which may show its state before a problem: `share` of the requests, but at least
 * `requests`. That is the first 100 of 800, or the first 12 of 40.
 */
export const OPENING = { share: 1 / 8, requests: 12 };

/** The usual duration of an operation, and its usual *own time*: the part that is not spent waiting for children. */
export type Usual = (operation: Operation) => { readonly durationMs: number; readonly ownMs: number };

/**
 * Returns a function that gives the usual value of a quantity: the better of its medians in the opening and in all
 * requests. A problem may fill most of the input, and a cold start may fill the opening. The opening includes the whole
 * baseline.
 */
function usualAmong(
  requests: readonly Request[],
  better: (a: number, b: number) => number = Math.min,
): (read: (request: Request) => number) => number {
  const healthy = requests.filter(({ trace }) => trace.isBaseline);
  let left = Math.floor(Math.max(OPENING.requests, countOf(requests) * OPENING.share, countOf(healthy)));
  const opening = requests.filter((request, i) => {
    left -= weightOf(request);
    return left >= 0 || i < OPENING.requests;
  });
  return (read) => better(medianOf(opening, read), medianOf(requests, read));
}

export function usualDurations(byOperation: ReadonlyMap<Operation, readonly Request[]>): Usual {
  return memoize((operation: Operation) => {
    const usualOf = usualAmong(
      (byOperation.get(operation) ?? []).filter(
        ({ outcome, durationMs }) => outcome === 'ok' && durationMs >= 0,
      ),
    );
    return { durationMs: usualOf(({ durationMs }) => durationMs), ownMs: usualOf(({ ownMs }) => ownMs) };
  });
}

/** The duration above which a request is slow. */
export function slowFrom(usualMs: number, factor: number): number {
  return Math.max(usualMs, MIN_USUAL_MS) * factor;
}

/** Equal for errors with one status whose texts differ only in numbers and ids. */
export function kindOf({ error = '', status }: Request): string {
  return `${status} ${shapeOf(error)}`;
}

/**
 * One test for each error text. Where errors with one status have several texts, mixed tests count them together: one
 * test for each operation, and one for all operations.
 */
export function errorTests(requests: readonly Request[]): Test[] {
  const bad = requests.filter(({ error }) => error !== undefined);
  return [...Map.groupBy(bad, ({ outcome, status }) => `${outcome} ${status}`).values()].flatMap((same) => {
    const kinds = Map.groupBy(same, kindOf);
    const operations = [...Map.groupBy(same, ({ operation }) => operation).values()];
    const mixed = (operations.length > 1 ? [...operations, same] : operations).filter(
      (group) => new Set(group.map(kindOf)).size > 1,
    );
    const failureMode = same[0]?.outcome === 'failed' ? 'failed' : 'rejected';
    return [...kinds.values(), ...mixed].flatMap((group, i): Test | [] =>
      group.length < MIN_BAD ? [] : { failureMode, isMixed: i >= kinds.size, originOf: among(group) },
    );
  });
}

/** The `originOf` of a test whose bad requests are their own origins. */
function among(bad: readonly Request[]): Test['originOf'] {
  const members = new Set(bad);
  return (request) => (members.has(request) ? request : undefined);
}

/** One test of the requests' own time for each of `FACTORS`. */
export function ownTimeTests(requests: readonly Request[], usual: Usual): Test[] {
  let slow = requests;
  return FACTORS.map((factor) => {
    slow = slow.filter(
      // A call whose callee has no span counts all its time as its own.
      ({ outcome, ownMs, operation, isUnanswered }) =>
        outcome !== 'failed' &&
        ownMs > slowFrom(usual(operation)[isUnanswered ? 'durationMs' : 'ownMs'], factor),
    );
    return { failureMode: 'slow', factor, originOf: among(slow) };
  });
}

/**
 * Tests of the total duration of entry requests, grouped by the operation that added most of the delay. These tests
 * find small delays that add up, such as 5 ms more on each of 100 queries.
 */
export function waitingTests(entries: readonly Request[], usual: Usual): Test[] {
  const isSlow = ({ outcome, durationMs, operation }: Request, factor: number): boolean =>
    outcome !== 'failed' && durationMs > slowFrom(usual(operation).durationMs, factor);
  const delays = entries.flatMap((entry) => {
    const origin =
      entry.parent === undefined && isSlow(entry, FACTORS[0]) ? originOfDelay(entry, usual) : entry;
    return origin === entry ? [] : [[entry, origin] as const];
  });
  return [...Map.groupBy(delays, ([, { operation }]) => operation).values()].flatMap((group) =>
    FACTORS.flatMap((factor): Test | [] => {
      const origins = new Map(group.filter(([entry]) => isSlow(entry, factor)));
      return origins.size < MIN_BAD
        ? []
        : { failureMode: 'slow', factor, originOf: (entry) => origins.get(entry) };
    }),
  );
}

/**
 * The origin of a slow entry request's delay: the request with the most own time in the operation that added at least
 * half of the delay. The entry request itself if no operation did.
 */
function originOfDelay(entry: Request, usual: Usual): Request {
  const { requests } = entry.trace;
  if (requests[0] !== entry) return entry;
  const added = new Map<Operation, number>();
  for (const { operation, ownMs } of requests)
    increment(added, operation, ownMs - usual(operation).ownMs || 0);
  const [most, addedMs = 0] = maxBy(added, ([, ms]) => ms) ?? [];
  if (2 * addedMs < entry.durationMs - usual(entry.operation).durationMs) return entry;
  return maxBy(requests, ({ operation, ownMs }) => (operation === most ? ownMs : -1)) ?? entry;
}

/**
 * Tests of the number of calls per request, one for each operation that is called. A request is bad if it makes more
 * than twice the usual number and at least 2 extra calls (7 where 3 are usual), or if its extra calls double its time
 * even at their usual speed.
 */
export function callTests(requests: readonly Request[], usual: Usual): Test[] {
  const visits = requests.filter((request) => request.children.length > 0 && isServed(request));
  const counts = new Map<Operation, Map<Request, number>>();
  for (const visit of visits)
    for (const { operation, isPoolWait } of stepsIn(visit)) {
      if (isPoolWait) continue;
      const perRequest = counts.get(operation) ?? new Map<Request, number>();
      counts.set(operation, perRequest.set(visit, (perRequest.get(visit) ?? 0) + 1));
    }
  const usualOf = usualAmong(requests);
  const found = [...counts].flatMap(([called, perRequest]) => {
    const of = (visit: Request): number => perRequest.get(visit) ?? 0;
    const amount = { name: called.name, usual: 2 * perRequest.size < requests.length ? 0 : usualOf(of), of };
    return [...perRequest].flatMap(([visit, count]) => {
      const extra = count - amount.usual;
      const extraMs = extra * (usual(called).durationMs || 0);
      const isMany = extra > Math.max(1, amount.usual);
      return isMany || extraMs > slowFrom(usual(visit.operation).durationMs, 1)
        ? { visit, amount, extraMs }
        : [];
    });
  });
  const costliest = firstOfEach(
    found.sort((a, b) => b.extraMs - a.extraMs),
    ({ visit }) => visit,
  );
  return [...Map.groupBy(costliest, ({ amount }) => amount)].map(([amount, sameAmount]): Test => {
    const bad = sameAmount.map(({ visit }) => visit);
    const originOf = among(bad);
    if (median(bad.map(amount.of)) > 1 || !beginsAbruptly(positionsWhere(requests, amount.of)))
      return { failureMode: 'calls', amount, originOf };
    // A single call that was never made before is reported as slowness in that call, not as too many calls.
    const slowest = (visit: Request): Request | undefined => {
      const below = stepsIn(visit).filter(({ operation }) => operation.name === amount.name);
      for (const { children } of below) for (const child of children) below.push(child);
      return maxBy(below, ({ ownMs }) => ownMs);
    };
    return {
      failureMode: 'slow',
      factor: FACTORS[0],
      originOf: memoize((visit: Request) => originOf(visit) && slowest(visit)),
    };
  });
}

/**
 * Whether the positions begin abruptly: after more than 3 mean gaps, and with the first 6 at least about a third as
 * dense as the average. Every tenth position from 100 on does; every tenth from 20 on does not.
 */
function beginsAbruptly(positions: readonly number[]): boolean {
  const [first = 0, last = 0] = [positions[0], positions.at(-1)];
  const gap = (last - first + 1) / positions.length;
  const early = positions.slice(0, 2 * MIN_BAD);
  return first > MIN_BAD * gap && (early.at(-1) ?? 0) - first <= MIN_BAD * gap * early.length;
}

/**
 * A shorter usual wait in a queue is rounded up to this one, since consumers poll and batch. A message is late above 4
 * times the usual wait: above 1 s if 20 ms is usual, and above 2 s if 500 ms is.
 */
const MIN_QUEUED_MS = 250;
/** An answer counts as empty at this share of the usual size or less: 500 bytes where 5,000 are usual. */
const MAX_EMPTY_SHARE = 0.1;

/** Tests of how long the messages of one operation wait in their queue, and of each size attribute of its answers. */
export function amountTests(requests: readonly Request[]): Test[] {
  const consumed = requests.filter(({ queueMs = Number.NaN }) => queueMs >= 0);
  const waitOf = ({ queueMs = 0 }: Request): number => queueMs;
  const wait = { name: 'queue', usual: usualAmong(consumed)(waitOf), of: waitOf };
  const late = consumed.filter(
    (request) => waitOf(request) > Math.max(MIN_QUEUED_MS, wait.usual) * FACTORS[1],
  );
  const done = requests.filter(({ outcome, status }) => outcome === 'ok' && status <= 200);
  const sizes = (done[0]?.attributes ?? []).filter(({ role }) => role === 'size');
  return [
    { failureMode: 'queued', amount: wait, originOf: among(late) },
    ...sizes.flatMap(({ name }): Test | [] => {
      const of = ({ attributes }: Request): number =>
        Number(attributes.find((attribute) => attribute.name === name)?.value);
      const sized = done.filter((request) => of(request) >= 0);
      const amount = { name, usual: usualAmong(sized, Math.max)(of), of };
      const empty = sized.filter((request) => of(request) <= amount.usual * MAX_EMPTY_SHARE);
      return amount.usual > 0 ? { failureMode: 'empty', amount, originOf: among(empty) } : [];
    }),
  ];
}

/** One series of all the requests for each test that marks at least `MIN_BAD` of them. */
export function wholeSeries(requests: readonly Request[], tests: readonly Test[]): MarkedSeries[] {
  // A request that failed is neither slow nor fast.
  const all =
    tests[0]?.failureMode === 'slow' ? requests.filter(({ outcome }) => outcome !== 'failed') : requests;
  return tests
    .map((test) => ({ test, all, tested: all, badAt: positionsWhere(all, test.originOf) }))
    .filter(({ badAt }) => badAt.length >= MIN_BAD);
}

export function positionsWhere<Item>(
  items: readonly Item[],
  test: (item: Item, position: number) => unknown,
): number[] {
  const positions: number[] = [];
  items.forEach((item, i) => {
    if (test(item, i)) positions.push(i);
  });
  return positions;
}

/** A segment with more than this share of the requests, such as 600 of 1,000, is covered by the whole series. */
const MAX_SEGMENT_SHARE = 0.5;
/**
 * A segment is tested if it has this share of the bad requests, but at least 3; 30 are always enough. That is 10 of 200
 * bad requests, or 30 of 1,000.
 */
const MIN_SEGMENT_BAD_SHARE = 0.05;

/**
 * One series for each test and attribute value with enough bad requests. A problem in a small segment is significant
 * only within that segment.
 */
export function segmentSeries(wholes: readonly MarkedSeries[]): MarkedSeries[] {
  const all = wholes[0]?.all ?? [];
  const wanted = new Map<Attribute, { test: Test; isBad: Uint8Array }[]>();
  for (const { test, badAt } of wholes) {
    const least = Math.min(10 * MIN_BAD, Math.max(MIN_BAD, badAt.length * MIN_SEGMENT_BAD_SHARE));
    const isBad = new Uint8Array(all.length);
    for (const i of badAt) isBad[i] = 1;
    const counts = new Map<Attribute, number>();
    for (const request of itemsAt(all, badAt))
      for (const attributes of segmentsOf(request))
        for (const attribute of attributes) increment(counts, attribute);
    for (const [attribute, count] of counts)
      if (count >= least && !isOutcome(attribute)) wanted.getOrInsert(attribute, []).push({ test, isBad });
  }
  // Several attributes may select the same requests, such as a pod's name and its id. Only the first is tested.
  const seen = new Set<string>();
  return [...segmentsAmong(all, wanted)].flatMap(([segment, positions]) => {
    if (positions.length > all.length * MAX_SEGMENT_SHARE) return [];
    const tested = itemsAt(all, positions);
    const key = `${tested.length} ${sumBy(tested, ({ timeMs }) => timeMs % 1_000_000)}`;
    if (seen.size === seen.add(key).size) return [];
    return (wanted.get(segment) ?? []).map(({ test, isBad }) => ({
      test,
      all,
      tested,
      segment,
      badAt: positionsWhere(positions, (i) => isBad[i]),
    }));
  });
}

/** The positions of the requests that have each of some attributes, in order. */
function segmentsAmong(
  requests: readonly Request[],
  wanted: Pick<ReadonlySet<Attribute>, 'has' | 'size'>,
): Map<Attribute, number[]> {
  const segments = new Map<Attribute, number[]>();
  if (wanted.size > 0)
    requests.forEach((request, i) => {
      for (const attributes of segmentsOf(request))
        for (const attribute of attributes) {
          const positions = segments.get(attribute);
          if (positions === undefined) {
            if (wanted.has(attribute)) segments.set(attribute, [i]);
          } else if (positions[positions.length - 1] !== i) positions.push(i);
        }
    });
  return segments;
}

export function itemsAt<Item>(items: readonly Item[], positions: readonly number[]): Item[] {
  return positions.map((i) => items[i]).filter((item) => item !== undefined);
}
