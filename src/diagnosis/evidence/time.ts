import { partitionPoint } from '../../common/binary-search.ts';

/** A period in milliseconds since the epoch. `endMs` is undefined if it lasts to the end of the logs. */
export interface Interval {
  readonly startMs: number;
  readonly endMs: number | undefined;
}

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

// The time scales of the diagnosis. Use one of these before adding a constant with a similar meaning.

/** Records this close are simultaneous: many logs have timestamps to the second. */
export const SAME_MOMENT_MS = 1_000;
/** The clocks of healthy nodes differ by at most this much. */
export const CLOCK_TOLERANCE_MS = 2_000;
/** A direct reaction follows within this time: a peer sees a closed socket, a process exits after a fatal error. */
export const REACTION_MS = 3_000;
/** Shorter gaps, outages and waits are part of normal operation. */
export const MIN_OUTAGE_MS = 5_000;
/** A problem that lasts this long is more than a blip. */
export const SUSTAINED_MS = 8_000;
/** A typical request or heartbeat timeout: a loss is logged up to this long after it happened. */
export const TIMEOUT_MS = 10_000;
/** A cluster settles within this time after a start, an election or a recovery. */
export const SETTLE_MS = 15_000;
/** A gap this long between errors separates two spells. */
export const QUIET_GAP_MS = 25_000;
/** The longest common connect or session timeout. */
export const LONG_TIMEOUT_MS = 35_000;
/** A restart takes at most this long. The start-up at the beginning of a log is measured: `NodeActivity.startupEndMs`. */
export const SLOW_START_MS = 40_000;
/** The effects of a fault can appear up to this long after it. */
export const AFTERMATH_MS = 60_000;
/** Retry and restart backoff is rarely capped above this. */
export const MAX_BACKOFF_MS = 660_000;
