/** Reports the times of a file that seem wrong. They are never repaired. */

import { DAY_MS } from '../logs/times/calendar.ts';
import { strayWarnings } from '../logs/times/stray-times.ts';
import { TimeOrder } from '../logs/times/time-order.ts';
import type { FileWarning } from './file-warnings.ts';
import type { Table, TableFile } from './table.ts';

/** Threads write slightly out of order, but by no more than this. */
const JITTER_MS = 1_000;
/** A shorter step forward is neither a stray time nor a change to daylight saving time. */
const LONG_STEP_MS = 1_800_000;

export function timeWarnings(table: Table, file: TableFile): FileWarning[] {
  const { firstRow, endRow, log, isNewestFirst } = file;
  // Events are listed by object, not by time.
  if (log.state || isOrdinary(table, file)) return [];
  const order = new TimeOrder(Date.now(), log.modifiedMs);
  for (let row = firstRow; row < endRow; row++) {
    const { node, origin } = table.streamOf(row);
    const timeMs = table.timeOf(row);
    order.add({
      timeMs: Number.isNaN(timeMs) ? undefined : timeMs,
      line: table.line[row] ?? 0,
      node,
      origin,
    });
  }
  const strays = strayWarnings(log.name, order.findStrays());
  if (strays.length > 0) return strays.map((text) => ({ text }));
  const warnings = order.timeWarnings(log.name);
  if (order.firstStepBack !== undefined && !isNewestFirst)
    warnings.push(
      `${log.name}: time steps back at line ${order.firstStepBack}, so the file is out of order. Records are listed by time; "around" shows them as written.`,
    );
  return warnings.map((text) => ({ text, topic: order.isUntimed ? 'no-times' : undefined }));
}

/** Whether a file's times advance in short steps and end in the past, as most do. */
function isOrdinary({ time }: Table, { firstRow, endRow }: TableFile): boolean {
  let lastMs = Number.NaN;
  for (let row = firstRow; row < endRow; row++) {
    const timeMs = time[row] ?? Number.NaN;
    if (timeMs < lastMs - JITTER_MS || timeMs > lastMs + LONG_STEP_MS) return false;
    if (!Number.isNaN(timeMs)) lastMs = timeMs;
  }
  return lastMs < Date.now() - DAY_MS;
}
