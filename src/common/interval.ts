/** Intervals of time, in milliseconds since the epoch. Both ends belong to an interval. */

import { partitionPoint } from './binary-search.ts';

/** `endMs` is undefined if it lasts to the end of the input. */
export interface Interval {
  readonly startMs: number;
  readonly endMs: number | undefined;
}

/** An interval with a known end. */
export interface Period extends Interval {
  readonly endMs: number;
}

export const ALL_TIME: Period = { startMs: -Infinity, endMs: Infinity };

/** Whether two intervals share some time or are at most `slackMs` apart. */
export function overlap(a: Interval, b: Interval, slackMs = 0): boolean {
  return a.startMs <= (b.endMs ?? Infinity) + slackMs && b.startMs <= (a.endMs ?? Infinity) + slackMs;
}

/** Whether a time is in an interval or at most `slackMs` outside it. */
export function contains({ startMs, endMs }: Interval, timeMs: number, slackMs = 0): boolean {
  return timeMs >= startMs - slackMs && timeMs <= (endMs ?? Infinity) + slackMs;
}

/** Returns a test for whether a time is in any of some intervals. It takes logarithmic time. */
export function unionOf(intervals: readonly Interval[]): (timeMs: number) => boolean {
  const sorted = intervals.toSorted((a, b) => a.startMs - b.startMs);
  let latestMs = -Infinity;
  const latestEnds = sorted.map(({ endMs = Infinity }) => {
    latestMs = Math.max(latestMs, endMs);
    return latestMs;
  });
  return (timeMs) => {
    const begun = partitionPoint(sorted.length, (i) => (sorted[i]?.startMs ?? Infinity) <= timeMs);
    return begun > 0 && timeMs <= (latestEnds[begun - 1] ?? -Infinity);
  };
}

/** From the first start of some periods to their last end. */
export function spanOf(periods: readonly Period[]): Period {
  return {
    startMs: periods.reduce((first, { startMs }) => Math.min(first, startMs), Infinity),
    endMs: periods.reduce((last, { endMs }) => Math.max(last, endMs), -Infinity),
  };
}

/** The length of a period. */
export function lengthOf({ startMs, endMs }: Period): number {
  return endMs - startMs;
}

/** The time that two intervals share. It is negative if they are apart. */
export function sharedMs(a: Interval, b: Interval): number {
  return Math.min(a.endMs ?? Infinity, b.endMs ?? Infinity) - Math.max(a.startMs, b.startMs);
}
