import { expect, it } from 'vitest';
import { logLikelihoodRatio } from '#common/statistics/significance';

it('gives a log-likelihood ratio of zero for equal rates', () => {
  expect(logLikelihoodRatio(10, 100, 30, 300)).toBeCloseTo(0);
});

it('gives one bit per trial if one half always hits and the other never', () => {
  expect(logLikelihoodRatio(10, 10, 0, 10)).toBeCloseTo(20 * Math.LN2);
});
