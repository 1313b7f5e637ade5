import { UserError } from '../../logs/user-error.ts';
import {
  type Edge,
  parseRelativeTime,
  parseTimeOfDay,
  restOfUnitMs,
  type TimeOfDay,
} from './relative-time.ts';

const ISO =
  /^(\d{4}-\d{2}-\d{2})(?:[T ](\d{2}:\d{2})(:\d{2})?(?:[.,](\d{1,9}))?\s?(Z|UTC|[+-]\d{2}:?\d{2})?)?$/i;
const OTHER_FORMS = ', or a relative time such as 1h, "10 minutes ago", now-1h or yesterday';

/**
 * A time as callers give it, in milliseconds since the epoch: ISO 8601, UTC unless it names an offset, or epoch
 * seconds or milliseconds. `edge` says which end of a range it is: an end takes in all of the unit that was named
 * (`until 10:00:57` includes 10:00:57.9, a date the whole day). Throws a `UserError` that shows the form.
 * @param otherForms what else the caller accepts, for that error
 */
export function parseTime(text: string, name: string, edge: Edge, otherForms: string = ''): number {
  const given = text.trim();
  if (/^\d{10}$|^\d{13}$/.test(given)) return given.length === 10 ? Number(given) * 1000 : Number(given);
  const parts = ISO.exec(given);
  const [, day = '', minute, second, fraction, zone] = parts ?? [];
  const offset =
    zone === undefined || /^(?:z|utc)$/i.test(zone) ? 'Z' : zone.replace(/(\d{2}):?(\d{2})$/, '$1:$2');
  const millis = (fraction ?? '').padEnd(3, '0').slice(0, 3);
  const ms = parts
    ? Date.parse(`${day}T${minute ?? '00:00'}${second ?? ':00'}.${millis}${offset}`)
    : Number.NaN;
  if (Number.isNaN(ms)) {
    throw new UserError(
      `"${name}" is not a valid time: "${given.slice(0, 60)}"; expected ISO 8601 such as 2026-11-02T10:00:00Z${otherForms}`,
    );
  }
  if (edge === 'start') return ms;
  if (minute === undefined) return ms + 86_400_000 - 1;
  return ms + restOfUnitMs(second, fraction);
}

/** Both ends are inclusive, ms since the epoch. */
export interface TimeRange {
  sinceMs?: number;
  untilMs?: number;
}

/** A range as it was asked for: an end that is a time of day gets its date once the logs are known. */
export interface AskedRange extends TimeRange {
  sinceTimeOfDay?: TimeOfDay;
  untilTimeOfDay?: TimeOfDay;
  /** Whether an end depends on the present or on the logs, so that a later call could resolve it differently. */
  isRelative?: boolean;
}

/**
 * Reads `since` and `until`: absolute times, times relative to `nowMs`, or times of day.
 * @param timezone the zone in which `today` and `yesterday` begin
 * @throws UserError if one is malformed or the range is empty.
 */
export function parseAskedRange(
  since: string | undefined,
  until: string | undefined,
  timezone: string = 'UTC',
  nowMs: number = Date.now(),
): AskedRange {
  const range: AskedRange = {};
  const read = (name: 'since' | 'until', text: string | undefined, edge: Edge): void => {
    if (text === undefined) return;
    const timeOfDay = parseTimeOfDay(text, edge);
    const relativeMs = parseRelativeTime(text, edge, timezone, nowMs);
    if (timeOfDay !== undefined || relativeMs !== undefined) range.isRelative = true;
    if (timeOfDay !== undefined) range[`${name}TimeOfDay`] = timeOfDay;
    else range[`${name}Ms`] = relativeMs ?? parseTime(text, name, edge, OTHER_FORMS);
  };
  read('since', since, 'start');
  read('until', until, 'end');
  checkOrder(range, since, until);
  return range;
}

/** Throws a `UserError` that quotes both ends if the range is empty. */
export function checkOrder(
  { sinceMs = -Infinity, untilMs = Infinity }: TimeRange,
  since?: string,
  until?: string,
): void {
  if (sinceMs > untilMs) throw new UserError(`"since" (${since}) is after "until" (${until}); swap them`);
}

/**
 * Reads `since` and `until` where there are no logs to take a date from: absolute or relative times.
 * @throws UserError if one is malformed or a time of day, or the range is empty.
 */
export function parseTimeRange(since?: string, until?: string): TimeRange {
  const { sinceTimeOfDay, untilTimeOfDay, isRelative, ...range } = parseAskedRange(since, until);
  const timeOfDay = sinceTimeOfDay ?? untilTimeOfDay;
  if (timeOfDay === undefined) return range;
  throw new UserError(
    `"${sinceTimeOfDay ? 'since' : 'until'}" needs a date, not only "${timeOfDay.text}"; expected a time such as "today ${timeOfDay.text}" or 2026-11-02T10:00:00Z`,
  );
}

/** ISO 8601 UTC with milliseconds, or undefined where there is no time that a date can show. */
export function formatTime(timeMs: number | undefined): string | undefined {
  if (timeMs === undefined || !(Math.abs(timeMs) <= 8.64e15)) return undefined;
  return new Date(timeMs).toISOString();
}
