import { UserError } from '../../../common/user-error.ts';
import type { DateOrder } from '../../../logs/times/numeric-date.ts';
import { type MetricsFile, quote } from '../metrics-file.ts';
import { type Columns, classifyColumns } from './columns.ts';
import { findHeader, type Header, isSummaryRow } from './header.ts';
import { RowSplitter, splitRows } from './rows.ts';
import { DateOrderSurvey, type TimeOptions } from './time-column.ts';

/** The layout is inferred from this much of the start of a file, and at least from a few lines. */
const SAMPLE_LINES = 2000;
const SAMPLE_CHARS = 1024 * 1024;
const MIN_SAMPLE_LINES = 8;
const SAMPLE_CELLS = 1_000_000;
const MAX_COLUMNS = 100_000;
/** The share of the remaining time that the search for an unambiguous date may take. */
const DATE_SEARCH_SHARE = 0.25;

/** All that is needed to read the rows of a table. */
export interface TableLayout {
  readonly header: Header;
  readonly columns: Columns;
  /** The first rows of data, trimmed. */
  readonly sample: readonly (readonly string[])[];
  readonly timeOptions: TimeOptions;
  /** Set if the dates can be read in several orders: the first of them. */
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
  const header = findHeader(lines);
  if (header === undefined || header.width > MAX_COLUMNS) throw notATable(lines);
  const rows = splitRows(lines, header.delimiter).filter(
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
  const { selection } = input.run.store;
  const columns = classifyColumns(header, sample, (name) => selection.keeps(name));
  // Without names, only a table that is nearly all numbers is safe to read.
  if (
    header.names === undefined &&
    (columns.labels.length > 1 || columns.notes.length > 0 || !isRegular(sample))
  )
    throw notATable(lines);
  const timeName = columns.names[columns.time?.column ?? -1] ?? '';
  const timeOptions: TimeOptions = {
    timezone: /(?<![a-z])(?:utc|gmt)(?![a-z+-])/i.test(timeName) ? 'UTC' : input.run.timezone,
    writtenMs: input.file.modifiedMs,
    decimal: columns.decimals[columns.time?.column ?? -1] ?? '.',
  };
  const layout = { header, columns, sample, timeOptions, ambiguousDate: undefined };
  return columns.time?.form === 'text'
    ? withDateOrder(layout, input, isWhole && sample.length === fitting.length)
    : layout;
}

function isRegular(sample: TableLayout['sample']): boolean {
  return (
    sample.filter((cells) => cells.length === sample[0]?.length && /\d/.test(cells.join(''))).length >=
    sample.length * 0.9
  );
}

/** Whether a row is the header again, as in concatenated files. */
export function repeatsHeader(cells: readonly string[], { names }: Header): boolean {
  return names?.every((name, i) => name === cells[i]?.trim()) ?? false;
}

export function hasExtraCells(cells: readonly string[], { width }: Header): boolean {
  return cells.length > width && cells.slice(width).some((cell) => cell.trim() !== '');
}

/** Reads on until a date settles the order of day and month, if the sample does not. */
async function withDateOrder(
  layout: TableLayout,
  input: MetricsFile,
  isWhole: boolean,
): Promise<TableLayout> {
  const { header, columns, sample, timeOptions } = layout;
  if (columns.time === undefined) return layout;
  let survey = new DateOrderSurvey(columns.time, timeOptions);
  for (const cells of sample) survey.add(cells);
  if (survey.isOpen && !isWhole) {
    survey = new DateOrderSurvey(columns.time, timeOptions);
    const splitter = new RowSplitter(header.delimiter, (cells) => survey.add(cells));
    const nowMs = performance.now();
    await input.previewLines(
      (text, line) => {
        if (line >= header.dataLine) splitter.push(text, line);
        const isSettled = line % SAMPLE_LINES === 0 && line > SAMPLE_LINES * 10 && !survey.isOpen;
        return isSettled ? false : undefined;
      },
      { deadlineMs: nowMs + (input.run.deadlineMs - nowMs) * DATE_SEARCH_SHARE },
    );
    splitter.flush();
  }
  const preferred: DateOrder = header.delimiter === ';' ? 'day-first' : 'month-first';
  const result = survey.result(preferred);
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
