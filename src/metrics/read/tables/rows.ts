import { type Cell, continueCell, splitCells } from '../../../logs/formats/tables/cells.ts';

/** A quote that stays open for this long is a stray one. */
const MAX_ROW_CHARS = 1024 * 1024;

export interface Row {
  /** The line on which it starts, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** Splits lines into rows of cells. A quoted cell may span lines. */
export class RowSplitter {
  readonly #delimiter: string;
  readonly #onRow: (cells: string[], line: number) => void;
  /** The lines of a row that has a quote open. */
  #lines: string[] = [];
  #firstLine = 1;
  #chars = 0;

  constructor(delimiter: string, onRow: (cells: string[], line: number) => void) {
    this.#delimiter = delimiter;
    this.#onRow = onRow;
  }

  /** Takes the next line. Lines must be consecutive. */
  push(text: string, line: number): void {
    if (this.#lines.length === 0) {
      const cells = splitCells(text, this.#delimiter);
      if (cells.at(-1)?.quoting !== 'open') {
        this.#onRow(textsOf(cells, text), line);
        return;
      }
      this.#firstLine = line;
      this.#chars = text.length;
      this.#lines.push(text);
      return;
    }
    this.#lines.push(text);
    this.#chars += text.length + 1;
    const state = continueCell(text, this.#delimiter);
    if (state === 'closed') this.#emit(this.#lines.splice(0).join('\n'), this.#firstLine);
    else if (state === 'malformed' || this.#chars > MAX_ROW_CHARS) this.flush();
  }

  /** Gives up on an open quote. Line by line, a stray one spoils only its own row. */
  flush(): void {
    for (const [i, text] of this.#lines.splice(0).entries()) this.#emit(text, this.#firstLine + i);
  }

  #emit(row: string, line: number): void {
    this.#onRow(textsOf(splitCells(row, this.#delimiter), row), line);
  }
}

/** Unquoted cells keep their padding, because they may be the parts of a name with labels. */
function textsOf(cells: readonly Cell[], row: string): string[] {
  return cells.map(({ quoting, value, start, end }) =>
    quoting === 'none' && value.length < end - start ? row.slice(start, end) : value,
  );
}

/** The rows of some lines, trimmed, without the empty ones. */
export function splitRows(lines: readonly string[], delimiter: string): Row[] {
  const rows: Row[] = [];
  const splitter = new RowSplitter(delimiter, (parts, line) => {
    const cells = rejoinLabels(parts, delimiter).map((cell) => cell.trim());
    if (cells.some((cell) => cell !== '')) rows.push({ line, cells });
  });
  for (const [i, text] of lines.entries()) splitter.push(text, i + 1);
  splitter.flush();
  return rows;
}

/** Joins the parts of an unquoted `metric{a="1",b="2"}`. */
export function rejoinLabels(parts: readonly string[], delimiter: string): string[] {
  const cells: string[] = [];
  let open = -1;
  for (const part of parts) {
    cells.push(part);
    if (part.lastIndexOf('{') > part.lastIndexOf('}')) open = cells.length - 1;
    else if (open >= 0 && part.includes('}')) {
      cells.push(cells.splice(open).join(delimiter));
      open = -1;
    }
  }
  return cells;
}
