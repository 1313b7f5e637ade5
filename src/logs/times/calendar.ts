import { codeAt } from '../../common/chars.ts';

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;

const DAYS_IN_MONTH = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

/** Whether a month (from 1) has that day. February 29 is always accepted. */
export function isMonthAndDay(month: number, day: number): boolean {
  return month >= 1 && month <= 12 && day >= 1 && day <= (DAYS_IN_MONTH[month - 1] ?? 0);
}

/** Whether a date is plausible in a log. */
export function isDate(year: number, month: number, day: number): boolean {
  return year >= 1970 && year <= 2199 && isMonthAndDay(month, day);
}

export function isLeapYear(year: number): boolean {
  return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
}

/** Full year of a two-digit one: 70 to 99 are of the last century. */
export function fullYear(twoDigits: number): number {
  return twoDigits < 70 ? 2000 + twoDigits : 1900 + twoDigits;
}

/** Three letters, any case, as one number: 5 bits a letter. */
function packLetters(a: number, b: number, c: number): number {
  return ((a & 31) << 10) | ((b & 31) << 5) | (c & 31);
}

const pack = (word: string): number => packLetters(codeAt(word, 0), codeAt(word, 1), codeAt(word, 2));

const MONTHS = new Map(
  'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ').map((name, index) => [pack(name), index + 1]),
);
const WEEKDAYS = new Set(['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'].map(pack));

/** Month (from 1) whose English name begins with the three letters at `pos`, or 0. */
export function monthAt(text: string, pos: number): number {
  if (codeAt(text, pos) < 65) return 0;
  return MONTHS.get(packLetters(codeAt(text, pos), codeAt(text, pos + 1), codeAt(text, pos + 2))) ?? 0;
}

/** Whether an English name of a day of the week begins at `pos`. */
export function isWeekdayAt(text: string, pos: number): boolean {
  return WEEKDAYS.has(packLetters(codeAt(text, pos), codeAt(text, pos + 1), codeAt(text, pos + 2)));
}
