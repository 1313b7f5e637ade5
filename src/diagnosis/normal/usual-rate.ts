/** What is normal for one kind of record over time: its usual rate, and where it departs from it. */
import { sumBy } from '../../common/counting.ts';
import { quantile } from '../../common/statistics/quantile.ts';
import {
  type Cell,
  coarsen,
  type EventSeries,
  findShifts,
  inClumps,
  limitFor,
  type Shift,
} from './change-test.ts';

/** Some records, and the times of the first and the last. */
export interface Bucket {
  readonly startMs: number;
  readonly endMs: number;
  readonly count: number;
}

/** The time in which records could have been logged: after start-up, up to the end of the log. */
export interface Watch {
  readonly startMs: number;
  readonly endMs: number;
}

/** A period that passed the test, with the count that the usual rate predicts for it. */
export interface Departure extends Bucket {
  readonly expected: number;
}

export interface Behavior {
  /**
   * `steady`: it occurs all the time, apart from its surges. `new`: it occurs only in some periods, which is no chance.
   * `rare`: too few to tell.
   */
  readonly kind: 'steady' | 'new' | 'rare';
  /** The surges of a steady series. */
  readonly surges: readonly Departure[];
}

/** Records this close together are one event. */
const MOMENT_MS = 1_000;
/** To occur all the time, events must be this many and spread over this share of the time. */
const STEADY = { events: 3, share: 1 / 3 };
/** The quantile of the pauses that is long but usual. */
const LONG_PAUSE = 0.9;

/**
 * Tells steady noise from what is new.
 * @param buckets in any order. Those outside `watch` are ignored.
 * @param tried the number of series that are judged in the same way
 */
export function behaviorOf(buckets: readonly Bucket[], watch: Watch, tried: number): Behavior {
  const series = seriesOf(buckets, watch);
  const { cells } = series;
  if (beginsLate(cells, series.length, tried)) return { kind: 'new', surges: [] };
  // What was logged for most of the time does not become new by stopping.
  const lastTo = cells.at(-1)?.to ?? 0;
  const length =
    lastTo - (cells[0]?.from ?? 0) >= series.length * (1 - STEADY.share) ? lastTo : series.length;
  const rises = findShifts({ ...series, length }, 'rise', tried);
  const rest = cells.filter((_, i) => !rises.some(({ first, end }) => i >= first && i < end));
  const restLength = length - sumBy(rises, ({ from, to }) => to - from);

  const reach = (rest.at(-1)?.to ?? 0) - (rest[0]?.from ?? 0);
  if (rest.length >= STEADY.events && reach >= restLength * STEADY.share)
    return { kind: 'steady', surges: rises.map((rise) => departureOf(rise, watch)) };
  return { kind: rises.length > 0 ? 'new' : 'rare', surges: [] };
}

/** The periods in which a series that was logged steadily stops or nearly stops. The last may reach the end of `watch`. */
export function findLulls(buckets: readonly Bucket[], watch: Watch, tried: number): Departure[] {
  return findShifts(seriesOf(buckets, watch), 'fall', tried)
    .filter(({ first }) => first > STEADY.events)
    .map((fall) => departureOf(fall, watch));
}

/** The test of one interval: whether the wait for the first event is too long for the events and the pauses after it. */
function beginsLate(cells: readonly Cell[], length: number, tried: number): boolean {
  const wait = cells[0]?.from ?? 0;
  const pauses = cells.slice(1).map(({ from }, i) => from - (cells[i]?.to ?? from));
  if (wait <= 2 * quantile(pauses, LONG_PAUSE)) return false;
  // Events that are much closer than the mean pause are one clump.
  const events = 1 + pauses.filter((pause) => pause * cells.length * STEADY.events >= length - wait).length;
  return events >= STEADY.events && -events * Math.log(1 - wait / length) >= limitFor(tried);
}

function seriesOf(buckets: readonly Bucket[], watch: Watch): EventSeries {
  const cells = buckets.flatMap(({ startMs, endMs, count }) => {
    const [from, to] = [Math.max(startMs, watch.startMs), Math.min(endMs, watch.endMs)];
    const share = endMs > startMs ? (to - from) / (endMs - startMs) : 1;
    if (to < from || count === 0) return [];
    return {
      from: from - watch.startMs,
      to: to - watch.startMs,
      count: Math.max(1, Math.round(count * share)),
    };
  });
  return inClumps({
    cells: coarsen(cells, MOMENT_MS),
    length: watch.endMs - watch.startMs,
    moment: MOMENT_MS,
  });
}

function departureOf({ from, to, count, expected }: Shift, { startMs }: Watch): Departure {
  return { startMs: startMs + from, endMs: startMs + to, count, expected };
}
