/** Finds a value, such as a user or a host, that begins to add records to a kind whose other records go on as before. */

import { memoize } from '#common/collections';
import { lengthOf, type Period } from '#common/interval';
import { findShareRises, isHabit } from '#common/statistics/change-test';
import { periodOf, type Rows, rowsWithin } from '#common/time-order';
import { compactText } from './record-body.ts';
import type { Form } from './table.ts';
import type { TableAccess } from './table-access.ts';
import { valuesOfWords } from './variable-words.ts';

export interface RisingValue {
  /** Undefined if it is a secret, or not among the words of a quote. */
  readonly text: string | undefined;
  /** Its records during the rise. */
  readonly rows: Rows;
  readonly period: Period;
  /** The number of the kind's records before the rise, and of those with the value. */
  readonly earlier: { readonly all: number; readonly having: number };
}

const MIN_RECORDS = 10;
/** Of more records, only so many evenly chosen ones are searched. The result is counted in all. */
const MAX_SEARCHED = 50_000;
/** So many values are tested: those whose records lie closest together. */
const MAX_TESTED = 20;
/** A rise within this share of the first records has no past to be compared with. */
const MIN_PAST = 0.1;

/**
 * Undefined also if values come and go all the time, as the ids of requests that are each retried 20 times do.
 * @param rows of one kind, with times and in their order
 */
export function findRisingValue(access: TableAccess, rows: Rows): RisingValue | undefined {
  const { table } = access.loaded;
  // The same word may be fixed in one form and a slot in another.
  const fixedWords = memoize(({ message }: Form) => valuesOfWords(access, message));
  const valuesAt = (row: number): number[] => {
    const form = table.formOf(row);
    return [...fixedWords(form).values(), ...form.slots.map((_, position) => table.valueAt(row, position))];
  };
  const stride = Math.ceil(rows.length / MAX_SEARCHED);
  const searched = rows.filter((_, i) => i % stride === 0);
  const [rise, ...others] = risesIn(searched, valuesAt);
  if (rise === undefined || rise.from < MIN_PAST * searched.length) return undefined;
  const apart = others.filter(({ from, to }) => to < rise.from || from > rise.to);
  const starts = [rise, ...apart].sort((a, b) => a.from - b.from);
  if (isHabit(starts, searched.length)) return undefined;

  const hasValue = (row: number): boolean => valuesAt(row).includes(rise.value);
  const from = Math.max(0, (rise.from - 1) * stride + 1);
  const own = rows.subarray(from, (rise.to + 1) * stride).filter(hasValue);
  const [period, whole, first = 0] = [periodOf(table, own), periodOf(table, rows), own[0]];
  if (period === undefined || whole === undefined) return undefined;
  // A value that only takes the place of another, as a new date or the name of a new pod does, adds no records.
  const during = rowsWithin(table, rows, period).length;
  const usual = ((rows.length - during) * lengthOf(period)) / (lengthOf(whole) - lengthOf(period));
  if (!(usual - (during - own.length) <= Math.max(own.length / 2, 2 * Math.sqrt(usual)))) return undefined;

  const before = rows.subarray(0, rows.indexOf(first));
  const [word] = [...fixedWords(table.formOf(first))].find(([, value]) => value === rise.value) ?? [];
  const text = word ?? slotText(access, first, rise.value);
  return {
    text: text && compactText(access.reader.event(first)).includes(text) ? text : undefined,
    rows: own,
    period,
    earlier: { all: before.length, having: before.filter(hasValue).length },
  };
}

/** The values whose share of some rows rises, the strongest first, with the positions of their first and last rows then. */
function risesIn(
  rows: Rows,
  valuesAt: (row: number) => number[],
): { value: number; from: number; to: number }[] {
  const byValue = new Map<number, number[]>();
  for (const [i, row] of rows.entries())
    for (const value of new Set(valuesAt(row))) byValue.getOrInsert(value, []).push(i);
  // The middle half of evenly spread records covers half of the rows.
  const closeness = (positions: readonly number[]): number => {
    const quarter = positions.length >> 2;
    const width = (positions.at(-1 - quarter) ?? 0) - (positions[quarter] ?? 0) + 1;
    return positions.length * Math.log(rows.length / (2 * width));
  };
  const frequent = [...byValue].filter(([, { length }]) => length >= MIN_RECORDS && length < rows.length);
  return frequent
    .sort(([, a], [, b]) => closeness(b) - closeness(a))
    .slice(0, MAX_TESTED)
    .flatMap(([value, positions]) =>
      findShareRises(positions, rows.length, byValue.size).flatMap(({ events, score }) =>
        events.length >= MIN_RECORDS ? { value, from: events[0] ?? 0, to: events.at(-1) ?? 0, score } : [],
      ),
    )
    .sort((a, b) => b.score - a.score);
}

function slotText(access: TableAccess, row: number, value: number): string | undefined {
  const slot = access.scanAgain(row).indexOf(value);
  return slot < 0 ? undefined : access.loaded.scanner.textOf(slot);
}
