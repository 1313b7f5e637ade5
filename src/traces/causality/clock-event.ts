import { parseJson } from '../readers/json-scan.ts';
import { isObject, numberOf } from '../readers/json-value.ts';

/** An event of a log that carries vector clocks. */
export interface ClockEvent {
  host: string;
  /** The clock after the event: entries above zero. */
  clock: Map<string, number>;
  text: string;
  /** Number of the line it begins in, from 1. */
  line: number;
  /** The clock of the host's preceding record, if that record is not an event of the execution. */
  previous?: Map<string, number>;
}

/** One run of a system, of which a log may hold several. */
export interface Execution {
  label: string;
  events: ClockEvent[];
  /** Events whose clock could not be read. */
  unreadable: number;
}

/**
 * Reads a clock written as JSON, `{"a":1, "b":2}`, or as a string literal with escaped quotes, as TLC prints it.
 * Returns undefined for anything else.
 */
export function readClock(text: string): Map<string, number> | undefined {
  const value = parseJson(text) ?? (text.includes('\\"') ? parseJson(`"${text}"`) : undefined);
  return clockOf(typeof value === 'string' ? parseJson(value) : value);
}

/** The entries above zero of an object whose values are all counters; undefined for any other value. */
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
