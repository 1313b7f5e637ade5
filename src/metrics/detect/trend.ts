/** Finds steady growth or decline over a whole series, such as a leak. */

import { linearRegression, mean, sampleCorrelation, sampleStandardDeviation } from 'simple-statistics';
import { blockMedians, normalScore, stepSpread } from '../../common/statistics/robust.ts';
import {
  type Deviation,
  MIN_RELATIVE_CHANGE,
  noiseFloor,
  requiredScore,
  type Sensitivity,
} from './significance.ts';

const MIN_POINTS = 5;
const FINE_BLOCKS = 20;

/** A significant trend, with the levels at both ends as `before` and `during`. */
export function findTrend(values: Float64Array, sensitivity: Sensitivity): Deviation | undefined {
  if (values.length < MIN_POINTS) return undefined;
  const levels = [...blockMedians(values, Math.min(values.length, FINE_BLOCKS))];
  const [before = 0, during = 0] = [levels[0], levels.at(-1)];
  const change = Math.abs(during - before);
  if (change === 0 || change < MIN_RELATIVE_CHANGE * sensitivity.magnitude(before)) return undefined;
  const noise = Math.max(stepSpread(values) / Math.SQRT2, noiseFloor(before, sensitivity));
  const scores = [driftScore(levels), lineScore(levels, noise / Math.sqrt(values.length / levels.length))];
  if (levels.every((level) => level > 0)) scores.push(driftScore(levels.map(Math.log)));
  const strength = Math.max(...scores) / requiredScore(1, sensitivity.alpha);
  return strength >= 1 ? { before, during, sigmas: change / noise, strength } : undefined;
}

const differences = (levels: readonly number[]): number[] =>
  levels.slice(1).map((level, i) => level - (levels[i] ?? 0));

/** A t-test of the mean difference between levels, which a random walk does not pass. */
function driftScore(levels: readonly number[]): number {
  const steps = differences(levels);
  const drift = Math.abs(mean(steps));
  if (drift === 0) return 0;
  const error = Math.max(sampleStandardDeviation(steps), drift * 1e-3) / Math.sqrt(steps.length);
  return normalScore(drift / error, steps.length - 1);
}

/** A t-test of the slope of a line. It is valid only if the levels scatter no more than independent noise explains. */
function lineScore(levels: readonly number[], expectedScatter: number): number {
  const count = levels.length;
  if (count < FINE_BLOCKS) return 0;
  const { m, b } = linearRegression(levels.map((level, i) => [i, level]));
  const residuals = levels.map((level, i) => level - b - m * i);
  const scatter = sampleStandardDeviation(residuals);
  if (scatter > 2 * expectedScatter) return 0;
  // So few levels understate their autocorrelation.
  const memory = Math.max(0, (sampleCorrelation(residuals.slice(1), residuals.slice(0, -1)) || 0) + 0.4);
  if (memory >= 1) return 0;
  const inflation = Math.sqrt((1 + memory) / (1 - memory));
  const error =
    (inflation * Math.max(scatter, expectedScatter)) / Math.sqrt((count * (count * count - 1)) / 12);
  return normalScore(Math.abs(m) / error, (count - 2) / inflation);
}

/** Whether values climb or sink throughout, away from the level `before`, as opposed to jumping and staying. */
export function isGradual(values: Float64Array, before: number): boolean {
  if (values.length < 4) return false;
  const levels = [...blockMedians(values, 4)];
  const total = (levels.at(-1) ?? 0) - before;
  const shares = differences(levels).map((step) => step / total);
  return shares.every((share) => share > 0.04) && shares.reduce((sum, share) => sum + share) > 0.5;
}
