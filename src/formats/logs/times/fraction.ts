/**
 * Recovers the fraction of a second as a log line wrote it, since a parsed time keeps neither nanoseconds nor
 * trailing zeros.
 */
import type { LogEvent } from '../event.ts';

const FRACTION = /(?<=\d:?\d\d:?\d\d)[.,:](\d{1,9})(?!\d)/g;
/** A header is near the start of its line. */
const MAX_SEARCHED_CHARS = 2_000;

/** The digits after the second of a record's time, as its line has them: `25` or `250113907`. Empty if there are none. */
export function fractionOf({ raw, timeMs = 0 }: Pick<LogEvent, 'raw' | 'timeMs'>): string {
  const micros = Math.min(999_999, Math.round((timeMs - Math.floor(timeMs / 1000) * 1000) * 1000));
  for (const [, digits = ''] of raw.slice(0, MAX_SEARCHED_CHARS).matchAll(FRACTION))
    if (Math.abs(Number(`0.${digits}`) * 1e6 - micros) <= 1) return digits;
  // The time is a number, which holds no more than microseconds.
  return String(micros)
    .padStart(6, '0')
    .replace(/(?:000){1,2}$/, '');
}
