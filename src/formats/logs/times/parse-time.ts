/**
 * Parses the `since`, `until` and `timezone` arguments of the tools. Timestamps in logs are parsed by
 * `timestamp-parser.ts`.
 */
import { nearestName } from '#common/nearest-name';
import { parseDuration } from '#common/units';
import { UserError } from '#common/user-error';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './calendar.ts';
import { fixedZone, localClock, localDay, parseOffset } from './zones.ts';

const ISO =
  /^(\d{4}-\d{2}-\d{2})(?:[T ](\d{2}:\d{2})(:\d{2})?(?:[.,](\d{1,9}))?\s?(?:Z|UTC|([+-]\d{2}:?\d{2}))?)?$/i;
const OTHER_FORMS = ', or a relative time such as 1h, "10 minutes ago", now-1h or yesterday';

/**
 * Parses ISO 8601 (UTC unless it has an offset) or epoch seconds or milliseconds into ms since the epoch. The end
 * of a range includes its whole last unit: `until 10:00:57` includes 10:00:57.9, and a date includes the day.
 * @param otherForms what else the caller accepts, for the error message
 * @throws UserError that shows the expected form.
 */
export function parseTime(text: string, name: string, edge: Edge, otherForms: string = ''): number {
  const given = text.trim();
  if (/^\d{10}$|^\d{13}$/.test(given)) return given.length === 10 ? Number(given) * 1000 : Number(given);
  const [, day, minute, second, fraction, zone = ''] = ISO.exec(given) ?? [];
  const clock = `${minute ?? '00:00'}${second ?? ':00'}.${fraction ?? 0}`;
  const ms = instantOf(`${day}T${clock}${zone || 'Z'}`);
  if (Number.isNaN(ms)) {
    throw new UserError(
      `"${name}" is not a valid time: "${given.slice(0, 60)}"; expected ISO 8601 such as 2026-11-02T10:00:00Z${otherForms}`,
    );
  }
  if (edge === 'start') return ms;
  if (minute === undefined) return ms + DAY_MS - 1;
  return ms + restOfUnitMs(second, fraction);
}

/** Both ends are inclusive, ms since the epoch. */
export interface TimeRange {
  sinceMs?: number;
  untilMs?: number;
}

/** A requested range. An end that is a time of day gets its date once the logs are known. */
export interface RequestedRange extends TimeRange {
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
export function parseRequestedRange(
  since: string | undefined,
  until: string | undefined,
  timezone: string = 'UTC',
  nowMs: number = Date.now(),
): RequestedRange {
  const range: RequestedRange = {};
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
  const { sinceTimeOfDay, untilTimeOfDay, isRelative, ...range } = parseRequestedRange(since, until);
  const timeOfDay = sinceTimeOfDay ?? untilTimeOfDay;
  if (timeOfDay === undefined) return range;
  throw new UserError(
    `"${sinceTimeOfDay ? 'since' : 'until'}" needs a date, not only "${timeOfDay.text}"; expected a time such as "today ${timeOfDay.text}" or 2026-11-02T10:00:00Z`,
  );
}

/** The canonical name of the argument `timezone`. Throws a `UserError` unless it is an offset or a zone that this machine knows. */
export function checkTimezone(name: string | undefined): string | undefined {
  if (name === undefined) return undefined;
  const offset = parseOffset(name.trim());
  if (offset !== undefined) return offset === 0 ? 'UTC' : fixedZone(offset);
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone;
  } catch {
    const shown = name.slice(0, 60);
    const near = nearestName(shown, Intl.supportedValuesOf('timeZone'));
    throw new UserError(
      `"timezone" is not an IANA zone or an offset: "${shown}"; ${near ? `did you mean ${near}?` : 'expected one such as Europe/Berlin, UTC or +08:00'}`,
    );
  }
}

/** Which end of a range a time is. An end includes all of the unit that was named: `until 10:00` includes 10:00:59. */
export type Edge = 'start' | 'end';

/** A time without a date. */
export interface TimeOfDay {
  /** As it was given. */
  text: string;
  /** Since midnight. */
  ms: number;
  /** Whether it ends in `Z` or `UTC`. */
  isUtc: boolean;
}

const MAX_LENGTH = 80;

const TIME_OF_DAY = /^(\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)?)?\s?(?:([ap])\.?\s?m\.?)?\s?(z|utc)?$/i;

/** Reads `13:00`, `13:00:04.5`, `1pm` or `1:30 p.m.`; undefined for anything else. `1pm` is 13:00. */
function parseTimeOfDay(given: string, edge: Edge): TimeOfDay | undefined {
  const text = given.trim();
  const [, hours, minutes, seconds, fraction, half, utc] = TIME_OF_DAY.exec(text) ?? [];
  if (hours === undefined || (minutes ?? half) === undefined) return undefined;
  const [hour, minute, second] = [Number(hours), Number(minutes ?? 0), Number(seconds ?? 0)];
  if (hour > (half === undefined ? 23 : 12) || minute > 59 || second > 59) return undefined;
  const hourOfDay = half === undefined ? hour : (hour % 12) + (half.toLowerCase() === 'p' ? 12 : 0);
  const millis = Number((fraction ?? '').padEnd(3, '0').slice(0, 3));
  const ms = hourOfDay * HOUR_MS + minute * MINUTE_MS + second * 1000 + millis;
  return { text, ms: edge === 'start' ? ms : ms + restOfUnitMs(seconds, fraction), isUtc: utc !== undefined };
}

/** From a clock time to the last moment of its smallest unit: a minute, a second, or the last digit of the fraction. */
function restOfUnitMs(seconds: string | undefined, fraction: string | undefined): number {
  if (seconds === undefined) return MINUTE_MS - 1;
  const digits = fraction?.length ?? 0;
  return digits >= 3 ? 0.999 : 10 ** (3 - digits) - 1;
}

/**
 * Reads a time that counts back from the present, in ms since the epoch: `1h30m`, `-2d`, `10 minutes ago`, `now`, `now-1h`,
 * `today`, `yesterday`, `yesterday 13:00`. Undefined for anything else.
 * @param timezone the zone of `today` and `yesterday`
 */
function parseRelativeTime(given: string, edge: Edge, timezone: string, nowMs: number): number | undefined {
  const text = given.trim().toLowerCase();
  if (text.length > MAX_LENGTH) return undefined;
  if (text === 'now') return nowMs;
  const [, day, clock] = /^(today|yesterday)(?: (?:at )?(.+))?$/.exec(text) ?? [];
  if (day === undefined) {
    const agoMs = parseDuration(text.replace(/^(?:now ?)?- ?| ago$/, '').replace(/^an? /, '1 '));
    return agoMs === undefined || agoMs > nowMs ? undefined : nowMs - Math.round(agoMs);
  }
  const wholeDay = { ms: edge === 'start' ? 0 : DAY_MS - 1, isUtc: false };
  const time = clock === undefined ? wholeDay : parseTimeOfDay(clock, edge);
  if (time === undefined) return undefined;
  const zone = time.isUtc ? 'UTC' : timezone;
  const today = localDay(zone, nowMs);
  return localClock(zone).toUtc((day === 'today' ? today : today - 1) * DAY_MS + time.ms, 0);
}

function instantOf(iso: string): number {
  try {
    return Temporal.Instant.from(iso).epochMilliseconds;
  } catch {
    return Number.NaN;
  }
}
