/** Finds records that a node has in two files: in its output and its error log, or where rotated logs overlap. */

import { groupBy } from '../../common/collections.ts';
import type { Rows } from '../../common/time-order.ts';
import type { Table, TableFile } from '../../table/table.ts';
import type { TableAccess } from '../../table/table-access.ts';

/** This many records show whether the times of a file have fractions of a second. */
const SAMPLED_ROWS = 8;

/**
 * Keeps each such record from the first file alone. Equal lines within a whole second may well be separate events, so
 * only times with fractions count.
 */
export function withoutCopies(access: TableAccess, rows: Rows): Rows {
  const { table, nodes } = access.loaded;
  const isShared = sharedStreams(table, nodes.byStream);
  if (!isShared.includes(true)) return rows;
  const copies = new Set<number>();
  for (let [start, end] = [0, 1]; end <= rows.length; end++) {
    if (end < rows.length && table.timeOf(rows[end] ?? 0) === table.timeOf(rows[start] ?? 0)) continue;
    if (end - start > 1 && spansFiles(table, rows[start], rows[end - 1])) {
      const shared = rows.subarray(start, end).filter((row) => isShared[table.stream[row] ?? 0]);
      for (const own of groupBy(shared, (row) => nodes.byStream[table.stream[row] ?? 0]).values())
        for (const row of copiesAmong(access, own)) copies.add(row);
    }
    start = end;
  }
  return copies.size === 0 ? rows : rows.filter((row) => !copies.has(row));
}

/** The rows of one time are in the order of their files, so the first and the last one tell. */
function spansFiles(table: Table, first: number = 0, last: number = 0): boolean {
  return table.fileOf(first) !== table.fileOf(last);
}

/** @param rows of one node and one time */
function copiesAmong({ loaded: { table }, reader }: TableAccess, rows: readonly number[]): number[] {
  if (!spansFiles(table, rows[0], rows.at(-1))) return [];
  const form = table.formOf(rows[0] ?? 0);
  // Comparing values saves reading the records.
  const isOfForm = form.isScanned && rows.every((row) => table.formOf(row) === form);
  const contentOf = (row: number): string => {
    if (isOfForm) return form.slots.map((_, slot) => table.valueAt(row, slot)).join();
    const { raw, rest = [] } = reader.event(row);
    return [raw, ...rest].join('\n');
  };
  return [...groupBy(rows, contentOf).values()].flatMap(([original, ...others]) =>
    others.filter((row) => spansFiles(table, original, row)),
  );
}

/** For each stream, whether it has exact times and its node has another such stream. */
function sharedStreams(table: Table, names: readonly (string | undefined)[]): boolean[] {
  const hasFractions = ({ firstRow, endRow }: TableFile): boolean =>
    table.time.subarray(firstRow, Math.min(endRow, firstRow + SAMPLED_ROWS)).some((ms) => ms % 1000 > 0);
  const exact = table.streams.map(({ file }, stream) => (hasFractions(file) ? names[stream] : undefined));
  const byNode = groupBy(exact, (name) => name);
  return exact.map((name) => name !== undefined && (byNode.get(name)?.length ?? 0) > 1);
}
