import { DAY_MS, daysSinceEpoch, fullYear, isDate } from './calendar.ts';

/** How a date such as `03/11/26` is read. `year-first` applies to two-digit years only. */
export const DATE_ORDERS = ['day-first', 'month-first', 'year-first'] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

/** A date of three numbers that does not begin with a four-digit year. */
export interface NumericDate {
  text: string;
  /** Separator and width of the last number, such as `/4`. Dates of one layout in one file have one order. */
  layout: string;
  /** The date in each order that gives a valid one. */
  readings: Partial<Record<DateOrder, CalendarDate>>;
}

/** Months and days count from 1. */
export interface CalendarDate {
  year: number;
  month: number;
  day: number;
}

/** The date orders of one file. */
export interface FileDateOrders {
  byLayout: Readonly<Record<string, DateOrder>>;
  /** The caller's choice; it also applies to layouts that `byLayout` lacks. */
  given?: DateOrder | undefined;
}

const NUMERIC_DATE = /^(\d\d?)([-/.])(\d\d?)\2(\d{4}|\d\d?)$/;

/** All valid readings of a text that is a numeric date and nothing else; undefined if it has none. */
function parseNumericDate(text: string): NumericDate | undefined {
  const [, first = '', separator, second, third = ''] = NUMERIC_DATE.exec(text) ?? [];
  if (separator === undefined) return undefined;
  const [a, b, c] = [Number(first), Number(second), Number(third)];
  const isLong = third.length === 4;
  const year = isLong ? c : fullYear(c);
  const readings: NumericDate['readings'] = {};
  if (isDate(year, b, a)) readings['day-first'] = { year, month: b, day: a };
  if (isDate(year, a, b)) readings['month-first'] = { year, month: a, day: b };
  if (!isLong && first.length === 2 && isDate(fullYear(a), b, c))
    readings['year-first'] = { year: fullYear(a), month: b, day: c };
  return { text, layout: `${separator}${isLong ? 4 : 2}`, readings };
}

/** Midnight at the start of a date, ms since the epoch, as if it were UTC. */
export function startOfDateMs({ year, month, day }: CalendarDate): number {
  return daysSinceEpoch(year, month, day) * DAY_MS;
}

/** Whether the layout has dots, with which no locale puts the month first. */
export const isDotted = (layout: string): boolean => layout.startsWith('.');

/** Reads the numeric dates of one file in that file's order. */
export class NumericDateReader {
  /** The first date whose order had to be guessed, or that is invalid in the order of its file. */
  guessed: string | undefined;
  /** Called for each timestamp with a numeric date, with its time of day in ms. */
  onTimestamp: ((date: NumericDate, clockMs: number) => void) | undefined;
  readonly #orders: FileDateOrders | undefined;
  #last: NumericDate | undefined;
  #reading: CalendarDate | undefined;
  #isGuess = false;

  constructor(orders: FileDateOrders | undefined) {
    this.#orders = orders;
  }

  /** The date in `text[start, end)`. Where no order is known, a two-digit year comes first unless that is after `latestMs`. */
  read(text: string, start: number, end: number, latestMs: number): CalendarDate | undefined {
    const last = this.#last?.text;
    if (last?.length === end - start && text.startsWith(last, start)) return this.#reading;
    const date = parseNumericDate(text.slice(start, end));
    if (date === undefined) return undefined;
    const order = this.#orders?.byLayout[date.layout] ?? this.#orders?.given;
    const ordered = order && date.readings[order];
    this.#last = date;
    this.#reading = ordered ?? defaultReading(date, latestMs);
    this.#isGuess =
      ordered === undefined && (date.layout in (this.#orders?.byLayout ?? {}) || isOpen(date, this.#reading));
    return this.#reading;
  }

  /** Confirms that the date last read belongs to a timestamp. */
  accept(clockMs: number): void {
    if (this.#last === undefined) return;
    if (this.#isGuess) this.guessed ??= this.#last.text;
    this.onTimestamp?.(this.#last, clockMs);
  }
}

function defaultReading({ layout, readings }: NumericDate, latestMs: number): CalendarDate | undefined {
  const { 'day-first': dayFirst, 'month-first': monthFirst, 'year-first': yearFirst } = readings;
  if (yearFirst !== undefined && startOfDateMs(yearFirst) <= latestMs + DAY_MS) return yearFirst;
  return (isDotted(layout) ? (dayFirst ?? monthFirst) : (monthFirst ?? dayFirst)) ?? yearFirst;
}

/** Whether another reading is as likely as the one that was taken. */
function isOpen({ layout, readings }: NumericDate, taken: CalendarDate | undefined): boolean {
  const { 'day-first': dayFirst, 'month-first': monthFirst, 'year-first': yearFirst } = readings;
  if (taken === undefined) return false;
  if (taken === yearFirst) return ((dayFirst ?? monthFirst)?.year ?? 0) > taken.year;
  return !isDotted(layout) && dayFirst !== undefined && monthFirst !== undefined && taken.day !== taken.month;
}
