/** The series in which requests are tested: the bad ones out of all, by operation, by service, and inside common values. */

import { append, groupBy, maxBy, memoize } from '../common/collections.ts';
import { increment, sumBy } from '../common/counting.ts';
import { shapeOf } from '../logs/templates/shape.ts';
import type { Attribute } from './attributes.ts';
import { segmentsOf } from './context.ts';
import type { Operation, Request } from './request.ts';
import { countOf, medianOf, weightOf } from './weights.ts';

export type Problem = 'failed' | 'rejected' | 'slow';

/** One way in which a request can be bad. */
export interface Test {
  readonly problem: Problem;
  /** For a bad request, the request of its trace at which the error arose or the time was spent. */
  originOf(request: Request): Request | undefined;
  /** For a slow one: how many times the usual duration it takes at least. */
  readonly factor?: number;
  /** Whether it counts errors of any text. */
  readonly isMixed?: boolean;
}

export interface Series {
  readonly test: Test;
  /** The requests of an operation or a service, in order. */
  readonly all: readonly Request[];
  /** Those of them that are tested: all, or those with one value of an attribute. */
  readonly tested: readonly Request[];
  readonly segment?: Attribute | undefined;
}

/** A series with the positions of its bad requests in `tested`. */
export interface MarkedSeries extends Series {
  readonly badAt: readonly number[];
}

/** Fewer bad requests cannot pass the test, so such series do not raise its limit. */
export const MIN_BAD = 3;
/** The multiples of the usual duration that are tried. A far one separates a slow tail from the usual spread. */
export const FACTORS = [2, 4, 10, 30] as const;
/** Smaller differences are jitter, whatever their factor. */
const MIN_DELAY_MS = 10;
/** The usual duration is that of the first part of the requests, or of all if that is shorter. */
const OPENING = { share: 1 / 8, requests: 12 };

/** The usual durations of an operation, in all and without the time that it waits for others. */
export type Usual = (operation: Operation) => { readonly durationMs: number; readonly ownMs: number };

/** A fault may fill most of the time, and a cold start its beginning. */
export function usualDurations(byOperation: ReadonlyMap<Operation, readonly Request[]>): Usual {
  return memoize((operation: Operation) => {
    const done = (byOperation.get(operation) ?? []).filter(
      ({ outcome, durationMs }) => outcome === 'ok' && durationMs >= 0,
    );
    const healthy = done.filter(({ trace }) => trace.isBaseline);
    let left = Math.floor(Math.max(OPENING.requests, countOf(done) * OPENING.share, countOf(healthy)));
    const opening = done.filter((request, i) => {
      left -= weightOf(request);
      return left >= 0 || i < OPENING.requests;
    });
    const usualOf = (read: (request: Request) => number): number =>
      Math.min(medianOf(opening, read), medianOf(done, read));
    return { durationMs: usualOf(({ durationMs }) => durationMs), ownMs: usualOf(({ ownMs }) => ownMs) };
  });
}

/** The duration from which a request is slow. */
export function slowFrom(usualMs: number, factor: number): number {
  return Math.max(usualMs, MIN_DELAY_MS) * factor;
}

/** Equal for errors that differ only in numbers and ids. A bare status is a kind by itself. */
export function kindOf({ error = '' }: Request): number {
  return (error.startsWith('status ') && Number(error.slice('status '.length))) || shapeOf(error);
}

/** One test for each text with which requests fail, and one for all errors of each operation and of all of them. */
export function errorTests(requests: readonly Request[]): Test[] {
  return (['failed', 'rejected'] as const).flatMap((problem): Test[] => {
    const bad = requests.filter(({ outcome, error }) => outcome === problem && error !== undefined);
    const kinds = groupBy(bad, kindOf);
    const operations = [...groupBy(bad, ({ operation }) => operation).values()];
    const mixed = (operations.length > 1 ? [...operations, bad] : operations).filter(
      (own) => new Set(own.map(kindOf)).size > 1,
    );
    return [...kinds.values(), ...mixed].flatMap((own, i): Test | [] => {
      if (own.length < MIN_BAD) return [];
      const members = new Set(own);
      return {
        problem,
        isMixed: i >= kinds.size,
        originOf: (request) => (members.has(request) ? request : undefined),
      };
    });
  });
}

/** Tests for the time that requests spend themselves. */
export function ownTimeTests(requests: readonly Request[], usual: Usual): Test[] {
  let slow = requests;
  return FACTORS.map((factor) => {
    slow = slow.filter(
      ({ outcome, ownMs, operation }) =>
        outcome !== 'failed' && ownMs > slowFrom(usual(operation).ownMs, factor),
    );
    const members = new Set(slow);
    return { problem: 'slow', factor, originOf: (request) => (members.has(request) ? request : undefined) };
  });
}

/**
 * Tests for the whole time of entry requests, one for each operation that spends most of it. They find what is slow
 * without having been faster: a new call, or many more calls.
 */
export function waitingTests(entries: readonly Request[], usual: Usual): Test[] {
  const isSlow = ({ outcome, durationMs, operation }: Request, factor: number): boolean =>
    outcome !== 'failed' && durationMs > slowFrom(usual(operation).durationMs, factor);
  const spenders = entries.flatMap((entry) => {
    const spender = entry.parent === undefined && isSlow(entry, FACTORS[0]) ? spenderOf(entry) : entry;
    return spender === entry ? [] : [[entry, spender] as const];
  });
  return [...groupBy(spenders, ([, { operation }]) => operation).values()].flatMap((own) =>
    FACTORS.flatMap((factor): Test | [] => {
      const origins = new Map(own.filter(([entry]) => isSlow(entry, factor)));
      return origins.size < MIN_BAD
        ? []
        : { problem: 'slow', factor, originOf: (entry) => origins.get(entry) };
    }),
  );
}

/** The longest request of the operation that spent most of a trace's time. */
function spenderOf(entry: Request): Request {
  const { requests } = entry.trace;
  if (requests[0] !== entry) return entry;
  const spent = new Map<Operation, number>();
  for (const { operation, ownMs } of requests) increment(spent, operation, ownMs);
  const [most] = maxBy(spent, ([, ms]) => ms) ?? [];
  return maxBy(requests, ({ operation, ownMs }) => (operation === most ? ownMs : -1)) ?? entry;
}

/** The series of some requests as a whole. */
export function wholeSeries(requests: readonly Request[], tests: readonly Test[]): MarkedSeries[] {
  // A request that failed is neither slow nor fast.
  const all =
    tests[0]?.problem === 'slow' ? requests.filter(({ outcome }) => outcome !== 'failed') : requests;
  return tests
    .map((test) => ({ test, all, tested: all, badAt: positionsWhere(all, test.originOf) }))
    .filter(({ badAt }) => badAt.length >= MIN_BAD);
}

function positionsWhere<Item>(items: readonly Item[], test: (item: Item) => unknown): number[] {
  const positions: number[] = [];
  items.forEach((item, i) => {
    if (test(item)) positions.push(i);
  });
  return positions;
}

/** A value that more of the requests have is tested well enough with all of them. */
const MAX_SEGMENT_SHARE = 0.5;
/** A value is worth its own series if it has this share of a test's bad requests, or ten times the least number. */
const MIN_SEGMENT_BAD_SHARE = 0.05;

/** The series inside each common value of an attribute. A fault in a small segment is significant only there. */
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
      if (count >= least && attribute.role !== 'outcome') append(wanted, attribute, { test, isBad });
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
export function segmentsAmong(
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
