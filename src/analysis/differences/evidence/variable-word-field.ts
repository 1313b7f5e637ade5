/**
 * Builds a field that tells which frequent words each line (item) of one kind has, so that a word such as a
 * user's name can set the bad group apart.
 *
 * A form is all lines that differ only in their slots, the variable parts. In a log with many forms, plain
 * words become slots too. The same word can then be fixed in one form and a slot in another, and is counted
 * in both.
 */

import { memoize } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { compactText } from '#telemetry/table/record-body';
import { valuesOfWords, variableWordsOf, wordValuesOf, wordWithValue } from '#telemetry/table/variable-words';
import type { ItemField } from './evidence.ts';
import { formOfItem, type LineStore, rowOf } from './line-store.ts';

/** A word in fewer lines than this cannot set a group apart. */
const MIN_ITEMS = 5;
const MAX_BODY_CHARS = 2_000;

/** @param most how many words become labels */
export function variableWordField(store: LineStore, items: readonly number[], most: number): ItemField {
  const texts = new Map<number, string>();
  const fixedByForm = new Map<number, number[]>();
  const valuesOf = (item: number): Set<number> => {
    const fixed = fixedByForm.getOrInsertComputed(formOfItem(store, item), () => {
      const words = fixedWordsOf(store, item);
      for (const [text, value] of words) texts.set(value, text);
      return words.map(([, value]) => value);
    });
    return new Set([...fixed, ...wordValuesOf(store.sideOf(item).access, rowOf(item))]);
  };
  const seen = new Map<number, { item: number; count: number }>();
  for (const item of items)
    for (const value of valuesOf(item)) seen.getOrInsert(value, { item, count: 0 }).count++;
  const frequent = [...seen].filter(([, { count }]) => count >= MIN_ITEMS && count < items.length);
  const words = new Map(
    frequent
      .sort(([, a], [, b]) => b.count - a.count)
      .slice(0, most)
      .flatMap(([value, { item }]): [number, string][] => {
        const text = texts.get(value) ?? wordWithValue(store.sideOf(item).access, rowOf(item), value);
        return text === undefined ? [] : [[value, text]];
      }),
  );
  const labels = new Map<number, string[]>();
  const idOf = memoize((key: string) => labels.set(labels.size, key.split(' ').filter(Boolean)).size - 1);
  const ids = new Map(
    items.map((item) => [
      item,
      idOf([...valuesOf(item)].flatMap((value) => words.get(value) ?? []).join(' ')),
    ]),
  );
  return { name: '', read: (item) => ids.get(item) ?? Number.NaN, isNumber: false, isId: false, labels };
}

/** The words that all records of an item's form have, masked, with their values. */
function fixedWordsOf({ sideOf }: LineStore, item: number): [text: string, value: number][] {
  const { access, table } = sideOf(item);
  const row = rowOf(item);
  const { message, slots, members } = table.formOf(row);
  // The value of a JSON member varies within a form, with or without a digit in it. Only its message is fixed.
  if (slots.some(({ member }) => member !== undefined))
    return members ? [] : [...valuesOfWords(access, quoteLine(message, MAX_BODY_CHARS))];
  const variable = variableWordsOf(access, row).map(({ value }) => value);
  const words = valuesOfWords(access, compactText(access.reader.event(row), MAX_BODY_CHARS));
  return [...words].filter(([, value]) => !variable.includes(value));
}
