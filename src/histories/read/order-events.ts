import type { HistoryEvent } from '../operation.ts';

/** A backward jump by this share of the total duration indicates concatenated per-client histories. */
const LARGE_JUMP = 0.1;

/**
 * Sorts events in place by index if all indexes are unique. Otherwise line order holds, unless a large backward
 * jump in time shows that per-client histories were concatenated; those are sorted by time.
 * @returns a warning if the events were sorted by time
 */
export function orderEvents(events: HistoryEvent[]): string | undefined {
  const indexes = new Set(events.map(({ index }) => index));
  if (!indexes.has(undefined) && indexes.size === events.length) {
    events.sort((a, b) => (a.index ?? 0) - (b.index ?? 0));
    return undefined;
  }
  let earliest = Infinity;
  let latest = -Infinity;
  let jump = 0;
  for (const { time } of events) {
    if (time === undefined) return undefined;
    jump = Math.max(jump, latest - time);
    earliest = Math.min(earliest, time);
    latest = Math.max(latest, time);
  }
  if (jump <= (latest - earliest) * LARGE_JUMP) return undefined;
  events.sort((a, b) => (a.time ?? 0) - (b.time ?? 0));
  return 'the lines were not in time order and were sorted by time; clock skew can make this order wrong';
}
