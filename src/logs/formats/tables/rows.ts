import { type Cell, continueCell, opensCell, splitCells } from './cells.ts';
import type { TableHeader } from './columns.ts';

/** Takes a row and the number of its first line; false stops the reading. */
type RowReceiver = (row: string, line: number) => boolean;

const MAX_ROW_LINES = 10_000;
const MAX_ROW_CHARS = 4 * 2 ** 20;

/** Joins the lines below a header to rows. Empty rows and repeats of the header are dropped. */
export class TableRows {
  readonly #header: TableHeader;
  readonly #onRow: RowReceiver;
  /** The lines of a row whose quoted cell is still open. */
  #lines: string[] = [];
  #firstLine = 0;
  #chars = 0;

  constructor(header: TableHeader, onRow: RowReceiver) {
    this.#header = header;
    this.#onRow = onRow;
  }

  /** Takes the next line; false when no more are wanted. */
  push(text: string, line: number): boolean {
    const { separator } = this.#header;
    if (this.#lines.length === 0) {
      if (!opensCell(text, separator)) return this.#give(text, line);
      this.#lines = [text];
      this.#firstLine = line;
      this.#chars = text.length;
      return true;
    }
    const state = continueCell(text, separator);
    this.#chars += text.length;
    if (state === 'malformed' || this.#lines.length >= MAX_ROW_LINES || this.#chars > MAX_ROW_CHARS)
      return this.end() && this.push(text, line);
    this.#lines.push(text);
    return state === 'open' || this.#give(this.#lines.splice(0).join('\n'), this.#firstLine);
  }

  /**
   * Gives up on an open quote. Its lines are passed on one by one, so that a truncated row does not swallow
   * others.
   */
  end(): boolean {
    return this.#lines.splice(0).every((text, index) => this.#give(text, this.#firstLine + index));
  }

  #give(row: string, line: number): boolean {
    return isEmptyRow(row) || this.#isHeader(row) || this.#onRow(row, line);
  }

  #isHeader(row: string): boolean {
    const { names, separator } = this.#header;
    if (!names.every((name) => row.includes(name))) return false;
    return splitCells(row, separator).every(({ value }, i) => value === (names[i] ?? ''));
  }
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

/** Nothing but separators and empty cells, or the rule under the header of a Markdown or SQL table. */
const EMPTY_ROW = /^[\s,;|"+:-]*$/;

/** Whether a row holds no data. */
export function isEmptyRow(row: string): boolean {
  return EMPTY_ROW.test(row);
}
