/**
 * Reads dates such as `03/11/26`, and collects the evidence within one file for their order: day, month or
 * year first. A reading is a date, or all dates of a file, taken in one order. `date-orders.ts` combines the
 * evidence of several files.
 */
import { DAY_MS, fullYear, isDate } from './calendar.ts';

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

/** All valid readings of a text that is a numeric date and nothing else; undefined for any other text. */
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
function startOfDateMs({ year, month, day }: CalendarDate): number {
  return Date.UTC(year, month - 1, day);
}

/** Whether the layout has dots, with which no locale puts the month first. */
const isDotted = (layout: string): boolean => layout.startsWith('.');

/** Reads the numeric dates of one file in that file's order. */
export class NumericDateReader {
  /** The first date whose order had to be guessed, or that is invalid in the order of its file. */
  guessed: string | undefined;
  /** Called for each timestamp with a numeric date, with its time of day in ms. */
  onTimestamp: ((date: NumericDate, clockMs: number) => void) | undefined;
  readonly #orders: FileDateOrders | undefined;
  #last: NumericDate | undefined;

  constructor(orders: FileDateOrders | undefined) {
    this.#orders = orders;
  }

  /**
   * The date of a timestamp. Where no order is known, a two-digit year comes first unless that is after `latestMs`.
   * @param clockMs its time of day
   */
  read(text: string, clockMs: number, latestMs: number): CalendarDate | undefined {
    const date = this.#last?.text === text ? this.#last : parseNumericDate(text);
    if (date === undefined) return undefined;
    this.#last = date;
    const order = this.#orders?.byLayout[date.layout] ?? this.#orders?.given;
    const ordered = order && date.readings[order];
    const chosen = ordered ?? defaultReading(date, latestMs);
    if (chosen === undefined) return undefined;
    if (!ordered && (date.layout in (this.#orders?.byLayout ?? {}) || isAmbiguous(date, chosen)))
      this.guessed ??= text;
    this.onTimestamp?.(date, clockMs);
    return chosen;
  }
}

function defaultReading({ layout, readings }: NumericDate, latestMs: number): CalendarDate | undefined {
  const { 'day-first': dayFirst, 'month-first': monthFirst, 'year-first': yearFirst } = readings;
  if (yearFirst !== undefined && startOfDateMs(yearFirst) <= latestMs + DAY_MS) return yearFirst;
  return (isDotted(layout) ? (dayFirst ?? monthFirst) : (monthFirst ?? dayFirst)) ?? yearFirst;
}

/** Whether another reading is as likely as the chosen one. */
function isAmbiguous({ layout, readings }: NumericDate, chosen: CalendarDate): boolean {
  const { 'day-first': dayFirst, 'month-first': monthFirst, 'year-first': yearFirst } = readings;
  if (chosen === yearFirst) return ((dayFirst ?? monthFirst)?.year ?? 0) > chosen.year;
  return (
    !isDotted(layout) && dayFirst !== undefined && monthFirst !== undefined && chosen.day !== chosen.month
  );
}

const YEAR_MS = 365 * DAY_MS;
/**
 * A date change within this time is continuous. It is under a day, so that monthly records do not pass for daily ones.
 */
const CONTINUOUS_MS = (23 / 24) * DAY_MS;

/** Headers of products that write one order in every locale. */
const FIXED_ORDERS: readonly (readonly [RegExp, DateOrder])[] = [
  // Akka's standard output logger.
  [/\[[A-Z]{4,7}\] \[\d\d\/\d\d\/\d{4} \d\d:\d\d:\d\d\.\d{3}\] \[/, 'month-first'],
  // Alerts of Suricata and Snort.
  [/\d\d\/\d\d\/\d{4}-\d\d:\d\d:\d\d\.\d{6} /, 'month-first'],
  // Suricata's engine log.
  [/\d\/\d{4} -- \d\d:\d\d:\d\d - /, 'day-first'],
  // The default log4j pattern of Spark and Hadoop.
  [/\d\d\/\d\d\/\d\d \d\d:\d\d:\d\d [A-Z]{4,5} [\w.$-]{1,120}: /, 'year-first'],
];

/** The dates of a file when they are read in one order. Times are ms since the epoch, as if the clock showed UTC. */
export interface DatesInOrder {
  order: DateOrder;
  startMs: number;
  endMs: number;
  /** The number of dates that do not exist in this order. */
  invalid: number;
  /** The number of date changes without a gap in time. */
  continuous: number;
  previousMs: number;
  /** A hash of the dates, equal for orders that give the same ones. */
  hash: number;
}

/** Keeps the items that pass the test, or all of them if none does. */
export function preferring<T>(items: readonly T[], test: (item: T) => boolean): readonly T[] {
  return items.some(test) ? items.filter(test) : items;
}

/** Collects evidence for the date order of one layout in one file, in constant memory. */
export class DateEvidence {
  readonly layout: string;
  /** The first date, as written. */
  readonly example: string;
  readonly #fixed: DateOrder | undefined;
  readonly #writtenMs: number;
  #previous: string;
  readonly #readings: DatesInOrder[] = DATE_ORDERS.map((order) => ({
    order,
    startMs: Number.POSITIVE_INFINITY,
    endMs: Number.NEGATIVE_INFINITY,
    invalid: 0,
    continuous: 0,
    previousMs: Number.NaN,
    hash: 0,
  }));

  /**
   * @param line the line of the first date
   * @param writtenMs when the file was last changed
   */
  constructor(first: NumericDate, line: string, writtenMs: number) {
    this.layout = first.layout;
    this.example = this.#previous = first.text;
    this.#fixed = FIXED_ORDERS.find(([header]) => header.test(line))?.[1];
    this.#writtenMs = writtenMs;
  }

  /** Adds the next timestamp. Of a run with one date, the first and the last are enough. */
  add(date: NumericDate, clockMs: number): void {
    for (const reading of this.#readings) {
      const valid = date.readings[reading.order];
      if (valid === undefined) {
        reading.invalid += 1;
        continue;
      }
      const dateMs = startOfDateMs(valid);
      const ms = dateMs + clockMs;
      if (date.text !== this.#previous && Math.abs(ms - reading.previousMs) < CONTINUOUS_MS)
        reading.continuous += 1;
      reading.previousMs = ms;
      reading.startMs = Math.min(reading.startMs, ms);
      reading.endMs = Math.max(reading.endMs, ms);
      reading.hash = (Math.imul(reading.hash, 31) + dateMs / DAY_MS) | 0;
    }
    this.#previous = date.text;
  }

  /** Whether a product's header fixes the order. */
  get isFixed(): boolean {
    return this.#fixedReading() !== undefined;
  }

  /** Whether further dates are not needed. */
  get isConclusive(): boolean {
    return this.#valid().length === 1 || this.isFixed;
  }

  /**
   * The readings that remain possible; at least one. Invalid dates and a product's fixed order override the caller's
   * choice, which overrides all other evidence.
   */
  candidates(given: DateOrder | undefined): readonly DatesInOrder[] {
    const fixed = this.#fixedReading();
    if (fixed !== undefined) return [fixed];
    const chosen = this.#valid().filter(({ order }) => order === given);
    if (chosen.length > 0) return chosen;
    let left = this.#plausible();
    const max = Math.max(...left.map(({ continuous }) => continuous));
    left = left.filter(({ continuous }) => continuous === max);
    return preferring(left, ({ endMs }) => Math.abs(endMs - this.#writtenMs) < DAY_MS);
  }

  #valid(): readonly DatesInOrder[] {
    const fewest = Math.min(...this.#readings.map(({ invalid }) => invalid));
    return this.#readings.filter(({ invalid }) => invalid === fewest);
  }

  /**
   * The valid readings, narrowed by each of these tests that leaves any: not month-first with dots, not more
   * than 2 days after the file's last write, and, if the latest reading is within 2 years of that write, less
   * than 5 years older than the latest reading.
   */
  #plausible(): readonly DatesInOrder[] {
    const usual = preferring(this.#valid(), ({ order }) => order !== 'month-first' || !isDotted(this.layout));
    const past = preferring(usual, ({ endMs }) => endMs <= this.#writtenMs + 2 * DAY_MS);
    const latestMs = Math.max(...past.map(({ endMs }) => endMs));
    const isRecent = Math.abs(this.#writtenMs - latestMs) < 2 * YEAR_MS;
    return isRecent ? past.filter(({ endMs }) => latestMs - endMs < 5 * YEAR_MS) : past;
  }

  /**
   * The reading in the order that a product's header fixes. Year-first must also be plausible, because other programs
   * imitate Spark's two-digit header with their own order.
   */
  #fixedReading(): DatesInOrder | undefined {
    if (this.#fixed === undefined) return undefined;
    const possible = this.#fixed === 'year-first' ? this.#plausible() : this.#valid();
    return possible.find(({ order }) => order === this.#fixed);
  }
}
