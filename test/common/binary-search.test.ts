import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { countBelow, narrowInterval, partitionPoint } from '../../src/common/binary-search.ts';

describe('binary search', () => {
  it('finds every boundary, and tests only valid indexes', () => {
    for (let length = 0; length < 20; length++)
      for (let boundary = 0; boundary <= length; boundary++) {
        const found = partitionPoint(length, (i) => {
          expect(i >= 0 && i < length).toBe(true);
          return i < boundary;
        });
        expect(found).toBe(boundary);
      }
  });

  it('counts the smaller values, also among equal ones', () => {
    const small = fc.integer({ min: -5, max: 5 });
    fc.assert(
      fc.property(fc.array(small), small, (values, value) => {
        expect(countBelow(Float64Array.from(values).sort(), value)).toBe(
          values.filter((one) => one < value).length,
        );
      }),
    );
  });

  it('narrows an interval around a target, unless it is narrow already', () => {
    const towardThree = (_: number, middle: number) => middle < 3;
    expect(narrowInterval([0, 10], 1, towardThree)).toEqual({ low: 2.5, high: 3.125 });
    expect(narrowInterval([0, 10], 10, towardThree)).toEqual({ low: 0, high: 10 });
  });
});
