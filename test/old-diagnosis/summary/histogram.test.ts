import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  addTime,
  countBetween,
  firstAfter,
  type Histogram,
  lastBefore,
  listBuckets,
  mergeHistograms,
  newHistogram,
} from '../../../src/old-diagnosis/summary/histogram.ts';

const WEEK_MS = 7 * 86_400_000;

function histogramOf(timesMs: readonly number[], maxBuckets: number): Histogram {
  const histogram = newHistogram(maxBuckets);
  for (const timeMs of timesMs) addTime(histogram, timeMs);
  return histogram;
}

it('resolves a gap of seconds at the end of a quiet week', () => {
  const histogram = histogramOf([0, WEEK_MS, WEEK_MS + 5_000, WEEK_MS + 5_100], 16);
  expect(countBetween(histogram, WEEK_MS + 1, WEEK_MS + 5_000)).toBe(0);
  expect(countBetween(histogram, WEEK_MS + 5_000, WEEK_MS + 5_250)).toBe(2);
  expect([lastBefore(histogram, WEEK_MS + 900), firstAfter(histogram, WEEK_MS + 900)]).toEqual([
    WEEK_MS,
    WEEK_MS + 5_000,
  ]);
});

it('grows coarser, without losing events, if too many buckets would be filled', () => {
  const histogram = histogramOf(
    Array.from({ length: 64 }, (_, i) => i * 256),
    16,
  );
  expect(histogram.widthMs).toBe(1_024);
  expect(countBetween(histogram, -Infinity, Infinity)).toBe(64);
  expect(countBetween(histogram, 0, 512)).toBeCloseTo(2, 0);
});

it('gives the same result for any order and split of the events', () => {
  const times = fc.array(fc.nat(100_000), { maxLength: 80 });
  fc.assert(
    fc.property(times, times, (some, others) => {
      const merged = histogramOf(some, 8);
      mergeHistograms(merged, histogramOf(others, 8));
      expect(listBuckets(merged)).toEqual(
        listBuckets(
          histogramOf(
            [...some, ...others].sort((a, b) => a - b),
            8,
          ),
        ),
      );
    }),
  );
});
