/**
 * Counts the records of a kind by a word of theirs that has only a few values, such as a host, a state or a count. The
 * counts by one such word are a division.
 *
 * A kind is the records with the same message template, level and error. A form is a group of records that differ only
 * in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { soleItem } from '#common/collections';
import { sumBy } from '#common/counting';
import { Hash, HashMap } from './hashing.ts';
import { compactText, recordBody } from './record-body.ts';
import type { Form } from './table.ts';
import type { TableAccess } from './table-access.ts';
import { commonWordsOf, variableWordsOf } from './variable-words.ts';

const MAX_VALUES = 4;
/** One record of each cell (`Cell`) is parsed. A kind with more cells is not counted. */
const MAX_CELLS = 64;
/**
 * The most batches that are parsed for a count. A batch is a line or document with many records, and is parsed whole.
 */
const MAX_BATCHES = 8;
const WORD_BREAK = /[\s,;="'()[\]]+/;
const NUMBER_OR_TIME =
  /^(?:\d{1,20}(?:\.\d{0,20})?|\d[\d.]{0,20}(?:[mnu\u00b5]?s|%|[kKMG]i?B)|\d\d:\d\d:[\d.]*)$/;
const COUNT = /^\d{1,9}$/;
const NAME = /^[a-z][\w.-]{1,40}:?$/i;
const UNIT = /^(?:[mnu\u00b5]?s|sec|seconds|%|[kmg]i?b|bytes)\.?$/i;

/** The records with one value of a word. */
export interface WordCount {
  /** Masked. Empty for the records whose message ends before the word's position. */
  readonly word: string;
  count: number;
  /** The first of these records, in the order in which the rows were given. */
  readonly row: number;
}

/** How one word divides some records. The counts add up to their number, and the most frequent value comes first. */
export interface Division {
  /** Set for a number: the word before it. */
  readonly name: string | undefined;
  readonly values: readonly WordCount[];
}

/** The rows of one form that agree in all its few-valued slots. */
interface Cell {
  readonly row: number;
  count: number;
}

/** The values of the first word that divides some rows and is no number. Empty if there is none. */
export function countWords(
  access: TableAccess,
  rows: ArrayLike<number> & Iterable<number>,
): readonly WordCount[] {
  return (
    divisionsOf(access, rows).find(({ name, values }) => !name && values.every(({ word }) => word))?.values ??
    []
  );
}

/** Each word that has a few values, in the order of the line. A word that differs in every record is an id. */
export function divisionsOf(access: TableAccess, rows: ArrayLike<number> & Iterable<number>): Division[] {
  const { table } = access.loaded;
  const all = fewValuedPositions(access, rows);
  const withoutNumbers = new Map(
    all.entries().map(([form, positions]) => [form, positions.filter((at) => !form.slots[at]?.isNumber)]),
  );
  const withNumbers = cellsOf(access, rows, all);
  const positions = withNumbers ? all : withoutNumbers;
  const cells = withNumbers ?? cellsOf(access, rows, withoutNumbers) ?? [];
  const lines = cells.map(({ row }) =>
    wordsOf(access, row, new Set(positions.get(table.formOf(row))?.map((at) => table.valueAt(row, at)))),
  );
  const texts = cells.map(({ row, count }) => [recordBody(access.reader.event(row)), count] as const);
  // A count is shown only if grep would confirm it. In `db-1 lost db-2` and `db-2 lost db-1`, grep finds either word in
  // both lines.
  const isAsGrepCounts = ({ word, count }: WordCount): boolean => {
    const whole = new RegExp(`(?<!\\w)${RegExp.escape(word)}(?!\\w)`);
    return word === '' || sumBy(texts, ([text, records]) => (whole.test(text) ? records : 0)) === count;
  };
  const length = Math.max(0, ...lines.map((words) => words.length));
  // Values must repeat: a number needs two records per value on average, and a word needs any one repeat.
  const divisions = Array.from({ length }, (_, at) => divisionAt(cells, lines, at) ?? [])
    .flat()
    .filter(({ name, values }) => rows.length >= (name ? 2 * values.length : values.length + 1))
    .filter(({ name, values }) => name !== undefined || values.every(isAsGrepCounts));
  return [...byCommonWords(access, rows), ...divisions];
}

/** For a position with many different words, a division into the few words that stand out and all others. */
function byCommonWords(access: TableAccess, rows: ArrayLike<number> & Iterable<number>): Division[] {
  const common = commonWordsOf(access, rows);
  const having = new Set(common.flatMap((word) => word.rows));
  const other = common.length === 0 ? undefined : Array.from(rows).find((row) => !having.has(row));
  if (other === undefined) return [];
  const values = [
    ...common.map(({ word, rows: [row = 0], rows: { length } }) => ({ word, count: length, row })),
    { word: 'other words', count: rows.length - having.size, row: other },
  ];
  return [{ name: undefined, values }];
}

function divisionAt(cells: readonly Cell[], lines: readonly Words[], at: number): Division | undefined {
  const counts = new Map<string, WordCount>();
  for (const [i, { row, count }] of cells.entries()) {
    const word = at < (lines[i]?.length ?? 0) ? lines[i]?.[at] : '';
    if (word === undefined) return undefined;
    counts.getOrInsert(word, { word, count: 0, row }).count += count;
  }
  if (counts.size < 2 || counts.size > MAX_VALUES) return undefined;
  const values = [...counts.values()].sort((a, b) => b.count - a.count);
  if (!values.some(({ word }) => word !== '' && NUMBER_OR_TIME.test(word)))
    return { name: undefined, values };
  const [before = '', after = ''] = [at - 1, at + 1].map((i) => soleItem(lines.map((words) => words[i])));
  const isCount = values.every(({ word }) => COUNT.test(word)) && !UNIT.test(after);
  const name = [before, after].find((word) => NAME.test(word))?.replace(/:$/, '');
  return isCount && name !== undefined ? { name, values } : undefined;
}

/** A word is undefined where the records of a cell may differ in it. */
type Words = readonly (string | undefined)[];

function wordsOf(access: TableAccess, row: number, values: ReadonlySet<number>): Words {
  const event = access.reader.event(row);
  const text = compactText(event);
  const words = text.split(WORD_BREAK).filter(Boolean);
  // The value of a JSON member may vary without a digit in it, so only the message counts.
  const inMessage = event.message.split(WORD_BREAK).filter(Boolean).length;
  const varying = variableWordsOf(access, row).flatMap(({ text, value }) => (values.has(value) ? [] : text));
  return words
    .slice(0, inMessage)
    .map((word) =>
      !word.endsWith('…') &&
      !varying.some((text) => word.includes(text)) &&
      access.valuesIn(word).every((value) => values.has(value))
        ? word
        : undefined,
    );
}

/** The cells of some rows. Undefined if parsing a record of each cell would take too long. */
function cellsOf(
  access: TableAccess,
  rows: Iterable<number>,
  positions: ReadonlyMap<Form, readonly number[]>,
): Cell[] | undefined {
  const { table } = access.loaded;
  const [byHash, hash] = [new HashMap<Cell>(), new Hash()];
  const cells: Cell[] = [];
  for (const row of rows) {
    const form = table.formOf(row);
    hash.start(form.id);
    for (const position of positions.get(form) ?? []) hash.addNumber(table.valueAt(row, position));
    const cell = byHash.get(hash) ?? byHash.add(hash, { row, count: 0 });
    if (cell.count++ === 0) cells.push(cell);
    if (form.isOverflow || cells.length > MAX_CELLS) return undefined;
  }
  // A record of a batch is parsed with all others of it.
  const batches = cells
    .map(({ row }) => access.reader.blockOf(row))
    .filter(({ firstRow, endRow }) => endRow > firstRow + 1);
  return new Set(batches.map(({ firstRow }) => firstRow)).size > MAX_BATCHES ? undefined : cells;
}

/** For each form, its slots that have at most `MAX_VALUES` values among the rows. */
function fewValuedPositions({ loaded: { table } }: TableAccess, rows: Iterable<number>): Map<Form, number[]> {
  const byForm = Map.groupBy(rows, (row) => table.formOf(row));
  const hasFewValues = (formRows: readonly number[], position: number): boolean => {
    const values = new Set<number>();
    return formRows.every((row) => values.add(table.valueAt(row, position)).size <= MAX_VALUES);
  };
  return new Map(
    byForm
      .entries()
      .map(([form, formRows]) => [form, [...form.slots.keys()].filter((at) => hasFewValues(formRows, at))]),
  );
}
