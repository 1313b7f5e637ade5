import type { HistoryEvent } from '../operation.ts';

/** The part of the whole time by which a history must jump back to be the work of several writers, one after the other. */
const LARGE_JUMP = 0.1;

/**
 * Events in the order in which they took place: by their index where each has its own, else as they stand. Histories of
 * several clients put one behind the other are told by a time that jumps back, and sorted by it.
 * @returns a note where the order is not that of the lines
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
