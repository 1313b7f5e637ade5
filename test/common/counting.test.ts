import { describe, expect, it } from 'vitest';
import { highestFirst, increment, sum, sumBy } from '#common/counting';

describe('counting', () => {
  it('adds up numbers, and the values of any iterable', () => {
    expect([sum([]), sum([1, 2.5, -1])]).toEqual([0, 2.5]);
    expect(sumBy(new Set(['a', 'bcd']), (word) => word.length)).toBe(4);
  });

  it('starts a count at zero and adds one by default', () => {
    const counts = new Map([['a', 2]]);
    increment(counts, 'a');
    increment(counts, 'b', 5);
    increment(counts, 'c', 0);
    expect(Object.fromEntries(counts)).toEqual({ a: 3, b: 5, c: 0 });
  });

  it('ranks counts and keeps the order of equal ones', () => {
    const counts = new Map(Object.entries({ b: 1, c: 7, a: 1 }));
    expect(highestFirst(counts).map(([key]) => key)).toEqual(['c', 'b', 'a']);
  });
});
