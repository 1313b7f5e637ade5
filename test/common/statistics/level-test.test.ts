import { describe, expect, it } from 'vitest';
import { limitFor } from '#common/statistics/change-test';
import { oddInterval, shiftScore } from '#common/statistics/level-test';
import { seeded } from '../../../eval/scripts/noise-series.mjs';

const LENGTH = 200;
const cuts = Array.from({ length: LENGTH + 1 }, (_, i) => i);
const limit = limitFor(1, LENGTH);

function valuesOf(valueAt) {
  const { normal } = seeded(3);
  return Float64Array.from({ length: LENGTH }, (_, i) => valueAt(i, normal()));
}

const scoreOf = (values, isCorrelated) =>
  shiftScore(values, oddInterval(values, cuts), { minVariance: 0, isCorrelated });

describe('the test of levels', () => {
  const raised = valuesOf((i, noise) => noise + (i >= 61 && i < 138 ? 10 : 0));

  it('finds both ends of a shift, at the given cuts only', () => {
    expect(oddInterval(raised, cuts)).toEqual({ from: 61, to: 138 });
    expect(oddInterval(raised, [20, 60, 100, 140, 200])).toEqual({ from: 60, to: 140 });
    expect(oddInterval(new Float64Array(LENGTH), cuts)).toBeUndefined();
  });

  it.each([false, true])(
    'accepts a shift and not noise, with autocorrelation allowed: %s',
    (isCorrelated) => {
      const noise = valuesOf((_, value) => value);
      expect(scoreOf(raised, isCorrelated)).toBeGreaterThan(limit);
      expect(scoreOf(noise, isCorrelated)).toBeLessThan(limit);
    },
  );

  it('takes a random walk for a shift only if values are said to be independent', () => {
    let level = 0;
    const walk = valuesOf((_, step) => {
      level += step;
      return level;
    });
    expect(scoreOf(walk, false)).toBeGreaterThan(limit);
    expect(scoreOf(walk, true)).toBeLessThan(limit);
  });

  it('needs more of one point than of several', () => {
    const spike = (width) => valuesOf((i, noise) => noise + (i >= 90 && i < 90 + width ? 9 : 0));
    expect(scoreOf(spike(1), false)).toBeLessThan(limit);
    expect(scoreOf(spike(4), false)).toBeGreaterThan(limit);
  });
});
