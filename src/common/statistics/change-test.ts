/**
 * The shared test for a change in the rate of events. It finds the interval in which events are most or least
 * frequent compared with the rest (a scan statistic; Kulldorff 1997), accepts it above a limit that grows with the
 * number of tests, removes it, and looks again.
 * - A *shift* is an accepted interval: a rise or a fall.
 * - A *burst* or *clump* is a group of events that come together, and so are not independent evidence.
 * - A *swell* is a slow, moderate change, such as daily traffic. It is not reported.
 * - A *habit* is a set of shifts that are many or periodic, and so are normal for the series.
 */

import { sumBy } from '../counting.ts';
import { median, quantile } from './quantile.ts';

/** Some events between two positions on an axis. */
export interface Cell {
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

/** Events on an axis from 0 to `length`. The axis counts their opportunities: time, or requests in their order. */
export interface EventSeries {
  /** In order, each with at least one event. The test takes time quadratic in the number of cells; see `coarsen`. */
  readonly cells: readonly Cell[];
  readonly length: number;
  /**
   * On a time axis, the distance within which records are one burst. Without it the series is a share: each unit of
   * the axis is one trial, which is an event or not, so a single event at trial `i` is a cell from `i` to `i + 1`.
   */
  readonly moment?: number;
  /** Each cell is one burst, however long it lasts. */
  readonly isClumped?: boolean;
}

/** An interval that passed the test. It holds the cells from `first` up to, not including, `end`. */
export interface RateShift extends Cell {
  readonly first: number;
  readonly end: number;
  /** The count that the rate outside all shifts predicts. */
  readonly expected: number;
  /** The log-likelihood ratio, corrected for clumps. */
  readonly score: number;
}

/**
 * The accepted chance of reporting any shift in a family of series that have no change. A family is the series that
 * are tested together.
 */
const FALSE_ALARM_RATE = 0.01;
/** With enough records any difference is significant, so a rate must also differ by this factor. */
export const MIN_FACTOR = 3;
/** The search stops at this many shifts, and they then count as a habit. */
const MAX_SHIFTS = 8;
const MAX_BINS = 60;
/**
 * A swell fills at least `share` of the axis, and its rate is within `factor` of the usual rate. It also has no
 * sharp ends: the rates just inside and just outside an end, each measured over `edge` of the swell's width, differ
 * on average by at most `step` of the difference between the swell's rate and the usual rate.
 */
const SWELL = { share: 0.05, factor: 10, edge: 1 / 10, step: 2 / 3 };
/**
 * Gaps are periodic if there are at least `repeats` of them, and `share` of them are within `tolerance` of their
 * median.
 */
const PERIOD = { repeats: 3, tolerance: 0.2, share: 0.8 };
/**
 * The variance of events on a timer, relative to random events. It is low, so that a few missed ticks count as a
 * change.
 */
const TIMER_DISPERSION = 0.3;

/**
 * The log-likelihood ratio that a score must exceed if it is the best of `intervals` intervals in each of `series`
 * series (a Bonferroni correction).
 */
export function limitFor(series: number, intervals = 1): number {
  return Math.log((Math.max(1, series) * Math.max(1, intervals)) / FALSE_ALARM_RATE);
}

/**
 * The log-likelihood ratio for `inside` events in an interval and `outside` events elsewhere, if the share
 * `exposure` of all events is expected inside.
 */
export function likelihoodRatio(inside: number, outside: number, exposure: number): number {
  const all = inside + outside;
  return term(inside, all * exposure) + term(outside, all * (1 - exposure));
}

function term(count: number, expected: number): number {
  return count > 0 && expected > 0 ? count * Math.log(count / expected) : 0;
}

/**
 * The intervals in which a series rises or falls, in order. Shifts that repeat with a period are normal.
 * @param tried the number of series that are tested in the same way
 */
export function findShifts(series: EventSeries, direction: 'rise' | 'fall', tried: number): RateShift[] {
  const { cells, length } = series;
  if (cells.length === 0 || !(length > 0)) return [];
  const limit = limitFor(tried, cells.length);
  const isTimer = direction === 'fall' && isOnTimer(series);
  const burst = burstSize(series);
  const least = burst * (isTimer ? TIMER_DISPERSION : 1);
  const found: RateShift[] = [];
  while (found.length < MAX_SHIFTS) {
    const best = bestInterval(series, direction, found, burst);
    if (best === undefined || best.score / least < limit) break;
    found.push(best);
  }
  if (found.length === 0) return [];
  found.sort((a, b) => a.from - b.from);
  const floor = rateOf(without(series, found));
  const sudden = found.filter((shift) => series.moment === undefined || !isSwell(series, shift, floor));
  const rest = without(series, sudden);
  const spread = Math.max(least, dispersion(rest));
  const rate = rateOf(rest);
  const largest = Math.max(0, ...rest.cells.map(({ from, to, count }) => count - rate * (to - from)));
  const habitual = isHabit(found, length) ? MIN_FACTOR * median(found.map(({ score }) => score / spread)) : 0;
  return sudden
    .map((shift) => ({ ...shift, expected: rate * (shift.to - shift.from), score: shift.score / spread }))
    .filter((shift) => {
      const { count, expected, score } = shift;
      if (score < Math.max(limit, habitual)) return false;
      if (series.moment === undefined) return true;
      // The sizes of bursts have a long tail, which their variance does not show. So a rise must also far exceed
      // the largest excess of any other cell.
      if (direction === 'rise') return count - expected > MIN_FACTOR * largest;
      // A surge raises the mean rate, but the return from a surge is no fall. So the count must also be below half
      // of what the median rate before the shift predicts, and the score, scaled to that rate, must reach half the
      // limit.
      const usualShare = medianRateBefore(cells, shift) / rate;
      return count * 2 < expected * usualShare && score * usualShare * 2 >= limit;
    });
}

/** More events than this are joined into about this many cells, since the test is quadratic in the cells. */
const SHARE_CELLS = 120;
/** One brief stall delays all concurrent operations, so slow operations within this time count as one event. */
export const HICCUP_MS = 3_000;

/**
 * The stretches of trials in which the share of events rises, each with its events.
 * @param events the trials that are events, by their position among all trials, in order
 */
export function findShareRises(
  events: readonly number[],
  trials: number,
  tried: number,
): { events: number[]; score: number }[] {
  const cells = coarsen(
    events.map((i) => ({ from: i, to: i + 1, count: 1 })),
    events.length > SHARE_CELLS ? trials / SHARE_CELLS : 1,
  );
  return findShifts({ cells, length: trials }, 'rise', tried).flatMap(({ from, to, score }) =>
    splitAtLulls(events.filter((i) => i >= from && i < to)).map((run) => ({ events: run, score })),
  );
}

/**
 * Splits events at unusually long gaps, since the best interval may span several incidents. Within an incident, a
 * gap of k times the median gap has a chance of 2^-k.
 */
function splitAtLulls(events: readonly number[]): number[][] {
  const gaps = events.slice(1).map((at, i) => at - (events[i] ?? at));
  const maxGap = (median(gaps) * limitFor(1, events.length)) / Math.LN2;
  const starts = events.flatMap((at, i) => (at - (events[i - 1] ?? -Infinity) > maxGap ? i : []));
  return starts.map((start, i) => events.slice(start, starts[i + 1]));
}

function rateOf({ cells, length }: EventSeries): number {
  return countOf(cells) / Math.max(length, Number.MIN_VALUE);
}

/** The number of events between two positions. Cells at the edges count in proportion. */
function countBetween(cells: readonly Cell[], low: number, high: number): number {
  return sumBy(cells, ({ from, to, count }) => {
    if (to < low || from >= high) return 0;
    return to > from ? (count * (Math.min(to, high) - Math.max(from, low))) / (to - from) : count;
  });
}

/** The counts in equal bins from 0 to `length`. There is about one bin for every two cells, up to `MAX_BINS`. */
function binned(cells: readonly Cell[], length: number): number[] {
  const size = Math.min(MAX_BINS, Math.ceil(cells.length / 2) + 2);
  const edge = (i: number): number => (i < size ? (i * length) / size : Infinity);
  return Array.from({ length: size }, (_, i) => countBetween(cells, edge(i), edge(i + 1)));
}

function medianRateBefore(cells: readonly Cell[], { first, from }: RateShift): number {
  const bins = binned(cells.slice(0, first), from);
  return (median(bins) * bins.length) / from;
}

/** Whether a shift is long and moderate and has no steps at its ends, as traffic has in the course of a day. */
function isSwell({ cells, length }: EventSeries, { from, to, count }: RateShift, rate: number): boolean {
  const expected = rate * (to - from);
  if (to - from < length * SWELL.share || Math.max(count / expected, expected / count) > SWELL.factor)
    return false;
  const reach = Math.min(to - from, length / 3) * SWELL.edge;
  const difference = (Math.abs(count - expected) * reach) / (to - from);
  const steps = [from, to]
    .filter((at) => at >= reach && at <= length - reach)
    .map((at) => countBetween(cells, at, at + reach) - countBetween(cells, at - reach, at));
  return sumBy(steps, Math.abs) <= steps.length * difference * SWELL.step;
}

/**
 * The highest-scoring interval that touches none of the `taken` shifts, compared with the series outside those
 * shifts.
 */
function bestInterval(
  { cells, length, moment }: EventSeries,
  direction: 'rise' | 'fall',
  taken: readonly RateShift[],
  burst: number,
): RateShift | undefined {
  const isRise = direction === 'rise';
  const total = countOf(cells) - countOf(taken);
  const room = length - sumBy(taken, ({ from, to }) => to - from);
  // A rise reaches from one event to another, and a fall from the event before it to the one after it.
  const starts = isRise ? cells.map(({ from }) => from) : [0, ...cells.map(({ to }) => to)];
  const ends = isRise ? [0, ...cells.map(({ to }) => to)] : [...cells.map(({ from }) => from), length];
  let best: RateShift | undefined;
  // Nothing can fall before it has begun.
  for (let first = isRise ? 0 : 1; first < starts.length; first++) {
    const from = starts[first] ?? 0;
    let lastEnd = cells.length;
    for (const shift of taken)
      if (shift.end + Number(!isRise) > first) lastEnd = Math.min(lastEnd, shift.first - Number(!isRise));
    for (let end = first, count = 0; end <= lastEnd; count += cells[end++]?.count ?? 0) {
      // A fall holds at most half of the events: the rate at which most events occur is the usual rate.
      if (!isRise && count > total / 2) break;
      const to = ends[end] ?? 0;
      const width = isRise ? to - from + (moment ?? 0) : to - from - (moment ?? 0);
      const inside = count * (room - width);
      const outside = (total - count) * width;
      if (width <= 0 || width >= room || (isRise && end === first)) continue;
      if (isRise ? inside < MIN_FACTOR * outside : outside < MIN_FACTOR * inside) continue;
      // A rise is chosen to begin at an event, so its first burst is not counted as evidence.
      const chosen = isRise ? Math.min(count, burst) : 0;
      const misses =
        moment === undefined
          ? likelihoodRatio(width - count, room - width - (total - count), width / room)
          : 0;
      const score = likelihoodRatio(count - chosen, total - count, width / room) + misses;
      if (score > (best?.score ?? 0)) best = { first, end, from, to, count, expected: 0, score };
    }
  }
  return best;
}

function countOf(cells: readonly Cell[]): number {
  return sumBy(cells, ({ count }) => count);
}

/**
 * The usual number of records in one burst. It is 1 if the cells cover more than half of the axis, since
 * `dispersion` then measures the clumps.
 */
function burstSize({ cells, length, moment, isClumped }: EventSeries): number {
  if (isClumped)
    return quantile(
      cells.map(({ count }) => count),
      3 / 4,
    );
  if (moment === undefined || 2 * sumBy(cells, ({ from, to }) => to - from + moment) > length) return 1;
  return Math.max(1, median(cells.map(({ from, to, count }) => count / Math.max(1, (to - from) / moment))));
}

/** A series with some intervals cut out of its axis. */
function without({ cells, length }: EventSeries, shifts: readonly RateShift[]): EventSeries {
  const cutBefore = (i: number): number => sumBy(shifts, ({ end, from, to }) => (end <= i ? to - from : 0));
  return {
    length: length - cutBefore(cells.length),
    cells: cells.flatMap(({ from, to, count }, i) =>
      shifts.some(({ first, end }) => i >= first && i < end)
        ? []
        : { from: from - cutBefore(i), to: to - cutBefore(i), count },
    ),
  };
}

/** The variance of the counts in equal bins over their mean: 1 for random events, and the size of a clump otherwise. */
function dispersion({ cells, length }: EventSeries): number {
  if (cells.length === 0 || !(length > 0)) return 0;
  const bins = binned(cells, length);
  const mean = countOf(cells) / bins.length;
  return sumBy(bins, (count) => (count - mean) ** 2) / (bins.length - 1) / mean;
}

function isNearlyConstant(values: readonly number[], repeats = PERIOD.repeats): boolean {
  const usual = median(values);
  const near = values.filter((value) => Math.abs(value - usual) <= usual * PERIOD.tolerance);
  return values.length >= repeats && near.length >= values.length * PERIOD.share;
}

function stepsOf(cells: readonly Pick<Cell, 'from'>[]): number[] {
  return cells.slice(1).map(({ from }, i) => from - (cells[i]?.from ?? from));
}

/** Whether cells begin with a constant period. */
function hasPeriod(cells: readonly Cell[]): boolean {
  return isNearlyConstant(stepsOf(cells));
}

function isOnTimer({ cells, moment }: EventSeries): boolean {
  return moment !== undefined && hasPeriod(cells) && isNearlyConstant(cells.map(({ count }) => count));
}

/**
 * Whether some intervals are normal for a series: there are at least `MAX_SHIFTS`, or they begin with a constant
 * period and no repeat is missing at either end of the axis.
 */
export function isHabit(
  intervals: readonly Pick<Cell, 'from'>[],
  length: number,
  repeats: number = PERIOD.repeats,
): boolean {
  if (intervals.length >= MAX_SHIFTS) return true;
  const steps = stepsOf(intervals);
  const edge = Math.max(intervals[0]?.from ?? 0, length - (intervals.at(-1)?.from ?? 0));
  return isNearlyConstant(steps, repeats) && edge <= median(steps) * (1 + PERIOD.tolerance);
}

function join(first: Cell, second: Cell): Cell {
  return { from: first.from, to: Math.max(first.to, second.to), count: first.count + second.count };
}

const MAX_CELLS = 240;

/**
 * Sorts cells and joins those that begin less than `step` apart. The step doubles until at most `MAX_CELLS` remain,
 * which bounds the time of the quadratic test.
 */
export function coarsen(cells: readonly Cell[], step: number): Cell[] {
  let joined = cells.toSorted((a, b) => a.from - b.from);
  let width = step;
  do {
    const wider: Cell[] = [];
    for (const cell of joined) {
      const last = wider.at(-1);
      if (last !== undefined && cell.from - last.from < width) wider[wider.length - 1] = join(last, cell);
      else wider.push(cell);
    }
    joined = wider;
    width *= 2;
  } while (joined.length > MAX_CELLS);
  return joined;
}
