import { expect, it } from 'vitest';
import { contains, unionOf } from '../../../src/common/interval.ts';

it('a union contains the times of its intervals, also nested and open ones', () => {
  const intervals = [
    { startMs: 12, endMs: 13 },
    { startMs: 30, endMs: undefined },
    { startMs: 10, endMs: 20 },
    { startMs: 2, endMs: 2 },
  ];
  const times = Array.from({ length: 40 }, (_, i) => i);
  expect(times.filter(unionOf(intervals))).toEqual(
    times.filter((ms) => intervals.some((one) => contains(one, ms))),
  );
  expect(unionOf([])(0)).toBe(false);
});
