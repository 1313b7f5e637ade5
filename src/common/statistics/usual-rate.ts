/** What is normal for one kind of record over time: its usual rate, and where it departs from it. */

import { sumBy } from '../counting.ts';
import type { Period } from '../interval.ts';
import {
  type Cell,
  coarsen,
  type EventSeries,
  findShifts,
  hasPeriod,
  inClumps,
  isCycle,
  joinNear,
  limitFor,
  MAX_SHIFTS,
  type Shift,
} from './change-test.ts';
import { median, quantile } from './quantile.ts';

/** Some records, and the times of the first and the last. */
export interface Bucket extends Period {
  readonly count: number;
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
export const MOMENT_MS = 1_000;
/** To occur all the time, events must be this many and spread over this share of the time. */
const STEADY = { events: 3, share: 1 / 3 };
/** The quantile of the pauses that is long but usual. */
const LONG_PAUSE = 0.9;
/** A part of a log of this length is enough to show a habit. */
const LONG_LOG_MS = 30 * 60_000;
const SHORT_LOG_MS = 5 * 60_000;
const MANY_CELLS = 100;
const LATE = { events: 8, pauses: 4 };
/** A spell lasts this long, ends at a pause of this many usual ones, and the spells hold this share of the records. */
const SPELL = { ms: 15_000, records: 5, pauses: 10, share: 0.8 };

/**
 * Tells steady noise from what is new.
 * @param buckets in any order. Those outside `watch` are ignored.
 * @param tried the number of series that are judged in the same way
 */
export function behaviorOf(buckets: readonly Bucket[], watch: Period, tried: number): Behavior {
  const series = seriesOf(buckets, watch);
  const { cells } = series;
  if (beginsLate(cells, series.length, tried)) return { kind: 'new', surges: [] };
  // What was logged for long does not become new by stopping.
  const lastTo = cells.at(-1)?.to ?? 0;
  const length =
    lastTo - (cells[0]?.from ?? 0) >=
      series.length * (series.length > LONG_LOG_MS ? STEADY.share : 1 - STEADY.share) &&
    (cells[0]?.from ?? 0) < lastTo * STEADY.share
      ? lastTo
      : series.length;
  const rises = findShifts({ ...series, length }, 'rise', tried);
  if (rises.length === 0 && comesInSpells(cellsOf(buckets, watch), series.length))
    return { kind: 'new', surges: [] };
  const rest = cells.filter((_, i) => !rises.some(({ first, end }) => i >= first && i < end));
  const restLength = length - sumBy(rises, ({ from, to }) => to - from);

  const reach = (rest.at(-1)?.to ?? 0) - (rest[0]?.from ?? 0);
  // A short log is too little to call anything usual that its first part lacks.
  const isLate = length < SHORT_LOG_MS && (cells[0]?.from ?? 0) > length / 4;
  if (!isLate && rest.length >= STEADY.events && reach >= restLength * STEADY.share)
    return { kind: 'steady', surges: rises.map((rise) => departureOf(rise, watch)) };
  return { kind: rises.length > 0 ? 'new' : 'rare', surges: [] };
}

/** The periods in which a series that was logged steadily stops or nearly stops. The last may reach the end of `watch`. */
export function findLulls(buckets: readonly Bucket[], watch: Period, tried: number): Departure[] {
  return findShifts(seriesOf(buckets, watch), 'fall', tried)
    .filter(({ first }) => first > STEADY.events)
    .map((fall) => departureOf(fall, watch));
}

/** The test of one interval: whether the wait for the first event is too long for the events and the pauses after it. */
function beginsLate(cells: readonly Cell[], length: number, tried: number): boolean {
  const wait = cells[0]?.from ?? 0;
  const pauses = cells.slice(1).map(({ from }, i) => from - (cells[i]?.to ?? from));
  // Many events are joined into cells, which cannot date a start more finely than they are wide.
  const width = cells.length > MANY_CELLS ? median(cells.map(({ from, to }) => to - from)) : 0;
  if (wait <= 2 * (quantile(pauses, LONG_PAUSE) + width)) return false;
  if (hasPeriod(cells) && cells.length > STEADY.events + 1) return true;
  // Of random pauses, the first is hardly ever several times as long as all the others.
  if (cells.length >= LATE.events && wait > LATE.pauses * Math.max(MOMENT_MS, ...pauses)) return true;
  // Events that are much closer than the mean pause are one clump.
  const events = 1 + pauses.filter((pause) => pause * cells.length * STEADY.events >= length - wait).length;
  return events >= STEADY.events && -events * Math.log(1 - wait / length) >= limitFor(tried);
}

/** Several incidents hide each other from the test. They show as a few dense spells without a period, and calm between. */
function comesInSpells(cells: readonly Cell[], length: number): boolean {
  const pauses = cells.slice(1).map(({ from }, i) => from - (cells[i]?.to ?? from));
  const spells = joinNear(cells, SPELL.pauses * Math.max(MOMENT_MS, quantile(pauses, 0.5))).filter(
    ({ from, to, count }) => to - from >= SPELL.ms && count >= SPELL.records,
  );
  const countOf = (some: readonly Cell[]): number => sumBy(some, ({ count }) => count);
  return (
    cells.length >= 2 * SPELL.records &&
    spells.length <= MAX_SHIFTS &&
    countOf(spells) >= countOf(cells) * SPELL.share &&
    sumBy(spells, ({ from, to }) => to - from) <= length * STEADY.share &&
    !isCycle(spells, length)
  );
}

function seriesOf(buckets: readonly Bucket[], watch: Period): EventSeries {
  return inClumps({ cells: cellsOf(buckets, watch), length: watch.endMs - watch.startMs, moment: MOMENT_MS });
}

function cellsOf(buckets: readonly Bucket[], watch: Period): Cell[] {
  const cells: Cell[] = [];
  for (const { startMs, endMs, count } of buckets) {
    const from = Math.max(startMs, watch.startMs) - watch.startMs;
    const to = Math.min(endMs, watch.endMs) - watch.startMs;
    const share = endMs > startMs ? (to - from) / (endMs - startMs) : 1;
    if (to >= from && count > 0) cells.push({ from, to, count: Math.max(1, Math.round(count * share)) });
  }
  return coarsen(cells, MOMENT_MS);
}

function departureOf({ from, to, count, expected }: Shift, { startMs }: Period): Departure {
  return { startMs: startMs + from, endMs: startMs + to, count, expected };
}
