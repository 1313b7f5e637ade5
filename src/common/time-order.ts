/** Lists of rows in time order. Rows without a time come last, in the order of their files. */

import { partitionPoint } from './binary-search.ts';
import { groupIndexes } from './group-indexes.ts';
import type { Period } from './interval.ts';

/** The times of the rows of a table, in milliseconds. NaN for a row without one. */
export interface Times {
  readonly time: Float64Array;
  timeOf(row: number): number;
}

/** Row numbers in time order. A list may share its memory with others, so it must not be changed. */
export type Rows = Int32Array;

/** Sorts rows by time. The lists of a table consist of a few sorted stretches, which the sort of arrays merges quickly. */
export function inTimeOrder({ time }: Times, rows: Int32Array): Rows {
  const keyOf = (row: number): number => time[row] || (time[row] === 0 ? 0 : Number.MAX_VALUE);
  const compare = (a: number, b: number): number => keyOf(a) - keyOf(b) || a - b;
  for (let i = 1; i < rows.length; i++)
    if (compare(rows[i - 1] ?? 0, rows[i] ?? 0) > 0) return Int32Array.from(Array.from(rows).sort(compare));
  return rows;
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
  const { starts, members } = groupIndexes(
    rows.map((row) => groupOf[column[row] ?? 0] ?? -1),
    groups,
  );
  for (let i = 0; i < members.length; i++) members[i] = rows[members[i] ?? 0] ?? 0;
  return Array.from({ length: groups }, (_, group) => members.subarray(starts[group], starts[group + 1]));
}

/** The number of rows before a time, which is the index of the first one from that time on. */
export function countBefore(table: Times, rows: Rows, timeMs: number): number {
  return partitionPoint(rows.length, (i) => table.timeOf(rows[i] ?? 0) < timeMs);
}

/** The rows from the start of a period to its end, both included. */
export function rowsWithin(table: Times, rows: Rows, { startMs, endMs }: Period): Rows {
  const end = partitionPoint(rows.length, (i) => table.timeOf(rows[i] ?? 0) <= endMs);
  return rows.subarray(countBefore(table, rows, startMs), end);
}

/** The rows that have a time. */
export function timedRows(table: Times, rows: Rows): Rows {
  return rows.subarray(0, countBefore(table, rows, Infinity));
}

/** The first and the last time. Undefined if no row has one. */
export function periodOf(table: Times, rows: Rows): Period | undefined {
  const timed = timedRows(table, rows);
  const [first, last] = [timed[0], timed.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  return { startMs: table.timeOf(first), endMs: table.timeOf(last) };
}
