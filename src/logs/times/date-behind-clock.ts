import { isDate, isWeekdayAt, monthAt } from './calendar.ts';
import type { CalendarDate } from './numeric-date.ts';

/** A date, and the position behind it. */
export interface DateBehind extends CalendarDate {
  end: number;
  /** Whether it was read in the date order of its file. */
  isNumeric?: boolean;
}

/** Reads a date such as `03/11/2026` in the order of its file. */
type ReadNumeric = (date: string) => CalendarDate | undefined;

const NUMERIC = /^(?:(\d{4})([-/.])(\d\d?)\2(\d\d?)|\d\d?([-/.])\d\d?\5\d{4})(?![\w.:/-]\w)/;
/** `Thu Dec 31 2026`, as network devices write it. */
const NAMED = /^[A-Z][a-z]{2} [A-Z][a-z]{2} {1,2}(\d\d?) (\d{4})\b/;
const LONGEST = 18;
const SPACE = 32;

/**
 * The date that follows a clock and its zone at `pos`, after one space: `31.12.2026`, `12/31/2026`, `2026-12-31`,
 * `Thu Dec 31 2026`. A date with a clock of its own is another time, of which the record speaks.
 */
export function dateBehindClock(text: string, pos: number, readNumeric: ReadNumeric): DateBehind | undefined {
  if (pos + 8 >= text.length || text.charCodeAt(pos) !== SPACE) return undefined;
  const first = text.charCodeAt(pos + 1);
  const isNumber = first >= 48 && first <= 57;
  if (!isNumber && !isWeekdayAt(text, pos + 1)) return undefined;
  const behind = text.slice(pos + 1, pos + 1 + LONGEST);
  const date = isNumber ? numericDate(behind, readNumeric) : namedDate(behind);
  if (date === undefined || !isDate(date.year, date.month, date.day)) return undefined;
  return /^[ T]\d\d?:\d/.test(behind.slice(date.end)) ? undefined : { ...date, end: pos + 1 + date.end };
}

function numericDate(text: string, readNumeric: ReadNumeric): DateBehind | undefined {
  const match = NUMERIC.exec(text);
  if (match === null) return undefined;
  const [{ length: end }, year, , month, day] = match;
  if (year !== undefined) return { year: Number(year), month: Number(month), day: Number(day), end };
  const date = readNumeric(match[0]);
  return date && { ...date, end, isNumeric: true };
}

function namedDate(text: string): DateBehind | undefined {
  const match = NAMED.exec(text);
  return match === null
    ? undefined
    : { year: Number(match[2]), month: monthAt(text, 4), day: Number(match[1]), end: match[0].length };
}
