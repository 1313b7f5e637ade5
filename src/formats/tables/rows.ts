/**
 * Joins the lines of CSV and its relatives to rows. Unlike a general CSV parser, it keeps line numbers and the place of
 * each cell, which quoting and masking a row need, and it goes on after a quote that is never closed.
 */

import { type Cell, continueCell, splitCells } from './cells.ts';

/** Takes a row and the number of its first line, and its cells if they were split already. False stops the reading. */
export type RowReceiver = (row: string, line: number, cells?: Cell[]) => boolean;

/** A quote that stays open for longer is taken for a stray one. */
const ROW_LIMITS = { lines: 10_000, chars: 4 * 2 ** 20 };

/** Joins consecutive lines to rows. A quoted cell may span lines. */
export class RowJoiner {
  readonly #delimiter: string;
  readonly #onRow: RowReceiver;
  readonly #limits: typeof ROW_LIMITS;
  /** The lines of a row whose quoted cell is still open. */
  #lines: string[] = [];
  #firstLine = 0;
  #chars = 0;

  constructor(delimiter: string, onRow: RowReceiver, limits: typeof ROW_LIMITS = ROW_LIMITS) {
    this.#delimiter = delimiter;
    this.#onRow = onRow;
    this.#limits = limits;
  }

  /** Whether the last line ended inside a quoted cell. */
  get isOpen(): boolean {
    return this.#lines.length > 0;
  }

  /** Takes the next line; false when no more are wanted. */
  push(text: string, line: number): boolean {
    if (this.#lines.length === 0) {
      const cells = text.includes('"') ? splitCells(text, this.#delimiter) : undefined;
      if (cells?.at(-1)?.quoting !== 'open') return this.#onRow(text, line, cells);
      this.#lines = [text];
      this.#firstLine = line;
      this.#chars = text.length;
      return true;
    }
    const state = continueCell(text, this.#delimiter);
    this.#chars += text.length;
    if (state === 'malformed' || this.#lines.length >= this.#limits.lines || this.#chars > this.#limits.chars)
      return this.end() && this.push(text, line);
    this.#lines.push(text);
    return state === 'open' || this.#onRow(this.#lines.splice(0).join('\n'), this.#firstLine);
  }

  /** Gives up on an open quote. Its lines are passed on singly, so that a truncated row does not swallow others. */
  end(): boolean {
    return this.#lines.splice(0).every((text, index) => this.#onRow(text, this.#firstLine + index));
  }
}

/**
 * Joins lines to rows and splits those. An unquoted text keeps its padding, which may be data. `cells` is given only
 * for a row that has a quote.
 */
export function rowSplitter(
  delimiter: string,
  onRow: (texts: string[], line: number, cells?: readonly Cell[]) => void,
  limits?: typeof ROW_LIMITS,
): RowJoiner {
  const split: RowReceiver = (row, line, known) => {
    const cells = known ?? (row.includes('"') ? splitCells(row, delimiter) : undefined);
    const texts = cells?.map(({ quoting, value, start, end }) =>
      quoting === 'none' && value.length < end - start ? row.slice(start, end) : value,
    );
    onRow(texts ?? row.split(delimiter), line, cells);
    return true;
  };
  return new RowJoiner(delimiter, split, limits);
}

export interface SplitRow {
  /** The line on which it starts, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** The rows of some lines, without the empty ones. Unquoted cells keep their padding. */
export function splitRows(lines: readonly string[], delimiter: string): SplitRow[] {
  const rows: SplitRow[] = [];
  const splitter = rowSplitter(delimiter, (cells, line) => {
    if (cells.some((cell) => cell.trim() !== '')) rows.push({ line, cells });
  });
  for (const [i, text] of lines.entries()) splitter.push(text, i + 1);
  splitter.end();
  return rows;
}

/** Whether a row has nothing but delimiters and empty cells, or is the rule under the header of a Markdown or SQL table. */
export function isEmptyRow(row: string): boolean {
  return /^[\s,;|"+:-]*$/.test(row);
}

/** Whether a line is the count that psql or mysql prints below a table. */
export function isRowCount(line: string): boolean {
  return /^(?:\(\d+ rows?\)\s*$|\d+ rows? in set\b)/.test(line);
}

const TOTAL = /^(?:grand |sub-?)?totals?(?: \([^()]{1,40}\))?:?$/i;
const STATISTIC = /^(?:sum|average|avg|mean|median|min(?:imum)?|max(?:imum)?|count|std ?dev):?$/i;

/** Whether a cell says that its row is the sum of others. */
export function isTotal(cell: string): boolean {
  return TOTAL.test(cell.trim());
}

/** Whether the first filled cell of a row announces a total or an average. */
export function isSummaryRow(cells: readonly string[]): boolean {
  const first = cells.find((cell) => cell.trim() !== '')?.trim() ?? '';
  return isTotal(first) || STATISTIC.test(first);
}
