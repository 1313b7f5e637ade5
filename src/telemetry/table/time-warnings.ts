/**
 * Reports the times of a file that seem wrong. A stray time is one that the records around it contradict. The table
 * replaces a stray time, so that it does not affect the order of records.
 */

import { DAY_MS } from '#formats/logs/times/calendar';
import { strayWarnings } from '#formats/logs/times/stray-times';
import { TimeOrder } from '#formats/logs/times/time-order';
import type { FileWarning } from './file-warnings.ts';
import type { Table, TableFile } from './table.ts';

/** Threads write slightly out of order, but by no more than this. */
const JITTER_MS = 1_000;
/** A shorter step forward is neither a stray time nor a change to daylight saving time. */
const LONG_STEP_MS = 1_800_000;

/** Once a file is read, gives each record with a stray time the time of the line beside it. */
export function placeStrays(table: Table, file: TableFile): void {
  const strays = isSuspect(table, file) ? orderOf(table, file, (row) => row).findStrays() : [];
  if (strays.length === 0) return;
  file.strays = new Map(
    strays.map(({ line: row, ...stray }) => [row, { ...stray, line: table.line[row] ?? 0 }]),
  );
  for (const [row, { neighborMs }] of file.strays) table.time[row] = neighborMs;
}

export function timeWarnings(table: Table, file: TableFile): FileWarning[] {
  const { log, isNewestFirst, strays } = file;
  if (strays) return strayWarnings(log.name, [...strays.values()]).map((text) => ({ text }));
  if (!isSuspect(table, file)) return [];
  const order = orderOf(table, file, (row) => table.line[row] ?? 0);
  const warnings = order.timeWarnings(log.name);
  if (order.firstStepBack !== undefined && !isNewestFirst)
    warnings.push(
      `${log.name}: time steps back at line ${order.firstStepBack}, so the file is out of order. Records are listed by time; "around" shows them as written.`,
    );
  return warnings.map((text) => ({ text, topic: order.isUntimed ? 'no-times' : undefined }));
}

/**
 * Whether a file's times need checking. A listing of cluster objects is exempt, since its events are not in time order.
 */
function isSuspect(table: Table, file: TableFile): boolean {
  return !file.log.state && !isOrdinary(table, file);
}

/** @param numberOf what stands for a row in the results */
function orderOf(
  table: Table,
  { firstRow, endRow, log }: TableFile,
  numberOf: (row: number) => number,
): TimeOrder {
  const order = new TimeOrder(Date.now(), log.modifiedMs);
  for (let row = firstRow; row < endRow; row++) {
    const { node, origin } = table.streamOf(row);
    const timeMs = table.timeOf(row);
    order.add({ timeMs: Number.isNaN(timeMs) ? undefined : timeMs, line: numberOf(row), node, origin });
  }
  return order;
}

/** Whether a file's times advance in short steps and do not end in the future, as most do. */
function isOrdinary({ time }: Table, { firstRow, endRow }: TableFile): boolean {
  let lastMs = Number.NaN;
  for (let row = firstRow; row < endRow; row++) {
    const timeMs = time[row] ?? Number.NaN;
    if (timeMs < lastMs - JITTER_MS || timeMs > lastMs + LONG_STEP_MS) return false;
    if (!Number.isNaN(timeMs)) lastMs = timeMs;
  }
  return lastMs < Date.now() + DAY_MS;
}
