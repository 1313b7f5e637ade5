/**
 * Picks the lines that the writer of an error logged just before the error. Those lines often have the ids of
 * the work that failed. `answer/single-records.ts` quotes them as context.
 */

import { stepInTime, type Table } from '#telemetry/table/table';
import type { Run } from '../run/run.ts';

/**
 * How many lines to pick. The line directly before the error is added even if 3 others share an id with the
 * error.
 */
const SHOWN = 3;
/**
 * On each side of the error, at most 100 records of its writer are searched, within 2,000 records of the
 * file.
 */
const SEARCHED = { ofWriter: 100, ofFile: 2_000 };
/** A number below 100 is more likely a count than an id: `job 4711` has an id, and `attempt 3` has none. */
const MIN_ID = 100;
/**
 * A value in more than 8 of the searched records names a process, a host or a date, and not a piece of work.
 */
const MAX_USES = 8;

/**
 * The earlier records that share an id with `row`, and the records directly before `row`, in logged order.
 */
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
