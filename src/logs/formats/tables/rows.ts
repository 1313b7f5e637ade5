import { type Cell, splitCells } from '../../../input/tables/cells.ts';
import { respellNumber } from '../../../input/tables/numbers.ts';
import { isEmptyRow, RowJoiner, type RowReceiver } from '../../../input/tables/rows.ts';
import type { TableHeader } from './columns.ts';

/** Joins the lines below a header to rows. Empty rows and repeats of the header are dropped. */
export function tableRows({ names, separator }: TableHeader, onRow: RowReceiver): RowJoiner {
  const isHeader = (row: string): boolean =>
    names.every((name) => row.includes(name)) &&
    splitCells(row, separator).every(({ value }, i) => value === (names[i] ?? ''));
  return new RowJoiner(separator, (row, line) => isEmptyRow(row) || isHeader(row) || onRow(row, line));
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
