import type { Period } from '../../common/interval.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import type { Level, LogEvent } from '../../logs/event.ts';
import { isPlausibleTime } from '../../logs/times/calendar.ts';

/** The counts of the records in the requested time, without its context. */
export interface RequestedCounts {
  records: number;
  errors: number;
  warnings: number;
  /** Undefined if none has a time. */
  firstMs: number | undefined;
  lastMs: number | undefined;
}

/** The counts of one stream, or the total of several. */
export function requestedCounts(...streams: readonly { requested: RequestedCounts }[]): RequestedCounts {
  const total: RequestedCounts = {
    records: 0,
    errors: 0,
    warnings: 0,
    firstMs: undefined,
    lastMs: undefined,
  };
  for (const { requested } of streams) {
    total.records += requested.records;
    total.errors += requested.errors;
    total.warnings += requested.warnings;
    include(total, requested.firstMs);
    include(total, requested.lastMs);
  }
  return total;
}

/** Counts a record if it is in the requested time. `clockMs` is its time, or that of the last one with a time. */
export function addRequested(
  counts: RequestedCounts,
  { startMs, endMs }: Period,
  { level, timeMs }: LogEvent,
  clockMs = startMs,
): void {
  if (clockMs >= startMs && clockMs <= endMs) {
    add(counts, level, 1);
    include(counts, timeMs);
  } else if (counts.records > 0 && counts.firstMs === undefined && timeMs !== undefined) {
    // A leading banner belongs to the first record with a time.
    Object.assign(counts, requestedCounts());
  }
}

/** Adds the share of some omitted records that is in the requested time. */
export function addRequestedShare(
  counts: RequestedCounts,
  bounds: Period,
  omitted: Bucket,
  level: Level | undefined,
): void {
  const [startMs, endMs] = [Math.max(omitted.startMs, bounds.startMs), Math.min(omitted.endMs, bounds.endMs)];
  const spanMs = omitted.endMs - omitted.startMs;
  const count = Math.round(omitted.count * (spanMs > 0 ? (endMs - startMs) / spanMs : 1));
  if (endMs < startMs || count === 0) return;
  add(counts, level, count);
  include(counts, startMs);
  include(counts, endMs);
}

function add(counts: RequestedCounts, level: Level | undefined, count: number): void {
  counts.records += count;
  if (level === 'warn') counts.warnings += count;
  else if (level === 'error' || level === 'fatal') counts.errors += count;
}

function include(counts: RequestedCounts, timeMs: number | undefined): void {
  if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
  if (timeMs < (counts.firstMs ?? Infinity)) counts.firstMs = timeMs;
  if (timeMs > (counts.lastMs ?? -Infinity)) counts.lastMs = timeMs;
}
