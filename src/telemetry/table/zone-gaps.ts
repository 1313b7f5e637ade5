/** Tells whether the time between two records may be nothing but the difference of their logs' zones. */

import { memoizeWeakly } from '#common/collections';
import { HOUR_MS, MINUTE_MS } from '#formats/logs/times/calendar';
import { roundToZoneOffset } from '#formats/logs/times/zones';
import type { Table, TableFile } from './table.ts';

/** Zones are 30 minutes to 14 hours apart. A log may have had a quiet 5 minutes at either end of that. */
const ZONE_GAP = { minMs: 25 * MINUTE_MS, maxMs: 14 * HOUR_MS + 5 * MINUTE_MS };
/** Logs that start or end within this time of each other do so together. */
const NEAR_MS = MINUTE_MS;

/**
 * Whether time zones may explain why one row of the table is later than another. That requires a log whose zone was
 * assumed, such as a log with `16:00:05` beside a log with `16:00:05+0800`. Logs that start together are in the same
 * zone.
 */
export function mayBeZoneGap(table: Table, row: number, later: number): boolean {
  const gapMs = table.timeOf(later) - table.timeOf(row);
  if (!(gapMs >= ZONE_GAP.minMs && gapMs <= ZONE_GAP.maxMs)) return false;
  const [file, other] = [table.fileOf(row), table.fileOf(later)];
  if (!isZoneAssumed(file) && !isZoneAssumed(other)) return false;
  // Programs with different habits may write to one file.
  if (file === other) return table.isWrittenBefore(later, row);
  const starts = startsOf(table);
  const startOf = (of: TableFile): number =>
    starts.getOrInsertComputed(of, () => table.period(of.firstRow, of.endRow)?.startMs ?? Number.NaN);
  if (Math.abs(startOf(file) - startOf(other)) < NEAR_MS) return false;
  const areAlike =
    isZoneAssumed(file) === isZoneAssumed(other) && file.log.fittingZone === other.log.fittingZone;
  return !areAlike || roundToZoneOffset(gapMs, NEAR_MS) !== undefined;
}

const startsOf = memoizeWeakly((_: Table) => new Map<TableFile, number>());

function isZoneAssumed({ report }: TableFile): boolean {
  return (
    report?.topics?.values().some((topic) => topic === 'assumed-zone' || topic === 'fitting-zone') === true
  );
}
