/** Shifts of traffic. They are tested over time, not as shares, so a fall in one operation is no rise in the others. */

import { tally } from '../common/collections.ts';
import { sumBy } from '../common/counting.ts';
import type { Period } from '../common/interval.ts';
import { coarsen, findShifts, likelihoodRatio, limitFor } from '../common/statistics/change-test.ts';
import { logLikelihoodRatio } from '../common/statistics/significance.ts';
import type { Attribute } from './attributes.ts';
import type { Operation, Request } from './request.ts';
import { itemsAt, segmentsAmong } from './series.ts';
import { binsOf, countOf, hasExamples, unitOf } from './weights.ts';

/** A period in which some operations had far more or far fewer requests than usual. */
export interface TrafficShift {
  readonly direction: 'rise' | 'fall';
  /** The requests of the series that shows it best, in time order. */
  readonly requests: readonly Request[];
  /** The value that they all have, if they are a segment of their operation. */
  readonly segment: Attribute | undefined;
  /** That operation, and those that shifted with it. */
  readonly operations: Operation[];
  readonly startMs: number;
  readonly endMs: number;
  readonly isOngoing: boolean;
  readonly count: number;
  /** The count that the usual rate predicts. */
  readonly expected: number;
  readonly score: number;
}

type Series = Pick<TrafficShift, 'requests' | 'segment'> & { readonly all: readonly Request[] };

const MIN_REQUESTS = 20;
const CELLS = 60;
const MOMENT_MS = 1_000;
/** A value with a smaller share of its operation does not change the load. */
const MIN_SEGMENT_SHARE = 0.05;
/** Exports begin and end raggedly, within this time or share of their length. */
const EDGE = { ms: 120_000, share: 0.1 };
const MAX_SHIFTS = 30;

/** @param byOperation each list in order */
export function findTrafficShifts(
  byOperation: ReadonlyMap<Operation, readonly Request[]>,
  span: Period,
): TrafficShift[] {
  const wholes = [...byOperation.values()]
    .map((all) => all.filter(({ trace }) => !trace.isBaseline))
    .filter((requests) => (hasExamples(requests) ? countOf(requests) : requests.length) >= MIN_REQUESTS)
    .map((requests): Series => ({ requests, all: requests, segment: undefined }));
  const segments = wholes.flatMap(({ requests }) => (requests[0]?.parent ? [] : commonSegments(requests)));
  const found: TrafficShift[] = [];
  const edgeMs = Math.min(EDGE.ms, (span.endMs - span.startMs) * EDGE.share);
  const shifts = [
    ...wholes.flatMap((series) => shiftsOf(series, span, edgeMs, wholes.length)),
    ...segments.flatMap((series) => shiftsOf(series, span, edgeMs, segments.length)),
  ];
  const isEntry = ({ requests }: TrafficShift): number => Number(requests[0]?.parent === undefined);
  for (const shift of shifts.sort((a, b) => isEntry(b) - isEntry(a) || b.score - a.score)) {
    const [operation] = shift.operations;
    const same = found.find((other) => goTogether(other, shift));
    if (same === undefined) found.push(shift);
    else if (operation && !same.operations.includes(operation)) same.operations.push(operation);
  }
  return found.slice(0, MAX_SHIFTS);
}

function commonSegments(requests: readonly Request[]): Series[] {
  const counts = tally(requests.flatMap(({ attributes }) => attributes));
  const least = Math.max(MIN_REQUESTS, requests.length * MIN_SEGMENT_SHARE);
  const common = new Set(
    [...counts].flatMap(([attribute, count]) =>
      attribute.role === 'request' && count >= least && count <= requests.length - least ? attribute : [],
    ),
  );
  return [...segmentsAmong(requests, common)].map(([segment, positions]) => ({
    requests: itemsAt(requests, positions),
    all: requests,
    segment,
  }));
}

function shiftsOf(series: Series, span: Period, edgeMs: number, tried: number): TrafficShift[] {
  const { requests, segment } = series;
  const length = span.endMs - span.startMs;
  // The calls that one trace makes are one arrival.
  const arrivals = requests.filter(({ trace }, i) => trace !== requests[i - 1]?.trace);
  const isReduced = hasExamples(requests);
  const unit = unitOf(requests, series.all);
  const scale = arrivals.length / requests.length / unit;
  const cells = coarsen(
    isReduced
      ? binsOf(requests, span, 4 * CELLS).flatMap((bin) =>
          bin.count > 0 ? { ...bin, count: bin.count * scale } : [],
        )
      : arrivals.map(({ timeMs, weight = 1 }) => ({
          from: timeMs - span.startMs,
          to: timeMs - span.startMs,
          count: weight / unit,
        })),
    length / CELLS,
  );
  const total = sumBy(cells, ({ count }) => count);
  // Values such as sessions come and go, and one that another replaces shows as the other's rise.
  return (segment ? (['rise'] as const) : (['rise', 'fall'] as const)).flatMap((direction) =>
    findShifts({ cells, length, moment: MOMENT_MS }, direction, tried).flatMap((shift): TrafficShift | [] => {
      const { from, to, count, expected, score } = shift;
      // More traffic at first and less afterward is a fall.
      if (direction === 'rise' ? from <= edgeMs : from >= length - edgeMs) return [];
      const period = { startMs: span.startMs + from, endMs: span.startMs + to };
      // Where the sample is sparser than elsewhere, the same count is less evidence.
      const inside = requests.filter(({ timeMs }) => timeMs >= period.startMs && timeMs <= period.endMs);
      const sparseness = isReduced ? 1 : Math.max(1, unitOf(inside) / unit);
      // Coarse cells look more regular than the requests are, so the plain counts must pass too.
      const evidence = likelihoodRatio(count, total - count, (to - from) / length) / sparseness;
      if (evidence < limitFor(tried, CELLS ** 2)) return [];
      if (segment && !outgrows(series, period)) return [];
      const operations = requests.slice(0, 1).map(({ operation }) => operation);
      return {
        requests,
        segment,
        direction,
        operations,
        ...period,
        isOngoing: length - to <= edgeMs,
        count: Math.round(count * unit),
        expected: expected * unit,
        score,
      };
    }),
  );
}

/** Whether a segment rose against the rest of its operation, and not merely with it. */
function outgrows({ requests, all }: Series, { startMs, endMs }: Period): boolean {
  const unit = hasExamples(all) ? 1 : unitOf(all);
  const count = (some: readonly Request[], isInside: boolean): number =>
    sumBy(some, ({ timeMs, weight = 1 }) =>
      (timeMs >= startMs && timeMs <= endMs) === isInside ? weight / unit : 0,
    );
  const [inside, among] = [count(requests, true), count(all, true)];
  const [outside, rest] = [count(requests, false), count(all, false)];
  return (
    inside * rest > outside * among &&
    logLikelihoodRatio(inside, among, outside, rest) >= limitFor(CELLS ** 2)
  );
}

function goTogether(a: TrafficShift, b: TrafficShift): boolean {
  const sharedMs = Math.min(a.endMs, b.endMs) - Math.max(a.startMs, b.startMs);
  return (
    a.direction === b.direction && 3 * sharedMs >= 2 * Math.max(a.endMs - a.startMs, b.endMs - b.startMs)
  );
}
