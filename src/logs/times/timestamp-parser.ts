import {
  COLON,
  COMMA,
  codeAt,
  DOT,
  fourDigits,
  isDigit,
  isUpper,
  LETTER_T,
  MINUS,
  SLASH,
  SPACE,
  shortNumber,
  shortNumberEnd,
  UNDERSCORE,
} from '../../common/chars.ts';
import { DAY_MS, fullYear, HOUR_MS, isDate, isLeapYear, isMonthAndDay, isWeekdayAt } from './calendar.ts';
import { ClockReader, clockStartAfterDate, readTrailingDate } from './clock-reader.ts';
import { DateNameReader, isLatinLetter } from './date-names.ts';
import { epochEnd, epochTextToMs } from './epoch.ts';
import { type CalendarDate, type FileDateOrders, NumericDateReader } from './numeric-date.ts';
import { type LocalClock, localClock, NO_ZONE, trailingYearStart, ZoneReader } from './zones.ts';

const ZERO = 48;
const DAY_AND_NAME = /^\d\d?\.? \p{L}/u;

/** The position after `word` if it is at `pos`, in any case; else `pos`. */
function skipWord(text: string, pos: number, word: string): number {
  return (codeAt(text, pos) | 32) === word.charCodeAt(0) &&
    text.slice(pos, pos + word.length).toLowerCase() === word
    ? pos + word.length
    : pos;
}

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
  readonly #names = new DateNameReader();
  readonly #clock = new ClockReader();
  readonly #zone = new ZoneReader();
  readonly #missing: MissingDates;
  #anchored = false;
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
    const c = codeAt(text, pos);
    if (isDigit(c)) return this.#readNumeric(text, pos);
    return isLatinLetter(c) && this.#readNamed(text, pos);
  }

  #readNumeric(text: string, pos: number): boolean {
    let end = pos + 1;
    let value = codeAt(text, pos) - ZERO;
    for (; end < pos + 20; end++) {
      const d = codeAt(text, end) - ZERO;
      if (!(d >= 0 && d <= 9)) break;
      value = value * 10 + d;
    }
    const length = end - pos;
    const next = codeAt(text, end);
    // glog has month and day behind the letter of its level: `E0131 10:11:12`.
    if (length === 4 && next === SPACE && isUpper(codeAt(text, pos - 1)))
      return this.#readYearless(text, end + 1, Math.floor(value / 100), value % 100);
    if (length === 4)
      return next === MINUS || next === SLASH || next === DOT
        ? this.#readYearFirst(text, end, value, next)
        : false;
    if (length <= 2) return this.#readShort(text, end, value, next, length);
    if (length === 8) return this.#readPacked(text, end, Math.floor(value / 10_000), value % 10_000, next);
    if (length === 6)
      return (
        next === SPACE &&
        this.#readPacked(text, end, fullYear(Math.floor(value / 10_000)), value % 10_000, next)
      );
    if (length === 14) return this.#readFullyPacked(text, end, value);
    return length >= 9 && this.#readEpoch(text, pos, end);
  }

  /** `2024-01-31`, `2024/1/31`, `2024.01.31`, then a clock. */
  #readYearFirst(text: string, pos: number, year: number, separator: number): boolean {
    const month = shortNumber(text, pos + 1);
    let at = shortNumberEnd(text, pos + 1);
    if (month < 0) {
      const named = this.#names.month(text, pos + 1);
      const end = separator === DOT ? this.#names.end - 1 : this.#names.end;
      return (
        named > 0 && codeAt(text, end) === separator && this.#readDayThenClock(text, end + 1, year, named)
      );
    }
    if (codeAt(text, at) !== separator) return false;
    const day = shortNumber(text, at + 1);
    at = shortNumberEnd(text, at + 1);
    return day > 0 && this.#readClockAfterDate(text, at, year, month, day);
  }

  #readDayThenClock(text: string, pos: number, year: number, month: number): boolean {
    const day = shortNumber(text, pos);
    return day > 0 && this.#readClockAfterDate(text, shortNumberEnd(text, pos), year, month, day);
  }

  /** Separator between date and clock, then the clock, then the zone. */
  #readClockAfterDate(text: string, pos: number, year: number, month: number, day: number): boolean {
    const at = isDate(year, month, day) ? clockStartAfterDate(text, pos) : -1;
    return at >= 0 && this.#finishDate(text, year, month, day, this.#clock.read(text, at, true));
  }

  /** One or two digits first: a clock alone, `17/06/09`, `31/Jan/2024`, `31 Jan 2024`, `03-17`, `31.01.2024`. */
  #readShort(text: string, pos: number, value: number, next: number, length: number): boolean {
    if (next === COLON) return length <= 2 && this.#readClockAlone(text, pos - length);
    if (next !== SLASH && next !== MINUS && next !== DOT && next !== SPACE) return false;
    if (!isDigit(codeAt(text, pos + 1))) return this.#readDayMonth(text, pos, value);
    if (next === SPACE) return false;
    const second = shortNumber(text, pos + 1);
    if (second < 0) return false;
    const at = shortNumberEnd(text, pos + 1);
    if (codeAt(text, at) === next) return this.#readNumericDate(text, pos - length, at + 1);
    const yearless = codeAt(text, at) === SPACE && length === 2 && next !== SLASH;
    return yearless && this.#readYearless(text, at + 1, value, second);
  }

  /** `17/06/09`, `06/17/2024` or `17.06.2024` from `start`, with its third number at `third`; then a clock. */
  #readNumericDate(text: string, start: number, third: number): boolean {
    let end = third;
    while (end < third + 5 && isDigit(codeAt(text, end))) end++;
    const at = clockStartAfterDate(text, end);
    const clock = at < 0 ? -1 : this.#clock.read(text, at, true);
    const date = clock < 0 ? undefined : this.numericDates.read(text, start, end, this.#missing.latestMs);
    if (date === undefined) return false;
    this.numericDates.accept(clock);
    return this.#finishDate(text, date.year, date.month, date.day, clock);
  }

  /** After a day: `/Jan/2024`, `-Jan-24`, `. März 2024`, ` de mar. de 2024`, or a month without a year. */
  #readDayMonth(text: string, pos: number, day: number): boolean {
    const isOrdinal = codeAt(text, pos) === DOT && codeAt(text, pos + 1) === SPACE;
    const month = this.#names.month(text, skipWord(text, pos + (isOrdinal ? 2 : 1), 'de '));
    if (month === 0) return false;
    // In `03.Nov.2026` the dot after the name is the separator.
    const at = isDigit(codeAt(text, this.#names.end)) ? this.#names.end - 1 : this.#names.end;
    const separator = codeAt(text, at);
    if (separator !== SLASH && separator !== MINUS && separator !== SPACE && separator !== DOT) return false;
    const yearAt = skipWord(text, at + 1, 'de ');
    const year = fourDigits(text, yearAt);
    if (year > 0) return this.#readClockAfterDate(text, yearAt + 4, year, month, day);
    if (separator === SPACE && this.#readYearless(text, at + 1, month, day)) return true;
    const short = shortNumber(text, at + 1);
    return (
      short >= 0 && this.#readClockAfterDate(text, shortNumberEnd(text, at + 1), fullYear(short), month, day)
    );
  }

  /** `20240131T101112`, `20240131-10:11:12:123`, `081109 203615`, `240131  9:05:01`, `20240131.10h11m12s`. */
  #readPacked(text: string, pos: number, year: number, monthDay: number, next: number): boolean {
    const month = Math.floor(monthDay / 100);
    const day = monthDay % 100;
    if (!isDate(year, month, day)) return false;
    if (![SPACE, MINUS, DOT, COLON, LETTER_T, UNDERSCORE].includes(next)) return false;
    let at = pos + 1;
    if (next === SPACE && codeAt(text, at) === SPACE) at++;
    let clock = this.#clock.read(text, at, false, true);
    if (clock < 0) clock = this.#clock.readPacked(text, at);
    return this.#finishDate(text, year, month, day, clock);
  }

  #readFullyPacked(text: string, end: number, value: number): boolean {
    const date = Math.floor(value / 1e6);
    const month = Math.floor(date / 100) % 100;
    const year = Math.floor(date / 1e4);
    if (!isDate(year, month, date % 100)) return false;
    return this.#finishDate(text, year, month, date % 100, this.#clock.readPacked(text, end - 6));
  }

  #readEpoch(text: string, pos: number, digitsEnd: number): boolean {
    const end = epochEnd(text, digitsEnd);
    const ms = end > 0 && digitsEnd - pos >= 10 ? epochTextToMs(text.slice(pos, end)) : undefined;
    if (ms === undefined) return false;
    this.ms = ms;
    this.offset = 0;
    this.end = end;
    return true;
  }

  /** `Jan 31 10:11:12`, `Jan 31, 2024 3:00:21 PM`, `Tue Apr 04 06:28:08.605 2017`, `Mon, 01 Jan 2024 10:11:12 GMT`. */
  #readNamed(text: string, pos: number): boolean {
    // `mar` is both March and Tuesday in several languages.
    if (this.#readMonthDay(text, pos)) return true;
    if (!this.#names.weekday(text, pos)) return false;
    let at = this.#names.end;
    if (codeAt(text, at) === COMMA) at++;
    if (codeAt(text, at) !== SPACE) return false;
    while (codeAt(text, at) === SPACE && at < this.#names.end + 9) at++;
    at = skipWord(text, at, 'den ');
    if (!isDigit(codeAt(text, at))) return this.#readMonthDay(text, at);
    // Many short words (`so`, `to`, `set`) begin like a weekday of some language: these count only before a named month.
    return (
      (isWeekdayAt(text, pos) || DAY_AND_NAME.test(text.slice(at, at + 8))) && this.#readNumeric(text, at)
    );
  }

  /** A month name, a day, and a year or none. */
  #readMonthDay(text: string, pos: number): boolean {
    const month = this.#names.month(text, pos);
    if (month === 0) return false;
    let at = this.#names.end;
    const separator = codeAt(text, at);
    if (separator !== SPACE && separator !== SLASH && separator !== MINUS) return false;
    at++;
    if (codeAt(text, at) === SPACE) at++;
    const day = shortNumber(text, at);
    if (day < 1) return false;
    at = shortNumberEnd(text, at);
    if (codeAt(text, at) === COMMA) at++;
    else if (codeAt(text, at) === separator && separator !== SPACE) at++;
    while (codeAt(text, at) === SPACE && at < this.#names.end + 11) at++;
    const year = fourDigits(text, at);
    if (year > 0) return this.#readClockAfterDate(text, at + 4, year, month, day);
    return this.#readYearless(text, at, month, day);
  }

  /** After month and day: a time of day, an optional zone and an optional year. */
  #readYearless(text: string, pos: number, month: number, day: number): boolean {
    if (!isMonthAndDay(month, day)) return false;
    const clock = this.#clock.read(text, pos, false);
    if (clock < 0) return false;
    const clockEnd = this.#clock.end;
    const yearAt = trailingYearStart(text, clockEnd);
    if (yearAt > 0) {
      const year = fourDigits(text, yearAt);
      this.#finish(text, this.#dayMs(year, month, day) + clock, clockEnd);
      this.end = Math.max(this.end, yearAt + 4);
      return true;
    }
    if (!this.#anchored) this.sawYearless = true;
    const utcOf = (year: number): number => {
      this.#finish(text, this.#dayMs(year, month, day) + clock, clockEnd);
      return this.ms;
    };
    utcOf(this.#missing.yearOf(month, day, utcOf));
    return true;
  }

  readonly #parseNumericDate = (date: string): CalendarDate | undefined =>
    this.numericDates.read(date, 0, date.length, this.#missing.latestMs);

  #readClockAlone(text: string, pos: number): boolean {
    const clock = this.#clock.read(text, pos, false);
    if (clock < 0) return false;
    const end = this.#clock.end;
    const dateAt = this.#zone.read(text, end) === NO_ZONE ? end : this.#zone.end;
    const date = readTrailingDate(text, dateAt, this.#parseNumericDate);
    if (date !== undefined) {
      if (date.isNumeric === true) this.numericDates.accept(clock);
      this.#finish(text, this.#dayMs(date.year, date.month, date.day) + clock, end);
      this.end = date.end;
      return true;
    }
    this.sawDateless = true;
    const utcOf = (day: number): number => {
      this.#finish(text, day * DAY_MS + clock, end);
      return this.ms;
    };
    utcOf(this.#missing.dayOf(clock, utcOf));
    return true;
  }

  /** Sets the result if a time of day followed the date. */
  #finishDate(text: string, year: number, month: number, day: number, clockMs: number): boolean {
    if (clockMs < 0) return false;
    this.#finish(text, this.#dayMs(year, month, day) + clockMs, this.#clock.end);
    return true;
  }

  /** Sets the result, using the zone at `pos` or else the file's zone. */
  #finish(text: string, localMs: number, pos: number): void {
    const offset = this.#zone.read(text, pos);
    this.offset = offset;
    if (offset === NO_ZONE) {
      this.sawZoneless = true;
      this.ms = this.local.toUtc(localMs, this.ms);
      this.end = pos;
    } else {
      this.ms = localMs - offset * 60_000;
      this.end = this.#zone.end;
    }
  }

  #dayMs(year: number, month: number, day: number): number {
    const key = (year << 9) | (month << 5) | day;
    if (key !== this.#dateKey) {
      this.#dateKey = key;
      this.#dateMs = Date.UTC(year, month - 1, day);
    }
    return this.#dateMs;
  }
}

/** Infers the year or the day of timestamps that lack it: the latest that is not after the limit. */
export class MissingDates {
  /** The upper limit for inferred times, UTC ms. */
  latestMs: number;
  #yearFor = Number.NaN;
  #year = 0;
  #day = 0;
  /** Wall clock of the last line that had no date. */
  #lastClockMs = Number.NaN;

  constructor(latestMs: number) {
    this.latestMs = latestMs;
  }

  forgetLines(): void {
    this.#lastClockMs = Number.NaN;
  }

  /** The year of a month and day. `utcOf` returns the timestamp's value for a candidate year. */
  yearOf(month: number, day: number, utcOf: (year: number) => number): number {
    const year = this.#lastWith(month, day, this.#yearOfLatest());
    return utcOf(year) <= this.latestMs ? year : this.#lastWith(month, day, year - 1);
  }

  /**
   * The day (since 1970) of a time without a date. Each line after the first continues from the line before. `utcOf`
   * returns the timestamp's value for a candidate day.
   */
  dayOf(clockMs: number, utcOf: (day: number) => number): number {
    if (Number.isNaN(this.#lastClockMs)) {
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
