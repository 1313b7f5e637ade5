import { parseJson } from '../readers/json-scan.ts';
import { isObject, numberOf } from '../readers/json-value.ts';

export interface ClockEvent {
  host: string;
  /** The clock after the event, without zero entries. */
  clock: Map<string, number>;
  text: string;
  /** Its first line, 1-based. */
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
  return clockOf(typeof value === 'string' ? parseJson(value) : value);
}

/** The non-zero entries of an object whose values are all counters. Undefined for any other value. */
export function clockOf(value: unknown): Map<string, number> | undefined {
  if (!isObject(value)) return undefined;
  const clock = new Map<string, number>();
  for (const [host, written] of Object.entries(value)) {
    const count = numberOf(written);
    if (count === undefined || !Number.isInteger(count) || count < 0) return undefined;
    if (count > 0) clock.set(host, count);
  }
  return clock;
}

/** The first entry of a clock that is lower in a later clock of the same host. */
export function lostEntry(
  earlier: ReadonlyMap<string, number>,
  later: ReadonlyMap<string, number>,
): [host: string, count: number] | undefined {
  for (const entry of earlier) if ((later.get(entry[0]) ?? 0) < entry[1]) return entry;
  return undefined;
}
