import { columnsOf, isWholeRow } from './formats/export-rows.ts';
import type { FormatContext } from './formats/format.ts';
import { closesBlock, openingIndent, opensList } from './formats/json-block.ts';
import { skipSpaces } from './formats/text.ts';

/** Takes the lines of one record, or a line of it, and the number of the first. */
type TextReceiver = (text: string, line: number) => boolean;

interface Line {
  text: string;
  line: number;
}

const MOST_LINES = 2_000;

/**
 * Puts a file's lines in the order in which they were logged, without a margin: the rows of an export may hold several lines, and those of a
 * file that stands newest first are handed on from its end.
 */
export class RecordLines {
  readonly #context: FormatContext;
  readonly #onText: TextReceiver;
  readonly #kept: Line[] | undefined;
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
    for (const { text, line } of turned(this.#kept ?? [])) if (!this.#onText(text, line)) return;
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

/** Lines from the last to the first; those of a JSON object that is printed over several stay in their order. */
function turned(lines: readonly Line[]): Line[] {
  const records: Line[][] = [];
  for (let at = 0; at < lines.length; ) {
    const end = endOfBlock(lines, at) ?? at + 1;
    records.push(lines.slice(at, end));
    at = end;
  }
  return records.reverse().flat();
}

/** The place behind the printed object that begins at one; undefined where none does. */
function endOfBlock(lines: readonly Line[], start: number): number | undefined {
  const indent = openingIndent(lines[start]?.text ?? '');
  for (let at = start + 1; indent >= 0 && at < lines.length; at++) {
    const text = lines[at]?.text ?? '';
    if (opensList(text, lines[start + 1]?.text)) return undefined;
    if (skipSpaces(text, 0) <= indent) return closesBlock(text, indent) ? at + 1 : undefined;
  }
  return undefined;
}
