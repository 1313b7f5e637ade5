/** The test for a change, applied to the values of a field: unusual values as a share of all values. */
import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { findShareRises, HICCUP_MS, MIN_FACTOR } from '../../../common/statistics/change-test.ts';
import { median, quantile } from '../../../common/statistics/quantile.ts';

export interface Point<Value> {
  readonly value: Value;
  readonly timeMs: number | undefined;
}

/** The points from `from` up to `to` differ from those before them. */
interface Run<Value> {
  readonly from: number;
  readonly to: number;
  /** The unusual points among them. Usual ones may lie in between. */
  readonly unusual: readonly Point<Value>[];
  /** The log-likelihood ratio. 0 for a constant that departs too briefly for the test. */
  readonly score: number;
}

export interface ValueShift<Value> extends Run<Value> {
  readonly before: Value;
  /** The median or the most frequent of the unusual values. */
  readonly during: Value;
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

/**
 * Where amounts are far above their usual range or, except for durations, far below it. The strongest shift is first.
 * @param tried the number of fields that are tested
 */
export function numberShifts(
  points: readonly Point<number>[],
  kind: 'duration' | 'number',
  tried: number,
): ValueShift<number>[] {
  const sizes = points.map(({ value }) => Math.abs(value));
  if (sizes.length <= MIN_USUAL || isCounter(sizes)) return [];
  // A fault may fill most of a log, and a warm-up its beginning.
  const levels = [median(sizes.slice(0, 2 * MIN_USUAL)), median(sizes)];
  const [low, high, margin] = [Math.min(...levels), Math.max(...levels), MIN_DIFFERENCE[kind]];
  const ceiling = Math.max(low * MIN_FACTOR, low + margin);
  const floor = Math.min(high / MIN_FACTOR, high - margin);
  const tests = LIMITS.map((times) => (value: number) => Math.abs(value) >= ceiling * times);
  if (kind === 'number') tests.push((value) => Math.abs(value) <= floor);
  const found = tests.map((test) => intervalsOf(points, test, tried * tests.length));
  if (kind === 'number') found.push(onlyDeparture(points, 1));
  const shifts = found.flatMap((intervals) =>
    intervals.flatMap((interval) => {
      const earlier = points
        .filter((_, i) => i < interval.from && !intervals.some(({ from, to }) => i >= from && i < to))
        .map(({ value }) => value);
      const during = median(interval.unusual.map(({ value }) => value));
      const [usual, size] = [earlier.map(Math.abs), Math.abs(during)];
      const isShift = isFarFrom(usual, size, margin) && !hasWandered(usual, size, sizes, interval.from);
      return isShift ? { ...interval, before: median(earlier), during } : [];
    }),
  );
  const strongest: ValueShift<number>[] = [];
  for (const shift of shifts.sort((a, b) => b.score - a.score))
    if (!strongest.some(({ from, to }) => from < shift.to && shift.from < to)) strongest.push(shift);
  const isRecovery = ({ from, before, during }: ValueShift<number>): boolean =>
    strongest.some(
      (other) =>
        other.to <= from && Math.abs(during - other.before) * MIN_FACTOR < Math.abs(before - other.before),
    );
  return strongest.filter((shift) => !isRecovery(shift));
}

/** Where a field that nearly always had one value has another. */
export function stateShifts<State>(points: readonly Point<State>[], tried: number): ValueShift<State>[] {
  const before = majority(points.slice(0, MIN_USUAL), 0.8);
  if (before === undefined) return [];
  const tested = intervalsOf(points, (value) => value !== before, tried);
  if (tested.length > MAX_STATE_SHIFTS) return [];
  return (tested.length > 0 ? tested : onlyDeparture(points, MIN_RUN)).flatMap((interval) => {
    const during = majority(interval.unusual, 0.5);
    const isEstablished = interval.from >= Math.max(MIN_USUAL, points.length / 10);
    return during !== undefined && isEstablished ? { ...interval, before, during } : [];
  });
}

/** The value that more than this share of the points have. */
function majority<Value>(points: readonly Point<Value>[], share: number): Value | undefined {
  return [...groupBy(points, ({ value }) => value)].find(
    ([, all]) => all.length > points.length * share,
  )?.[0];
}

function intervalsOf<Value>(
  points: readonly Point<Value>[],
  isUnusual: (value: Value) => boolean,
  tried: number,
): Run<Value>[] {
  const events = [...points.keys()].filter((i) => points[i] !== undefined && isUnusual(points[i].value));
  return findShareRises(events, points.length, tried).flatMap(({ events: run, score }) => {
    const unusual = run.flatMap((i) => points[i] ?? []);
    const lastedMs = (unusual.at(-1)?.timeMs ?? Infinity) - (unusual[0]?.timeMs ?? 0);
    if (lastedMs < HICCUP_MS || run.length < MIN_RUN) return [];
    return { from: run[0] ?? 0, to: (run.at(-1) ?? 0) + 1, unusual, score };
  });
}

/** The one run in which a constant has other values. A constant has no spread, so this needs no test. */
function onlyDeparture<Value>(points: readonly Point<Value>[], minLength: number): Run<Value>[] {
  const differs = ({ value }: Point<Value>): boolean => value !== points[0]?.value;
  const [from, to] = [points.findIndex(differs), points.findLastIndex(differs) + 1];
  const unusual = points.slice(from, to);
  return unusual.length >= minLength && unusual.every(differs) ? [{ from, to, unusual, score: 0 }] : [];
}

function isFarFrom(usual: readonly number[], value: number, margin: number): boolean {
  const isAbove = value >= Math.max(median(usual) * MIN_FACTOR, quantile(usual, 0.9) * 2);
  const isBelow = value * MIN_FACTOR < quantile(usual, 0.1);
  return usual.length >= MIN_USUAL && Math.abs(value - median(usual)) >= margin && (isAbove || isBelow);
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

/** Whether a series may have come from its usual values to the value near index `at` by a random walk. */
function hasWandered(usual: readonly number[], value: number, all: readonly number[], at: number): boolean {
  const middle = median(usual);
  const distance = Math.abs(value - middle);
  const usualStep = sumBy(stepsOf(usual), Math.abs) / usual.length;
  const spread = sumBy(usual, (one) => Math.abs(one - middle)) / usual.length;
  if (usual.length >= WALK_VALUES && usualStep >= INDEPENDENT_STEP * spread) return false;
  const steps = stepsOf(all).map(Math.abs);
  // Sampling thins out later values, which lengthens their steps.
  const recent = steps.slice(Math.max(0, at - WALK_VALUES)).slice(0, WALK_VALUES);
  const step = Math.max(usualStep, median(recent));
  const hasLeap =
    Math.max(...steps.slice(at - 1, at + MIN_USUAL)) > Math.max(distance / 2, LEAP_STEPS * step);
  return !hasLeap && distance <= WALK_REACH * step * Math.sqrt(all.length);
}

export function stepsOf(values: readonly number[]): number[] {
  return values.slice(1).map((value, i) => value - (values[i] ?? value));
}

/** The least trend of a counter: the share of its moves in its direction, less the share against it. */
const MIN_TREND = 0.7;

/** Whether values move in one direction from the start, apart from resets, like a total, an age or a countdown. */
function isCounter(values: readonly number[]): boolean {
  const steps = stepsOf(values);
  const moves = steps.filter((step) => step !== 0);
  const isEarly = steps.findIndex((step) => step !== 0) < Math.max(MIN_USUAL, steps.length / 10);
  const trend = sumBy(moves, Math.sign) / moves.length;
  const range = Math.max(...values) - Math.min(...values);
  const isGradual = moves.every((step) => step * Math.sign(trend) < range / 2);
  return isEarly && isGradual && moves.length >= MIN_USUAL && Math.abs(trend) >= MIN_TREND;
}
