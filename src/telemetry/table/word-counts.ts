/** Counts the records of a kind by a word of theirs that has only two or three values, such as a host. */

import { highestFirst, increment } from '#common/counting';
import { Hash, HashMap } from './hashing.ts';
import { compactText } from './record-body.ts';
import type { Form } from './table.ts';
import type { TableAccess } from './table-access.ts';

const MAX_VALUES = 3;
/** One record of each cell is read. A kind with more cells is not counted. */
const MAX_CELLS = 64;
const MAX_BATCHES = 8;

/** The rows of one form that agree in all its few-valued slots. */
interface WordCount {
  row: number;
  count: number;
}

/**
 * The values of the first such word, the most frequent first. They are masked, and their counts add up to the number of
 * rows. Empty if there is none.
 */
export function countWords(access: TableAccess, rows: readonly number[]): [word: string, count: number][] {
  const { table } = access.loaded;
  const positions = fewValuedPositions(access, rows);
  const byHash = new HashMap<WordCount>();
  const cells: WordCount[] = [];
  const hash = new Hash();
  for (const row of rows) {
    const form = table.formOf(row);
    hash.start(form.id);
    for (const position of positions.get(form) ?? []) hash.addNumber(table.valueAt(row, position));
    const cell = byHash.get(hash) ?? byHash.add(hash, { row, count: 0 });
    if (cell.count++ === 0) cells.push(cell);
    if (form.isOverflow || cells.length > MAX_CELLS) return [];
  }
  // A record of a batch is parsed with all others of it.
  const batches = cells
    .map(({ row }) => access.reader.blockOf(row))
    .filter(({ firstRow, endRow }) => endRow > firstRow + 1);
  if (new Set(batches.map(({ firstRow }) => firstRow)).size > MAX_BATCHES) return [];
  const lines = cells.map(({ row }) => {
    const rowValues = new Set(
      positions.get(table.formOf(row))?.map((position) => table.valueAt(row, position)),
    );
    // A word holds for the whole cell if it is fixed, or made of the cell's values.
    const holds = (word: string): boolean => access.valuesIn(word).every((value) => rowValues.has(value));
    const text = compactText(access.reader.event(row));
    const words = text.endsWith('…') ? text.split(WORD_BREAK).slice(0, -1) : text.split(WORD_BREAK);
    // The value of a JSON member may vary without a digit in it, so only the message counts.
    const inMessage = access.reader.event(row).message.split(WORD_BREAK);
    return words
      .slice(0, inMessage.length)
      .map((word) => (holds(word) && !NUMBER_OR_TIME.test(word) ? word : undefined));
  });
  for (let at = 0; at < (lines[0]?.length ?? 0); at++) {
    const counts = new Map<string | undefined, number>();
    for (const [i, words] of lines.entries()) increment(counts, words[at], cells[i]?.count);
    if (counts.has(undefined) || counts.size < 2 || counts.size > MAX_VALUES || counts.size === rows.length)
      continue;
    return highestFirst(counts).map(([word, count]) => [word ?? '', count]);
  }
  return [];
}

const NUMBER_OR_TIME = /^(?:[\d.]*|\d\d:\d\d:[\d.]*)$/;
const WORD_BREAK = /[\s,;="'()[\]]+/;

/** For each form, its ids that have at most `MAX_VALUES` values among the rows. */
function fewValuedPositions(
  { loaded: { table } }: TableAccess,
  rows: readonly number[],
): Map<Form, number[]> {
  const seen = new Map<Form, Set<number>[]>();
  for (const row of rows) {
    const form = table.formOf(row);
    if (!seen.has(form))
      seen.set(
        form,
        form.slots.map(() => new Set()),
      );
    for (const [position, values] of seen.get(form)?.entries() ?? [])
      if (values.size <= MAX_VALUES) values.add(table.valueAt(row, position));
  }
  return new Map(
    Array.from(seen, ([form, sets]) => [
      form,
      [...sets.keys()].filter(
        (position) => !form.slots[position]?.isNumber && (sets[position]?.size ?? 0) <= MAX_VALUES,
      ),
    ]),
  );
}
