import { type Cell, continueCell, plainNumber, splitCells } from './cells.ts';
import type { TableHeader } from './columns.ts';

/**
 * Takes a row and the number of its first line, and its cells if they were split already. False stops the reading.
 */
type RowReceiver = (row: string, line: number, cells?: Cell[]) => boolean;

const MAX_ROW_LINES = 10_000;
const MAX_ROW_CHARS = 4 * 2 ** 20;

/** Joins consecutive lines to rows. A quoted cell may span lines. */
export class RowJoiner {
  readonly #separator: string;
  readonly #onRow: RowReceiver;
  /** The lines of a row whose quoted cell is still open. */
  #lines: string[] = [];
  #firstLine = 0;
  #chars = 0;

  constructor(separator: string, onRow: RowReceiver) {
    this.#separator = separator;
    this.#onRow = onRow;
  }

  /** Whether the last line ended inside a quoted cell. */
  get isOpen(): boolean {
    return this.#lines.length > 0;
  }

  /** Takes the next line; false when no more are wanted. */
  push(text: string, line: number): boolean {
    if (this.#lines.length === 0) {
      const cells = text.includes('"') ? splitCells(text, this.#separator) : undefined;
      if (cells?.at(-1)?.quoting !== 'open') return this.#onRow(text, line, cells);
      this.#lines = [text];
      this.#firstLine = line;
      this.#chars = text.length;
      return true;
    }
    const state = continueCell(text, this.#separator);
    this.#chars += text.length;
    if (state === 'malformed' || this.#lines.length >= MAX_ROW_LINES || this.#chars > MAX_ROW_CHARS)
      return this.end() && this.push(text, line);
    this.#lines.push(text);
    return state === 'open' || this.#onRow(this.#lines.splice(0).join('\n'), this.#firstLine);
  }

  /**
   * Gives up on an open quote. Its lines are passed on one by one, so that a truncated row does not swallow
   * others.
   */
  end(): boolean {
    return this.#lines.splice(0).every((text, index) => this.#onRow(text, this.#firstLine + index));
  }
}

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
  for (const [i, cell] of cells.entries()) if (i !== message) cell.value = plainNumber(cell.value, separator);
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
