import type { LogEvent } from '../../logs/event.ts';
import { retain } from '../../logs/lazy-event.ts';

/** The most untimed lines that count as a banner. A log that starts with more may have no timestamps at all. */
const BANNER_LINES = 100;

/**
 * Passes the records of one file between two times (ms since the epoch) to `keep`. A record without a time follows
 * the previous record, and a leading banner follows the first timed one. Call `end` after the last record.
 */
export function withinTime(
  sinceMs: number,
  untilMs: number,
  keep: (event: LogEvent) => void,
): { add: (event: LogEvent) => void; end: () => void } {
  let banner: LogEvent[] | undefined = Number.isFinite(sinceMs) ? [] : undefined;
  let isOutside = false;
  const end = (): void => {
    if (!isOutside) for (const event of banner ?? []) keep(event);
    banner = undefined;
  };
  const add = (event: LogEvent): void => {
    if (event.timeMs !== undefined) isOutside = event.timeMs < sinceMs || event.timeMs > untilMs;
    if (banner !== undefined && (event.timeMs !== undefined || banner.length >= BANNER_LINES)) end();
    if (banner !== undefined) banner.push(retain(event));
    else if (!isOutside) keep(event);
  };
  return { add, end };
}

/** A file is held in memory to be sorted, so it may have at most this many bytes (decompressed) and records. */
const MAX_BYTES = 32 * 2 ** 20;
const MAX_RECORDS = 250_000;

/** Whether a file of this size can be sorted in bounded memory. */
export function canSort({ bytes, events }: { bytes: number; events: number }): boolean {
  return bytes <= MAX_BYTES && events <= MAX_RECORDS;
}

/**
 * Collects the records of one file and passes them to `keep` in time order when `end` is called. Records with equal
 * times keep their order, and one without a time stays behind the record above it.
 */
export function sortedByTime(keep: (event: LogEvent) => void): {
  add: (event: LogEvent) => void;
  end: () => void;
} {
  const records: { event: LogEvent; timeMs: number }[] = [];
  let timeMs = Number.MIN_SAFE_INTEGER;
  const add = (event: LogEvent): void => {
    timeMs = event.timeMs ?? timeMs;
    records.push({ event: retain(event), timeMs });
  };
  const end = (): void => {
    for (const { event } of records.splice(0).sort((a, b) => a.timeMs - b.timeMs)) keep(event);
  };
  return { add, end };
}
