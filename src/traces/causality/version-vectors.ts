import { type ClockEvent, lostEntry } from './clock-event.ts';

/** Fewer records with an unchanged counter are reported as duplicates instead. */
const MIN_SNAPSHOTS = 3;
const MIN_SHARE = 0.2;

/**
 * Drops the snapshots from a log of version vectors. A version vector advances only on a local update, so merges
 * and reads are logged with an unchanged own counter. If such records are common, only the updates are returned;
 * their order is still exact. A record whose clock went backward is always kept.
 */
export function withoutSnapshots(records: ClockEvent[]): ClockEvent[] {
  const latest = new Map<string, Map<string, number>>();
  const events: ClockEvent[] = [];
  for (const record of records) {
    const { host, clock } = record;
    const previous = latest.get(host);
    latest.set(host, clock);
    const wentBack = previous !== undefined && lostEntry(previous, clock) !== undefined;
    if (wentBack || clock.get(host) !== previous?.get(host))
      events.push({ ...record, ...(previous && { previous }) });
  }
  const snapshots = records.length - events.length;
  return snapshots >= MIN_SNAPSHOTS && snapshots >= records.length * MIN_SHARE ? events : records;
}
