/**
 * Reads the words without a digit that are slots, such as user names (scan/word-slots.ts). The same word may be fixed
 * text in another form, so `commonWordsOf` counts both. The table stores such a word as a hash, called its value.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import { standsOut } from '#common/variable-positions';
import { compactText } from './record-body.ts';
import { plainWordsOf } from './scan/line-words.ts';
import { hasWordSlots } from './table.ts';
import type { TableAccess } from './table-access.ts';

/** The most words that are named for one kind. */
const MAX_COMMON = 3;

/** The words of a row that are slots, with the values that the table has for them. Not masked. */
export function variableWordsOf(access: TableAccess, row: number): { text: string; value: number }[] {
  const { table, scanner } = access.loaded;
  if (!hasWordSlots(table.formOf(row))) return [];
  const values = access.scanAgain(row);
  return scanner.wordSlots.map((slot) => ({ text: scanner.textOf(slot), value: values[slot] ?? 0 }));
}

/** By each word of a text that has no digit, the value that it has as a slot. */
export function valuesOfWords(access: TableAccess, text: string): Map<string, number> {
  const { scanner } = access.loaded;
  return new Map(
    plainWordsOf(text).map((word) => {
      access.valuesIn(word);
      scanner.scanWords([0]);
      return [word, scanner.values[0] ?? 0];
    }),
  );
}

/** The values of a row's words that are slots. */
export function wordValuesOf({ loaded: { table } }: TableAccess, row: number): number[] {
  return table.formOf(row).slots.flatMap(({ word }, position) => (word ? table.valueAt(row, position) : []));
}

/** The word that a row has for a value. Undefined if it is a secret, or no part of the message. */
export function wordWithValue(access: TableAccess, row: number, value: number): string | undefined {
  const text = variableWordsOf(access, row).find((word) => word.value === value)?.text;
  return text !== undefined && isShown(access, row, text) ? text : undefined;
}

/**
 * Among records whose message has a variable word, the few words that are far more frequent than the other words, the
 * most frequent first. No record has two of the returned words.
 */
export function commonWordsOf(
  access: TableAccess,
  rows: Iterable<number> & ArrayLike<number>,
): { word: string; rows: number[] }[] {
  const { table } = access.loaded;
  const byForm = Map.groupBy(rows, (row) => table.formOf(row));
  const general = [...byForm.keys()].filter(hasWordSlots);
  if (general.length === 0) return [];
  const byValue = new Map<number, number[]>();
  for (const row of general.flatMap((form) => byForm.get(form) ?? []))
    for (const value of new Set(wordValuesOf(access, row))) byValue.getOrInsert(value, []).push(row);
  // The forms that were made before the word became a slot have it in their message.
  const usual = new Set(general.flatMap(({ message }) => plainWordsOf(message)));
  const byText = new Map<string, number[][]>();
  for (const [{ message }, formRows] of byForm)
    for (const word of plainWordsOf(message))
      if (!usual.has(word)) byText.getOrInsert(word, []).push(formRows);
  const mostOf = <Key>(counts: [Key, number][]): Key[] =>
    counts
      .sort((a, b) => b[1] - a[1])
      .slice(0, MAX_COMMON)
      .map(([key]) => key);
  const candidates = distinct([
    ...mostOf([...byValue].map(([value, { length }]) => [value, length])).flatMap(
      (value) => wordWithValue(access, byValue.get(value)?.[0] ?? 0, value) ?? [],
    ),
    ...mostOf([...byText].map(([word, lists]) => [word, sumBy(lists, ({ length }) => length)])),
  ]).map((word) => {
    const variable = byValue.get(valuesOfWords(access, word).get(word) ?? Number.NaN) ?? [];
    return { word, having: new Set([variable, ...(byText.get(word) ?? [])].flat()) };
  });
  const taken = new Set<number>();
  return candidates
    .sort((a, b) => b.having.size - a.having.size)
    .flatMap(({ word, having }) => {
      // A word that comes with another would seem to have fewer records than it has.
      if (
        usual.has(word) ||
        !having.isDisjointFrom(taken) ||
        !standsOut(having.size, rows.length, byValue.size + byText.size)
      )
        return [];
      const wordRows = [...rows].filter((row) => having.has(row));
      if (!isShown(access, wordRows[0] ?? 0, word)) return [];
      for (const row of wordRows) taken.add(row);
      return { word, rows: wordRows };
    })
    .slice(0, MAX_COMMON);
}

function isShown({ reader }: TableAccess, row: number, word: string): boolean {
  const event = reader.event(row);
  return event.message.includes(word) && compactText(event).includes(word);
}
