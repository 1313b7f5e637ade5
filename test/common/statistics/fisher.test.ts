import { expect, it } from 'vitest';
import { failsMoreOften, fisherTest, moreRunsNeeded } from '#common/statistics/fisher';

const of = (failed: number, runs: number) => ({ failed, runs });

it.each([
  [of(4, 4), of(0, 4), 1 / 70],
  [of(3, 4), of(1, 4), 17 / 70],
  [of(4, 5), of(0, 5), 5 / 210],
  [of(0, 5), of(5, 5), 1],
  [of(1, 1), of(0, 0), 1],
  [of(1, 5_000), of(0, 5_000), 0.5],
  [of(0, 3_000), of(3_000, 3_000), 1],
])('gives %j against %j the chance %f', (higher, lower, chance) => {
  expect(fisherTest(higher, lower)).toBeCloseTo(chance, 6);
});

it('takes exactly 5% for significant', () => {
  expect([failsMoreOften(of(3, 3), of(0, 3)), failsMoreOften(of(3, 3), of(0, 2))]).toEqual([true, false]);
});

it.each([
  [of(3, 3), of(0, 3), 0],
  [of(3, 3), of(0, 0), 3],
  [of(1, 1), of(0, 5), 14],
  [of(1, 100), of(0, 0), 1_900],
  [of(5, 5), of(1, 2), 2],
  [of(0, 5), of(0, 5), Infinity],
])('says that %j against %j lacks %f runs', (higher, lower, more) => {
  expect(moreRunsNeeded(higher, lower)).toBe(more);
});
