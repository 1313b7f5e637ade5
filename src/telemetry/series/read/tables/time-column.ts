/**
 * Finds the column that holds the times of a table, and reads its cells as milliseconds. Times may be dates, times
 * of day, epoch numbers, spreadsheet serial numbers or time elapsed since the start. columns.ts calls
 * `findTimeColumn` on the sampled rows, layout.ts settles the order of day and month with `DateOrderSurvey`, and
 * table.ts reads each row with `TimeReader`.
 */

import { DAY_MS } from '#formats/logs/times/calendar';
import { epochToMs } from '#formats/logs/times/epoch';
import { DateEvidence, type DateOrder } from '#formats/logs/times/numeric-date';
import { TimestampParser } from '#formats/logs/times/timestamp-parser';
import type { DecimalMark } from '#formats/tables/numbers';
import { normalKey } from '../labels.ts';
import { isMissing, NumberReader, plainNumber } from '../numbers.ts';
import { knownUnit, splitUnit, type Unit, unitOfName } from '../units.ts';

const TIME_NAME =
  /^[_@]?(?:time|timestamp|time_stamp|ts|t|date|datetime|date_time|epoch|unix_?time|zeit|datum|fecha|heure)(?:_?(?:utc|unix|epoch))?(?:_?(?:s|sec|seconds|ms|millis|us|ns|nanos?|min))?$/;
const TIME_WORD = /time|date|stamp|epoch|(?:^|_)(?:ts|at|when|start|day)(?:_|$)/;
/** Names that can only mean the position in a run. `time` and `elapsed` may also be what was measured. */
const OFFSET_NAME =
  /^(?:t|ts|timestamp|offset|(?:relative|sim|elapsed)_time|(?:start|begin|end)_(?:ts|time))(?:_[a-z]{1,7})?$/;
const ELAPSED_NAME = /^(?:elapsed|uptime|secs?|seconds?|minutes?|hours?)(?:_[a-z]{1,7})?$/;
const CLOCK_ONLY = /^\d\d?:\d\d(?::\d\d(?:[.,]\d{1,9})?)?(?:\s?[ap]\.?m\.?)?$/i;
const SHORT_CLOCK = /^\d\d?:\d\d$/;
/** Spreadsheets count days from 1899-12-30. These serial numbers are the starts of 1970, 2000 and 2100. */
const SERIAL_1970 = 25_569;
const SERIAL_RANGE = [36_526, 73_051] as const;
/**
 * A column holds a form of time if at least this share of its examined cells do: 30 of 50. The rest may be footers
 * and typing errors.
 */
const MAJORITY = 0.6;
const MAX_TIME_CHARS = 80;

/** Where and how a table states its times. */
export interface TimeColumn {
  readonly column: number;
  /** The time of day, if the date has a column of its own. */
  readonly clockColumn?: number;
  /**
   * `text` is a written date, and `time-of-day` lacks the date. `epoch` is Unix time, and `serial` is a
   * spreadsheet's count of days. `elapsed` is a number since the start, and `stopwatch` is elapsed time written as
   * `00:01:30`.
   */
  readonly form: 'text' | 'time-of-day' | 'stopwatch' | 'epoch' | 'serial' | 'elapsed';
  /** For `elapsed`: the unit of the numbers, if the name gives one. */
  readonly unit?: Unit | undefined;
}

/** Parses a whole cell as a date, a time of day or both. Returns NaN for any other text. */
function parseTimeText(parser: TimestampParser, cell: string): number {
  if (parser.readAt(cell, 0) && parser.end >= cell.length - 1) return parser.ms;
  const completed = SHORT_CLOCK.test(cell) ? `${cell}:00` : cell.includes(':') ? cell : `${cell} 00:00:00`;
  // A zone may be followed by its name: `+0100 CET`, `[Europe/Paris]`. Go appends its monotonic clock.
  const isTime =
    parser.readAt(completed, 0) &&
    /^(?: ?[([]?[A-Z][\w/ ]{1,40}[)\]]?)?(?: m=[+-][\d.]{1,24})?$/.test(completed.slice(parser.end));
  return isTime ? parser.ms : Number.NaN;
}

const probe = new TimestampParser({ timezone: 'UTC', latestMs: Date.UTC(2100, 0) });

/** Whether a trimmed cell is a date or a time of day, as opposed to a number or other text. */
export function isTimeText(cell: string): boolean {
  if (cell.length > MAX_TIME_CHARS || !/\d/.test(cell) || /^\d+(?:[.,]\d+)?$/.test(cell)) return false;
  return !Number.isNaN(parseTimeText(probe, cell));
}

export function isTimeOfDay(cell: string): boolean {
  return CLOCK_ONLY.test(cell);
}

/** Whether a column or key of this name holds the time of its row. */
export function isTimeName(name: string): boolean {
  return TIME_NAME.test(normalKey(name));
}

/** The name and the sampled cells of a column. */
export interface SampledColumn {
  readonly name: string;
  /** Trimmed, one for each row of the sample. */
  readonly cells: readonly string[];
  readonly decimal: DecimalMark;
}

const PROBED_CELLS = 50;

function mostly(cells: readonly string[], test: (cell: string) => boolean): boolean {
  const filled = cells.slice(0, PROBED_CELLS).filter((cell) => !isMissing(cell));
  return filled.length > 0 && filled.filter(test).length >= filled.length * MAJORITY;
}

function keyOf(name: string): string {
  return normalKey(name.replace(/ ?[([][^()[\]]{0,40}[)\]]$/, ''));
}

/**
 * Finds the time column of a table. `others` has all columns that hold times and so are not measurements, including
 * the chosen column.
 * @param isMeasured whether the caller asked for the column of this name as a measurement
 */
export function findTimeColumn(
  columns: readonly SampledColumn[],
  isMeasured: (name: string) => boolean,
): { time: TimeColumn | undefined; others: Set<number> } {
  const firstNumeric = columns.findIndex(
    ({ name, cells }) => name !== '' && mostly(cells, (cell) => /^[-\d.]/.test(cell)),
  );
  const found = columns.flatMap((sampled, column): TimeColumn[] => {
    const form = textForm(sampled) ?? numericForm(sampled, column === firstNumeric || column === 0);
    if (form === undefined || (form === 'elapsed' && isMeasured(sampled.name))) return [];
    return [{ column, form, ...(form === 'elapsed' && { unit: elapsedUnit(sampled.name) }) }];
  });
  const dated = found.filter(({ form }) => form === 'text' || form === 'epoch' || form === 'serial');
  const clock = found.find(({ form }) => form === 'time-of-day' || form === 'stopwatch');
  const isDateOnly = ({ column, form }: TimeColumn): boolean =>
    form === 'text' && mostly(columns[column]?.cells ?? [], (cell) => !/:|\d[T ]\d\d\.?\d\d/.test(cell));
  const precise = dated.filter((candidate) => !isDateOnly(candidate));
  const named = precise.find(({ column }) => TIME_NAME.test(keyOf(columns[column]?.name ?? '')));
  const [date] = dated;
  const time =
    named ??
    precise[0] ??
    (date && clock ? { ...date, clockColumn: clock.column } : (date ?? clock ?? found[0]));
  const isBound = (column: number): boolean =>
    /^(?:start|begin|end)_/.test(keyOf(columns[column]?.name ?? ''));
  const others = found.filter(
    ({ form, column }) => form !== 'elapsed' || column === time?.column || isBound(column),
  );
  return { time, others: new Set(others.map(({ column }) => column)) };
}

function textForm({ cells }: SampledColumn): TimeColumn['form'] | undefined {
  if (!mostly(cells, isTimeText)) return undefined;
  if (!mostly(cells, (cell) => CLOCK_ONLY.test(cell))) return 'text';
  return /^00?:00(?::[\d.,]+)?$/.test(cells[0] ?? '') ? 'stopwatch' : 'time-of-day';
}

function numericForm(
  { name, cells, decimal }: SampledColumn,
  isFirst: boolean,
): TimeColumn['form'] | undefined {
  const key = keyOf(name);
  const isNamed = TIME_NAME.test(key);
  const isDuration = isNamed || OFFSET_NAME.test(key) || ELAPSED_NAME.test(key);
  if (!isFirst && !isDuration && !TIME_WORD.test(key)) return undefined;
  const reader = new NumberReader();
  const values = cells.flatMap((cell) => reader.read(cell, decimal) ?? []);
  if (values.length === 0 || values.length < cells.length * MAJORITY) return undefined;
  const steps = values.slice(1).map((value, i) => value - (values[i] ?? 0));
  const [rises, falls] = [steps.filter((step) => step > 0).length, steps.filter((step) => step < 0).length];
  // The values are ordered if at least 80% of their changes go in one direction.
  const isOrdered = rises + falls > 0 && Math.max(rises, falls) >= (rises + falls) * 0.8;
  const most = (test: (value: number) => boolean): boolean =>
    values.filter(test).length >= values.length * MAJORITY;
  if (most((value) => epochToMs(value) !== undefined)) {
    // `process_start_time_seconds` and a count of bytes are measurements, though they are as large as epoch times.
    const isSize = unitOfName(name)?.base === 'bytes' || /mem|size|total|count/.test(key);
    return isNamed || (isOrdered && !isSize && (isFirst || !name.includes(':'))) ? 'epoch' : undefined;
  }
  const hasSmallSteps = steps.every((step) => Math.abs(step) < 1) || /dat/.test(key);
  const isSerial = most((value) => value >= SERIAL_RANGE[0] && value < SERIAL_RANGE[1]);
  if (isNamed && isSerial && hasSmallSteps && elapsedUnit(name) === undefined) return 'serial';
  if (!isDuration) return undefined;
  const startsAtZero = values[0] === 0 || values.at(-1) === 0;
  return OFFSET_NAME.test(key) || (isOrdered && (isFirst || startsAtZero)) || (isFirst && values.includes(0))
    ? 'elapsed'
    : undefined;
}

function elapsedUnit(name: string): Unit | undefined {
  const unit = splitUnit(name).unit ?? knownUnit(keyOf(name).split('_').at(-1) ?? '');
  return unit?.base === 'ms' ? unit : undefined;
}

export interface TimeOptions {
  timezone: string;
  /** When the file was written. This time supplies a missing year or date. */
  writtenMs: number;
  decimal: DecimalMark;
  dateOrder?: DateOrder | undefined;
  /** Whether rows carry the date on which the recording started, also after midnight. */
  hasStartDate?: boolean | undefined;
}

/** Reads the time of each row. */
export class TimeReader {
  readonly parser: TimestampParser;
  readonly #time: TimeColumn;
  readonly #decimal: DecimalMark;
  readonly #numbers = new NumberReader();
  readonly #hasStartDate: boolean;
  #midnights = 0;
  #lastText = '';
  #lastMs = Number.NaN;

  constructor(
    time: TimeColumn,
    { timezone, writtenMs, decimal, dateOrder, hasStartDate = false }: TimeOptions,
  ) {
    this.#hasStartDate = hasStartDate;
    this.#time = time;
    this.#decimal = decimal;
    this.parser = new TimestampParser({
      timezone,
      latestMs: writtenMs,
      dateOrders: { byLayout: {}, given: dateOrder },
    });
  }

  /** The text of a row's time. */
  textOf(cells: readonly string[]): string {
    const { column, clockColumn } = this.#time;
    const text = (cells[column] ?? '').trim();
    return clockColumn === undefined ? text : `${text} ${(cells[clockColumn] ?? '').trim()}`;
  }

  /** Milliseconds, or NaN if the row has no valid time. */
  read(cells: readonly string[]): number {
    const text = this.textOf(cells);
    if (text !== this.#lastText) {
      const ms = text === '' || text.length > MAX_TIME_CHARS ? Number.NaN : this.#parse(text);
      if (this.#hasStartDate) {
        if (!this.#lastText.startsWith(text.split(' ', 1)[0] ?? '')) this.#midnights = 0;
        // A time that falls back by more than 12 hours under the same date has passed midnight.
        else if (ms + this.#midnights * DAY_MS < this.#lastMs - DAY_MS / 2) this.#midnights++;
      }
      this.#lastText = text;
      this.#lastMs = ms + this.#midnights * DAY_MS;
    }
    return this.#lastMs;
  }

  #parse(text: string): number {
    const { form, unit } = this.#time;
    if (form === 'text' || form === 'time-of-day') return parseTimeText(this.parser, text);
    if (form === 'stopwatch')
      return text
        .split(':')
        .reduce((ms, part) => ms * 60 + Number(part.replace(',', '.') || 'none') * 1000, 0);
    const plain = form === 'epoch' ? plainNumber(text) : Number.NaN;
    const value = Number.isNaN(plain) ? (this.#numbers.read(text, this.#decimal) ?? Number.NaN) : plain;
    if (form === 'epoch') return epochToMs(value) ?? parseTimeText(this.parser, text);
    if (form === 'elapsed') {
      const columnUnit = this.#numbers.unit?.base === 'ms' ? this.#numbers.unit : unit;
      return Number.isFinite(value)
        ? Math.round(value * (columnUnit?.factor ?? 1000) * 1e6) / 1e6
        : Number.NaN;
    }
    if (!(value >= SERIAL_RANGE[0] && value < SERIAL_RANGE[1])) return Number.NaN;
    // A serial number with fewer than 8 decimals cannot resolve milliseconds, so it is rounded to the second.
    const resolutionMs = /[.,]\d{8}/.test(text) ? 1 : 1000;
    const localMs = Math.round(((value - SERIAL_1970) * DAY_MS) / resolutionMs) * resolutionMs;
    return this.parser.local.toUtc(localMs, this.#lastMs || 0);
  }
}

/** Finds out whether the dates of a table, such as `03/11/2026`, have the day or the month first. */
export class DateOrderSurvey {
  readonly #reader: TimeReader;
  #evidence: DateEvidence | undefined;

  constructor(time: TimeColumn, options: TimeOptions) {
    this.#reader = new TimeReader(time, options);
    this.#reader.parser.numericDates.onTimestamp = (date, clockMs) => {
      this.#evidence ??= new DateEvidence(date, '', options.writtenMs);
      this.#evidence.add(date, clockMs);
    };
  }

  add(cells: readonly string[]): void {
    this.#reader.read(cells);
  }

  /**
   * Whether more rows could change the result. Dates such as `03.11.2026` (the layout `.4`) always have the day
   * first.
   */
  get isOpen(): boolean {
    const evidence = this.#evidence;
    return evidence !== undefined && !evidence.isConclusive && evidence.layout !== '.4';
  }

  /**
   * The most likely order, or undefined if the dates need none. Of orders that fit equally, the order in which the
   * table spans the shortest time wins.
   * @param preferred breaks a remaining tie
   */
  result(preferred: DateOrder): { order: DateOrder; example: string; isGuess: boolean } | undefined {
    const evidence = this.#evidence;
    if (evidence === undefined) return undefined;
    const [best] = evidence
      .candidates(undefined)
      .toSorted(
        (a, b) =>
          a.endMs - a.startMs - (b.endMs - b.startMs) ||
          Number(b.order === preferred) - Number(a.order === preferred),
      );
    if (best === undefined) return undefined;
    const [day, month] = evidence.example.split(/\D/).map(Number);
    const isSymmetric = day === month && best.endMs - best.startMs < DAY_MS;
    const endsWhenWritten = Math.abs(best.endMs - this.#reader.parser.latestMs) < DAY_MS;
    return {
      order: best.order,
      example: evidence.example,
      isGuess: this.isOpen && best.continuous === 0 && !isSymmetric && !endsWhenWritten,
    };
  }
}
