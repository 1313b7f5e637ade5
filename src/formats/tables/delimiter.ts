/** Finds the delimiter of a table: from its header if it must have one, and otherwise from its first rows. */

import { maxBy, tally } from '#common/collections';
import { splitValues } from './cells.ts';
import { splitRows } from './rows.ts';

/** The earlier delimiter wins a tie. A comma comes late because it is also a decimal mark. */
const DELIMITERS = ['\t', ';', ',', '|'];

/** The delimiter that a line such as Excel's `sep=;` declares. Saving the file again may quote or pad that line. */
export function declaredDelimiter(line: string): string | undefined {
  return /^"?sep=([^\w"])"?[\s,;|]*$/i.exec(line)?.[1];
}

export interface HeaderRow {
  readonly delimiter: string;
  /** Without quotes and padding. */
  readonly names: string[];
}

/**
 * Splits a header at the delimiter that gives the most names. Undefined if none splits it.
 * @param other a further delimiter to try first
 */
export function splitHeader(line: string, other?: string): HeaderRow | undefined {
  const headers = (other === undefined ? DELIMITERS : [other, ...DELIMITERS])
    .filter((delimiter) => line.includes(delimiter))
    .map((delimiter) => ({ delimiter, names: splitValues(line, delimiter) }))
    .filter(({ names }) => names.length > 1);
  return maxBy(headers, ({ names }) => names.length);
}

export interface Delimitation {
  readonly delimiter: string;
  /** The usual number of cells in a row. */
  readonly width: number;
  /** The share of the rows that have that many; 0 if nothing splits them. */
  readonly share: number;
}

/** The delimiter that the first line declares, or else the one that splits most rows into equally many cells. */
export function findDelimiter(lines: readonly string[]): Delimitation {
  const declared = declaredDelimiter(lines[0] ?? '');
  const body = declared === undefined ? lines : lines.slice(1);
  let best: Delimitation = { delimiter: declared ?? ',', width: 1, share: 0 };
  for (const delimiter of declared === undefined ? DELIMITERS : [declared]) {
    if (!body.some((line) => line.includes(delimiter))) continue;
    const rows = splitRows(body, delimiter);
    for (const [width, count] of tally(rows.map(({ cells }) => cells.length))) {
      const share = count / rows.length;
      // In `7,ann,a;b` the semicolon is text, and in `1,5;2,5` the commas are decimal marks.
      const winsTie =
        share === best.share && best.delimiter === ';' && delimiter === ',' && hasOtherCommas(body);
      if (width > 1 && (share > best.share || winsTie)) best = { delimiter, width, share };
    }
  }
  return best;
}

/** Whether each line has a comma that is neither inside a number nor followed by a space. */
function hasOtherCommas(lines: readonly string[]): boolean {
  return lines.every((line) => line === '' || /\D,\S|,[^\d\s]/.test(line));
}
