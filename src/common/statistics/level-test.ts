/**
 * The shared test for a change of *level*, the mean of a series, in the numbers of log lines and in metrics. It
 * finds the interval whose mean is farthest from the rest, and compares the likelihood of the values with and
 * without a change there. Its scores are log-likelihood ratios, which must exceed `limitFor` of `change-test.ts`.
 */

/** The indexes from `from` up to, but not including, `to`. */
export interface IndexRange {
  readonly from: number;
  readonly to: number;
}

/** What is assumed of values that do not change. */
export interface Noise {
  /** A floor for the variance, so that a tiny change in a constant series does not get an infinite score. */
  readonly minVariance: number;
  /** Whether a value may depend on the previous value, in the extreme as a random walk. */
  readonly isCorrelated: boolean;
}

/**
 * The autocorrelations that are tried, from independent values (0) to nearly a random walk. The code calls each a
 * `memory`.
 */
const MEMORIES = [0, 0.2, 0.4, 0.6, 0.75, 0.85, 0.92, 0.97, 0.999];

/**
 * The interval whose own mean explains the most variance. For linear time, a coarse search tries widths that grow
 * by 30%, in steps of a quarter width. The ends of the best interval are then refined twice.
 * @param cuts the indexes at which the interval may begin and end, ascending
 * @param level the level to compare the interval with, if that is known. Otherwise the mean of the other values.
 */
export function oddInterval(
  values: Float64Array,
  cuts: ArrayLike<number>,
  level?: number,
): IndexRange | undefined {
  const all = values.length;
  const center = level ?? values.reduce((total, value) => total + value, 0) / all;
  const sums = new Float64Array(all + 1);
  for (let i = 0; i < all; i++) sums[i + 1] = (sums[i] ?? 0) + (values[i] ?? 0) - center;
  let best = { gain: 0, first: 0, last: 0 };
  const consider = (first: number, last: number): void => {
    const from = cuts[first] ?? 0;
    const to = cuts[last] ?? 0;
    const count = to - from;
    const weight = level === undefined ? (count * (all - count)) / all : count;
    const gain = ((sums[to] ?? 0) - (sums[from] ?? 0)) ** 2 / weight;
    if (weight > 0 && gain > best.gain) best = { gain, first, last };
  };
  const end = cuts.length - 1;
  for (let width = 1; width <= end; width = Math.ceil(width * 1.3))
    for (let last = end; last >= width; last -= Math.ceil(width / 4)) consider(last - width, last);
  for (let round = 0; round < 2; round++) {
    for (let first = 0; first < best.last; first++) consider(first, best.last);
    for (let last = best.first + 1; last <= end; last++) consider(best.first, last);
  }
  return best.gain > 0 ? { from: cuts[best.first] ?? 0, to: cuts[best.last] ?? 0 } : undefined;
}

/** The evidence that an interval has a level of its own. */
export function shiftScore(values: Float64Array, { from, to }: IndexRange, noise: Noise): number {
  // Real noise has outliers, so a short interval gets few degrees of freedom (3 for a single value), which means
  // heavy tails.
  return shapeScore(values, new Float64Array(values.length).fill(1, from, to), noise, 2 + (to - from) ** 2);
}

/**
 * The evidence that values follow a shape, such as a step or a ramp, and not one level: Student's log-likelihood ratio
 * of two least-squares fits, each with the first-order autocorrelation that suits it best (Prais and Winsten 1954).
 */
export function shapeScore(
  values: Float64Array,
  shape: Float64Array,
  { minVariance, isCorrelated }: Noise,
  maxDegrees = Infinity,
): number {
  const count = values.length;
  if (count <= 2) return 0;
  const y = values.map((value) => value - (values[0] ?? 0));
  const ones = new Float64Array(count).fill(1);
  const [yy, xy, xx] = [product(y, y), product(shape, y), product(shape, shape)];
  const [y1, x1, n] = [product(y, ones), product(shape, ones), product(ones, ones)];
  let [flat, shaped] = [Infinity, Infinity];
  for (const memory of isCorrelated ? MEMORIES : [0]) {
    const floor = count * minVariance * (1 + memory ** 2);
    const squares = yy(memory) - y1(memory) ** 2 / n(memory) + floor;
    const covariance = xy(memory) - (x1(memory) * y1(memory)) / n(memory);
    flat = Math.min(flat, squares);
    shaped = Math.min(shaped, squares - covariance ** 2 / (xx(memory) - x1(memory) ** 2 / n(memory)));
  }
  const tSquared = (count - 2) * (flat / shaped - 1);
  const degrees = Math.min(count - 2, maxDegrees);
  return ((degrees + 1) / 2) * Math.log1p(tSquared / degrees) || 0;
}

/**
 * The inner product of two lists as a function of `memory`, after `memory` times the previous value is subtracted
 * from each value.
 */
function product(a: Float64Array, b: Float64Array): (memory: number) => number {
  let [same, lagged] = [(a[0] ?? 0) * (b[0] ?? 0), 0];
  const ends = same + (a.at(-1) ?? 0) * (b.at(-1) ?? 0);
  for (let i = 1; i < a.length; i++) {
    same += (a[i] ?? 0) * (b[i] ?? 0);
    lagged += (a[i] ?? 0) * (b[i - 1] ?? 0) + (a[i - 1] ?? 0) * (b[i] ?? 0);
  }
  return (memory) => same - memory * lagged + memory ** 2 * (same - ends);
}
