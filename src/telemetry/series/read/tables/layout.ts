/**
 * Infers the layout of a table from a sample of its first rows: the header, the role of each column, and how to
 * read its times. read-metrics.ts calls `findLayout` for a CSV or TSV file, and table-set.ts calls `layoutOf` for
 * rows that another reader has split. table.ts then reads all rows by the layout.
 */

import { UserError } from '#common/user-error';
import type { DateOrder } from '#formats/logs/times/numeric-date';
import { isSummaryRow, rowSplitter } from '#formats/tables/rows';
import { isNodeName } from '../labels.ts';
import { type MetricsFile, quote } from '../metrics-file.ts';
import { isQuantity } from '../numbers.ts';
import { type ColumnRoles, classifyColumns } from './columns.ts';
import { applyFields, type ColumnRule, findFields } from './conventions.ts';
import { findHeader, type MetricsHeader, trimmedRows } from './header.ts';
import { DateOrderSurvey, isTimeName, type TimeOptions } from './time-column.ts';

/**
 * The sample ends after `SAMPLE_LINES` lines or `SAMPLE_CHARS` characters, but very long lines still give
 * `MIN_SAMPLE_LINES` lines.
 */
export const SAMPLE_LINES = 2000;
const SAMPLE_CHARS = 1024 * 1024;
const MIN_SAMPLE_LINES = 8;
export const SAMPLE_CELLS = 1_000_000;
const MAX_COLUMNS = 100_000;
/** The share of the remaining time budget that the search for an unambiguous date may take: 10 s of 40 s. */
const DATE_SEARCH_SHARE = 0.25;

/** All that is needed to read the rows of a table. */
export interface TableLayout {
  readonly header: MetricsHeader;
  readonly fields: readonly ColumnRule[];
  /** The roles of the columns, as indexes into `fields`. */
  readonly columns: ColumnRoles;
  /** The first rows of data, trimmed and by field. */
  readonly sample: readonly (readonly string[])[];
  readonly timeOptions: TimeOptions;
  /** Set if the order of day and month had to be guessed: the first date, as written. */
  readonly ambiguousDate: string | undefined;
}

/** @throws UserError if the file is not a table of measurements */
export async function findLayout(input: MetricsFile): Promise<TableLayout> {
  const lines: string[] = [];
  let chars = 0;
  const isWhole = await input.previewLines((text) => {
    chars += text.length;
    lines.push(text);
    const isEnough =
      lines.length >= SAMPLE_LINES || (chars > SAMPLE_CHARS && lines.length >= MIN_SAMPLE_LINES);
    return isEnough ? false : undefined;
  });
  lines.length = endOfFirstTable(lines);
  const header = findHeader(lines);
  if (header === undefined || header.width > MAX_COLUMNS) throw notATable(lines);
  const rows = trimmedRows(lines, header.delimiter).filter(
    ({ line, cells }) => line >= header.dataLine && !isSummaryRow(cells) && !repeatsHeader(cells, header),
  );
  const fitting = rows.filter(({ cells }) => !hasExtraCells(cells, header));
  const [first] = rows;
  if (first !== undefined && fitting.length * 2 < rows.length) {
    throw new UserError(
      `line ${first.line} and most others have more cells than the ${header.width} of the header. If the numbers have decimal commas or thousands separators, quote them or separate the cells with semicolons`,
    );
  }
  const sample = fitting.slice(0, SAMPLE_CELLS / header.width).map(({ cells }) => cells);
  const layout = layoutOf(input, header, sample);
  const { columns } = layout;
  // Without names, only a table that is nearly all numbers is safe to read.
  if (
    header.names === undefined &&
    (columns.labels.length > 1 || columns.notes.length > 0 || !isRegular(sample))
  )
    throw notATable(lines);
  const isSampled = !isWhole || sample.length < fitting.length;
  return isSampled && surveyDates(layout)?.isOpen ? searchDateOrder(layout, input) : layout;
}

/**
 * The names in a row that may be the header of a further table, because the row names a time column and has no
 * number. Otherwise undefined.
 */
export function nextHeader(cells: readonly string[]): string[] | undefined {
  const names = cells.map((cell) => cell.replace(/^#/, '').trim());
  return names.length > 1 && names.some(isTimeName) && !names.some(isQuantity) ? names : undefined;
}

/** The number of lines that belong to the first table: all lines, unless a different header follows its rows. */
function endOfFirstTable(lines: readonly string[]): number {
  const isHeader = (text: string): boolean =>
    !/\d:\d\d/.test(text) &&
    nextHeader(
      text
        .slice(0, 200)
        .replaceAll('"', '')
        .split(/[,;\t]/),
    ) !== undefined;
  const first = lines.findIndex(isHeader);
  const firstRow = lines.findIndex((text, i) => i > first && /\d/.test(text));
  const next = lines.findIndex((text, i) => i > firstRow && text !== lines[first] && isHeader(text));
  return first >= 0 && firstRow === first + 1 && next > firstRow + 1 ? next : lines.length;
}

/**
 * Infers what the columns mean from the first rows.
 * @throws UserError if the rows are not measurements
 */
export function layoutOf(
  input: MetricsFile,
  header: MetricsHeader,
  rows: TableLayout['sample'],
): TableLayout {
  const isNeeded = (name: string): boolean => input.load.store.selection.keeps(name);
  const names = header.names ?? Array.from({ length: header.width }, (_, i) => `column_${i + 1}`);
  const fields = findFields(names, rows, isNeeded);
  const sample = rows.map((cells) => applyFields(fields, cells));
  const columns = classifyColumns(header, fields, sample, isNeeded, isNodeName(input.origin.name));
  const timeName = columns.names[columns.time?.column ?? -1] ?? '';
  const timeOptions: TimeOptions = {
    timezone: /(?<![a-z])(?:utc|gmt)(?![a-z+-])/i.test(timeName) ? 'UTC' : input.load.timezone,
    writtenMs: input.file.modifiedMs,
    decimal: columns.decimals[columns.time?.column ?? -1] ?? '.',
  };
  const layout = { header, fields, columns, sample, timeOptions, ambiguousDate: undefined };
  return withDateOrder(layout, surveyDates(layout));
}

/** Whether at least 90% of the rows have a digit and the width of the first row. */
function isRegular(sample: TableLayout['sample']): boolean {
  return (
    sample.filter((cells) => cells.length === sample[0]?.length && /\d/.test(cells.join(''))).length >=
    sample.length * 0.9
  );
}

/** Whether a row is the header again, as in concatenated files. */
export function repeatsHeader(cells: readonly string[], { names }: MetricsHeader): boolean {
  return names?.every((name, i) => name === cells[i]?.trim()) ?? false;
}

export function hasExtraCells(cells: readonly string[], { width }: MetricsHeader): boolean {
  return cells.length > width && cells.slice(width).some((cell) => cell.trim() !== '');
}

function surveyDates({ columns, sample, timeOptions }: TableLayout): DateOrderSurvey | undefined {
  if (columns.time?.form !== 'text') return undefined;
  const survey = new DateOrderSurvey(columns.time, { ...timeOptions, dateOrder: undefined });
  for (const cells of sample) survey.add(cells);
  return survey;
}

/** Reads beyond the sample until a date settles the order of day and month. */
async function searchDateOrder(layout: TableLayout, input: MetricsFile): Promise<TableLayout> {
  const { header } = layout;
  const survey = surveyDates({ ...layout, sample: [] });
  if (survey === undefined) return layout;
  const splitter = rowSplitter(header.delimiter, (cells) => survey.add(cells));
  const nowMs = performance.now();
  await input.previewLines(
    (text, line) => {
      if (line >= header.dataLine) splitter.push(text, line);
      const isSettled = line % SAMPLE_LINES === 0 && line > SAMPLE_LINES * 10 && !survey.isOpen;
      return isSettled ? false : undefined;
    },
    { deadlineMs: nowMs + (input.load.deadlineMs - nowMs) * DATE_SEARCH_SHARE },
  );
  splitter.end();
  return withDateOrder(layout, survey);
}

function withDateOrder(layout: TableLayout, survey: DateOrderSurvey | undefined): TableLayout {
  const { header, timeOptions } = layout;
  const preferred: DateOrder = header.delimiter === ';' ? 'day-first' : 'month-first';
  const result = survey?.result(preferred);
  return {
    ...layout,
    timeOptions: { ...timeOptions, dateOrder: result?.order },
    ambiguousDate: result?.isGuess ? result.example : undefined,
  };
}

function notATable(lines: readonly string[]): UserError {
  const filled = lines.filter((line) => line.trim() !== '');
  const [first] = filled;
  if (first === undefined) return new UserError('is empty');
  if (filled.length === 1 && /[,;\t]/.test(first) && !/\d:\d/.test(first))
    return new UserError(`has a header (${quote(first)}) but no rows. Export a time range that has data`);
  return new UserError(
    'is not a table of numbers, Prometheus text or metrics JSON. If it is a log, use analyze_logs',
  );
}
