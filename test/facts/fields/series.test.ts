import { expect, it } from 'vitest';
import { Excursions } from '../../../src/facts/fields/series.ts';

/** Where the excursions of a thousand values begin, one value a millisecond. */
function startsOf(valueAt: (i: number) => number): number[] {
  const excursions = new Excursions();
  for (let i = 0; i < 1_000; i++) excursions.add(valueAt(i), i);
  return excursions.all().map(({ startMs }) => startMs);
}

it('reports values that stay high, though single ones often are', () => {
  expect(startsOf((i) => (i % 50 === 0 || (i >= 510 && i < 520) ? 200 : 20))).toEqual([510]);
});
it('reports one value far above all before, also the very last', () => {
  expect(startsOf((i) => (i === 999 ? 200 : 20))).toEqual([999]);
});
it('stays quiet about single values that come again and again', () => {
  expect(startsOf((i) => (i % 50 === 0 ? 200 : 20))).toEqual([]);
});
it('stays quiet about a slow drift', () => {
  expect(startsOf((i) => 20 + i / 5)).toEqual([]);
});
