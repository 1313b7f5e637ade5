/**
 * Parses log timestamps in the forms that `timestamp-forms.ts` lists, and fills in a missing zone, year or
 * date. The limit, `latestMs`, is the latest time that a record can have, usually derived from the file's
 * modification time.
 */
import { codeAt, isDigit, isLetter, SPACE } from '#common/chars';
import { DAY_MS, fullYear, HOUR_MS, isDate, isLeapYear, isMonthAndDay, MINUTE_MS } from './calendar.ts';
import { isEnglishWeekday, isWeekday, monthNamed } from './date-names.ts';
import { epochTextToMs } from './epoch.ts';
import { type CalendarDate, type FileDateOrders, NumericDateReader } from './numeric-date.ts';
import {
  BARE_CLOCK,
  type DateForm,
  DIGIT_FORMS,
  EPOCH,
  NAMED_FORMS,
  NOT_TRAILING,
  TRAILING_FORMS,
  TRAILING_YEAR,
  WEEKDAY,
  ZONE,
  ZONE_ABBREVIATIONS,
} from './timestamp-forms.ts';
import { type LocalClock, localClock, NO_ZONE } from './zones.ts';

/** The year of a date that states none. */
const NO_YEAR = 0;
/** A clock that shows an earlier time was never set. */
export const UNSET_CLOCK_MS = Date.UTC(1972, 0);
const POWERS_OF_TEN = [1, 10, 100, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9];

export interface TimestampOptions {
  /** IANA zone of times that carry none. */
  timezone: string;
  /** The upper limit for timestamps that lack a year or a date, UTC ms. */
  latestMs: number;
  /** How dates such as `03/11/2026` are read; without it each date is read by itself. */
  dateOrders?: FileDateOrders | undefined;
}

/**
 * Parses the timestamps at the start of records. After `readAt` succeeds, `ms` and `end` hold the result. Use one
 * parser per file, since missing parts are inferred from earlier lines.
 */
export class TimestampParser {
  /** UTC milliseconds of the last timestamp, fractions kept. */
  ms = 0;
  /** The position after the last timestamp. */
  end = 0;
  /** The UTC offset that the last timestamp states, in minutes, or `NO_ZONE`. */
  offset = NO_ZONE;
  /** Whether some timestamp had no zone, no year, no date. */
  sawZoneless = false;
  sawYearless = false;
  sawDateless = false;
  readonly local: LocalClock;
  readonly numericDates: NumericDateReader;
  readonly #missing: MissingDates;
  #anchored = false;
  #lastDate: { form: DateForm; text: string; date: CalendarDate | undefined } | undefined;
  #dateKey = -1;
  #dateMs = 0;

  constructor(options: TimestampOptions) {
    this.local = localClock(options.timezone);
    this.numericDates = new NumericDateReader(options.dateOrders);
    this.#missing = new MissingDates(options.latestMs);
  }

  /**
   * Sets the upper limit for timestamps that lack a year or a date.
   * @param anchored whether the limit comes from the record's own envelope, so that the year is not a guess
   */
  setLatest(latestMs: number, anchored: boolean): void {
    this.#missing.latestMs = latestMs;
    this.#anchored = anchored;
  }

  /**
   * Puts the next time that has no date on the day on which it is nearest to `datedMs`, unless `datedMs` is
   * from a clock that was never set.
   */
  dateFrom(datedMs: number): void {
    if (datedMs > UNSET_CLOCK_MS) this.#missing.datedMs = datedMs;
  }

  /** Resets what was learned from earlier lines, but keeps the limit. */
  forgetLines(): void {
    this.ms = 0;
    this.sawZoneless = this.sawYearless = this.sawDateless = false;
    this.numericDates.guessed = undefined;
    this.#missing.forgetLines();
  }

  get latestMs(): number {
    return this.#missing.latestMs;
  }

  /** Reads a timestamp at `pos`; false when there is none. */
  readAt(text: string, pos: number): boolean {
    const first = codeAt(text, pos);
    // Accented letters, with which a month or a weekday may start, begin at 0xc0.
    if (!isLetter(first) && first < 0xc0) return isDigit(first) && this.#readDigits(text, pos);
    // `mar` is both March and Tuesday in several languages, so the month is tried first.
    if (this.#readDated(NAMED_FORMS, text, pos)) return true;
    const at = afterWeekday(text, pos);
    return at > pos && (this.#readDated(NAMED_FORMS, text, at) || this.#readDigits(text, at));
  }

  #readDigits(text: string, pos: number): boolean {
    return (
      this.#readDated(DIGIT_FORMS, text, pos) || this.#readClockFirst(text, pos) || this.#readEpoch(text, pos)
    );
  }

  /** A date in one of the forms, then a time of day. */
  #readDated(forms: readonly DateForm[], text: string, pos: number): boolean {
    for (const form of forms) {
      const dateEnd = matchEnd(form.date, text, pos);
      const clockMs = dateEnd < 0 ? undefined : readClock(form.clock, text, dateEnd);
      if (clockMs === undefined) continue;
      const date = this.#dateOf(form, text, pos, dateEnd, clockMs);
      if (date === undefined) continue;
      if (date.year === NO_YEAR) this.#finishYearless(text, date, clockMs, form.clock.lastIndex);
      else this.#finish(text, this.#dayMs(date, date.year) + clockMs, form.clock.lastIndex);
      this.dateFrom(this.ms);
      return true;
    }
    return false;
  }

  /** The date in `text[pos, end)`, which matches the form; undefined if there is no such day. */
  #dateOf(form: DateForm, text: string, pos: number, end: number, clockMs: number): CalendarDate | undefined {
    const last = this.#lastDate;
    if (last?.form === form && last.text.length === end - pos && text.startsWith(last.text, pos))
      return last.date;
    const parts = matchAt(form.date, text, pos)?.groups;
    if (parts === undefined) return this.numericDates.read(text.slice(pos, end), clockMs, this.latestMs);
    const date = calendarDate(parts);
    this.#lastDate = { form, text: text.slice(pos, end), date };
    return date;
  }

  /** Takes the year from behind the time of day, as `date` prints it, or else infers it. */
  #finishYearless(text: string, date: CalendarDate, clockMs: number, clockEnd: number): void {
    const utcOf = (year: number): number => this.#finish(text, this.#dayMs(date, year) + clockMs, clockEnd);
    const year = matchAt(TRAILING_YEAR, text, clockEnd)?.[1];
    utcOf(year === undefined ? this.#missing.yearOf(date.month, date.day, utcOf) : Number(year));
    if (year !== undefined) this.end = TRAILING_YEAR.lastIndex;
    else if (!this.#anchored) this.sawYearless = true;
  }

  /** A time of day that is followed by its date, or has none. */
  #readClockFirst(text: string, pos: number): boolean {
    const clockMs = readClock(BARE_CLOCK, text, pos);
    if (clockMs === undefined) return false;
    const clockEnd = BARE_CLOCK.lastIndex;
    const zoneEnd = Math.max(clockEnd, matchEnd(ZONE, text, clockEnd));
    const dateAt = afterWeekday(text, zoneEnd + 1);
    for (const form of codeAt(text, zoneEnd) === SPACE ? TRAILING_FORMS : []) {
      const end = matchEnd(form.date, text, dateAt);
      if (end < 0 || matchEnd(NOT_TRAILING, text, end) >= 0) continue;
      const date = this.#dateOf(form, text, dateAt, end, clockMs);
      if (date === undefined) continue;
      this.#finish(text, this.#dayMs(date, date.year) + clockMs, clockEnd);
      this.end = end;
      this.dateFrom(this.ms);
      return true;
    }
    this.sawDateless = true;
    const utcOf = (day: number): number => this.#finish(text, day * DAY_MS + clockMs, clockEnd);
    utcOf(this.#missing.dayOf(clockMs, utcOf));
    return true;
  }

  #readEpoch(text: string, pos: number): boolean {
    const end = matchEnd(EPOCH, text, pos);
    const ms = end < 0 ? undefined : epochTextToMs(text.slice(pos, end));
    if (ms === undefined) return false;
    this.ms = ms;
    this.offset = 0;
    this.end = end;
    return true;
  }

  /** Sets the result, using the zone at `pos` or else the file's zone, and returns its time. */
  #finish(text: string, localMs: number, pos: number): number {
    const zone = matchAt(ZONE, text, pos);
    this.sawZoneless ||= zone === null;
    this.offset = zone === null ? NO_ZONE : offsetMinutes(zone);
    this.end = zone === null ? pos : ZONE.lastIndex;
    this.ms = zone === null ? this.local.toUtc(localMs, this.ms) : localMs - this.offset * MINUTE_MS;
    return this.ms;
  }

  /** Midnight of a date in a year, as if it were UTC. The last result is kept, since most lines repeat it. */
  #dayMs({ month, day }: CalendarDate, year: number): number {
    const key = (year << 9) | (month << 5) | day;
    if (key !== this.#dateKey) {
      this.#dateKey = key;
      this.#dateMs = Date.UTC(year, month - 1, day);
    }
    return this.#dateMs;
  }
}

function matchAt(pattern: RegExp, text: string, pos: number): RegExpExecArray | null {
  pattern.lastIndex = pos;
  return pattern.exec(text);
}

/** The position after the match at `pos`; -1 if there is none. */
function matchEnd(pattern: RegExp, text: string, pos: number): number {
  pattern.lastIndex = pos;
  return pattern.test(text) ? pattern.lastIndex : -1;
}

/** The start of the date after a weekday at `pos`; `pos` itself if no weekday is there. */
function afterWeekday(text: string, pos: number): number {
  const match = matchAt(WEEKDAY, text, pos);
  // Many short words (`so`, `to`, `set`) begin like a weekday of some language: these count only before a named month.
  const isNamed = match?.[2] === undefined ? isWeekday : isEnglishWeekday;
  return match !== null && isNamed(match[1] ?? '') ? WEEKDAY.lastIndex : pos;
}

/** The date that the groups of a `DateForm` state; undefined if there is no such day. */
function calendarDate({
  year = '',
  month = '',
  day,
}: Record<string, string | undefined>): CalendarDate | undefined {
  const date = {
    year: year.length === 2 ? fullYear(Number(year)) : Number(year),
    month: Number(month) || monthNamed(month),
    day: Number(day),
  };
  const exists = year === '' ? isMonthAndDay(date.month, date.day) : isDate(date.year, date.month, date.day);
  return exists ? date : undefined;
}

/** The time of day at `pos` in milliseconds, fractions kept. The pattern's `lastIndex` is then its end. */
function readClock(pattern: RegExp, text: string, pos: number): number | undefined {
  const match = matchAt(pattern, text, pos);
  if (match === null) return undefined;
  const hour = Number(match[1]);
  const minute = Number(match[2]);
  const second = Number(match[3] ?? 0);
  // `24:00` is the end of a day, and second 60 is a leap second.
  if (hour > 24 || minute > 59 || second > 60) return undefined;
  const fraction = match[4];
  const millis = fraction
    ? (Number(fraction) * 1000) / (POWERS_OF_TEN[fraction.length] ?? 1)
    : Number(match[5] ?? 0);
  const half = match[6];
  const hourOfDay =
    half === undefined || hour > 12 ? hour : (hour % 12) + (half.toLowerCase() === 'p' ? 12 : 0);
  return hourOfDay * HOUR_MS + minute * MINUTE_MS + second * 1000 + millis;
}

/** The minutes east of Greenwich in a match of `ZONE`. */
function offsetMinutes(zone: RegExpExecArray): number {
  if (zone[1] === undefined) return zone[4] === undefined ? 0 : (ZONE_ABBREVIATIONS.get(zone[4]) ?? 0);
  const minutes = Number(zone[2]) * 60 + Number(zone[3] ?? 0);
  return zone[1] === '-' ? -minutes : minutes;
}

/** Infers the year or the day of timestamps that lack it: the latest that is not after the limit. */
class MissingDates {
  /** The upper limit for inferred times, UTC ms. */
  latestMs: number;
  /** The time of a dated line that came after the last one without a date. */
  datedMs = Number.NaN;
  #yearFor = Number.NaN;
  #year = 0;
  #day = 0;
  /** Wall clock of the last line that had no date. */
  #lastClockMs = Number.NaN;

  constructor(latestMs: number) {
    this.latestMs = latestMs;
  }

  forgetLines(): void {
    this.#lastClockMs = this.datedMs = Number.NaN;
  }

  /** The year of a month and day. `utcOf` returns the timestamp's value for a candidate year. */
  yearOf(month: number, day: number, utcOf: (year: number) => number): number {
    const year = this.#lastWith(month, day, this.#yearOfLatest());
    return utcOf(year) <= this.latestMs ? year : this.#lastWith(month, day, year - 1);
  }

  /**
   * The day (since 1970) of a time without a date. Each line continues from the line before, dated or not: a
   * step back of more than an hour has passed midnight, and a step forward of more than 23 hours is a late
   * line from the day before. `utcOf` returns the timestamp's value for a candidate day.
   */
  dayOf(clockMs: number, utcOf: (day: number) => number): number {
    if (!Number.isNaN(this.datedMs)) {
      const day = Math.floor(this.datedMs / DAY_MS);
      this.#day = day - Math.round((utcOf(day) - this.datedMs) / DAY_MS);
      this.datedMs = Number.NaN;
    } else if (Number.isNaN(this.#lastClockMs)) {
      this.#day = Math.floor(this.latestMs / DAY_MS);
      if (utcOf(this.#day) > this.latestMs) this.#day--;
    } else if (clockMs < this.#lastClockMs - HOUR_MS) this.#day++;
    else if (clockMs > this.#lastClockMs + 23 * HOUR_MS) this.#day--;
    this.#lastClockMs = clockMs;
    return this.#day;
  }

  /** The latest year up to `year` in which the date exists. */
  #lastWith(month: number, day: number, year: number): number {
    let found = year;
    while (month === 2 && day === 29 && !isLeapYear(found)) found--;
    return found;
  }

  #yearOfLatest(): number {
    if (this.#yearFor !== this.latestMs) {
      this.#yearFor = this.latestMs;
      this.#year = new Date(this.latestMs).getUTCFullYear();
    }
    return this.#year;
  }
}
