import {
  COLON,
  codeAt,
  DOT,
  fourDigits,
  isDigit,
  isLetter,
  isUpper,
  MINUS,
  SPACE,
  twoDigits,
} from '../../common/chars.ts';
import { UserError } from '../../common/user-error.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './calendar.ts';

const CACHE_MS = 15 * MINUTE_MS;

/** UTC offsets in minutes of zone abbreviations. Ambiguous ones (IST, CST, BST) have their most common meaning. */
const ABBREVIATIONS: ReadonlyMap<string, number> = new Map([
  ['Z', 0],
  ['UTC', 0],
  ['GMT', 0],
  ['UCT', 0],
  ['WET', 0],
  ['WEST', 60],
  ['BST', 60],
  ['CET', 60],
  ['MET', 60],
  ['MEZ', 60],
  ['MESZ', 120],
  ['CEST', 120],
  ['MEST', 120],
  ['EET', 120],
  ['EEST', 180],
  ['SAST', 120],
  ['MSK', 180],
  ['MSD', 240],
  ['GST', 240],
  ['PKT', 300],
  ['IST', 330],
  ['ICT', 420],
  ['WIB', 420],
  ['HKT', 480],
  ['SGT', 480],
  ['AWST', 480],
  ['JST', 540],
  ['KST', 540],
  ['ACST', 570],
  ['AEST', 600],
  ['ACDT', 630],
  ['AEDT', 660],
  ['NZST', 720],
  ['NZDT', 780],
  ['BRT', -180],
  ['ART', -180],
  ['AST', -240],
  ['EDT', -240],
  ['EST', -300],
  ['CDT', -300],
  ['CST', -360],
  ['MDT', -360],
  ['MST', -420],
  ['PDT', -420],
  ['PST', -480],
  ['AKDT', -480],
  ['AKST', -540],
  ['HST', -600],
]);

/** Minutes east of Greenwich of a zone's abbreviation, or undefined. */
function zoneMinutes(abbreviation: string): number | undefined {
  return ABBREVIATIONS.get(abbreviation);
}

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
  const clock = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
  return `UTC${minutes < 0 ? '-' : '+'}${clock.map((part) => String(part).padStart(2, '0')).join(':')}`;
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

/**
 * The clock of an IANA or fixed zone. Offsets from `Intl` are cached for 15 minutes of log time.
 * @throws UserError when the zone is unknown.
 */
export function localClock(timezone: string): LocalClock {
  const fixed = parseOffset(timezone);
  if (fixed !== undefined)
    return { toUtc: (localMs) => localMs - fixed * MINUTE_MS, isInRepeatedHour: () => false };
  const parts = zoneFormat(timezone);
  let cachedFrom = Number.NaN;
  let [first, second] = [0, 0];
  return {
    toUtc(localMs, previousMs) {
      const from = Math.floor(localMs / CACHE_MS) * CACHE_MS;
      if (from !== cachedFrom) {
        [first, second] = offsetsAt(parts, from);
        cachedFrom = from;
      }
      return localMs - (localMs - first < previousMs - MINUTE_MS ? second : first);
    },
    isInRepeatedHour: () => first !== second,
  };
}

/**
 * What the clock of an IANA or fixed zone shows at an instant, in ms as if it were UTC.
 * @throws UserError when the zone is not known.
 */
export function wallClockMs(timezone: string, utcMs: number): number {
  const fixed = parseOffset(timezone);
  return utcMs + (fixed === undefined ? offsetAt(zoneFormat(timezone), utcMs) : fixed * MINUTE_MS);
}

/**
 * The offsets of the first and last occurrence of a wall-clock time. They differ in the hour that repeats when DST
 * ends.
 */
function offsetsAt(format: Intl.DateTimeFormat, localMs: number): [number, number] {
  const around = [localMs - DAY_MS, localMs + DAY_MS].map((ms) => offsetAt(format, ms));
  const [first = around[0] ?? 0, second = first] = around.filter(
    (ms) => offsetAt(format, localMs - ms) === ms,
  );
  return [first, second];
}

function zoneFormat(timezone: string): Intl.DateTimeFormat {
  try {
    return new Intl.DateTimeFormat('en-US', { timeZone: timezone, timeZoneName: 'longOffset' });
  } catch {
    throw new UserError(
      `Unknown time zone ${JSON.stringify(timezone)}. Expected an IANA name such as "Europe/Berlin", or an offset such as "+08:00".`,
    );
  }
}

/** Offset of a zone from UTC at an instant, ms. */
function offsetAt(format: Intl.DateTimeFormat, utcMs: number): number {
  const name = format.formatToParts(utcMs).find((part) => part.type === 'timeZoneName')?.value ?? '';
  const match = /^GMT([+-])(\d\d):(\d\d)(?::(\d\d))?$/.exec(name);
  if (!match) return 0;
  const ms = (Number(match[2]) * 60 + Number(match[3])) * MINUTE_MS + Number(match[4] ?? 0) * 1000;
  return match[1] === '-' ? -ms : ms;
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

/** Returned instead of an offset when there is no zone. */
export const NO_ZONE = -10_000;
const PLUS = 43;
const UPPER_Z = 90;
const NAMED_OFFSET = /([+-])(1[0-4]|0?\d)(?::?([0-5]\d))?(?!\w)/y;

/** Reads the zone after a time of day. After a successful read, `end` is the position after the zone. */
export class ZoneReader {
  end = 0;

  /** Minutes east of Greenwich of the zone written at `pos` (`Z`, `+02:00`, ` -0500`, ` CET`), or `NO_ZONE`. */
  read(text: string, pos: number): number {
    let at = pos;
    let c = codeAt(text, at);
    const spaced = c === SPACE;
    if (spaced) c = codeAt(text, ++at);
    if (c === PLUS || c === MINUS) return this.#offsetAt(text, at, c, spaced);
    if (!isUpper(c)) return NO_ZONE;
    let end = at + 1;
    while (isUpper(codeAt(text, end)) && end < at + 5) end++;
    const length = end - at;
    if (c === UPPER_Z && length === 1 && !isLetter(codeAt(text, end))) {
      this.end = end;
      return 0;
    }
    const after = codeAt(text, end);
    if (length < 3 || !canEndZone(codeAt(text, end - 1)) || isLetter(after) || isDigit(after)) return NO_ZONE;
    const minutes = zoneMinutes(text.slice(at, end));
    if (minutes === undefined) return NO_ZONE;
    this.end = end;
    return minutes === 0 && (after === PLUS || after === MINUS) ? this.#offsetFromUtc(text, end) : minutes;
  }

  /** The offset in `GMT+1`, `UTC-05:00` or `GMT+0530`; 0 if none is at `pos`. */
  #offsetFromUtc(text: string, pos: number): number {
    NAMED_OFFSET.lastIndex = pos;
    const [, sign, hours, minutes = 0] = NAMED_OFFSET.exec(text) ?? [];
    if (sign === undefined) return 0;
    this.end = NAMED_OFFSET.lastIndex;
    return (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? -1 : 1);
  }

  #offsetAt(text: string, pos: number, sign: number, spaced: boolean): number {
    const hours = twoDigits(text, pos + 1);
    if (hours < 0 || hours > 14) return NO_ZONE;
    let at = pos + 3;
    const colon = codeAt(text, at) === COLON;
    const minutes = twoDigits(text, colon ? at + 1 : at);
    if (minutes >= 0 && minutes < 60) at += colon ? 3 : 2;
    else if (spaced) return NO_ZONE;
    const after = codeAt(text, at);
    if (isDigit(after) || isLetter(after)) return NO_ZONE;
    this.end = at;
    const total = hours * 60 + Math.max(0, minutes);
    return sign === MINUS ? -total : total;
  }
}

/** Whether a letter can end a zone abbreviation: T, C, D, K, B or Z. Most level names end in another. */
const canEndZone = (c: number): boolean => c === 84 || (c >= 66 && c <= 68) || c === 75 || c === UPPER_Z;

/** The position of the year in ` 2024` or ` CET 2024` after a time of day; 0 if there is none. */
export function trailingYearStart(text: string, pos: number): number {
  if (codeAt(text, pos) !== SPACE) return 0;
  let at = pos + 1;
  while (isUpper(codeAt(text, at)) && at < pos + 6) at++;
  if (at > pos + 1) {
    if (codeAt(text, at) !== SPACE || zoneMinutes(text.slice(pos + 1, at)) === undefined) return 0;
    at++;
  }
  const year = fourDigits(text, at);
  const after = codeAt(text, at + 4);
  const alone = !isDigit(after) && !isLetter(after) && after !== DOT;
  return year >= 1990 && year < 2100 && alone ? at : 0;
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
