import { describe, expect, it } from 'vitest';
import {
  blockMedians,
  densestInterval,
  normalScore,
  robustSpread,
  stepSpread,
} from '#common/statistics/robust';

const of = (...values) => Float64Array.from(values);

describe('robust statistics', () => {
  it('measures spread without regard to an outlier or a step', () => {
    expect(robustSpread(of(9, 10, 11, 9, 1e9), 10)).toBeCloseTo(1.4826);
    expect(stepSpread(of(1, 2, 1, 501, 502, 501))).toBeCloseTo(1.4826);
    expect(stepSpread(of(1))).toBe(0);
  });

  it('takes the medians of blocks of even and odd length', () => {
    expect(blockMedians(of(4, 1, 3, 2, 9, 7, 8, 5, 6), 2)).toEqual(of(2, 7));
  });

  it('bridges a short dip but not a long one', () => {
    expect(densestInterval(of(5, 0, 0, 0, 5, 5, 0, 5, 5, 0), 1, 1)).toEqual({ from: 4, to: 9 });
    expect(densestInterval(of(0, 1), 1, 1)).toEqual({ from: 0, to: 0 });
  });

  it.each([
    [4.604, 4],
    [3.169, 10],
    [2.75, 30],
  ])('maps the 99.5%% point of t, %f with %i degrees, to that of the normal distribution', (t, degrees) => {
    expect(normalScore(t, degrees)).toBeCloseTo(2.576, 1);
  });
});
