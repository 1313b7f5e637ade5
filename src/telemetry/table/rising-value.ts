/**
 * Finds a value, such as a user or a host, whose share of the records of a kind rises. Values are compared as the
 * numbers or hashes that the table stores for slots.
 *
 * A kind is the records with the same message template, level and error. A form is a group of records that differ only
 * in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { distinct, memoize } from '#common/collections';
import { increment } from '#common/counting';
import type { Period } from '#common/interval';
import { findShareRises, isHabit, MIN_FACTOR } from '#common/statistics/change-test';
import { periodOf, type Rows } from '#common/time-order';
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
  /** The number of the kind's records before the rise, with the baseline's, and of those with the value. */
  readonly earlier: { readonly all: number; readonly having: number };
}

/** The records of one kind, in their order. */
interface Records {
  readonly access: TableAccess;
  readonly rows: Rows;
}

/** A value, and the positions of its first and last record during a rise of its share. */
interface Rise {
  readonly value: number;
  readonly from: number;
  readonly to: number;
}

/** A rise needs this many records with the value. */
const MIN_RECORDS = 10;
/**
 * Of more records than this, only an evenly spaced sample is searched. The value found is then counted in all records.
 */
const MAX_SEARCHED = 50_000;
/** This many values are tested: the values whose records lie closest together. */
const MAX_TESTED = 20;
/** Without a baseline, a rise that starts within this first share of the records has no past to be compared with. */
const MIN_PAST = 0.1;
/**
 * A rising value only replaces a vanishing value if the old one had at least this fraction of the new one's share. A
 * replaced pod passes (100% before, 100% now). One of two users does not (50% before, 100% for the other now).
 */
const MIN_REPLACED = 2 / 3;

/**
 * The strongest rise. Undefined if there is none, or if values come and go all the time, as the ids of requests that
 * are each retried 20 times do.
 * @param current records with times
 * @param baseline the same kind in a healthy run, which is taken to come before
 */
export function findRisingValue(current: Records, baseline?: Records): RisingValue | undefined {
  const { access, rows } = current;
  const usual = baseline ?? { access, rows: new Int32Array() };
  const [valuesAt, usualValuesAt] = [valueReader(access), valueReader(usual.access)];
  const stride = Math.ceil((usual.rows.length + rows.length) / MAX_SEARCHED);
  const isSearched = (_: number, i: number): boolean => i % stride === 0;
  const past = Array.from(usual.rows.filter(isSearched), usualValuesAt);
  const searched = [...past, ...Array.from(rows.filter(isSearched), valuesAt)];
  const rises = risesIn(searched);
  const minFrom = past.length || MIN_PAST * searched.length;
  const rise = rises.find((one) => one.from >= minFrom && !replacesAnother(one, searched));
  if (rise === undefined) return undefined;
  const apart = rises.filter(({ from, to }) => to < rise.from || from > rise.to);
  const starts = [rise, ...apart].sort((a, b) => a.from - b.from);
  if (isHabit(starts, searched.length)) return undefined;

  const hasValue = (row: number): boolean => valuesAt(row).includes(rise.value);
  const from = Math.max(0, (rise.from - past.length - 1) * stride + 1);
  const own = rows.subarray(from, (rise.to - past.length + 1) * stride).filter(hasValue);
  const [period, first = 0] = [periodOf(access.loaded.table, own), own[0]];
  if (period === undefined) return undefined;
  const before = rows.subarray(0, rows.indexOf(first));
  const usualHaving = usual.rows.filter((row) => usualValuesAt(row).includes(rise.value)).length;
  const words = valuesOfWords(access, access.loaded.table.formOf(first).message);
  const [word] = [...words].find(([, value]) => value === rise.value) ?? [];
  const text = word ?? slotText(access, first, rise.value);
  return {
    text: text && compactText(access.reader.event(first)).includes(text) ? text : undefined,
    rows: own,
    period,
    earlier: { all: usual.rows.length + before.length, having: usualHaving + before.filter(hasValue).length },
  };
}

/** The same word may be fixed in one form and a slot in another, so the values of a row are both. */
function valueReader(access: TableAccess): (row: number) => number[] {
  const { table } = access.loaded;
  const fixedValues = memoize(({ message }: Form) => [...valuesOfWords(access, message).values()]);
  return (row) => {
    const form = table.formOf(row);
    return distinct(
      fixedValues(form),
      form.slots.map((_, position) => table.valueAt(row, position)),
    );
  };
}

/** Whether a value only takes the place of one other, as a new date, a process id or the name of a new pod does. */
function replacesAnother({ value, from, to }: Rise, records: readonly number[][]): boolean {
  const sharesIn = (part: readonly number[][]): Map<number, number> => {
    const shares = new Map<number, number>();
    for (const values of part) for (const other of values) increment(shares, other, 1 / part.length);
    return shares;
  };
  const during = sharesIn(records.slice(from, to + 1));
  const least = MIN_REPLACED * (during.get(value) ?? 0);
  return sharesIn(records.slice(Math.max(0, from - (to + 1 - from)), from))
    .entries()
    .some(([other, share]) => share >= least && share > MIN_FACTOR * (during.get(other) ?? 0));
}

/** The rises among some records, each given as its list of values. The strongest rise comes first. */
function risesIn(records: readonly number[][]): Rise[] {
  const byValue = new Map<number, number[]>();
  for (const [i, values] of records.entries())
    for (const value of values) byValue.getOrInsert(value, []).push(i);
  // If a value's records are evenly spread, their middle half spans half of all records, and the closeness is 0.
  const closeness = (positions: readonly number[]): number => {
    const quarter = positions.length >> 2;
    const width = (positions.at(-1 - quarter) ?? 0) - (positions[quarter] ?? 0) + 1;
    return positions.length * Math.log(records.length / (2 * width));
  };
  const frequent = [...byValue].filter(([, { length }]) => length >= MIN_RECORDS && length < records.length);
  return frequent
    .sort(([, a], [, b]) => closeness(b) - closeness(a))
    .slice(0, MAX_TESTED)
    .flatMap(([value, positions]) =>
      findShareRises(positions, records.length, frequent.length).flatMap(({ events, score }) =>
        events.length >= MIN_RECORDS ? { value, from: events[0] ?? 0, to: events.at(-1) ?? 0, score } : [],
      ),
    )
    .sort((a, b) => b.score - a.score);
}

function slotText(access: TableAccess, row: number, value: number): string | undefined {
  const slot = access.scanAgain(row).indexOf(value);
  return slot < 0 ? undefined : access.loaded.scanner.textOf(slot);
}
