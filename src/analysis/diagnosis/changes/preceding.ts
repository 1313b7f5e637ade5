/** The lines that the writer of an error logged just before it. They have the ids of the work that failed. */

import { stepInTime, type Table } from '#telemetry/table/table';
import type { Run } from '../run/run.ts';

const SHOWN = 3;
/** How many records of the writer on each side are searched for the error's ids, and how many of the file. */
const SEARCHED = { ofWriter: 100, ofFile: 2_000 };
/** A smaller number is more likely a count than an id. */
const MIN_ID = 100;
/** A value that more of the records around it have names a process, a host or a date, and no piece of work. */
const MAX_USES = 8;

/** In the order in which they were logged: those that share an id with the record, and those directly before it. */
export function precedingRows(run: Run, row: number): number[] {
  const { table, omitted, rows } = run;
  // In reduced logs, the row before a record need not be the record before it.
  if (omitted.records > 0) return [];
  const step = stepInTime(table.fileOf(row));
  const [earlier, later] = [neighborsOf(table, row, -step), neighborsOf(table, row, step)];
  const ofWriter = [...run.access.valuesIn(run.nodeOf(row).name ?? '')];
  const related = idsOf(table, row).flatMap((id) => {
    const having = [...earlier, ...later].filter((other) => idsOf(table, other).includes(id));
    return having.length <= MAX_USES && !ofWriter.includes(id) ? having : [];
  });
  const nearest = earlier.filter((other) => related.includes(other)).slice(0, SHOWN);
  const direct = earlier.slice(0, Math.max(1, SHOWN - nearest.length));
  // The table also has the lines of dumps and objects, which are no records of the run.
  return earlier
    .filter((other) => (nearest.includes(other) || direct.includes(other)) && rows.includes(other))
    .reverse();
}

/** The records of the same writer on one side of a row, the nearest first. */
function neighborsOf(table: Table, row: number, step: number): number[] {
  const { firstRow, endRow } = table.fileOf(row);
  const found: number[] = [];
  for (let i = 1; i <= SEARCHED.ofFile && found.length < SEARCHED.ofWriter; i++) {
    const other = row + i * step;
    if (other < firstRow || other >= endRow) break;
    if (table.stream[other] === table.stream[row]) found.push(other);
  }
  return found;
}

function idsOf(table: Table, row: number): number[] {
  return table.formOf(row).slots.flatMap(({ isNumber }, position) => {
    const value = table.valueAt(row, position);
    return !isNumber || (Number.isInteger(value) && value >= MIN_ID) ? value : [];
  });
}
