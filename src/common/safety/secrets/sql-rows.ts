/** Finds the secrets in SQL rows, where only a value's position ties it to a column such as `password`. */

import type { TextRange } from '../../text-range.ts';
import { textAt } from './redaction.ts';
import { readValue } from './values.ts';

/** The columns of an `INSERT`, or of a key in an error of PostgreSQL: `Key (token)=(x)`. */
const COLUMNS = /\(([\w\s,"`\\[\]]{1,2000})\)(?:\s{0,40}VALUES\s{0,40}|=)(?=\()/gi;
const NEXT_ROW = /\s{0,40},\s{0,40}(?=\()/y;

type CellTest = (column: string, value: string) => boolean;

/** Finds the values of secret columns in rows that follow a list of columns. */
export function findRowSecrets(text: string, isSecret: CellTest): TextRange[] {
  if (!/values|\)=\(/i.test(text)) return [];
  const ranges: TextRange[] = [];
  COLUMNS.lastIndex = 0;
  for (let match = COLUMNS.exec(text); match !== null; match = COLUMNS.exec(text)) {
    const names = (match[1] ?? '').split(',').map((name) => name.replace(/\W/g, ''));
    // In a statement, what is unquoted is a parameter or a function.
    const isStatement = !match[0].endsWith('=');
    let [at, depth, column] = [COLUMNS.lastIndex, 0, 0];
    do {
      const char = text.charAt(at);
      const value = readValue(text, at);
      if ((value.isQuoted || !isStatement) && isSecret(names[column] ?? '', value.text)) ranges.push(value);
      at = value.isQuoted
        ? value.end + textAt(/\\{0,7}["']/y, text, value.end).length
        : Math.max(value.end, at + 1);
      if (char === ',' && depth === 1) column++;
      else if (char === '(') depth++;
      else if (char === ')' && --depth === 0) {
        const gap = textAt(NEXT_ROW, text, at);
        if (gap === '') break;
        at += gap.length;
        column = 0;
      }
    } while (at < text.length);
    COLUMNS.lastIndex = at;
  }
  return ranges;
}

const CONTINUES_STATEMENT = /^(?:[\s(),]|values\b)/i;
const MAX_STATEMENT_CHARS = 4000;

/** Follows an `INSERT` that spans lines. */
export class StatementLines {
  /** The statement so far, without its finished rows. Empty outside a statement. */
  #head = '';

  get isOpen(): boolean {
    return this.#head !== '';
  }

  /** Takes each line in order, and returns the secrets in it that only the lines before reveal. */
  find(line: string, isSecret: CellTest): TextRange[] {
    const head = this.#head !== '' && CONTINUES_STATEMENT.test(line) ? this.#head : '';
    this.#head = '';
    if (head === '' && !/insert into/i.test(line)) return [];
    const text = head + line;
    const rowsStart = text.search(/(?<=\bvalues)\s{0,40}\(/i);
    const endsRow = line.endsWith('),') && text.split('(').length === text.split(')').length;
    const kept = rowsStart >= 0 && endsRow ? text.slice(0, rowsStart) : text;
    if (kept.length < MAX_STATEMENT_CHARS && !line.endsWith(';')) this.#head = `${kept}\n`;
    if (head === '') return [];
    return findRowSecrets(text, isSecret)
      .filter(({ start }) => start >= head.length)
      .map(({ start, end }) => ({ start: start - head.length, end: end - head.length }));
  }
}
