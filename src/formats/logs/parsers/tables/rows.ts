/**
 * Splits the body of a log table, such as a CSV export, into rows and cells, and masks the cells that hold
 * secrets.
 */
import { type Cell, splitCells } from '../../../tables/cells.ts';
import { respellNumber } from '../../../tables/numbers.ts';
import {
  isEmptyRow,
  isRowCount,
  isSummaryRow,
  isTotal,
  RowJoiner,
  type RowReceiver,
} from '../../../tables/rows.ts';
import type { TableHeader } from './columns.ts';

/** Only a row with one of these words can be a summary. */
const SUMMARY_START = /^[\s",;|]{0,200}(?:grand|sub|tot|sum|av|me|mi|ma|count|std)/i;

/** Joins the lines below a header to rows. Empty rows, repeats of the header and totals are dropped. */
export function tableRows({ names, separator, times }: TableHeader, onRow: RowReceiver): RowJoiner {
  const valuesOf = (row: string): string[] => splitCells(row, separator).map(({ value }) => value.trim());
  const isHeader = (row: string): boolean =>
    names.every((name) => row.includes(name)) &&
    valuesOf(row).every((value, i) => value === (names[i] ?? ''));
  const isSummary = (row: string): boolean => {
    if (!SUMMARY_START.test(row)) return false;
    const values = valuesOf(row);
    if (values.length < 2 || !isSummaryRow(values)) return false;
    // Without times, `mean` or `count` may be the name of an ordinary row.
    if (times.length === 0) return values.some((value) => isTotal(value) || value === '');
    return !times.some((column) => /\d/.test(values[column] ?? '') && !isTotal(values[column] ?? ''));
  };
  return new RowJoiner(
    separator,
    (row, line) => isEmptyRow(row) || isHeader(row) || isSummary(row) || isRowCount(row) || onRow(row, line),
  );
}

/**
 * The cells of a row by column. Surplus cells come from unquoted separators in the message and are put back
 * into it.
 */
export function cellsOfRow(row: string, { kind, names, message, separator }: TableHeader): Cell[] {
  // CloudFront separates the names by spaces and the values by tabs.
  const cells = splitCells(row, kind === 'w3c' && row.includes('\t') ? '\t' : separator);
  while (cells.length > names.length && cells.at(-1)?.value === '') cells.pop();
  const surplus = cells.length - names.length;
  for (const [i, cell] of cells.entries())
    if (i !== message) cell.value = respellNumber(cell.value, separator);
  const [first, last] = [cells[message], cells[message + surplus]];
  if (surplus <= 0 || first?.quoting !== 'none' || last === undefined) return cells;
  const value = row.slice(first.start + first.padding, last.end).trimEnd();
  cells.splice(message, surplus + 1, { ...first, end: last.end, value });
  return cells;
}

/**
 * Replaces the cells of secret columns with `[REDACTED]`. Line breaks stay, so that line numbers remain
 * right.
 */
export function maskSecretCells(row: string, header: TableHeader): string {
  if (header.secrets.length === 0) return row;
  const cells = cellsOfRow(row, header);
  let masked = row;
  for (const index of header.secrets.toReversed()) {
    const cell = cells[index];
    if (cell === undefined || cell.value === '' || cell.value === '-') continue;
    const breaks = cell.value.replace(/[^\n]+/g, '');
    const text = breaks === '' ? '[REDACTED]' : `"[REDACTED]${breaks}"`;
    masked = masked.slice(0, cell.start + cell.padding) + text + masked.slice(cell.end);
  }
  return masked;
}
