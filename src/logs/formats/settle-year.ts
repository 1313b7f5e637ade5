import { DAY_MS } from '../times/calendar.ts';
import { END_BYTES } from './file-ends.ts';
import type { FormatContext } from './format.ts';
import { timesIn } from './times-in.ts';

/** UTC+14, the zone that is farthest ahead. */
const FARTHEST_ZONE_MS = (14 / 24) * DAY_MS;

/**
 * Takes the year of times that carry none from the end of a log: its newest time cannot be later than `latestMs`,
 * and earlier ones are not later than that by more than a day. Where the end has no date either, it is of the day on which
 * the log was written last, by its own clock. Changes nothing where the end has a year.
 */
export function settleYear(tail: string, context: FormatContext): void {
  const { time } = context;
  const lines = tail.slice(-END_BYTES).split('\n').slice(1);
  const newestMs = Math.max(...timesIn(lines, context));
  if (time.sawYearless && newestMs + DAY_MS < time.latestMs) time.setLatest(newestMs + DAY_MS, false);
  // An end without times leaves what the clocks of the world allow.
  if (newestMs === Number.NEGATIVE_INFINITY) time.setLatest(time.latestMs - DAY_MS + FARTHEST_ZONE_MS, false);
  else if (time.sawDateless)
    time.setLatest(datedEndMs(lines, context) ?? nearestDay(newestMs, time.latestMs - DAY_MS), false);
  time.forgetLines();
}

const HOUR_MS = DAY_MS / 24;

/**
 * The end of a log in which one logger writes dates and another a clock alone, where both wrote in its last hour: the time of
 * a file that was copied tells nothing.
 */
function datedEndMs(lines: readonly string[], context: FormatContext): number | undefined {
  const times = lines.flatMap((line) => {
    context.time.forgetLines();
    return timesIn([line], context).map((ms) => ({ ms, isDated: !context.time.sawDateless }));
  });
  const dated = times.findLast(({ isDated }) => isDated);
  const clock = times.findLast(({ isDated }) => !isDated);
  if (dated === undefined || clock === undefined) return undefined;
  const endMs = nearestDay(clock.ms, dated.ms);
  return Math.abs(endMs - dated.ms) <= HOUR_MS ? Math.max(endMs, dated.ms) : undefined;
}

/** The time that a clock showed when a log was written last: a zone sets it apart by half a day at the most. */
function nearestDay(clockMs: number, writtenMs: number): number {
  return clockMs - Math.round((clockMs - writtenMs) / DAY_MS) * DAY_MS;
}
