import { expect, it } from 'vitest';
import { logLikelihoodRatio } from '../../src/statistics/log-likelihood-ratio.ts';

it('is nothing for rates that are alike', () => {
  expect(logLikelihoodRatio(10, 100, 30, 300)).toBeCloseTo(0);
});

it('is one bit a trial where all of one half hit and none of the other', () => {
  expect(logLikelihoodRatio(10, 10, 0, 10)).toBeCloseTo(20 * Math.LN2);
});
