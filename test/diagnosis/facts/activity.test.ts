import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Activity, SparseBins } from '../../../src/diagnosis/facts/activity.ts';

it.each([
  ['half of the records have one', 10, 20, true],
  ['few records of a short log have one', 5, 20, false],
  ['many have one, mixed with untimed requests', 60, 200, true],
  ['a small share of a long log has one', 60, 2_000, false],
])('decides whether a log has enough timestamps: %s', (_, timed, total, expected) => {
  const activity = new Activity();
  const beginMs = Date.UTC(2026, 10, 22);
  for (let i = 0; i < total; i++) activity.add(i < timed ? beginMs + i * 1_000 : undefined, 'info');
  expect(activity.hasTimestamps).toBe(expected);
});

const WEEK_MS = 7 * 86_400_000;

function binsOf(timesMs: readonly number[], maxBins: number): SparseBins {
  const bins = new SparseBins(250, maxBins);
  for (const timeMs of timesMs) bins.add(timeMs);
  return bins;
}

it('resolves a gap of seconds at the end of a quiet week', () => {
  const bins = binsOf([0, WEEK_MS, WEEK_MS + 5_000, WEEK_MS + 5_100], 16);
  expect(bins.countBetween(WEEK_MS + 250, WEEK_MS + 5_000)).toBe(0);
  expect(bins.countBetween(WEEK_MS + 5_000, WEEK_MS + 5_250)).toBe(2);
});

it('grows coarser, without losing records, if too many bins would be filled', () => {
  const bins = binsOf(
    Array.from({ length: 64 }, (_, i) => i * 250),
    16,
  );
  expect(bins.widthMs).toBe(1_000);
  expect(bins.countBetween(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY)).toBe(64);
  expect(bins.countBetween(0, 500)).toBe(2);
});

it('gives the same result for any order and split of the records', () => {
  const times = fc.array(fc.nat(100_000), { maxLength: 80 });
  const summary = (bins: SparseBins) => [
    bins.widthMs,
    bins.nonEmptyWindows(0, 1, 1_000),
    bins.countBetween(0, 40_000),
  ];
  fc.assert(
    fc.property(times, times, (some, others) => {
      const merged = binsOf(some, 8);
      merged.merge(binsOf(others, 8));
      expect(summary(merged)).toEqual(
        summary(
          binsOf(
            [...some, ...others].sort((a, b) => a - b),
            8,
          ),
        ),
      );
    }),
  );
});
