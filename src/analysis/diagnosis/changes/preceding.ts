/** The lines that the writer of an error logged just before it. They have the ids of the work that failed. */

import type { Table } from '#telemetry/table/table';
import type { Run } from '../run/run.ts';

const SHOWN = 3;
/** How many records of the writer are searched for the error's ids, and how many of the file. */
const SEARCHED = { ofWriter: 100, ofFile: 2_000 };
/** A smaller number is more likely a count than an id. */
const MIN_ID = 100;
/** A value that more of those records have names the process, the host or the date. */
const MAX_SHARE = 0.25;

/** In the order in which they were logged: those that share an id with the record, and those directly before it. */
export function precedingRows(run: Run, row: number): number[] {
  const { table, omitted, rows } = run;
  // In reduced logs, the row before a record need not be the record before it.
  if (omitted.records > 0) return [];
  const { isNewestFirst, firstRow, endRow } = table.fileOf(row);
  const earlier: number[] = [];
  for (let i = 1; i <= SEARCHED.ofFile && earlier.length < SEARCHED.ofWriter; i++) {
    const other = isNewestFirst ? row + i : row - i;
    if (other < firstRow || other >= endRow) break;
    if (table.stream[other] === table.stream[row]) earlier.push(other);
  }
  const ofWriter = [...run.access.valuesIn(run.nodeOf(row).name ?? '')];
  const related = idsOf(table, row).filter((id) => !ofWriter.includes(id)).flatMap((id) => {
    const having = earlier.filter((other) => idsOf(table, other).includes(id));
    return having.length <= Math.max(SHOWN, MAX_SHARE * earlier.length) ? having.slice(0, SHOWN) : [];
  });
  const nearest = earlier.filter((other) => related.includes(other)).slice(0, SHOWN);
  const direct = earlier.slice(0, Math.max(1, SHOWN - nearest.length));
  // The table also has the lines of dumps and objects, which are no records of the run.
  return earlier
    .filter((other) => (nearest.includes(other) || direct.includes(other)) && rows.includes(other))
    .reverse();
}

function idsOf(table: Table, row: number): number[] {
  return table.formOf(row).slots.flatMap(({ isNumber }, position) => {
    const value = table.valueAt(row, position);
    return !isNumber || (Number.isInteger(value) && value >= MIN_ID) ? value : [];
  });
}
