import {
  COLON,
  COMMA,
  codeAt,
  DOT,
  isDigit,
  isLetter,
  MINUS,
  SPACE,
  shortNumber,
  twoDigits,
} from '../../common/chars.ts';
import { HOUR_MS, isDate, isWeekdayAt, MINUTE_MS, monthAt } from './calendar.ts';
import type { CalendarDate } from './numeric-date.ts';

const POWERS = [1, 10, 100, 1000, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9];
const ZERO = 48;
/** A clock with dots, as in Danish and Finnish. With a fourth number it could be an IP address. */
const DOTTED_CLOCK = /\d\d?\.\d\d\.\d\d(?!\.?\d)/y;

/** A space, a no-break space or a narrow no-break space. */
const isBlank = (c: number): boolean => c === SPACE || c === 0xa0 || c === 0x202f;

function isDottedClock(text: string, pos: number): boolean {
  DOTTED_CLOCK.lastIndex = pos;
  return codeAt(text, pos - 1) === MINUS || DOTTED_CLOCK.test(text);
}

/** The position after `AM`, `pm`, `a.m.` or `p. m.` at `pos`; -1 for any other word. */
function meridiemEnd(text: string, pos: number): number {
  let at = pos + 1;
  const hasDots = codeAt(text, at) === DOT;
  if (hasDots) at += isBlank(codeAt(text, at + 1)) ? 2 : 1;
  if ((codeAt(text, at) | 32) !== 109) return -1;
  at += hasDots && codeAt(text, at + 1) === DOT ? 2 : 1;
  const next = codeAt(text, at);
  return isLetter(next) || isDigit(next) ? -1 : at;
}

/** Reads times of day. After a successful read, `end` is the position after the time. */
export class ClockReader {
  end = 0;
  #fraction = 0;

  /**
   * `10:11:12`, a fraction after `.` or `,` (or `:` and three digits), AM or PM.
   * @param dated a date precedes it, so the seconds may be missing and the separator may be a dot
   * @param loose minutes and seconds may have one digit
   * @returns milliseconds of the day, fractions kept, or -1
   */
  read(text: string, pos: number, dated: boolean, loose = false): number {
    let at = pos;
    let hour = codeAt(text, at) - ZERO;
    if (!(hour >= 0 && hour <= 9)) return -1;
    const d = codeAt(text, ++at) - ZERO;
    if (d >= 0 && d <= 9) {
      hour = hour * 10 + d;
      at++;
    }
    const separator = codeAt(text, at);
    if (separator !== COLON && !(dated && separator === DOT && isDottedClock(text, pos))) return -1;
    let minute = twoDigits(text, at + 1);
    at += 3;
    if (minute < 0 && loose) {
      minute = shortNumber(text, at - 2);
      at--;
    }
    if (hour > 24 || minute < 0 || minute > 59) return -1;
    let ms = hour * HOUR_MS + minute * MINUTE_MS;
    if (codeAt(text, at) === separator) {
      let second = twoDigits(text, at + 1);
      at += 3;
      if (second < 0 && loose) {
        second = shortNumber(text, at - 2);
        at--;
      }
      if (second < 0 || second > 60) return -1;
      ms += second * 1000;
      at = this.#addFraction(text, at);
      ms += this.#fraction;
    } else if (isDigit(codeAt(text, at)) || !(dated || (codeAt(text, at + 1) & 95) === 77)) return -1;
    this.end = at;
    return this.#applyMeridiem(text, at, hour, ms);
  }

  /** `203615` or Traffic Server's `20h36m15s`, with an optional fraction; milliseconds of the day, or -1. */
  readPacked(text: string, pos: number): number {
    const step = text[pos + 2] === 'h' && text[pos + 5] === 'm' && text[pos + 8] === 's' ? 3 : 2;
    const hour = twoDigits(text, pos);
    const minute = twoDigits(text, pos + step);
    const second = twoDigits(text, pos + 2 * step);
    if (hour < 0 || hour > 23 || minute < 0 || minute > 59 || second < 0 || second > 60) return -1;
    if (isDigit(codeAt(text, pos + 3 * step))) return -1;
    this.end = this.#addFraction(text, pos + 3 * step);
    return hour * HOUR_MS + minute * MINUTE_MS + second * 1000 + this.#fraction;
  }

  /** Applies a trailing AM or PM. */
  #applyMeridiem(text: string, pos: number, hour: number, ms: number): number {
    const at = isBlank(codeAt(text, pos)) ? pos + 1 : pos;
    const half = codeAt(text, at) | 32;
    if (half !== 97 && half !== 112) return ms;
    const end = meridiemEnd(text, at);
    const isAfternoon = half === 112;
    if (end < 0 || (hour > 12 && !isAfternoon)) return ms;
    this.end = end;
    if (isAfternoon) return hour >= 12 ? ms : ms + 12 * HOUR_MS;
    return hour === 12 ? ms - 12 * HOUR_MS : ms;
  }

  /** Reads a fraction of a second at `pos` into `#fraction` (ms) and returns the position after it. */
  #addFraction(text: string, pos: number): number {
    this.#fraction = 0;
    const c = codeAt(text, pos);
    if (c !== DOT && c !== COMMA && c !== COLON) return pos;
    let at = pos + 1;
    let value = 0;
    for (; at < pos + 10; at++) {
      const d = codeAt(text, at) - ZERO;
      if (!(d >= 0 && d <= 9)) break;
      value = value * 10 + d;
    }
    const digits = at - pos - 1;
    if (digits === 0) return pos;
    if (c === COLON) {
      if (digits > 3 || codeAt(text, at) === COLON) return pos;
      this.#fraction = value;
      return at;
    }
    this.#fraction = digits <= 3 ? value * (POWERS[3 - digits] ?? 1) : value / (POWERS[digits - 3] ?? 1);
    while (isDigit(codeAt(text, at))) at++;
    return at;
  }
}

/** The separators between a date and a time of day, other than a space. */
const BEFORE_CLOCK: ReadonlySet<number> = new Set([...',:-_Tt\t'].map((sign) => sign.charCodeAt(0)));
/** Words that locales put between a date and a clock: `4 mars 2026 à 13:05:06`. */
const CONNECTOR = /(?:at|um|à|a las?|alle(?: ore)?|às|om|kl\.?|klo) (?=\d)/iy;

/** The start of the time of day after a date that ends at `pos`; -1 if no separator follows. */
export function clockStartAfterDate(text: string, pos: number): number {
  let at = pos;
  const c = codeAt(text, at);
  if (BEFORE_CLOCK.has(c)) at++;
  else if (c !== SPACE) return -1;
  while (codeAt(text, at) === SPACE && at < pos + 4) at++;
  const next = codeAt(text, at);
  if (isDigit(next)) return at;
  if (next === COLON) return at + 1;
  CONNECTOR.lastIndex = at;
  if (CONNECTOR.test(text)) return CONNECTOR.lastIndex;
  return text.startsWith('-- ', at) ? at + 3 : at;
}

/** A date, and the position after it. */
export interface TrailingDate extends CalendarDate {
  end: number;
  /** Whether it was read in the date order of its file. */
  isNumeric?: boolean;
}

/** Reads a date such as `03/11/2026` in the order of its file. */
type ReadNumeric = (date: string) => CalendarDate | undefined;

const NUMERIC = /^(?:(\d{4})([-/.])(\d\d?)\2(\d\d?)|\d\d?([-/.])\d\d?\5\d{4})(?![\w.:/-]\w)/;
/** `Thu Dec 31 2026`, as network devices write it. */
const NAMED = /^[A-Z][a-z]{2} [A-Z][a-z]{2} {1,2}(\d\d?) (\d{4})\b/;
const MAX_DATE_CHARS = 18;

/**
 * The date that follows a time of day and its zone at `pos`, after one space: `31.12.2026`, `12/31/2026`, `2026-12-31`,
 * `Thu Dec 31 2026`. A date with its own time of day belongs to the message and is ignored.
 */
export function readTrailingDate(
  text: string,
  pos: number,
  readNumeric: ReadNumeric,
): TrailingDate | undefined {
  if (pos + 8 >= text.length || text.charCodeAt(pos) !== SPACE) return undefined;
  const first = text.charCodeAt(pos + 1);
  const isNumber = first >= 48 && first <= 57;
  if (!isNumber && !isWeekdayAt(text, pos + 1)) return undefined;
  const after = text.slice(pos + 1, pos + 1 + MAX_DATE_CHARS);
  const date = isNumber ? numericDate(after, readNumeric) : namedDate(after);
  if (date === undefined || !isDate(date.year, date.month, date.day)) return undefined;
  return /^[ T]\d\d?:\d/.test(after.slice(date.end)) ? undefined : { ...date, end: pos + 1 + date.end };
}

function numericDate(text: string, readNumeric: ReadNumeric): TrailingDate | undefined {
  const match = NUMERIC.exec(text);
  if (match === null) return undefined;
  const [{ length: end }, year, , month, day] = match;
  if (year !== undefined) return { year: Number(year), month: Number(month), day: Number(day), end };
  const date = readNumeric(match[0]);
  return date && { ...date, end, isNumeric: true };
}

function namedDate(text: string): TrailingDate | undefined {
  const match = NAMED.exec(text);
  return match === null
    ? undefined
    : { year: Number(match[2]), month: monthAt(text, 4), day: Number(match[1]), end: match[0].length };
}
