/** Reads the words without a digit that are slots. The same word may be fixed in another form, so both are counted. */

import { maxBy } from '#common/collections';
import { increment } from '#common/counting';
import { standsOut } from '#common/variable-positions';
import { compactText } from './record-body.ts';
import { type Form, hasWordSlots } from './table.ts';
import type { TableAccess } from './table-access.ts';

/** As the scanner delimits it. */
const WORD = /[\p{L}\d]+(?:[._-][\p{L}\d]+){0,20}/gu;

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

/**
 * Of records whose message has a variable word, the one word that many of them have, and those records. Undefined if no
 * word stands out, or if it is a secret.
 */
export function commonWordOf(
  access: TableAccess,
  rows: Iterable<number> & ArrayLike<number>,
): { word: string; rows: number[] } | undefined {
  const { table } = access.loaded;
  const byForm = Map.groupBy(rows, (row) => table.formOf(row));
  const general = [...byForm.keys()].filter(hasWordSlots);
  if (general.length === 0) return undefined;
  const rowsByValue = new Map<number, number[]>();
  for (const form of general)
    for (const row of byForm.get(form) ?? [])
      for (const value of new Set(wordValuesOf(access, form, row)))
        rowsByValue.getOrInsert(value, []).push(row);
  // The forms that were made before the word became a slot have it in their message.
  const usual = new Set(general.flatMap(({ message }) => plainWordsOf(message)));
  const counts = new Map<string, number>();
  for (const [{ message }, { length }] of byForm)
    for (const word of plainWordsOf(message)) if (!usual.has(word)) increment(counts, word, length);
  const [topValue, [topRow] = []] = maxBy([...rowsByValue], ([, { length }]) => length) ?? [];
  const candidates = [
    topRow === undefined
      ? undefined
      : variableWordsOf(access, topRow).find(({ value }) => value === topValue)?.text,
    maxBy([...counts], ([, count]) => count)?.[0],
  ].flatMap((word) => {
    if (word === undefined || usual.has(word)) return [];
    const having = new Set(rowsByValue.get(valuesOfWords(access, word).get(word) ?? Number.NaN));
    const forms = new Set([...byForm.keys()].filter(({ message }) => plainWordsOf(message).includes(word)));
    return { word, rows: [...rows].filter((row) => having.has(row) || forms.has(table.formOf(row))) };
  });
  const common = maxBy(candidates, (candidate) => candidate.rows.length);
  if (common === undefined || !standsOut(common.rows.length, rows.length)) return undefined;
  const event = access.reader.event(common.rows[0] ?? 0);
  return event.message.includes(common.word) && compactText(event).includes(common.word) ? common : undefined;
}

function wordValuesOf({ loaded }: TableAccess, { slots }: Form, row: number): number[] {
  return slots.flatMap(({ word }, position) => (word ? loaded.table.valueAt(row, position) : []));
}

function plainWordsOf(text: string): string[] {
  return [...new Set(text.match(WORD))].filter((word) => !/\d/.test(word));
}
