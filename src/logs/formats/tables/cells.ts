import { codeAt, QUOTE, SPACE } from '../../../common/chars.ts';

/** One cell of a row. `start` and `end` include its quotes and padding. */
export interface Cell {
  start: number;
  end: number;
  /** The text without quotes and padding. */
  value: string;
  /** Number of spaces before the cell's text or its opening quote. */
  padding: number;
  /** `open`: the row ends before the closing quote. */
  quoting: 'none' | 'closed' | 'open';
}

/**
 * Splits a row as RFC 4180 describes: a quoted cell may contain separators and line breaks, and `""` is a quote.
 * Spaces around a cell are padding. Quotes that do not enclose a whole cell (`"GET /" 200`) are ordinary text.
 * If the separator is a space, a run of spaces counts as one.
 */
export function splitCells(row: string, separator: string, maxCells = Number.POSITIVE_INFINITY): Cell[] {
  const cells: Cell[] = [];
  for (let start = 0; start <= row.length && cells.length < maxCells; ) {
    const first = skipPadding(row, start);
    const cell = quotedCell(row, start, first, separator) ?? plainCell(row, start, first, separator);
    cells.push(cell);
    start = cell.end + 1;
  }
  return cells;
}

function quotedCell(row: string, start: number, first: number, separator: string): Cell | undefined {
  if (codeAt(row, first) !== QUOTE) return undefined;
  const close = closingQuote(row, first + 1);
  const end = close < 0 ? row.length : endAfterQuote(row, close, separator);
  if (end < 0) return undefined;
  const value = row.slice(first + 1, close < 0 ? end : close).replaceAll('""', '"');
  return { start, end, value, padding: first - start, quoting: close < 0 ? 'open' : 'closed' };
}

function plainCell(row: string, start: number, first: number, separator: string): Cell {
  const next = row.indexOf(separator, first);
  const end = next < 0 ? row.length : next;
  return { start, end, value: row.slice(first, end).trimEnd(), padding: first - start, quoting: 'none' };
}

const GROUPED = /^-?[1-9]\d{0,2}(?:,\d{3}){1,5}(?:\.\d{1,15})?$/;
const DECIMAL_COMMA = /^-?(?:\d{1,15}|[1-9]\d{0,2}(?:\.\d{3}){1,5}),\d{1,15}$/;
const SPACED = /^-?[1-9]\d{0,2}(?:\s\d{3}){1,5}(?:,\d{1,15})?$/;

/**
 * Respells a number as a spreadsheet saves it: `1,200.5` is `1200.5`. Spreadsheets separate cells by semicolons where
 * the comma is the decimal mark, so there it is `1.200,5` or `1 200,5`. Any other text is returned as it is.
 */
export function plainNumber(value: string, separator: string): string {
  if (separator === ';' && (DECIMAL_COMMA.test(value) || SPACED.test(value)))
    return value.replace(/[.\s]/g, '').replace(',', '.');
  return GROUPED.test(value) ? value.replaceAll(',', '') : value;
}

/** Whether the first line of a row ends inside a quoted cell. */
export function opensCell(line: string, separator: string): boolean {
  return line.includes('"') && splitCells(line, separator).at(-1)?.quoting === 'open';
}

/**
 * The state of a row after a line that starts inside a quoted cell. `malformed`: text follows the closing
 * quote.
 */
export function continueCell(line: string, separator: string): 'open' | 'closed' | 'malformed' {
  const close = closingQuote(line, 0);
  if (close < 0) return 'open';
  const end = endAfterQuote(line, close, separator);
  if (end < 0) return 'malformed';
  return opensCell(line.slice(end + 1), separator) ? 'open' : 'closed';
}

function closingQuote(row: string, from: number): number {
  let at = row.indexOf('"', from);
  while (at >= 0 && codeAt(row, at + 1) === QUOTE) at = row.indexOf('"', at + 2);
  return at;
}

/** The end of the cell whose closing quote is at `close`, or -1 if the cell does not end there. */
function endAfterQuote(row: string, close: number, separator: string): number {
  const end = separator === ' ' ? close + 1 : skipPadding(row, close + 1);
  return end === row.length || row[end] === separator ? end : -1;
}

function skipPadding(row: string, from: number): number {
  let at = from;
  while (codeAt(row, at) === SPACE) at++;
  return at;
}
