import { expect, it } from 'vitest';
import { Excursions } from '../../../../src/diagnosis/facts/fields/series.ts';

/** The start times of the excursions in 1,000 values, one per millisecond. */
function startsOf(valueAt: (i: number) => number): number[] {
  const excursions = new Excursions();
  for (let i = 0; i < 1_000; i++) excursions.add(valueAt(i), i);
  return excursions.all().map(({ startMs }) => startMs);
}

it('reports values that stay high, despite frequent single spikes', () => {
  expect(startsOf((i) => (i % 50 === 0 || (i >= 510 && i < 520) ? 200 : 20))).toEqual([510]);
});
it('reports a value far above all earlier ones, even if it is the last', () => {
  expect(startsOf((i) => (i === 999 ? 200 : 20))).toEqual([999]);
});
it('ignores recurring single spikes', () => {
  expect(startsOf((i) => (i % 50 === 0 ? 200 : 20))).toEqual([]);
});
it('ignores a slow drift', () => {
  expect(startsOf((i) => 20 + i / 5)).toEqual([]);
});
