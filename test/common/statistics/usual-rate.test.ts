import { describe, expect, it } from 'vitest';
import { type Bucket, behaviorOf, findLulls } from '../../../src/common/statistics/usual-rate.ts';
import { type Arrivals, END, shareOfRuns } from './arrivals.ts';

type Times = (a: Arrivals) => number[];

const WATCH = { startMs: 0, endMs: END * 1000 };
const TRIED = 5;

const bucketsOf = (times: readonly number[]): Bucket[] =>
  times.map((second) => ({ startMs: second * 1000, endMs: second * 1000, count: 1 }));

/** Whether there is exactly one period around each of some seconds. */
const areAround = (periods: readonly Bucket[], seconds: readonly number[]): boolean =>
  periods.length === seconds.length &&
  seconds.every((second) =>
    periods.some(({ startMs, endMs }) => startMs <= second * 1000 && endMs >= second * 1000),
  );

describe('a series without a change', () => {
  it.each<[string, Times]>([
    ['5 random events', (a) => a.random(5)],
    ['30 random events', (a) => a.random(30)],
    ['300 random events', (a) => a.random(300)],
    ['3000 random events', (a) => a.random(3000)],
    ['a few batches', (a) => a.clumps(a.random(6), 10, 0.2)],
    ['a dozen retries', (a) => a.clumps(a.random(12), 3, 5)],
    ['clumps', (a) => a.clumps(a.random(20), 8, 5)],
    ['frequent clumps', (a) => a.clumps(a.random(200), 10, 3)],
    [
      'clumps of any size',
      (a) => a.random(40).flatMap((at) => a.clumps([at], 1 - 6 * Math.log(a.next()), 2)),
    ],
    ['batches among single events', (a) => [...a.random(100), ...a.clumps(a.random(20), 10, 0.5)]],
    ['a timer', (a) => a.timer(10)],
    ['a fast timer', (a) => a.timer(1)],
    ['a cron job', (a) => a.clumps(a.timer(300, 50), 30, 20)],
    ['a cron job above traffic', (a) => [...a.random(300), ...a.clumps(a.timer(300, 50), 60, 20)]],
    ['a frequent cron job above traffic', (a) => [...a.random(300), ...a.clumps(a.timer(150, 50), 60, 10)]],
    ['work in shifts', (a) => a.clumps(a.timer(300), 200, 200)],
    [
      'a slow swell',
      (a) => a.random(8000).filter((at) => a.next() < 0.55 - 0.45 * Math.cos((2 * Math.PI * at) / END)),
    ],
    [
      'two slow swells',
      (a) => a.random(8000).filter((at) => a.next() < 0.55 + 0.45 * Math.sin((4 * Math.PI * at) / END)),
    ],
  ])('is quiet in 19 of 20 runs: %s', (_, times) => {
    const quiet = shareOfRuns((a) => {
      const buckets = bucketsOf(times(a));
      const { kind, surges } = behaviorOf(buckets, WATCH, TRIED);
      return kind !== 'new' && surges.length + findLulls(buckets, WATCH, TRIED).length === 0;
    });
    expect(quiet).toBeGreaterThanOrEqual(0.95);
  });
});

describe('behaviorOf', () => {
  it.each<[string, Times, number[]]>([
    ['a burst', (a) => [...a.random(60), ...a.random(20, 900, 920)], [910]],
    ['a burst in heavy traffic', (a) => [...a.random(3000), ...a.random(300, 900, 930)], [915]],
    ['a flood', (a) => [...a.random(30), ...a.random(3000, 900, 1100)], [1000]],
    ['a step up', (a) => [...a.random(200), ...a.random(600, 1200)], [1500]],
    ['three incidents', (a) => [...a.random(60), ...a.clumps([200, 500, 1400], 40, 30)], [215, 515, 1415]],
    ['a burst among clumps', (a) => [...a.clumps(a.random(20), 8, 5), ...a.random(400, 900, 960)], [930]],
  ])('finds the surges of %s, and no lull', (_, times, seconds) => {
    const found = shareOfRuns((a) => {
      const buckets = bucketsOf(times(a));
      return (
        areAround(behaviorOf(buckets, WATCH, TRIED).surges, seconds) &&
        findLulls(buckets, WATCH, TRIED).length === 0
      );
    });
    expect(found).toBeGreaterThanOrEqual(0.9);
  });

  it.each<[string, string, Times]>([
    ['a few late events', 'new', (a) => a.random(6, 1500)],
    ['a fault that fills most of the log', 'new', (a) => a.random(900, 200)],
    ['a fault that ends midway', 'new', (a) => a.timer(30, 0, 900)],
    ['a timer that begins midway', 'new', (a) => a.timer(100, 900)],
    ['three incidents', 'new', (a) => a.clumps([200, 500, 1400], 30, 30)],
    ['two events', 'rare', () => [300, 1200]],
    ['random events', 'steady', (a) => a.random(20)],
  ])('takes %s as %s', (_, kind, times) => {
    expect(
      shareOfRuns((a) => behaviorOf(bucketsOf(times(a)), WATCH, TRIED).kind === kind),
    ).toBeGreaterThanOrEqual(0.9);
  });
});

describe('findLulls', () => {
  it.each<[string, Times, number[]]>([
    ['a gap', (a) => [...a.random(900, 0, 900), ...a.random(860, 940)], [920]],
    ['two gaps', (a) => a.random(1800).filter((at) => at % 700 < 640), [670, 1370]],
    ['a trickle', (a) => a.random(3000).filter((at) => at < 900 || at > 1100 || a.next() < 0.1), [1000]],
    ['a stop', (a) => a.random(300, 0, 1500), [1790]],
    ['an early stop', (a) => a.random(300, 0, 400), [1790]],
    ['missed turns of a timer', (a) => [...a.timer(10, 0, 900), ...a.timer(10, 950)], [920]],
    ['missed turns of a fast timer', (a) => [...a.timer(1, 0, 900), ...a.timer(1, 930)], [915]],
    ['a cron job that stops', (a) => a.clumps(a.timer(100, 0, 1000), 20, 5), [1500]],
    ['nothing after one incident', (a) => a.random(100, 600, 660), []],
  ])('finds %s', (_, times, seconds) => {
    expect(
      shareOfRuns((a) => areAround(findLulls(bucketsOf(times(a)), WATCH, TRIED), seconds)),
    ).toBeGreaterThanOrEqual(0.9);
  });
});
