/**
 * Finds episodes, the stretches in which a series leaves its usual level, and ramps, in which it rises or
 * falls for good. The statistical tests are those that the diagnosis applies to log lines.
 *
 * `before` is the usual level, `during` the episode's level, and the height is their difference. An excursion
 * is another stretch that gets about as far. A plateau is an episode that stays at several times the usual
 * level. `sizes` are the values on the compressed scale of `scaleOf`.
 */

import { sampleCorrelation } from 'simple-statistics';
import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { findShareRises, isHabit, limitFor, MIN_FACTOR } from '#common/statistics/change-test';
import {
  type IndexRange,
  type Noise,
  oddInterval,
  shapeScore,
  shiftScore,
} from '#common/statistics/level-test';
import { median, quantile } from '#common/statistics/quantile';
import { blockMedians, concatenate, robustSpread, stepSpread } from '#common/statistics/robust';

export interface LevelChange extends IndexRange {
  readonly before: number;
  readonly during: number;
  readonly isSignificant: boolean;
  /** How often the series does something similar at other times. */
  readonly precedents: number;
  /**
   * Set if only some of the episode's points left the usual level: their number. `during` is then their
   * median.
   */
  readonly count?: number;
}

/** What a change must exceed. */
export interface Sensitivity {
  /** The number of series that are tested in the same way. */
  readonly tried: number;
  /** The change that one event makes, or 0. */
  readonly quantum: number;
  /** The size against which a change from `level` is large or small. */
  readonly magnitude: (level: number) => number;
  /** The direction in which the series gets worse: -1 for a success rate, else 1. */
  readonly worse: 1 | -1;
}

export const MIN_BASELINE_POINTS = 3;
/** A smaller change is not worth reporting, however steady the series is. */
export const MIN_RELATIVE_CHANGE = 0.1;
/** The least noise that is assumed, as a share of the level. */
const MIN_RELATIVE_NOISE = 0.005;
/** The noise that is assumed for a fractional series that is always zero, such as an error ratio. */
const NOISE_AT_ZERO = 0.001;
/** The share of an episode's height that an excursion must reach to count as similar. */
const SIMILAR_HEIGHT = 0.6;
/** Excursions that fill more of the other points than this are part of their level, not earlier incidents. */
const MAX_INCIDENT_SHARE = 0.4;
/**
 * A plateau has at least `points` points, and three quarters of them exceed `factor` times the level before
 * it.
 */
const PLATEAU = { points: 3, factor: 5 };
/** Excursions count as a regular cycle from this many intervals between them. */
const CYCLE_REPEATS = 2;
/** A problem that worsens is followed back through at most this many stages. */
const MAX_STAGES = 8;

/** The least noise that is assumed around a level. */
export function noiseFloor(level: number, { quantum, magnitude }: Sensitivity): number {
  // A count at zero may become 1 by chance, so its noise is half an event. A count that is steady at another
  // value describes a state.
  if (level === 0) return quantum > 0 ? quantum / 2 : NOISE_AT_ZERO;
  return MIN_RELATIVE_NOISE * magnitude(level);
}

function isLarge(before: number, during: number, { magnitude }: Sensitivity): boolean {
  return during !== before && Math.abs(during - before) >= MIN_RELATIVE_CHANGE * magnitude(before);
}

/**
 * The main episode in either direction, even if noise could explain it.
 * @param baselineLength the number of values at the start that are the baseline. If 0, it is the rest of the values.
 */
export function findEpisode(
  values: Float64Array,
  baselineLength: number,
  sensitivity: Sensitivity,
): LevelChange | undefined {
  let main = testLevel(values, baselineLength, sensitivity);
  if (!main?.isSignificant) return testRate(values, baselineLength, sensitivity) ?? main;
  const sign = Math.sign(main.during - main.before);
  if (baselineLength === 0 && sign < 0 && main.to === values.length) {
    // The fall from a cold start may be larger than the problem that follows it.
    const rise = testLevel(values.subarray(main.from), 0, sensitivity);
    if (rise?.isSignificant && rise.during > MIN_FACTOR * rise.before)
      return { ...rise, from: main.from + rise.from, to: main.from + rise.to };
  }
  for (let stages = 0; stages < MAX_STAGES; stages++) {
    const stage = testLevel(values.subarray(0, main.from), baselineLength, sensitivity);
    if (!stage?.isSignificant || stage.to < main.from || sign * (stage.during - stage.before) < 0) break;
    main = { ...main, from: stage.from, before: stage.before };
  }
  return main;
}

/** Values on a scale that is linear up to their usual size and logarithmic above it, since noise grows with the level. */
function scaleOf(
  usual: Float64Array,
  sensitivity: Sensitivity,
): { sizeOf: (value: number) => number; minVariance: number } {
  const level = quantile(usual.map(Math.abs), 1 / 4);
  const floor = noiseFloor(level, sensitivity);
  const unit = level || 2 * floor;
  const sizeOf = (value: number): number => Math.sign(value) * Math.log1p(Math.abs(value) / unit);
  return { sizeOf, minVariance: (floor / (level + unit)) ** 2 };
}

/**
 * The interval whose level differs most from the rest, unless such intervals recur as part of the series'
 * normal behavior.
 */
function testLevel(
  values: Float64Array,
  baselineLength: number,
  sensitivity: Sensitivity,
): LevelChange | undefined {
  const first = Math.max(baselineLength, MIN_BASELINE_POINTS);
  if (values.length <= first) return undefined;
  const usual = values.subarray(0, baselineLength || undefined);
  const { sizeOf, minVariance } = scaleOf(usual, sensitivity);
  const sizes = values.map(sizeOf);
  const cuts = new Int32Array(values.length + 2 - first).map((_, i) =>
    i === 0 ? baselineLength : first + i - 1,
  );
  // A wild first point has no level before it, and must not hide what follows.
  const interval =
    baselineLength > 0
      ? oddInterval(sizes, cuts, sizeOf(median(usual)))
      : oddInterval(sizes.slice().fill(median(sizes.subarray(0, first)), 0, first), cuts);
  if (interval === undefined) return undefined;
  const { from, to } = interval;
  const length = to - from;
  const rest = baselineLength > 0 ? usual : without(values, [interval]);
  const before = median(rest);
  const during = median(values.subarray(from, to));
  if (!isLarge(before, during, sensitivity)) return undefined;

  const similar = findExcursions(heightsOf(values, interval, before, during), SIMILAR_HEIGHT, length);
  const runs = [...similar, interval].sort((a, b) => a.from - b.from);
  if (isHabit(runs, values.length, CYCLE_REPEATS)) return undefined;

  // What came first is the normal level.
  const episode =
    from > 0 ? { from, to, before, during } : { from: to, to: values.length, before: during, during: before };
  // Noise does not carry a series to several times its level, so such a rise is not discounted for being
  // smooth.
  const isSeveralfold = episode.before > 0 && episode.during > MIN_FACTOR * episode.before;
  // Other incidents are left out of the noise estimate. Beside a plateau, even a single high point is an
  // incident. Beside a lesser episode, single points count as noise.
  const isPlateau =
    isSeveralfold &&
    length >= PLATEAU.points &&
    quantile(values.subarray(episode.from, episode.to), 1 / 4) > PLATEAU.factor * episode.before;
  const incidents = isPlateau
    ? findExcursions(heightsOf(sizes, interval, sizeOf(before), sizeOf(during)), SIMILAR_HEIGHT, 1)
    : similar.filter((run) => Math.min(length, lengthOf(run)) > 1);
  const score = scoreAmong(
    sizes,
    interval,
    incidents,
    { minVariance, isCorrelated: !isSeveralfold },
    isPlateau,
  );
  // The number of intervals in which noise could score by chance: one for each start and each doubling of the
  // width. Noise makes no plateaus, so for a plateau only the starts count.
  const intervals = cuts.length * (isPlateau ? 1 : Math.log2(values.length));
  const isSignificant =
    score >= limitFor(sensitivity.tried, intervals) && !isWithinSweep(rest, before, during);
  return { ...episode, isSignificant, precedents: similar.length };
}

/** Whether a series moves smoothly over a range that is not much smaller than a change, as a heap does before it falls. */
function isWithinSweep(usual: Float64Array, before: number, during: number): boolean {
  const sweep = robustSpread(usual, before);
  return 2 * stepSpread(usual) < sweep && Math.abs(during - before) < MIN_FACTOR * sweep;
}

/** Each value outside an episode as a share of the way from `before` to `during`. */
function heightsOf(
  values: Float64Array,
  { from, to }: IndexRange,
  before: number,
  during: number,
): Float64Array {
  return values.map((value) => (value - before) / (during - before)).fill(0, from, to);
}

/**
 * The score of an interval, with distant incidents removed so that they do not inflate the noise. Incidents
 * within half the interval's length are merged into it.
 * @param skipsEdge whether to leave out the point before it, which may be a mean of both levels
 */
function scoreAmong(
  sizes: Float64Array,
  interval: IndexRange,
  incidents: readonly IndexRange[],
  noise: Noise,
  skipsEdge: boolean,
): number {
  const reach = lengthOf(interval) / 2;
  const isNear = (run: IndexRange): boolean =>
    run.to + reach > interval.from && run.from - reach < interval.to;
  const parts = [interval, ...incidents.filter(isNear)];
  const [from, to] = [Math.min(...parts.map((run) => run.from)), Math.max(...parts.map((run) => run.to))];
  const far = incidents.filter((run) => !isNear(run));
  const others = sumBy(far, lengthOf) > MAX_INCIDENT_SHARE * (sizes.length - (to - from)) ? [] : far;
  const edge = skipsEdge && from > MIN_BASELINE_POINTS ? [{ from: from - 1, to: from }] : [];
  const removed = [...others, ...edge].sort((a, b) => a.from - b.from);
  const moved = sumBy(removed, (run) => (run.from < from ? lengthOf(run) : 0));
  return shiftScore(without(sizes, removed), { from: from - moved, to: to - moved }, noise);
}

/**
 * For a series that mostly has one value, such as an error count of 0: the stretch in which worse values
 * become more frequent.
 */
function testRate(
  values: Float64Array,
  baselineLength: number,
  sensitivity: Sensitivity,
): LevelChange | undefined {
  const usual = values.subarray(0, baselineLength || undefined);
  const before = median(usual);
  if (2 * usual.filter((value) => value === before).length <= usual.length) return undefined;
  const events: number[] = [];
  for (const [i, value] of values.entries())
    if (Math.sign(value - before) === sensitivity.worse && isLarge(before, value, sensitivity))
      events.push(i);
  const rises = findShareRises(events, values.length, sensitivity.tried).map((rise) =>
    rise.events.filter((i) => i >= baselineLength),
  );
  const longestRise = maxBy(rises, ({ length }) => length) ?? [];
  if (longestRise.length < MIN_BASELINE_POINTS) return undefined;
  const [from, to] = [longestRise[0] ?? 0, (longestRise.at(-1) ?? 0) + 1];
  const during = median(longestRise.map((i) => values[i] ?? 0));
  return {
    from,
    to,
    before,
    during,
    isSignificant: true,
    precedents: rises.length - 1,
    count: longestRise.length,
  };
}

/** A ramp is sought in the medians of at most `blocks` blocks, and spans at least `minBlocks` of them. */
const RAMP = { blocks: 20, minBlocks: 3 };

/** Significant growth or decline that stays, such as a leak: where it happens, and the levels at both ends. */
export function findRamp(values: Float64Array, sensitivity: Sensitivity): LevelChange | undefined {
  const count = Math.min(values.length, RAMP.blocks);
  const levels = blockMedians(values, count);
  const [before = 0, during = 0] = [levels[0], levels.at(-1)];
  const change = Math.abs(during - before);
  // The net change must be two thirds of the range, since a series that comes back much of the way has no
  // direction.
  if (!isLarge(before, during, sensitivity) || change < (2 / 3) * (Math.max(...levels) - Math.min(...levels)))
    return undefined;
  const shares = [...levels].map((level) => level / change);
  const ramps = shares.flatMap((_, from) =>
    shares.slice(from + RAMP.minBlocks).map((_, i) => ({ from, to: from + RAMP.minBlocks + i })),
  );
  const shapeOf = ({ from, to }: IndexRange): number[] =>
    shares.map((_, i) => Math.min(Math.max(i, from), to));
  const best = maxBy(ramps, (ramp) => Math.abs(sampleCorrelation(shares, shapeOf(ramp))));
  if (best === undefined) return undefined;
  const noise = { minVariance: (noiseFloor(before, sensitivity) / change) ** 2, isCorrelated: true };
  const score = shapeScore(Float64Array.from(shares), Float64Array.from(shapeOf(best)), noise);
  if (score < limitFor(sensitivity.tried, ramps.length)) return undefined;
  const from = best.from === 0 ? 0 : Math.ceil(((best.from + 0.5) * values.length) / count);
  const to = Math.floor(((best.to + 1) * values.length) / count);
  return { from, to, before, during, isSignificant: true, precedents: 0 };
}

const MAX_EXCURSIONS = 8;

/** The first few stretches in which at least half of any `length` consecutive values exceed `limit`. */
export function findExcursions(values: Float64Array, limit: number, length: number): IndexRange[] {
  const found: { from: number; to: number }[] = [];
  let above = 0;
  for (let i = 0; i < values.length && found.length < MAX_EXCURSIONS; i++) {
    if ((values[i] ?? 0) > limit) above++;
    if (i >= length && (values[i - length] ?? 0) > limit) above--;
    if (2 * above < length) continue;
    const [from, last] = [Math.max(0, i + 1 - length), found.at(-1)];
    if (last !== undefined && from <= last.to) last.to = i + 1;
    else found.push({ from, to: i + 1 });
  }
  return found.map(({ from, to }) => {
    while ((values[from] ?? Infinity) <= limit) from++;
    while ((values[to - 1] ?? Infinity) <= limit) to--;
    return { from, to };
  });
}

const lengthOf = ({ from, to }: IndexRange): number => to - from;

/** The values outside some ranges, which must be ascending and disjoint. */
function without(values: Float64Array, ranges: readonly IndexRange[]): Float64Array {
  const later = ranges.map(({ to }, i) => values.subarray(to, ranges[i + 1]?.from));
  return concatenate([values.subarray(0, ranges[0]?.from), ...later]);
}
