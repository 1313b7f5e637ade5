/** The series in which requests are tested: the bad ones out of all, by operation, by service, and inside common values. */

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

/** `calls`: it makes more of them. `queued`: it waited long for its consumer. `empty`: it succeeded with little. */
export type FailureMode = 'failed' | 'rejected' | 'slow' | 'calls' | 'queued' | 'empty';

export function isRefusal(failureMode: FailureMode): boolean {
  return failureMode === 'failed' || failureMode === 'rejected';
}

/** The number by which a request is bad, other than its own time: calls of one operation, a delay or a size. */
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
  /** For a slow one: how many times the usual duration it takes at least. */
  readonly factor?: number;
  readonly amount?: Amount;
  /** Whether it counts errors of any text. */
  readonly isMixed?: boolean;
}

export interface RequestSeries {
  readonly test: Test;
  /** The requests of an operation or a service, in order. */
  readonly all: readonly Request[];
  /** Those of them that are tested: all, or those with one value of an attribute. */
  readonly tested: readonly Request[];
  readonly segment?: Attribute | undefined;
}

/** A series with the positions of its bad requests in `tested`. */
export interface MarkedSeries extends RequestSeries {
  readonly badAt: readonly number[];
}

/** Fewer bad requests cannot pass the test, so such series do not raise its limit. */
export const MIN_BAD = 3;
/** The multiples of the usual duration that are tried. A far one separates a slow tail from the usual spread. */
export const FACTORS = [2, 4, 10, 30] as const;
/** Smaller differences are jitter, whatever their factor. */
const MIN_DELAY_MS = 10;
/** The usual duration is that of the first part of the requests, or of all if that is shorter. */
export const OPENING = { share: 1 / 8, requests: 12 };

/** The usual durations of an operation, in all and without the time that it waits for others. */
export type Usual = (operation: Operation) => { readonly durationMs: number; readonly ownMs: number };

/** The median among the first requests, or among all if that is better. A problem may fill most of the time, and a cold start its beginning. */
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

/** The duration from which a request is slow. */
export function slowFrom(usualMs: number, factor: number): number {
  return Math.max(usualMs, MIN_DELAY_MS) * factor;
}

/** Equal for errors with one status whose texts differ only in numbers and ids. */
export function kindOf({ error = '', status }: Request): string {
  return `${status} ${shapeOf(error)}`;
}

/** One test for each text with which requests fail, and for all errors with one status: of each operation, and of all. */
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

/** Tests for the time that requests spend themselves. */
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
 * Tests for the whole time of entry requests, one for each operation that adds most of it. They find small delays
 * that add up.
 */
export function waitingTests(entries: readonly Request[], usual: Usual): Test[] {
  const isSlow = ({ outcome, durationMs, operation }: Request, factor: number): boolean =>
    outcome !== 'failed' && durationMs > slowFrom(usual(operation).durationMs, factor);
  const spenders = entries.flatMap((entry) => {
    const spender = entry.parent === undefined && isSlow(entry, FACTORS[0]) ? spenderOf(entry, usual) : entry;
    return spender === entry ? [] : [[entry, spender] as const];
  });
  return [...Map.groupBy(spenders, ([, { operation }]) => operation).values()].flatMap((group) =>
    FACTORS.flatMap((factor): Test | [] => {
      const origins = new Map(group.filter(([entry]) => isSlow(entry, factor)));
      return origins.size < MIN_BAD
        ? []
        : { failureMode: 'slow', factor, originOf: (entry) => origins.get(entry) };
    }),
  );
}

/** The longest request of the operation that added most of an entry's delay by being slower. Otherwise the entry. */
function spenderOf(entry: Request, usual: Usual): Request {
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
 * Tests for the calls that the requests of one operation make, one for each operation that is called. A request is bad
 * if it makes more than twice the usual number, or if its extra calls double its time even at their usual speed.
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
    if (median(bad.map(amount.of)) > 1 || !beginsAtOnce(positionsWhere(requests, amount.of)))
      return { failureMode: 'calls', amount, originOf };
    // One call that was never made before is slow itself.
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

/** Whether some positions begin late, and are as dense at first as later. */
function beginsAtOnce(positions: readonly number[]): boolean {
  const [first = 0, last = 0] = [positions[0], positions.at(-1)];
  const gap = (last - first + 1) / positions.length;
  const early = positions.slice(0, 2 * MIN_BAD);
  return first > MIN_BAD * gap && (early.at(-1) ?? 0) - first <= MIN_BAD * gap * early.length;
}

/** Consumers poll and batch, so a shorter time in a queue is no delay. */
const MIN_QUEUED_MS = 250;
/** An answer has collapsed if it has at most this share of the usual size. */
const COLLAPSED = 0.1;

/** Tests for the time that the messages of one operation wait for it, and for each size of its answers. */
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
      const empty = sized.filter((request) => of(request) <= amount.usual * COLLAPSED);
      return amount.usual > 0 ? { failureMode: 'empty', amount, originOf: among(empty) } : [];
    }),
  ];
}

/** The series of some requests as a whole. */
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

/** A value that more of the requests have is tested well enough with all of them. */
const MAX_SEGMENT_SHARE = 0.5;
/** A value is worth its own series if it has this share of a test's bad requests, or ten times the least number. */
const MIN_SEGMENT_BAD_SHARE = 0.05;

/** The series inside each common value of an attribute. A problem in a small segment is significant only there. */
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
  // Many attributes name the same process, or the same route.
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
