/**
 * The types and basic operations of vector clocks. A vector clock has a counter for each host, and a host raises its
 * own counter at each event. One event happened before another if none of its counters is higher.
 */

import { asNumber, isObject, parseJson } from '#common/json';

export interface ClockEvent {
  host: string;
  /** The clock after the event, without zero entries. */
  clock: Map<string, number>;
  text: string;
  /** The event's first line, 1-based. */
  line: number;
  /** The clock of the host's preceding record, if that record is not an event of the execution. */
  previous?: Map<string, number>;
}

/** One run of a system. A log may contain several. */
export interface Execution {
  label: string;
  events: ClockEvent[];
  /** The number of events whose clock could not be parsed. */
  unreadable: number;
}

/**
 * Parses a clock written as JSON, `{"a":1, "b":2}`, or as a string literal with escaped quotes, as TLC prints it.
 * Returns undefined for anything else.
 */
export function readClock(text: string): Map<string, number> | undefined {
  const value = parseJson(text) ?? (text.includes('\\"') ? parseJson(`"${text}"`) : undefined);
  return toClock(typeof value === 'string' ? parseJson(value) : value);
}

/** The non-zero entries of an object whose values are all counters. Undefined for any other value. */
export function toClock(value: unknown): Map<string, number> | undefined {
  if (!isObject(value)) return undefined;
  const clock = new Map<string, number>();
  for (const [host, written] of Object.entries(value)) {
    const count = asNumber(written);
    if (count === undefined || !Number.isInteger(count) || count < 0) return undefined;
    if (count > 0) clock.set(host, count);
  }
  return clock;
}

/** The first entry of a clock that is lower in a clock that should include it. */
export function findDecrease(
  earlier: ReadonlyMap<string, number>,
  later: ReadonlyMap<string, number>,
): [host: string, count: number] | undefined {
  for (const entry of earlier) if ((later.get(entry[0]) ?? 0) < entry[1]) return entry;
  return undefined;
}

/**
 * A snapshot is a record whose host's own counter is unchanged. Snapshots are dropped only if there are at least this
 * many and they make up this share of the records. Rarer ones are reported as duplicates instead.
 */
const MIN_SNAPSHOTS = 3;
const MIN_SNAPSHOT_SHARE = 0.2;

/**
 * Drops the snapshots from a log of version vectors. A version vector advances only on a local update, so merges
 * and reads are logged with an unchanged own counter. If such records are common, only the updates are returned;
 * their order is still exact. A record whose clock went backward is always kept.
 */
export function dropSnapshots(records: ClockEvent[]): ClockEvent[] {
  const latest = new Map<string, Map<string, number>>();
  const events: ClockEvent[] = [];
  for (const record of records) {
    const { host, clock } = record;
    const previous = latest.get(host);
    latest.set(host, clock);
    const wentBack = previous !== undefined && findDecrease(previous, clock) !== undefined;
    if (wentBack || clock.get(host) !== previous?.get(host))
      events.push({ ...record, ...(previous && { previous }) });
  }
  const snapshots = records.length - events.length;
  return snapshots >= MIN_SNAPSHOTS && snapshots >= records.length * MIN_SNAPSHOT_SHARE ? events : records;
}
