import Papa from 'papaparse';
import { QUOTE, SPACE } from '../../../common/chars.ts';

/** Lines are parsed in batches of about this size. Small batches die young, which keeps the heap small. */
const BATCH_CHARS = 32 * 1024;
/** A quote that stays open for this long is a stray one. */
const MAX_BATCH_CHARS = 1024 * 1024;

export interface Row {
  /** The line on which it starts, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** Splits lines into rows of cells. A quoted cell may span lines. */
export class RowSplitter {
  readonly #delimiter: string;
  readonly #onRow: (cells: string[], line: number) => void;
  #lines: string[] = [];
  #firstLine = 1;
  #chars = 0;
  #isInQuotes = false;

  constructor(delimiter: string, onRow: (cells: string[], line: number) => void) {
    this.#delimiter = delimiter;
    this.#onRow = onRow;
  }

  /** Takes the next line. Lines must be consecutive. */
  push(text: string, line: number): void {
    if (this.#lines.length === 0) {
      const cells = splitSimple(text, this.#delimiter);
      if (cells !== undefined) {
        this.#onRow(cells, line);
        return;
      }
      this.#firstLine = line;
    }
    for (let at = text.indexOf('"'); at >= 0; at = text.indexOf('"', at + 1))
      this.#isInQuotes = !this.#isInQuotes;
    // The parser takes a quote for text if a space precedes it.
    const padded = `${this.#delimiter} "`;
    this.#lines.push(text.includes(' "') ? text.replaceAll(padded, `${this.#delimiter}"`) : text);
    this.#chars += text.length + 1;
    if (this.#chars > (this.#isInQuotes ? MAX_BATCH_CHARS : BATCH_CHARS)) this.flush();
  }

  flush(): void {
    const lines = this.#lines;
    if (lines.length === 0) return;
    this.#lines = [];
    this.#chars = 0;
    this.#isInQuotes = false;
    const { data, errors } = this.#parse(lines.join('\n'));
    // Line by line, a stray quote spoils only its own row.
    const rows = errors.length === 0 ? data : lines.map((text) => this.#parse(text).data[0] ?? []);
    let line = this.#firstLine;
    for (const cells of rows) {
      this.#onRow(cells, line);
      line += rows.length === lines.length ? 1 : cells.join('').split('\n').length;
    }
  }

  #parse(text: string): Papa.ParseResult<string[]> {
    return Papa.parse<string[]>(text, { delimiter: this.#delimiter, newline: '\n' });
  }
}

/**
 * Splits a line whose quoted cells have no padding, quote or delimiter; undefined for any other. It is much faster
 * than the parser, which matters for tables with one point per line.
 */
function splitSimple(text: string, delimiter: string): string[] | undefined {
  const cells: string[] = [];
  for (let start = 0; start <= text.length; ) {
    const next = text.indexOf(delimiter, start);
    const end = next < 0 ? text.length : next;
    const first = start < end ? text.charCodeAt(start) : 0;
    if (first === QUOTE) {
      if (text.indexOf('"', start + 1) !== end - 1) return undefined;
      cells.push(text.slice(start + 1, end - 1));
    } else if (first === SPACE && text.charCodeAt(start + 1) === QUOTE) return undefined;
    else cells.push(text.slice(start, end));
    start = end + 1;
  }
  return cells;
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
