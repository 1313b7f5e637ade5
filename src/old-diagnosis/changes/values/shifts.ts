/** The test for a change, applied to the values of a field: unusual values as a share of all values. */
import { tally } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { findShareRises, HICCUP_MS, MIN_FACTOR } from '../../../common/statistics/change-test.ts';
import { median, quantileOfSorted, sortedCopy } from '../../../common/statistics/quantile.ts';
import { evenly } from '../../records/table/choose-rows.ts';

/** Numbers, or hashes of words, in time order. */
interface Points {
  readonly values: readonly number[];
  timeAt(i: number): number | undefined;
}

/** The values from `from` up to `to` differ from those before them. */
interface Run {
  readonly from: number;
  readonly to: number;
  /** The positions of the unusual values among them. Usual ones may lie in between. */
  readonly unusual: readonly number[];
  /** The log-likelihood ratio. 0 for a constant that departs too briefly for the test. */
  readonly score: number;
}

export interface ValueShift extends Run {
  readonly before: number;
  /** The median or the most frequent of the unusual values. */
  readonly during: number;
}

/** This many values show what is usual. */
export const MIN_USUAL = 6;
/** The smallest difference that counts. Less is jitter, whatever its factor. */
const MIN_DIFFERENCE = { duration: 30, number: 3 };
/** The limits that are tried, as multiples of the nearest. A far one separates a slow tail from the usual spread. */
const LIMITS = [1, 3, 10, 100];
/** The fewest unusual values in a run. Fewer come together by chance. */
const MIN_RUN = 3;
/** The most shifts that a state has. A field with more is a variable. */
const MAX_STATE_SHIFTS = 4;

/** This many evenly spaced values show a level as well as all do. */
export const LEVEL_VALUES = 1_000;

/**
 * Where amounts are far above their usual range or, except for durations, far below it. The strongest shift is first.
 * @param tried the number of fields that are tested
 */
export function numberShifts(points: Points, kind: 'duration' | 'number', tried: number): ValueShift[] {
  const { values } = points;
  const sizes = values.some((value) => value < 0) ? values.map(Math.abs) : values;
  if (sizes.length <= MIN_USUAL || isCounter(sizes)) return [];
  // A fault may fill most of a log, and a warm-up its beginning.
  const levels = [median(sizes.slice(0, 2 * MIN_USUAL)), median(evenly(sizes, LEVEL_VALUES))];
  const [low, high, margin] = [Math.min(...levels), Math.max(...levels), MIN_DIFFERENCE[kind]];
  const ceiling = Math.max(low * MIN_FACTOR, low + margin);
  const floor = Math.min(high / MIN_FACTOR, high - margin);
  const ranges = LIMITS.map((times) => [ceiling * times, Infinity]);
  if (kind === 'number') ranges.push([0, floor]);
  const found = ranges.map(([least = 0, most = 0]) =>
    intervalsOf(points, positionsWithin(sizes, least, most), tried * ranges.length),
  );
  if (kind === 'number') found.push(onlyDeparture(values, 1));
  const shifts = found.flatMap((intervals) => {
    const outside = valuesOutside(values, intervals);
    return intervals.flatMap((interval) => {
      const count =
        interval.from - sumBy(intervals, ({ from, to }) => (from < interval.from ? to - from : 0));
      const earlier = evenly(outside, LEVEL_VALUES, 0, count);
      const during = median(evenly(interval.unusual, LEVEL_VALUES).map((i) => values[i] ?? 0));
      const latest = (): number[] =>
        outside.slice(Math.max(0, count - LEVEL_VALUES), Math.max(0, count)).map(Math.abs);
      const isShift =
        isFarFrom(earlier.map(Math.abs), Math.abs(during), margin) &&
        !hasWandered(latest(), Math.abs(during), sizes, interval.from);
      return isShift ? { ...interval, before: median(earlier), during } : [];
    });
  });
  const strongest: ValueShift[] = [];
  for (const shift of shifts.sort((a, b) => b.score - a.score))
    if (!strongest.some(({ from, to }) => from < shift.to && shift.from < to)) strongest.push(shift);
  const isRecovery = ({ from, before, during }: ValueShift): boolean =>
    strongest.some(
      (other) =>
        other.to <= from && Math.abs(during - other.before) * MIN_FACTOR < Math.abs(before - other.before),
    );
  return strongest.filter((shift) => !isRecovery(shift));
}

/** The values before the last of some runs that are in none of them. */
function valuesOutside(values: readonly number[], runs: readonly Run[]): number[] {
  const outside: number[] = [];
  let at = 0;
  for (const { from, to } of runs.toSorted((a, b) => a.from - b.from)) {
    for (; at < from; at++) outside.push(values[at] ?? 0);
    at = Math.max(at, to);
  }
  return outside;
}

function positionsWithin(values: readonly number[], least: number, most: number): number[] {
  const positions: number[] = [];
  for (let i = 0; i < values.length; i++)
    if ((values[i] ?? 0) >= least && (values[i] ?? 0) <= most) positions.push(i);
  return positions;
}

/** Where a field that nearly always had one value has another. */
export function stateShifts(points: Points, tried: number): ValueShift[] {
  const { values } = points;
  const before = majority(values.slice(0, MIN_USUAL), 0.8);
  if (before === undefined) return [];
  const others: number[] = [];
  for (let i = 0; i < values.length; i++) if (values[i] !== before) others.push(i);
  const tested = intervalsOf(points, others, tried);
  if (tested.length > MAX_STATE_SHIFTS) return [];
  return (tested.length > 0 ? tested : onlyDeparture(values, MIN_RUN)).flatMap((interval) => {
    const during = majority(
      interval.unusual.map((i) => values[i] ?? 0),
      0.5,
    );
    const isEstablished = interval.from >= Math.max(MIN_USUAL, Math.min(values.length, LEVEL_VALUES) / 10);
    return during !== undefined && isEstablished ? { ...interval, before, during } : [];
  });
}

/** The value that more than this share of some have. */
function majority(values: readonly number[], share: number): number | undefined {
  return [...tally(values)].find(([, count]) => count > values.length * share)?.[0];
}

function intervalsOf({ values, timeAt }: Points, events: readonly number[], tried: number): Run[] {
  if (events.length < MIN_RUN) return [];
  return findShareRises(events, values.length, tried).flatMap(({ events: unusual, score }) => {
    const [from = 0, last = 0] = [unusual[0], unusual.at(-1)];
    const lastedMs = (timeAt(last) ?? Infinity) - (timeAt(from) ?? 0);
    return lastedMs < HICCUP_MS || unusual.length < MIN_RUN ? [] : { from, to: last + 1, unusual, score };
  });
}

/** The one run in which a constant has other values. A constant has no spread, so this needs no test. */
function onlyDeparture(values: readonly number[], minLength: number): Run[] {
  const differs = (value: number): boolean => value !== values[0];
  const [from, to] = [values.findIndex(differs), values.findLastIndex(differs) + 1];
  if (from < 0 || to - from < minLength || !values.slice(from, to).every(differs)) return [];
  return [{ from, to, unusual: Array.from({ length: to - from }, (_, i) => from + i), score: 0 }];
}

function isFarFrom(usual: readonly number[], value: number, margin: number): boolean {
  const sorted = sortedCopy(usual);
  const middle = quantileOfSorted(sorted, 0.5);
  const isAbove = value >= Math.max(middle * MIN_FACTOR, quantileOfSorted(sorted, 0.9) * 2);
  const isBelow = value * MIN_FACTOR < quantileOfSorted(sorted, 0.1);
  return usual.length >= MIN_USUAL && Math.abs(value - middle) >= margin && (isAbove || isBelow);
}

/** A random walk of n steps stays within this many mean steps times the square root of n. */
const WALK_REACH = 4;
/** A step of more than this many mean steps is a leap, which a random walk does not make. */
const LEAP_STEPS = 6;
/** This many values show whether a series is a walk. */
const WALK_VALUES = 30;
/**
 * Values are independent if their mean step is this many times their mean distance from the median. The ratio is about
 * 1.4 for independent values, and less for a walk.
 */
const INDEPENDENT_STEP = 1.15;

/** Whether there are enough values to tell that each is independent of the one before it. */
export function areIndependent(values: readonly number[]): boolean {
  const middle = median(values);
  return (
    values.length >= WALK_VALUES &&
    sumBy(stepsOf(values), Math.abs) >= INDEPENDENT_STEP * sumBy(values, (one) => Math.abs(one - middle))
  );
}

/** Whether a series may have come from its usual values to the value near index `at` by a random walk. */
function hasWandered(usual: readonly number[], value: number, all: readonly number[], at: number): boolean {
  if (areIndependent(usual)) return false;
  const distance = Math.abs(value - median(usual));
  const usualStep = sumBy(stepsOf(usual), Math.abs) / usual.length;
  const stepsIn = (from: number, to: number): number[] => stepsOf(all.slice(from, to + 1)).map(Math.abs);
  // A walk may speed up, and a thinned table lengthens later steps.
  const start = Math.max(0, at - WALK_VALUES);
  const step = Math.max(usualStep, median(stepsIn(start, start + WALK_VALUES)));
  const hasLeap = Math.max(...stepsIn(at - 1, at + MIN_USUAL)) > Math.max(distance / 2, LEAP_STEPS * step);
  return !hasLeap && distance <= WALK_REACH * step * Math.sqrt(all.length);
}

export function stepsOf(values: readonly number[]): number[] {
  return values.slice(1).map((value, i) => value - (values[i] ?? value));
}

/** The least trend of a counter: the share of its moves in its direction, less the share against it. */
const MIN_TREND = 0.7;

/** Whether values move in one direction from the start, apart from resets, like a total, an age or a countdown. */
function isCounter(values: readonly number[]): boolean {
  let [moves, balance, firstMove, rise, fall] = [0, 0, Infinity, -Infinity, -Infinity];
  let [least, most] = [values[0] ?? 0, values[0] ?? 0];
  for (let i = 1; i < values.length; i++) {
    const value = values[i] ?? 0;
    const step = value - (values[i - 1] ?? 0);
    if (step === 0) continue;
    moves++;
    balance += Math.sign(step);
    firstMove = Math.min(firstMove, i - 1);
    rise = Math.max(rise, step);
    fall = Math.max(fall, -step);
    least = Math.min(least, value);
    most = Math.max(most, value);
  }
  const isEarly = firstMove < Math.max(MIN_USUAL, (values.length - 1) / 10);
  const isGradual = (balance > 0 ? rise : fall) < (most - least) / 2;
  return isEarly && isGradual && moves >= MIN_USUAL && Math.abs(balance / moves) >= MIN_TREND;
}
