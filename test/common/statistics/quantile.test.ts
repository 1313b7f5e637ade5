import { describe, expect, it } from 'vitest';
import { median, quantile, quantileOfSorted, weightedMedian } from '#common/statistics/quantile';

describe('quantiles', () => {
  it('are taken by nearest rank, also where the product is inexact', () => {
    const hundred = Float64Array.from({ length: 100 }, (_, i) => i + 1);
    expect([0, 0.07, 0.5, 1].map((share) => quantileOfSorted(hundred, share))).toEqual([1, 7, 50, 100]);
    expect(median([10, 2, 9, 1])).toBe(2);
  });

  it('are NaN without values, also after a call with some', () => {
    expect(median([1])).toBe(1);
    expect([median([]), quantileOfSorted([], 0.5)]).toEqual([Number.NaN, Number.NaN]);
  });

  it('leave the values unchanged', () => {
    const values = Float64Array.of(3, 1, 2);
    expect(quantile(values, 1)).toBe(3);
    expect([...values]).toEqual([3, 1, 2]);
  });

  it('count an item as often as its weight says', () => {
    expect(weightedMedian([9, 1, 2], Number, () => 1)).toBe(2);
    expect(weightedMedian([9, 1, 2], Number, Number)).toBe(9);
  });
});
