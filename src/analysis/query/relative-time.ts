import { DAY_MS } from '../../logs/times/calendar.ts';
import { localClock, wallClockMs } from '../../logs/times/zones.ts';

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

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const MAX_LENGTH = 80;

const UNIT_NAMES: readonly (readonly [string, number])[] = [
  ['ms msec millisecond', 1],
  ['s sec second', 1000],
  ['m min minute', MINUTE_MS],
  ['h hr hour', HOUR_MS],
  ['d day', DAY_MS],
  ['w week', 7 * DAY_MS],
];
const UNITS = new Map(UNIT_NAMES.flatMap(([names, ms]) => names.split(' ').map((name) => [name, ms])));

const TIME_OF_DAY = /^(\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)?)?\s?(?:([ap])\.?\s?m\.?)?\s?(z|utc)?$/i;

/** Reads `13:00`, `13:00:04.5`, `1pm` or `1:30 p.m.`; undefined for anything else. `1pm` is 13:00. */
export function parseTimeOfDay(given: string, edge: Edge): TimeOfDay | undefined {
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
export function restOfUnitMs(seconds: string | undefined, fraction: string | undefined): number {
  if (seconds === undefined) return MINUTE_MS - 1;
  const digits = fraction?.length ?? 0;
  return digits >= 3 ? 0.999 : 10 ** (3 - digits) - 1;
}

/**
 * Reads a time that counts back from the present, in ms since the epoch: `1h30m`, `-2d`, `10 minutes ago`, `now`, `now-1h`,
 * `today`, `yesterday`, `yesterday 13:00`. Undefined for anything else.
 * @param timezone the zone of `today` and `yesterday`
 */
export function parseRelativeTime(
  given: string,
  edge: Edge,
  timezone: string,
  nowMs: number,
): number | undefined {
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
  const today = Math.floor(wallClockMs(zone, nowMs) / DAY_MS);
  return localClock(zone).toUtc((day === 'today' ? today : today - 1) * DAY_MS + time.ms, 0);
}

/** The sum of numbers with units, such as `1h30m` or `1 hour 30 minutes`, in ms. */
function parseDuration(text: string): number | undefined {
  let totalMs = 0;
  let length = 0;
  for (const [part, count, name = ''] of text.matchAll(/(\d{1,9}(?:\.\d{1,9})?) ?([a-z]{1,12}) ?/gy)) {
    const unitMs = UNITS.get(name) ?? (name.length > 2 ? UNITS.get(name.replace(/s$/, '')) : undefined);
    if (unitMs === undefined) return undefined;
    totalMs += Number(count) * unitMs;
    length += part.length;
  }
  return length > 0 && length === text.length ? totalMs : undefined;
}
