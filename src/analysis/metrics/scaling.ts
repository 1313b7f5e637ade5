/**
 * Finds how a cost grows with the size of the system, for the `scale_by` argument. It pairs each series with
 * the sizes into a curve, fits each complexity class from O(1) to O(n^3), and names the best class only if
 * the data rules out the others. A signal is a series as analyzed, with counters as rates.
 */

import {
  linearRegression,
  sampleStandardDeviation,
  weightedLinearRegression,
  weightedMean,
} from 'simple-statistics';
import { countBelow } from '#common/binary-search';
import { maxBy } from '#common/collections';
import { counted } from '#common/plural';
import { median } from '#common/statistics/quantile';
import { normalScore } from '#common/statistics/robust';
import { UserError } from '#common/user-error';
import {
  type MetricSignal,
  type Points,
  pointsWithin,
  type TimeWindow,
  usualInterval,
} from '#telemetry/series/signal';
import { COMPLEXITIES, type Complexity, type ScalingRow } from './answer-schema.ts';
import { rounded, shortName, twoDecimals } from './describe.ts';
import { matcherOf, suggestNames } from './find-series.ts';

/** The costs that were measured at each size. */
export type Measurements = Map<number, number[]>;

export interface Curve {
  readonly name: string;
  readonly signals: readonly MetricSignal[];
  measure(): Measurements;
}

/**
 * Pairs each series with the sizes that a series, column or label gives.
 * @throws UserError if nothing has that name, or no other series can be paired with it.
 */
export function findCurves(signals: readonly MetricSignal[], scaleBy: string, time: TimeWindow): Curve[] {
  const isSize = matcherOf([scaleBy]);
  const sizes = signals.filter(({ series }) => isSize(series));
  const curves =
    sizes.length > 0 ? curvesBySeries(signals, sizes, time) : curvesByLabel(signals, scaleBy, time);
  if (curves.length > 0) return curves;
  if (sizes.length > 0)
    throw new UserError(
      `"scale_by": no other series was measured together with '${scaleBy}'; pass a table with the size in one column and the costs in others`,
    );
  const labels = signals.flatMap(({ series }) => Object.keys(series.labels));
  if (labels.some((label) => label.toLowerCase() === scaleBy.toLowerCase()))
    throw new UserError(
      `"scale_by": the label '${scaleBy}' has no numeric values; name the series, column or label that holds the size of the system`,
    );
  const names = [...signals.map(({ series }) => series.metric), ...labels];
  throw new UserError(
    `"scale_by": no series, column or label is named '${scaleBy}'${suggestNames(scaleBy, names)}`,
  );
}

const within = (points: Points, { series }: MetricSignal, time: TimeWindow): Points =>
  pointsWithin(points, series.clock === 'epoch' ? time : {});

function curvesBySeries(
  signals: readonly MetricSignal[],
  sizes: readonly MetricSignal[],
  time: TimeWindow,
): Curve[] {
  const keys: ((signal: MetricSignal) => string)[] = [
    ({ series }) => JSON.stringify([series.file, series.node, series.labels]),
    ({ series }) => JSON.stringify([series.file, series.node]),
    ({ series }) => series.file,
    ({ series }) => series.clock,
  ];
  const lookups = keys.map((keyOf) => ({ keyOf, sizesOf: Map.groupBy(sizes, keyOf) }));
  const isSize = new Set(sizes);
  const pairs = signals.flatMap((signal) => {
    const size = lookups.map(({ keyOf, sizesOf }) => sizesOf.get(keyOf(signal))?.[0]).find(Boolean);
    const isUnrelated = signal.series.clock === 'rows' && size?.series.file !== signal.series.file;
    return size === undefined || isSize.has(signal) || isUnrelated ? [] : [{ signal, size }];
  });
  const curves = pairs.map(({ signal, size }) => ({
    name: signal.series.id,
    signals: [signal],
    isOneSize: size.recorded.values.every((value) => value === size.recorded.values[0]),
    measure: () => pairByTime(signal, size.recorded, time),
  }));
  // With one run per file or label, each series has one size, and the series of a metric form the curve.
  const runs = Map.groupBy(
    curves.filter(({ isOneSize }) => isOneSize),
    ({ signals }) => signals[0]?.series.metric ?? '',
  );
  const pooled = [...runs].map(([name, parts]) => ({
    name,
    signals: parts.flatMap((part) => part.signals),
    measure(): Measurements {
      const all: Measurements = new Map();
      for (const part of parts)
        for (const [size, costs] of part.measure()) all.getOrInsert(size, []).push(median(costs));
      return all;
    },
  }));
  return [...curves.filter(({ isOneSize }) => !isOneSize), ...pooled];
}

function pairByTime(signal: MetricSignal, size: Points, time: TimeWindow): Measurements {
  // A rising total with fewer than three rows for each size is the result of a run, not a running counter.
  const isResult =
    signal.series.kind === 'unknown' && signal.isRate && size.values.length < 3 * new Set(size.values).size;
  const { times, values } = within(isResult ? signal.recorded : signal, signal, time);
  const tolerance = signal.series.clock === 'rows' ? 0 : usualInterval(size.times) || 0;
  const measurements: Measurements = new Map();
  for (let i = 0; i < times.length; i++) {
    const at = times[i] ?? 0;
    const next = countBelow(size.times, at);
    const latest = size.times[next] === at ? next : next - 1;
    const age = at - (size.times[latest] ?? -Infinity);
    if (age === 0 || age < tolerance)
      measurements.getOrInsert(size.values[latest] ?? 0, []).push(values[i] ?? 0);
  }
  return measurements;
}

function curvesByLabel(signals: readonly MetricSignal[], scaleBy: string, time: TimeWindow): Curve[] {
  const labeled = signals.flatMap((signal) => {
    const labels = Object.entries(signal.series.labels);
    const label = labels.find(([name]) => name.toLowerCase() === scaleBy.toLowerCase());
    const size = Number.parseFloat(label?.[1] ?? '');
    const others = labels.filter((other) => other !== label).map(([name, value]) => `${name}="${value}"`);
    const name = `${signal.series.metric}${others.length > 0 ? `{${others.sort().join(',')}}` : ''}`;
    return Number.isFinite(size) ? [{ signal, size, name }] : [];
  });
  const byName = Map.groupBy(labeled, ({ name }) => name);
  // If the other labels change with the size, as the name of a run does, they do not tell curves apart.
  const isSplit = byName.values().every((parts) => parts.length === 1);
  const curves = isSplit ? Map.groupBy(labeled, ({ signal }) => signal.series.metric) : byName;
  return [...curves].map(([name, parts]) => ({
    name,
    signals: parts.map(({ signal }) => signal),
    measure(): Measurements {
      const measurements: Measurements = new Map();
      for (const { signal, size } of parts) {
        const { values } = within(signal, signal, time);
        if (values.length > 0) measurements.getOrInsert(size, []).push(median(values));
      }
      return measurements;
    },
  }));
}

const MODELS: readonly (readonly [Complexity, (n: number) => number])[] = [
  ['O(log n)', Math.log],
  ['O(n)', (n) => n],
  ['O(n log n)', (n) => n * Math.log(n)],
  ['O(n^2)', (n) => n ** 2],
  ['O(n^3)', (n) => n ** 3],
];

/** The normal score by which a model must fit worse than the best to be ruled out: about 97% confidence. */
const DECISIVE = 2.1;
/** No measurement is taken to be more exact than this share of its value. */
const MIN_ERROR = 0.002;
/** A cost that varies by less than this share over all sizes is constant. */
const FLAT = 0.1;
/** A best model whose relative error is larger than this describes the data badly. */
const MAX_ERROR = 0.25;
/** The least ratio of the largest size to the smallest, with four or more sizes and with three. */
const MIN_RANGE = { many: 3, three: 10 };
const MAX_SIZES = 200;

interface Point {
  readonly size: number;
  readonly cost: number;
  readonly weight: number;
}

/** Fits `cost = a + b * f(size)` for each class by least squares on relative errors, and says if one stands out. */
export function fitComplexity(name: string, measurements: Measurements): ScalingRow {
  const points = toPoints(measurements);
  const row = {
    series: shortName(name),
    best_fit: 'undecided' as const,
    sizes: [...measurements.keys()].filter((size) => size > 0).length,
  };
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined || points.length < 3) {
    const reason = `only ${counted(points.length, 'size')}; measure at four or more, each about four times the previous one`;
    return {
      ...row,
      exponent: logLogSlope(points),
      candidates: [...COMPLEXITIES],
      reason,
    };
  }
  const constant = { name: 'O(1)' as const, ...fitLine(points, () => 0) };
  const growing = MODELS.map(([model, grow]) => ({ name: model, ...fitLine(points, grow) }))
    .filter(({ slope }) => slope > 0)
    .sort((a, b) => a.error - b.error);
  const [best = constant] = growing;
  const degrees = points.length - 2;
  const variance = Math.max(best.error / degrees, MIN_ERROR ** 2);
  const isPlausible = ({ error }: Fit): boolean =>
    normalScore(Math.sqrt(Math.max(0, error - best.error) / variance), degrees) < DECISIVE;
  const costs = points.map(({ cost }) => cost);
  const level = Math.abs(median(costs));
  const isSmall = Math.max(...costs) - Math.min(...costs) <= FLAT * level;
  // A prediction that is too low is off by at most 100%, so a constant may seem to fit growth that is too
  // steep for any class. A cost that never falls and more than quadruples therefore overrules that fit.
  const isSteep = last.cost > 4 * first.cost && costs.every((cost, i) => cost >= (costs[i - 1] ?? cost));
  const ranked =
    isSmall || (isPlausible(constant) && !isSteep) ? [constant, ...growing] : [...growing, constant];
  const [winner = constant, next] = ranked;
  const fitted = {
    ...row,
    exponent: winner === constant ? logLogSlope(points) : bestExponent(points),
    r2: constant.error > 0 ? Math.round(1e4 * (1 - winner.error / constant.error)) / 1e4 : 1,
  };
  const plausible = ranked.filter((fit) => fit === winner || isPlausible(fit)).map((fit) => fit.name);
  const undecided = (reason: string, candidates = plausible): ScalingRow => ({
    ...fitted,
    candidates,
    reason,
  });

  const range = `${rounded(first.size)} to ${rounded(last.size)}`;
  const leading = ranked.slice(0, Math.max(2, plausible.length)).map((fit) => fit.name);
  if (points.length === 3 && last.size / first.size < MIN_RANGE.three)
    return undecided(`only 3 sizes (${range}); measure at more and larger ones`, leading);
  if (last.size / first.size < MIN_RANGE.many)
    return undecided(
      `the range of sizes is too narrow (${range}); measure at four times the largest`,
      leading,
    );
  const falling = fitLine(points, Math.log);
  const fallScore = normalScore(
    Math.sqrt(Math.max(0, constant.error - falling.error) / (falling.error / degrees)),
    degrees,
  );
  if (!isSmall && falling.slope < 0 && (fallScore > DECISIVE || last.cost < first.cost / 2))
    return undecided(
      `it falls as the size grows (${rounded(first.cost)} to ${rounded(last.cost)}), so it is not a cost`,
      [],
    );
  if (winner === constant) {
    if (isSmall || sampleStandardDeviation(costs) <= (MAX_ERROR * level) / 2)
      return { ...fitted, best_fit: 'O(1)', next_best: 'O(log n)' };
    return undecided('noise hides any growth; repeat the runs or add sizes', leading);
  }
  if (plausible.length > 1 && variance <= (2 * MAX_ERROR) ** 2)
    return undecided(
      `these fit about equally well, with errors of ${Math.max(1, Math.round(100 * Math.sqrt(variance)))}%; repeat the runs or add larger sizes`,
    );
  if (variance > MAX_ERROR ** 2)
    return undecided(`no class fits: the best is off by ${Math.round(100 * Math.sqrt(variance))}%`, leading);
  return { ...fitted, best_fit: winner.name, next_best: next?.name };
}

/** The points that `fitComplexity` fits, and the fitted function of some classes. Under three points, there is none. */
export function fitModels(
  measurements: Measurements,
  names: readonly Complexity[],
): { points: Point[]; models: { name: Complexity; costAt: Fit['costAt'] }[] } {
  const points = toPoints(measurements);
  const models = (points.length < 3 ? [] : names).map((name) => {
    const grow = MODELS.find(([model]) => model === name)?.[1] ?? (() => 0);
    return { name, costAt: fitLine(points, grow).costAt };
  });
  return { points, models };
}

/** The median cost at each size. Neighboring sizes are merged if there are very many. */
function toPoints(measurements: Measurements): Point[] {
  const sizes = [...measurements].filter(([size]) => size > 0).sort(([a], [b]) => a - b);
  const bins = Map.groupBy(sizes, (_, i) => Math.floor(i / Math.ceil(sizes.length / MAX_SIZES)));
  const points = [...bins.values()].map((bin) => ({
    size: median(bin.map(([size]) => size)),
    cost: median(bin.map(([, costs]) => median(costs))),
  }));
  const largest = Math.max(0, ...points.map(({ cost }) => Math.abs(cost))) || 1;
  const smallest = Math.min(largest, ...points.filter(({ cost }) => cost > 0).map(({ cost }) => cost));
  const isSigned = points.some(({ cost }) => cost < 0);
  return points.map((point) => ({
    ...point,
    weight: (isSigned ? largest : Math.max(point.cost, smallest)) ** -2,
  }));
}

interface Fit {
  readonly slope: number;
  /** The sum of squared relative errors. */
  readonly error: number;
  readonly costAt: (size: number) => number;
}

function fitLine(points: readonly Point[], grow: (n: number) => number): Fit {
  const weights = points.map(({ weight }) => weight);
  const scale = Math.max(...points.map(({ size }) => Math.abs(grow(size))));
  const pairs = points.map(({ size, cost }) => [grow(size) / (scale || 1), cost]);
  const { m, b } =
    scale === 0
      ? {
          m: 0,
          b: weightedMean(
            points.map(({ cost }) => cost),
            weights,
          ),
        }
      : weightedLinearRegression(pairs, weights);
  const error = pairs.reduce(
    (sum, [x = 0, cost = 0], i) => sum + (weights[i] ?? 0) * (cost - b - m * x) ** 2,
    0,
  );
  return { slope: m, error, costAt: (size) => b + (m * grow(size)) / (scale || 1) };
}

/**
 * The `p` from 0 to about 5 for which `a + b * size^p` fits best, searched in steps of 0.2 and then 0.01.
 * Logarithmic growth gives 0.
 */
function bestExponent(points: readonly Point[]): number {
  const search = (from: number, step: number, count: number): number => {
    const exponents = Array.from({ length: count }, (_, i) => Math.max(0.001, from + i * step));
    return maxBy(exponents, (p) => -fitLine(points, (n) => n ** p).error) ?? from;
  };
  return twoDecimals(search(search(0, 0.2, 26) - 0.2, 0.01, 41));
}

function logLogSlope(points: readonly Point[]): number | undefined {
  if (points.length < 2 || points.some(({ cost }) => cost <= 0)) return undefined;
  return (
    twoDecimals(linearRegression(points.map(({ size, cost }) => [Math.log(size), Math.log(cost)])).m) + 0
  );
}
