/** Decides whether a stretch of high values differs from a baseline by more than the baseline's own noise. */

import { mean, sampleStandardDeviation } from 'simple-statistics';
import { countBelow } from '../../common/binary-search.ts';
import { quantileOfSorted, sortedCopy } from '../../common/statistics/quantile.ts';
import {
  blockMedians,
  blocksOf,
  type Interval,
  normalScore,
  robustSpread,
  stepSpread,
} from '../../common/statistics/robust.ts';
import { logLikelihoodRatio } from '../../common/statistics/significance.ts';

/** Values in time order, and sorted. */
export interface Sample {
  readonly values: Float64Array;
  readonly sorted: Float64Array;
}

/** What a change must exceed. */
export interface Sensitivity {
  /** The accepted chance of a false alarm in this series. */
  readonly alpha: number;
  /** The change that one event makes, or 0. */
  readonly quantum: number;
  /** Whether the baseline directly precedes the values that are tested. */
  readonly isContinuous: boolean;
  /** The size against which a change from `level` is large or small. */
  readonly magnitude: (level: number) => number;
}

export interface Deviation {
  readonly before: number;
  readonly during: number;
  /** The difference in robust standard deviations of the baseline. */
  readonly sigmas: number;
  /** The evidence as a multiple of what is required. From 1 on, the deviation is significant. */
  readonly strength: number;
}

/** A smaller change is not worth reporting, however steady the series is. */
export const MIN_RELATIVE_CHANGE = 0.1;
/** The least noise that is assumed, as a share of the level. */
const MIN_RELATIVE_NOISE = 0.005;
/** The noise that is assumed for a fractional series that is always zero, such as an error ratio. */
const NOISE_AT_ZERO = 0.001;
const BLOCKS = 16;
const MAX_EXCURSIONS = 8;

/** The normal score that one of `trials` tests exceeds with a chance of at most `alpha`. */
export function requiredScore(trials: number, alpha: number): number {
  return scoreOfSurprise(Math.log(Math.max(1, trials) / alpha));
}

/** About the normal score that is exceeded with the chance `exp(-surprise)`. */
function scoreOfSurprise(surprise: number): number {
  return Math.sqrt(2 * surprise - Math.log(Math.max(1, 2 * surprise)));
}

/** The least noise that is assumed around a level. */
export function noiseFloor(level: number, { quantum, magnitude }: Sensitivity): number {
  // A count of zero may become one by chance. A count that stands at another value is a state.
  if (level === 0) return quantum > 0 ? quantum / 2 : NOISE_AT_ZERO;
  return MIN_RELATIVE_NOISE * magnitude(level);
}

/**
 * Tests the median of an episode twice. A t-test allows for a short or wandering baseline, and a test on the
 * baseline's tail allows for outliers. Both must agree.
 * @param episode sorted
 * @param trials the number of places where such an episode was looked for
 * @param horizon the number of points over which the series may have drifted to the episode's level
 */
export function measureDeviation(
  baseline: Sample,
  episode: Float64Array,
  trials: number,
  horizon: number,
  sensitivity: Sensitivity,
): Deviation | undefined {
  const { values, sorted } = baseline;
  const before = quantileOfSorted(sorted, 0.5);
  const during = quantileOfSorted(episode, 0.5);
  const rise = during - before;
  if (!(rise > 0) || rise < MIN_RELATIVE_CHANGE * sensitivity.magnitude(before)) return undefined;
  const floor = noiseFloor(before, sensitivity);
  const sigma = Math.max(upperSpread(sorted, before, rise), floor);
  const step = stepSpread(values);
  const required = requiredScore(trials, sensitivity.alpha);

  // The median absolute deviation is about half as efficient as the standard deviation.
  const degrees = Math.max(2, Math.min(values.length - 1, 3 + values.length / 2));
  let score = normalScore(rise / withDrift(sigma, step, values.length, horizon), degrees);
  if (score < required)
    score = Math.max(score, blockScore(values, episode.length, rise, { sigma, step }, horizon));

  const independent = step > 0 ? Math.min(1, (step / sigma) ** 2 / 2) : 1;
  const length = Math.ceil(episode.length * independent);
  score = Math.min(score, majorityScore(tailProbability(sorted, before, sigma, during), length));
  if (score < required && sigma > floor) score = Math.max(score, envelopeScore(baseline, episode));
  return { before, during, sigmas: rise / sigma, strength: score / required };
}

/** The spread above the center. A series that mostly stands at one value has the size of its departures from it. */
function upperSpread(sorted: Float64Array, center: number, rise: number): number {
  const spread = Math.max(robustSpread(sorted, center), (quantileOfSorted(sorted, 0.75) - center) / 0.6745);
  if (spread > 0) return spread;
  const near = rise * 1e-9;
  const departures = [
    ...sorted.subarray(0, countBelow(sorted, center - near)).slice(-1),
    ...sorted.subarray(countBelow(sorted, center + near)).slice(0, 1),
  ];
  return departures.length === 0 ? 0 : Math.min(...departures.map((value) => Math.abs(value - center))) / 2;
}

/**
 * The spread to expect of later values. A short stretch of an autocorrelated series understates it, so the
 * autocorrelation is taken at the high end of what `count` points allow, up to that of a random walk.
 */
function withDrift(sigma: number, step: number, count: number, horizon: number): number {
  const decay = (step / sigma) ** 2 / 2 - 10 / count;
  return Math.max(sigma, step * Math.sqrt(decay > 0 ? Math.min(horizon, 1 / (2 * decay)) : horizon));
}

/** Compares a long episode with the medians of blocks of the baseline, which vary less than its points. */
function blockScore(
  values: Float64Array,
  length: number,
  rise: number,
  { sigma, step }: { sigma: number; step: number },
  horizon: number,
): number {
  const width = Math.min(length, Math.floor(values.length / BLOCKS));
  if (width < 3) return 0;
  const count = Math.min(4 * BLOCKS, Math.floor(values.length / width));
  const medians = blockMedians(values.subarray(values.length - count * width), count);
  const errorOfMedian = (deviation: number): number => (1.25 * deviation) / Math.sqrt(width);
  const observed = sampleStandardDeviation([...medians]);
  const spread = Math.max(observed, errorOfMedian(sigma));
  if (observed > 1.4 * errorOfMedian(step / Math.SQRT2))
    return normalScore(rise / withDrift(spread, stepSpread(medians), count, horizon / width), count - 1);
  // Independent noise averages out further over a longer episode.
  const gain = Math.min(1, Math.max(0.5, Math.sqrt(2 * width * (1 / values.length + 1 / length))));
  return normalScore(rise / (gain * spread), count - 1);
}

/** Fewer points do not show that a series wanders. */
const MIN_WALK_POINTS = 24;

/**
 * Whether a series wanders like a random walk, and never moves further in any number of steps than such a walk does.
 * The levels that it happens to reach then mean nothing.
 */
export function isRandomWalk(values: Float64Array, alpha: number): boolean {
  const step = stepSpread(values);
  if (values.length < MIN_WALK_POINTS || step === 0) return false;
  const movesOver = (lag: number): Float64Array =>
    values.subarray(lag).map((value, i) => value - (values[i] ?? 0));
  // Over four steps, a walk moves twice as far as in one, and noise around a level or a line no further.
  const moves = movesOver(4);
  if (robustSpread(moves, blockMedians(moves, 1)[0] ?? 0) < 1.4 * step) return false;
  // The steps of a fault may be much larger than the ordinary ones.
  const early = stepSpread(values.subarray(0, values.length >> 2));
  const limit = Math.min(step, 2 * early) * requiredScore(values.length, alpha);
  for (let lag = 1; lag < values.length; lag *= 2)
    if (movesOver(lag).some((move) => Math.abs(move) > limit * Math.sqrt(lag))) return false;
  return true;
}

const MIN_CYCLE_POINTS = 6;

/**
 * The spread of a periodic or sawtooth series is its amplitude, but its peaks are much more alike than that. If every
 * block of the baseline sweeps most of its range, the top of the episode is compared with the blocks' maxima.
 */
function envelopeScore({ values, sorted }: Sample, episode: Float64Array): number {
  const [low = 0, high = 0] = [sorted[0], sorted.at(-1)];
  const top = quantileOfSorted(episode, episode.length < 10 ? 0.5 : 0.9);
  const middle = quantileOfSorted(sorted, 0.75) - quantileOfSorted(sorted, 0.25);
  if (top <= high || middle < 0.4 * (high - low) || stepSpread(values) > 0.55 * middle) return 0;
  if (new Set(values.subarray(0, 200)).size <= MIN_CYCLE_POINTS) return 0;
  const scores = [3, 8].map((count) => {
    if (values.length < 2 * count * MIN_CYCLE_POINTS) return 0;
    const blocks = blocksOf(values, count).map(sortedCopy);
    if (blocks.some((block) => (block.at(-1) ?? 0) - (block[0] ?? 0) < 0.85 * (high - low))) return 0;
    const maxima = blocks.map((block) => block.at(-1) ?? 0);
    const spread = Math.max(sampleStandardDeviation(maxima), (high - low) / 40);
    // The floor on the spread is worth some degrees of freedom.
    return normalScore((top - mean(maxima)) / spread, count + 5);
  });
  return Math.max(...scores);
}

/** What is assumed of a tail before its values are seen: the weight in values, and a shape between normal and heavy. */
const TAIL_PRIOR = { weight: 8, shape: 0.15 };

/**
 * The chance that one value of the baseline's distribution reaches `value`. The tail is extrapolated as a power law
 * (Hill 1975), averaged over the uncertainty of its exponent.
 */
function tailProbability(sorted: Float64Array, center: number, sigma: number, value: number): number {
  const count = sorted.length;
  const top = Math.max(1, Math.min(100, Math.floor(count / 5)));
  // Outliers on either side show that the power law begins close to the center.
  const hasOutliers = Math.max(center - (sorted[0] ?? 0), (sorted.at(-1) ?? 0) - center) > 6 * sigma;
  const scale = (hasOutliers ? 1.5 : 3) * sigma;
  const scaled = (of: number): number => Math.log1p(Math.max(0, of - center) / scale);
  const start = scaled(sorted[count - top - 1] ?? center);
  const observed = (count - countBelow(sorted, value)) / count;
  if (scaled(value) <= start) return observed;
  let excess = TAIL_PRIOR.weight * TAIL_PRIOR.shape;
  for (let i = count - top; i < count; i++) excess += scaled(sorted[i] ?? center) - start;
  return (top / count) * (1 + (scaled(value) - start) / excess) ** -(top + TAIL_PRIOR.weight);
}

/** The normal score of more than half of `length` values each doing what has the given chance (Chernoff bound). */
function majorityScore(chance: number, length: number): number {
  const hits = Math.floor(length / 2) + 1;
  const share = hits / length;
  if (chance >= share) return 0;
  const misses = share < 1 ? (length - hits) * Math.log((1 - share) / (1 - chance)) : 0;
  return scoreOfSurprise(Math.max(0, hits * Math.log(share / chance) + misses));
}

/** For a series that mostly stands at one value, such as an error count: does it leave that value more often? */
export function measureFrequency(
  baseline: Sample,
  episode: Float64Array,
  trials: number,
  sensitivity: Sensitivity,
): Deviation | undefined {
  const before = quantileOfSorted(baseline.sorted, 0.5);
  const limit = before + MIN_RELATIVE_CHANGE * sensitivity.magnitude(before) + Number.MIN_VALUE;
  const usual = baseline.sorted.length - countBelow(baseline.sorted, limit);
  const hits = episode.subarray(countBelow(episode, limit));
  const [usualShare, share] = [usual / baseline.sorted.length, hits.length / episode.length];
  if (hits.length < 3 || usualShare > 0.1 || share < 4 * usualShare) return undefined;
  const score = scoreOfSurprise(
    logLikelihoodRatio(usual, baseline.sorted.length, hits.length, episode.length),
  );
  const during = quantileOfSorted(hits, 0.5);
  return {
    before,
    during,
    sigmas: Math.max(score, (during - before) / noiseFloor(before, sensitivity)),
    strength: score / requiredScore(trials, sensitivity.alpha),
  };
}

/** The first few stretches in which at least half of any `length` consecutive values exceed `limit`. */
export function findExcursions(values: Float64Array, limit: number, length: number): Interval[] {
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
