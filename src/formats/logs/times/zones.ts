/**
 * Converts wall-clock times in a time zone to UTC, and recognizes time differences that are zone offsets or
 * changes of daylight saving time (DST). The repeated hour is the one that occurs twice when DST ends.
 */
import { UserError } from '#common/user-error';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './calendar.ts';

/** Stands for the offset of a timestamp that has no zone. */
export const NO_ZONE = -10_000;
/**
 * An offset is cached for an interval of this length, since zones change their offsets only on a quarter of
 * an hour.
 */
const CACHE_MS = 15 * MINUTE_MS;

/** The wall clock of a zone. */
export interface LocalClock {
  /**
   * Converts a wall-clock time, read as if it were UTC, to real UTC milliseconds. A time in the repeated hour resolves
   * to its first occurrence, unless the previous timestamp is already past that.
   */
  toUtc(localMs: number, previousMs: number): number;
  /** Whether the last time was in the repeated hour, where its digits alone are ambiguous. */
  isInRepeatedHour(): boolean;
}

/** The zone name for a UTC offset in minutes: 120 is `UTC+02:00`. */
export function fixedZone(minutes: number): string {
  return `UTC${offsetId(minutes)}`;
}

function offsetId(minutes: number): string {
  const size = Temporal.PlainTime.from('00:00').add({ minutes: Math.abs(minutes) });
  return `${minutes < 0 ? '-' : '+'}${size.toString({ smallestUnit: 'minute' })}`;
}

const OFFSET = /^(?:UTC|GMT)? ?([+\u2212-])(\d\d?)(?::?([0-5]\d))?$/i;

/** The minutes east of Greenwich in `+08:00`, `-0530`, `+8`, `UTC+8`, `UTC` or `Z`. Undefined for any other text. */
export function parseOffset(zone: string): number | undefined {
  if (zone === 'UTC' || zone === 'Z') return 0;
  const [, sign, hours, minutes = 0] = OFFSET.exec(zone) ?? [];
  const total = Number(hours) * 60 + Number(minutes);
  if (sign === undefined || total > MAX_OFFSET_MINUTES) return undefined;
  return sign === '+' ? total : -total;
}

/** Temporal's id for an IANA name or an offset. @throws UserError when it is unknown */
function zoneNamed(timezone: string): string {
  const minutes = parseOffset(timezone);
  try {
    return new Temporal.ZonedDateTime(0n, minutes === undefined ? timezone : offsetId(minutes)).timeZoneId;
  } catch {
    throw new UserError(
      `Unknown time zone ${JSON.stringify(timezone)}. Expected an IANA name such as "Europe/Berlin", or an offset such as "+08:00".`,
    );
  }
}

/** The clock of an IANA or fixed zone. @throws UserError when the zone is unknown */
export function localClock(timezone: string): LocalClock {
  const zone = zoneNamed(timezone);
  const minutes = parseOffset(timezone);
  if (minutes !== undefined) {
    const offsetMs = minutes * MINUTE_MS;
    return { toUtc: (localMs) => localMs - offsetMs, isInRepeatedHour: () => false };
  }
  let cachedFrom = Number.NaN;
  // The offsets of the first and the last occurrence of a time. They differ in the hour that repeats when DST ends.
  let [firstMs, lastMs] = [0, 0];
  return {
    toUtc(localMs, previousMs) {
      const from = Math.floor(localMs / CACHE_MS) * CACHE_MS;
      if (from !== cachedFrom) {
        const time = Temporal.Instant.fromEpochMilliseconds(from).toZonedDateTimeISO('UTC').toPlainDateTime();
        // `compatible` is the first occurrence. A time that the clock skips has the offset before the skip either way.
        const offset = (disambiguation: 'compatible' | 'later'): number =>
          from - time.toZonedDateTime(zone, { disambiguation }).epochMilliseconds;
        [cachedFrom, firstMs, lastMs] = [from, offset('compatible'), offset('later')];
      }
      return localMs - (localMs - firstMs < previousMs - MINUTE_MS ? lastMs : firstMs);
    },
    isInRepeatedHour: () => firstMs !== lastMs,
  };
}

/** The day, counted from 1970, that the calendar of a zone shows at an instant. */
export function localDay(timezone: string, utcMs: number): number {
  const time = Temporal.Instant.fromEpochMilliseconds(Math.floor(utcMs)).toZonedDateTimeISO(
    zoneNamed(timezone),
  );
  return Math.floor((utcMs + time.offsetNanoseconds / 1e6) / DAY_MS);
}

/** The step between zone offsets. The few zones that are not multiples of half an hour are ignored. */
const STEP_MINUTES = 30;
const MAX_OFFSET_MINUTES = 14 * 60;

/**
 * Rounds a time difference to a zone offset in minutes, which may be 0; undefined if it is not within `nearMs` of one.
 */
export function roundToZoneOffset(apartMs: number, nearMs: number): number | undefined {
  const minutes = Math.round(apartMs / MINUTE_MS / STEP_MINUTES) * STEP_MINUTES;
  const isNear = Math.abs(apartMs - minutes * MINUTE_MS) < nearMs;
  return isNear && Math.abs(minutes) <= MAX_OFFSET_MINUTES ? minutes : undefined;
}

/** The months (from 0) and hours in which clocks change, on a Sunday. */
const DST_MONTHS = [2, 3, 8, 9, 10];
const DST_HOURS = [1, 2, 3];
/** The longest real gap between the records on both sides of a transition. */
const MAX_DST_GAP_MS = 600_000;

/**
 * Whether the step between two timestamps is the start or end of daylight saving time, when an hour is skipped or
 * repeated. Both are wall-clock times in milliseconds, read as if they were UTC.
 */
export function isDstTransition(fromMs: number, toMs: number): boolean {
  const stepMs = toMs - fromMs;
  const passedMs = stepMs < 0 ? stepMs + HOUR_MS : stepMs - HOUR_MS;
  if (passedMs < 0 || passedMs > MAX_DST_GAP_MS) return false;
  const changeMs = Math.ceil(fromMs / HOUR_MS) * HOUR_MS;
  const hour = new Date(stepMs < 0 ? changeMs - HOUR_MS : changeMs);
  return (
    changeMs <= fromMs + passedMs &&
    hour.getUTCDay() === 0 &&
    DST_MONTHS.includes(hour.getUTCMonth()) &&
    DST_HOURS.includes(hour.getUTCHours())
  );
}
