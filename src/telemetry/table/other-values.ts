/**
 * Finds what varies among the records of a kind, so that an answer that quotes one record can say what the others have
 * instead.
 *
 * A kind is the records with the same message template, level and error. A form is a group of records that differ only
 * in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { distinct, maxBy } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { truncateText } from '#common/shorten';
import type { Rows } from '#common/time-order';
import { quoteRecord } from './quote-record.ts';
import { type Form, hasWordSlots, type Table } from './table.ts';
import type { TableAccess } from './table-access.ts';

/** The most forms of a kind that are compared. */
const MAX_WORDINGS = 100;
/** At most this many other records are parsed to find a value that differs. */
const MAX_COMPARED = 6;
const MAX_COMPARED_CHARS = 2_000;
const MAX_VALUE_CHARS = 50;
/** A word, a `key=value` or a `key="short text"`. */
const TOKEN = /[^\s"]{1,60}="[^"]{0,60}"|[^\s",;]+/g;
/** A hash, a time or a long number tells a reader less than a word or a short number: `4bf92f35`, `14:02:12`. */
const ID_OR_TIME = /[\da-f]{8}|\d:\d\d:\d/i;

/** For each other wording of a kind, the first word of its message that has no digit and that the quoted record lacks. */
export function otherWords(table: Table, rows: Rows, quoted: number): { words: string[]; isAll: boolean } {
  const forms = new Set<Form>([table.formOf(quoted)]);
  for (let i = 0; i < rows.length && forms.size < MAX_WORDINGS; i++) forms.add(table.formOf(rows[i] ?? 0));
  const [own = [], ...others] = [...forms].map(({ message }) => quoteLine(message).split(/[\s,;="'()[\]…]+/));
  const isOther = (word: string): boolean => /^\D{2,40}$/.test(word) && !own.includes(word);
  return {
    words: distinct(others.flatMap((words) => words.find(isOther) ?? [])),
    isAll: forms.size < MAX_WORDINGS && !forms.values().some(hasWordSlots),
  };
}

/**
 * A masked piece of another record that the quoted one lacks: a word if there is one, else a number, else an id. It is
 * taken from the last record that has such a piece. Undefined if the records read alike.
 */
export function differingValue(access: TableAccess, rows: Rows, quoted: number): string | undefined {
  const others = unlikeRows(access.loaded.table, rows, quoted);
  if (others.length === 0) return undefined;
  const [own = '', ...texts] = [quoted, ...others].map((row) =>
    quoteRecord(access.reader.event(row), MAX_COMPARED_CHARS),
  );
  const values = texts.flatMap((text) => piecesBeyond(text, own));
  const value = maxBy(values, (piece) => (ID_OR_TIME.test(piece) ? 0 : /\d/.test(piece) ? 1 : 2));
  return value && truncateText(value, MAX_VALUE_CHARS);
}

/** The last row of each other form, and for each value of a form the last row that differs in it. */
function unlikeRows(table: Table, rows: Rows, quoted: number): number[] {
  const sampleOf = (row: number): { row: number; open: number[] } => {
    const { slots, hasRest } = table.formOf(row);
    // The value after the slots stands for the further lines.
    return { row, open: [...slots.keys(), ...(hasRest ? [slots.length] : [])] };
  };
  const samples = new Map([[table.formOf(quoted), sampleOf(quoted)]]);
  const found: number[] = [];
  for (let i = rows.length - 1; i >= 0 && found.length < MAX_COMPARED; i--) {
    const row = rows[i] ?? 0;
    const sample = samples.get(table.formOf(row));
    if (sample === undefined) samples.set(table.formOf(row), sampleOf(row));
    else {
      const isSame = (at: number): boolean =>
        Object.is(table.valueAt(row, at), table.valueAt(sample.row, at));
      if (sample.open.every(isSame)) continue;
      sample.open = sample.open.filter(isSame);
    }
    found.push(row);
  }
  return found;
}

/** The tokens of a text that another lacks. A number, or a token that only moved, comes with the token before it. */
function piecesBeyond(text: string, other: string): string[] {
  const known = other.match(TOKEN) ?? ([] as string[]);
  const tokens = [...text.matchAll(TOKEN)];
  const fresh = tokens.filter(
    ([token]) => /[\p{L}\d]/u.test(token) && !token.includes('…') && !known.includes(token),
  );
  const moved = tokens.findLast(([token], i) => token !== known[i] && /[\p{L}\d]/u.test(token));
  return (fresh.length > 0 || moved === undefined ? fresh : [moved]).map((match) => {
    const before = tokens[tokens.indexOf(match) - 1];
    const needsName = (match === moved && fresh.length === 0) || !/^\W{0,3}\p{L}/u.test(match[0]);
    const start = needsName && before !== undefined && /\p{L}/u.test(before[0]) ? before.index : match.index;
    return text.slice(start, match.index + match[0].length);
  });
}
