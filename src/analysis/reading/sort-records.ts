import type { LogEvent } from '../../logs/event.ts';

/** A file is held in memory to be sorted, so it may have at most this many bytes (decompressed) and records. */
const MAX_BYTES = 32 * 2 ** 20;
const MAX_RECORDS = 250_000;

/** Whether a file of this size can be sorted in bounded memory. */
export function canSort({ bytes, events }: { bytes: number; events: number }): boolean {
  return bytes <= MAX_BYTES && events <= MAX_RECORDS;
}

/**
 * Collects the records of one file and passes them to `keep` in time order when `end` is called. Records with equal times
 * keep their order, and one without a time stays behind the record above it.
 */
export function sortedByTime(keep: (event: LogEvent) => void): {
  see: (event: LogEvent) => void;
  end: () => void;
} {
  const records: { event: LogEvent; timeMs: number }[] = [];
  let timeMs = Number.MIN_SAFE_INTEGER;
  const see = (event: LogEvent): void => {
    timeMs = event.timeMs ?? timeMs;
    records.push({ event, timeMs });
  };
  const end = (): void => {
    for (const { event } of records.splice(0).sort((a, b) => a.timeMs - b.timeMs)) keep(event);
  };
  return { see, end };
}
