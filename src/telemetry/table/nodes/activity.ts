/**
 * Counts the records of each stream and finds their period, which helps to decide which streams are one process.
 *
 * A stream is the records of one file that name the same writer.
 */

import type { Table } from '../table.ts';

export interface Activity {
  rows: number;
  /** Infinity and -Infinity if no row has a time. */
  firstMs: number;
  lastMs: number;
}

export interface StreamActivity extends Activity {
  /**
   * Whether the stream holds only the state of a cluster and its events. Its node then is their subject, not a writer.
   */
  isState: boolean;
}

/** With coarse timestamps or clock skew, a process can seem to start this long before its predecessor ended. */
const OVERLAP_MS = 1_000;

/** The activity of each stream, by its index. */
export function streamActivities(table: Table): StreamActivity[] {
  const { rows, stream: streams, form: forms, time: times } = table;
  const size = table.streams.length;
  const isEvent = Uint8Array.from(table.forms, ({ format }) => Number(format === 'kubernetes-event'));
  const [counts, events, timedLogs] = [new Uint32Array(size), new Uint32Array(size), new Uint32Array(size)];
  const [first, last] = [new Float64Array(size).fill(Infinity), new Float64Array(size).fill(-Infinity)];
  for (let row = 0; row < rows; row++) {
    const stream = streams[row] ?? 0;
    const timeMs = times[row] ?? Number.NaN;
    counts[stream] = (counts[stream] ?? 0) + 1;
    if (timeMs < (first[stream] ?? 0)) first[stream] = timeMs;
    if (timeMs > (last[stream] ?? 0)) last[stream] = timeMs;
    if (isEvent[forms[row] ?? 0] === 1) events[stream] = (events[stream] ?? 0) + 1;
    else if (!Number.isNaN(timeMs)) timedLogs[stream] = 1;
  }
  return table.streams.map(({ file }, i) => ({
    rows: counts[i] ?? 0,
    firstMs: first[i] ?? Infinity,
    lastMs: last[i] ?? -Infinity,
    isState: events[i] === counts[i] || (file.log.state !== undefined && timedLogs[i] === 0),
  }));
}

export function totalActivity(parts: readonly Activity[]): Activity {
  const total = { rows: 0, firstMs: Infinity, lastMs: -Infinity };
  for (const { rows, firstMs, lastMs } of parts) {
    total.rows += rows;
    total.firstMs = Math.min(total.firstMs, firstMs);
    total.lastMs = Math.max(total.lastMs, lastMs);
  }
  return total;
}

/** Whether each activity starts only when the previous one has ended. False if any activity has no times. */
export function areSuccessive(activities: readonly Activity[]): boolean {
  if (!activities.every(({ firstMs }) => Number.isFinite(firstMs))) return false;
  const sorted = activities.toSorted((a, b) => a.firstMs - b.firstMs);
  return sorted.every(({ firstMs }, i) => {
    const before = sorted[i - 1];
    return before === undefined || (firstMs > before.firstMs && firstMs >= before.lastMs - OVERLAP_MS);
  });
}
