import { columnsOf, isWholeRow } from './formats/export-rows.ts';
import type { FormatContext } from './formats/format.ts';

/** Takes the lines of one record, or a line of it, and the number of the first. */
type TextReceiver = (text: string, line: number) => boolean;

const MOST_LINES = 2_000;

/**
 * Puts a file's lines in the order in which they were logged, without a margin: the rows of an export may hold several lines, and those of a
 * file that stands newest first are handed on from its end.
 */
export class RecordLines {
  readonly #context: FormatContext;
  readonly #onText: TextReceiver;
  readonly #kept: { text: string; line: number }[] | undefined;
  #row: { text: string; line: number; lines: number } | undefined;

  constructor(context: FormatContext, onText: TextReceiver, newestFirst: boolean) {
    this.#context = context;
    this.#onText = onText;
    this.#kept = newestFirst ? [] : undefined;
  }

  /** Takes the next line; false when no more are wanted. */
  push(written: string, line: number): boolean {
    const { margin } = this.#context;
    const text = margin === undefined ? written : written.replace(margin, '');
    if (line === 1) {
      const columns = columnsOf(text);
      if (columns !== undefined) {
        this.#context.columns = columns;
        return true;
      }
    }
    if (this.#context.columns === undefined) return this.#give(text, line);
    const row = this.#row;
    this.#row = {
      text: row === undefined ? text : `${row.text}\n${text}`,
      line: row?.line ?? line,
      lines: (row?.lines ?? 0) + 1,
    };
    return isWholeRow(this.#row.text) || this.#row.lines >= MOST_LINES ? this.#giveRow() : true;
  }

  end(): void {
    this.#giveRow();
    for (const { text, line } of this.#kept?.reverse() ?? []) if (!this.#onText(text, line)) return;
  }

  #giveRow(): boolean {
    const row = this.#row;
    this.#row = undefined;
    return row === undefined || this.#give(row.text, row.line);
  }

  #give(text: string, line: number): boolean {
    if (this.#kept === undefined) return this.#onText(text, line);
    this.#kept.push({ text, line });
    return true;
  }
}
