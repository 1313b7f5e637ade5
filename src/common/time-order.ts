/**
 * Sorts, splits and searches lists of *rows* by time. A row is the index of a log record in the *table*, which
 * holds all records in columns. Rows without a time come last, in the order of their files.
 */

import { partitionPoint } from './binary-search.ts';
import { groupIndexes } from './group-indexes.ts';
import type { Period } from './interval.ts';

/** The times of the rows of a table, in milliseconds. NaN for a row without one. */
export interface Times {
  readonly time: Float64Array;
  timeOf(row: number): number;
  /** For two rows with the same time, whether `row` was written before `other`. */
  isWrittenBefore(row: number, other: number): boolean;
}

/** Row numbers in time order. A list may share its memory with others, so it must not be changed. */
export type Rows = Int32Array;

/** Sorts rows by time. The lists of a table consist of a few sorted stretches, which are merged in pairs. */
export function inTimeOrder(table: Times, rows: Int32Array): Rows {
  let starts = [0];
  for (let i = 1; i < rows.length; i++) if (isBefore(table, rows[i] ?? 0, rows[i - 1] ?? 0)) starts.push(i);
  if (starts.length === 1) return rows;
  let [from, to] = [rows.slice(), new Int32Array(rows.length)];
  while (starts.length > 1) {
    for (let i = 0; i < starts.length; i += 2)
      merge(table, from, to, starts[i] ?? 0, starts[i + 1] ?? rows.length, starts[i + 2] ?? rows.length);
    [from, to, starts] = [to, from, starts.filter((_, i) => i % 2 === 0)];
  }
  return from;
}

function isBefore(table: Times, row: number, other: number): boolean {
  const { time } = table;
  const timeMs = time[row] ?? Number.NaN;
  const otherMs = time[other] ?? Number.NaN;
  if (timeMs < otherMs || timeMs > otherMs) return timeMs < otherMs;
  if (timeMs === otherMs) return table.isWrittenBefore(row, other);
  return Number.isNaN(timeMs) === Number.isNaN(otherMs) ? row < other : Number.isNaN(otherMs);
}

/** Merges the sorted stretches before and after `middle`. */
function merge(table: Times, from: Rows, to: Rows, start: number, middle: number, end: number): void {
  let left = start;
  let right = middle;
  for (let at = start; at < end; at++) {
    const isRight = left === middle || (right < end && isBefore(table, from[right] ?? 0, from[left] ?? 0));
    to[at] = from[isRight ? right++ : left++] ?? 0;
  }
}

/** The rows of several lists as one. */
export function mergeRows(table: Times, lists: readonly Rows[]): Rows {
  if (lists.length === 1 && lists[0] !== undefined) return lists[0];
  const all = new Int32Array(lists.reduce((count, { length }) => count + length, 0));
  let at = 0;
  for (const rows of lists) {
    all.set(rows, at);
    at += rows.length;
  }
  return inTimeOrder(table, all);
}

/**
 * Splits rows into groups, each in time order.
 * @param column a column of the table
 * @param groupOf the group of each value of the column, less than `groups`
 */
export function splitRows(rows: Rows, column: Uint32Array, groupOf: Int32Array, groups: number): Rows[] {
  const { starts, members } = groupIndexes(groupsOfRows(rows, column, groupOf), groups, rows);
  return Array.from({ length: groups }, (_, group) => members.subarray(starts[group], starts[group + 1]));
}

function groupsOfRows(rows: Rows, column: Uint32Array, groupOf: Int32Array): Int32Array {
  const groups = new Int32Array(rows.length);
  for (let i = 0; i < rows.length; i++) groups[i] = groupOf[column[rows[i] ?? 0] ?? 0] ?? -1;
  return groups;
}

/**
 * The index of the first row from `from` on that is followed by a gap of at least `leastMs`, or else of the last
 * row.
 */
export function nextPause({ time }: Times, rows: Rows, from: number, leastMs: number): number {
  let at = from;
  while (at + 1 < rows.length && (time[rows[at + 1] ?? 0] ?? 0) - (time[rows[at] ?? 0] ?? 0) < leastMs) at++;
  return at;
}

/** The number of rows before a time, which is also the index of the first row at or after that time. */
export function countBefore(table: Times, rows: Rows, timeMs: number): number {
  const { time } = table;
  return partitionPoint(rows.length, (i) => (time[rows[i] ?? 0] ?? Number.NaN) < timeMs);
}

/** The rows from the start of a period to its end, both included. */
export function rowsWithin(table: Times, rows: Rows, { startMs, endMs }: Period): Rows {
  const end = partitionPoint(rows.length, (i) => table.timeOf(rows[i] ?? 0) <= endMs);
  return rows.subarray(countBefore(table, rows, startMs), end);
}

/** The rows that have a time. */
export function timedRows(table: Times, rows: Rows): Rows {
  return Number.isNaN(table.timeOf(rows.at(-1) ?? 0))
    ? rows.subarray(0, countBefore(table, rows, Infinity))
    : rows;
}

/** The first and the last time. Undefined if no row has one. */
export function periodOf(table: Times, rows: Rows): Period | undefined {
  const timed = timedRows(table, rows);
  const [first, last] = [timed[0], timed.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  return { startMs: table.timeOf(first), endMs: table.timeOf(last) };
}
