/**
 * Recognizes tables that JSON holds as arrays, without a key for each value, for find-rows.ts. Such a table is
 * called a grid. There are three forms: a list of column names beside arrays of rows or columns, a list of
 * `[time, value]` pairs, and parallel lists of times and values.
 */

import { elementsOf, isObject, membersOf } from '#common/json';
import { formatLabels } from '../labels.ts';
import { isTimeName } from '../tables/time-column.ts';
import { cellOf, isTime, type SortedMembers, WRAPPER } from './members.ts';

const COLUMN_LIST = /(?:^|\.)(?:columns|fields|meta|schema|headers?|labels)$/i;

export interface Grid {
  readonly names: readonly string[];
  readonly rows: Iterable<readonly unknown[]>;
}

/** Removes the lists that form tables from `lists`, and returns the tables. */
export function takeGrids(lists: SortedMembers['lists']): Grid[] {
  const grids: Grid[] = [];
  const [headerKey = '', header = []] = [...lists].find(([key]) => COLUMN_LIST.test(key)) ?? [];
  const names = header.map(columnName);
  for (const [key, list] of lists) {
    if (!Array.isArray(list[0])) continue;
    const arrays = list.map(elementsOf);
    const [first = []] = arrays;
    // A Grafana data frame has an array for each column. Other tables have an array for each row.
    if (headerKey === 'schema.fields' && key === 'values') grids.push({ names, rows: transpose(arrays) });
    else if (first.length === names.length) grids.push({ names, rows: arrays });
    else if (first.length === 2 && first.some(isTime)) {
      const pair = ['time', valueName(key)];
      grids.push({ names: hasTimeFirst(arrays) ? pair : pair.reverse(), rows: arrays });
    } else continue;
    lists.delete(key);
    lists.delete(headerKey);
  }
  const scalars = [...lists].filter(([, list]) => list.length > 0 && !(list[0] instanceof Object));
  const dated = scalars.filter(([, list]) => isTime(list[0]));
  const [, times] = dated.find(([key]) => isTimeName(key.replace(/s$/, ''))) ?? dated[0] ?? [];
  const parallel = scalars.filter(([, list]) => list !== times && list.length === times?.length);
  if (times !== undefined && parallel.length > 0)
    grids.push({
      names: ['time', ...parallel.map(([key]) => valueName(key))],
      rows: transpose([times, ...parallel.map(([, list]) => list)]),
    });
  return grids;
}

function valueName(key: string): string {
  return WRAPPER.test(key) ? 'value' : key;
}

/**
 * Whether the time comes first in `[a, b]` pairs. A count of bytes may look like an epoch time too; the times are
 * then the side with fewer distinct steps.
 */
function hasTimeFirst(pairs: readonly (readonly unknown[])[]): boolean {
  const head = pairs.slice(0, 50);
  const irregularity = (side: number): number => {
    if (!head.every((pair) => isTime(pair[side]))) return Infinity;
    const steps = new Set(head.slice(1).map((pair, i) => Number(pair[side]) - Number(head[i]?.[side])));
    return steps.has(0) ? head.length : steps.size;
  };
  return irregularity(0) <= irregularity(1);
}

/** The name of a column, from a string or from an object with a name and labels. */
function columnName(column: unknown): string {
  if (!isObject(column)) return cellOf(column);
  const labels = new Map(Object.entries(membersOf(column.labels)).map(([key, text]) => [key, cellOf(text)]));
  return cellOf(column.name ?? column.text) + formatLabels(labels);
}

function* transpose(columns: readonly (readonly unknown[])[]): Iterable<unknown[]> {
  for (let i = 0; i < (columns[0]?.length ?? 0); i++) yield columns.map((column) => column[i]);
}
