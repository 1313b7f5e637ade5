import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { median, quantile, quantileOfSorted, sortedCopy } from '../../../src/common/statistics/quantile.ts';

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

  it('are the same for short and long lists, which stay unchanged', () => {
    const lists = fc.array(fc.integer(), { maxLength: 130, size: 'max' });
    fc.assert(
      fc.property(lists, fc.double({ min: 0, max: 1, noNaN: true }), (values, share) => {
        const typed = Float64Array.from(values);
        expect(quantile(typed, share)).toBe(quantileOfSorted(sortedCopy(values), share));
        expect([...typed]).toEqual(values);
      }),
    );
  });
});
