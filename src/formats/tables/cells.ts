/** The cells of CSV and its relatives. This is a hot path, on which libraries take 1.7 to 6 times as long. */

import { CARRIAGE_RETURN, codeAt, QUOTE, SPACE } from '#common/chars';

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
 * Splits a row as RFC 4180 describes: a quoted cell may contain delimiters and line breaks, and `""` is a quote.
 * Spaces around a cell are padding. Quotes that do not enclose a whole cell (`"GET /" 200`) are ordinary text.
 * If the delimiter is a space, a run of spaces counts as one.
 */
export function splitCells(row: string, delimiter: string, maxCells = Number.POSITIVE_INFINITY): Cell[] {
  const cells: Cell[] = [];
  for (let start = 0; start <= row.length && cells.length < maxCells;) {
    const first = skipPadding(row, start);
    const cell = quotedCell(row, start, first, delimiter) ?? plainCell(row, start, first, delimiter);
    cells.push(cell);
    start = cell.end + 1;
  }
  return cells;
}

/** The texts of the cells of a row, without quotes and padding. */
export function splitValues(row: string, delimiter: string, maxCells?: number): string[] {
  return splitCells(row, delimiter, maxCells).map(({ value }) => value.trim());
}

function quotedCell(row: string, start: number, first: number, delimiter: string): Cell | undefined {
  if (codeAt(row, first) !== QUOTE) return undefined;
  const close = closingQuote(row, first + 1);
  const end = close < 0 ? row.length : endAfterQuote(row, close, delimiter);
  if (end < 0) return undefined;
  const inner = row.slice(first + 1, close < 0 ? end : close);
  const value = inner.includes('"') ? inner.replaceAll('""', '"') : inner;
  return { start, end, value, padding: first - start, quoting: close < 0 ? 'open' : 'closed' };
}

function plainCell(row: string, start: number, first: number, delimiter: string): Cell {
  const next = row.indexOf(delimiter, first);
  const end = next < 0 ? row.length : next;
  return { start, end, value: row.slice(first, end).trimEnd(), padding: first - start, quoting: 'none' };
}

/** Whether the first line of a row ends inside a quoted cell. */
export function opensCell(line: string, delimiter: string): boolean {
  return line.includes('"') && splitCells(line, delimiter).at(-1)?.quoting === 'open';
}

/**
 * The state of a row after a line that starts inside a quoted cell. `malformed`: text follows the closing
 * quote.
 */
export function continueCell(line: string, delimiter: string): 'open' | 'closed' | 'malformed' {
  const close = closingQuote(line, 0);
  if (close < 0) return 'open';
  const end = endAfterQuote(line, close, delimiter);
  if (end < 0) return 'malformed';
  return opensCell(line.slice(end + 1), delimiter) ? 'open' : 'closed';
}

function closingQuote(row: string, from: number): number {
  let at = row.indexOf('"', from);
  while (at >= 0 && codeAt(row, at + 1) === QUOTE) at = row.indexOf('"', at + 2);
  return at;
}

/** The end of the cell whose closing quote is at `close`, or -1 if the cell does not end there. */
function endAfterQuote(row: string, close: number, delimiter: string): number {
  const end = delimiter === ' ' ? close + 1 : skipPadding(row, close + 1);
  if (end === row.length - 1 && codeAt(row, end) === CARRIAGE_RETURN) return row.length;
  return end === row.length || row[end] === delimiter ? end : -1;
}

function skipPadding(row: string, from: number): number {
  let at = from;
  while (codeAt(row, at) === SPACE) at++;
  return at;
}
