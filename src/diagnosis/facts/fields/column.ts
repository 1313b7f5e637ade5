import type { Quantity } from '../../../common/quantity.ts';
import { isIdName, isShardKeyName, isWorkName, roleOfField } from '../../../logs/fields/names.ts';
import { KeyShares } from './hot-keys.ts';
import { IdSet } from './id-set.ts';
import { Sequence } from './sequence.ts';
import { Series } from './series.ts';
import type { Value } from './values.ts';

/** One field of one template, and the data collected for it. */
export interface Column {
  readonly name: string;
  /** The name used in facts. Punctuation is removed from names found in message text. */
  readonly label: string;
  /** The key in `fields`, and the nested key. Undefined if the value is in the message text. */
  readonly key: string | undefined;
  readonly sub: string | undefined;
  unit: Quantity['unit'];
  role: 'open' | 'none' | 'number' | 'duration' | 'sequence' | 'id' | 'key';
  /** Converts a duration to milliseconds if only the name gives the unit. */
  factor: number;
  series: Series | undefined;
  ids: IdSet | undefined;
  /** Id-like values of which a few recur in most records. */
  recurringIds: IdSet | undefined;
  sequence: Sequence | undefined;
  shares: KeyShares | undefined;
}

/** Creates a column that is not classified yet. */
export function createColumn(name: string, key: string | undefined, sub: string | undefined): Column {
  return {
    name,
    label: key === undefined ? name.replace(/^#\d+$/, '').replace(/[^\w.$-]+/g, ' ') : name,
    key,
    sub,
    unit: '',
    role: 'open',
    factor: 1,
    series: undefined,
    ids: undefined,
    recurringIds: undefined,
    sequence: undefined,
    shares: undefined,
  };
}

/** The minimum number of values to recognize ids and sequences. */
const MIN_VALUES = 8;
const MAX_WORD = 64;
/** Shares of distinct values: a key has at most `KEY_SHARE`, an id at least `ID_SHARE`. */
const KEY_SHARE = 0.75;
const ID_SHARE = 0.2;

/**
 * Classifies a column by its first values and their timestamps. `sequences` holds the stream's sequences by name.
 * Templates share them, so a value is missing only if no template logs it.
 */
export function classifyColumn(
  column: Column,
  values: readonly Value[],
  timesMs: readonly (number | undefined)[],
  sequences: Map<string, Sequence>,
): void {
  column.role = 'none';
  if (isIgnored(column)) return;
  const role = roleOfField(column.name);
  let numbers = 0;
  let words = 0;
  for (const value of values) {
    if (typeof value === 'number') numbers++;
    else if (value !== undefined) words++;
  }
  // A hexadecimal id occasionally has no letter and parses as a number.
  if (numbers + words === 0 || (words > 0 && numbers > words / 4)) return;
  if (words > 0) {
    classifyWords(column, values);
    return;
  }
  if (isTimeLike(values, timesMs)) return;
  const known = sequences.get(column.name);
  const mayCount = column.unit === '' && role.kind !== 'duration';
  if (mayCount && (known !== undefined || (numbers >= MIN_VALUES && countsUp(values)))) {
    column.role = 'sequence';
    column.sequence = known ?? new Sequence();
    sequences.set(column.name, column.sequence);
    if (isWorkName(column.name)) column.ids = new IdSet();
    column.series = new Series();
    return;
  }
  if (numbers >= MIN_VALUES && column.unit === '' && isNumericId(column.name, values)) {
    column.role = 'id';
    column.ids = new IdSet();
    return;
  }
  if (role.kind === 'position') return;
  column.series = new Series();
  column.role = 'number';
  if (column.unit === 'ms') column.role = 'duration';
  else if (role.kind === 'duration' && column.unit === '') {
    column.role = 'duration';
    column.factor = role.factorMs;
  }
}

/**
 * Whether the name alone rules a column out. So does being part of a URL such as `/orders?id=7`, since resources can
 * be requested repeatedly and in any order.
 */
export function isIgnored({ key, name }: Column): boolean {
  return roleOfField(name).kind === 'ignored' || (key === undefined && /^\/|\?/.test(name));
}

/** Ids that each process numbers on its own: `conn19` means something different in each. */
const PROCESS_LOCAL_ID = /^(?:conn|connection|socket|session|thread)[-_#]?\d+$/i;

/** A range such as `0-1787`, which is the same for all objects of equal length. */
const RANGE_FROM_ZERO = /^0(?:-|\.\.)\d+$/;

function looksLikeNonId(value: string): boolean {
  return value.startsWith('0x') || PROCESS_LOCAL_ID.test(value) || RANGE_FROM_ZERO.test(value);
}

function classifyWords(column: Column, values: readonly Value[]): void {
  const distinct = new Set<string>();
  let present = 0;
  let digits = 0;
  for (const value of values) {
    if (typeof value !== 'string') continue;
    if (value.length > MAX_WORD || looksLikeNonId(value)) return;
    present++;
    distinct.add(value);
    if (/\d/.test(value)) digits++;
  }
  if (present < MIN_VALUES) return;
  if (distinct.size <= present * KEY_SHARE) column.role = 'key';
  if (column.role === 'key' && isShardKeyName(column.name)) column.shares = new KeyShares();
  if (digits < present * 0.8) return;
  // During an incident the same ids can repeat many times. Later checks decide whether they are really ids.
  if (distinct.size < present * ID_SHARE) {
    column.recurringIds = new IdSet();
    return;
  }
  if (column.role === 'none') column.role = 'id';
  column.ids = new IdSet();
}

/** Whether the values are epoch timestamps, in seconds to nanoseconds, within a day of the record's own. */
function isTimeLike(values: readonly Value[], timesMs: readonly (number | undefined)[]): boolean {
  const day = 86_400_000;
  for (let i = 0; i < values.length; i++) {
    const value = values[i];
    const timeMs = timesMs[i];
    if (typeof value !== 'number' || timeMs === undefined || value < 1e9) continue;
    for (const factor of [1000, 1, 1e-3, 1e-6]) if (Math.abs(value * factor - timeMs) < day) return true;
  }
  return false;
}

/** Whether the values are integers that mostly increase by one. */
function countsUp(values: readonly Value[]): boolean {
  let previous: number | undefined;
  let steps = 0;
  let ones = 0;
  let small = 0;
  for (const value of values) {
    if (typeof value !== 'number') continue;
    if (!Number.isSafeInteger(value)) return false;
    if (previous !== undefined) {
      const step = value - previous;
      steps++;
      if (step === 1) ones++;
      if (step >= -3 && step <= 4 && step !== 0) small++;
    }
    previous = value;
  }
  return steps > 0 && ones >= steps * 0.6 && small >= steps * 0.8;
}

function isNumericId(name: string, values: readonly Value[]): boolean {
  if (!isIdName(name)) return false;
  const distinct = new Set<number>();
  let present = 0;
  for (const value of values) {
    if (typeof value !== 'number') continue;
    if (!Number.isSafeInteger(value) || value < 0) return false;
    present++;
    distinct.add(value);
  }
  return distinct.size >= present * 0.9;
}

/** Merges `other` into `own`. The collector merges sequences, because templates share them. */
export function mergeColumns(own: Column, other: Column): void {
  if (own.series === undefined) own.series = other.series;
  else if (other.series !== undefined) own.series.merge(other.series);
  if (own.ids === undefined) own.ids = other.ids;
  else if (other.ids !== undefined) own.ids.merge(other.ids);
  if (own.recurringIds === undefined) own.recurringIds = other.recurringIds;
  else if (other.recurringIds !== undefined) own.recurringIds.merge(other.recurringIds);
  own.sequence ??= other.sequence;
  if (own.shares === undefined) own.shares = other.shares;
  else if (other.shares !== undefined) own.shares.merge(other.shares);
  if (own.role === 'none') own.role = other.role;
}

/** Whether a column holds more than one value. */
export function varies(rows: readonly (readonly Value[])[], index: number): boolean {
  let first: Value;
  for (const row of rows) {
    const value = row[index];
    if (value === undefined || value === first) continue;
    if (first !== undefined) return true;
    first = value;
  }
  return false;
}

/**
 * Whether a column holds the offsets of several partitions. Each counts separately, so they are neither ids nor one
 * sequence.
 */
export function isPartitionOffset(
  { name }: Column,
  columns: readonly Column[],
  rows: readonly (readonly Value[])[],
): boolean {
  return /offset/i.test(name) && columns.some((other, i) => /partition/i.test(other.name) && varies(rows, i));
}
