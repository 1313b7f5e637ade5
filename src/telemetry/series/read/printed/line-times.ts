/**
 * Finds the times in the lines of a tool's output, for printed-reader.ts. A time may be on a line of its own, as
 * `date` or `watch` prints it, or at either end of a row. The times are returned as text, and parsed later with the
 * table's time zone.
 */

import { TimestampParser } from '#formats/logs/times/timestamp-parser';
import { isTimeText } from '../tables/time-column.ts';

/** What scripts and `watch` put before a time: `=== `, `# sampled at `, `Time: `, `Every 2.0s: free   web-1: `. */
const BEFORE_TIME = /^(?:Every [\d.,]{1,6}s: .{0,200}: |\W{0,80}(?:[a-z]{1,12}\W{1,6}){0,2})$/i;
const MAX_TIME_LINE_CHARS = 240;
const AFTER_TIME = /^(?:\]|:| \|)?(?:\s|$)/;
/** `Nov  3 08:00:00.123` and `2026-11-03 08:00:00` */
const TRAILING_TIME =
  /\s((?:(?:\d{4}-\d\d-\d\d|[A-Z][a-z]{2} {1,2}\d\d?)[ T])\d\d:\d\d:\d\d[\d.:Z+-]{0,16})$/;

const parser = new TimestampParser({ timezone: 'UTC', latestMs: Date.UTC(2100, 0) });

/**
 * The time on a trimmed line that has nothing else but decoration, such as `=== 2026-11-03 08:00:00 ===`. Otherwise
 * undefined.
 */
export function soleTime(text: string): string | undefined {
  if (text.length > MAX_TIME_LINE_CHARS) return undefined;
  const epoch = /^\W{0,80}(1\d{9}(?:\d{3}|\.\d{1,9})?)\W{0,80}$/.exec(text)?.[1];
  if (epoch !== undefined || !/\d:\d\d/.test(text)) return epoch;
  let end = text.length;
  while (/\W/.test(text.charAt(end - 1))) end--;
  for (const { index } of text.matchAll(/\b\w/g)) {
    const time = text.slice(index, end);
    // A word after a gap is a column, not the name of a zone.
    if (BEFORE_TIME.test(text.slice(0, index)) && isTimeText(time) && !/ {2}\S{1,40}$/.test(time))
      return time;
    if (/^\d/.test(time) && !text.startsWith('Every ')) break;
  }
  return undefined;
}

export interface TimedLine {
  /** Empty if the line has no time. */
  readonly time: string;
  readonly side: 'start' | 'end' | undefined;
  readonly rest: string;
}

/** Takes the time off either end of a trimmed line. */
export function splitTime(text: string): TimedLine {
  const epoch = /^1[4-9]\d{8}(?:\d{3}|\.\d{1,9})?(?=\s)/.exec(text)?.[0];
  if (epoch !== undefined) return { time: epoch, side: 'start', rest: text.slice(epoch.length).trimStart() };
  const from = Number(text.startsWith('['));
  // The parser would take a following column for a zone or a year.
  const start = text.slice(0, 64).split(/(?<=\d|[AP]M) {2}|\t/, 1)[0] ?? '';
  if (start.includes(':') && parser.readAt(start, from)) {
    const [time, rest] = [text.slice(from, parser.end), text.slice(parser.end)];
    const after = AFTER_TIME.exec(rest)?.[0];
    if (after !== undefined && time.includes(':'))
      return { time, side: 'start', rest: rest.slice(after.length).trimStart() };
  }
  const time = TRAILING_TIME.exec(text.slice(-48))?.[1];
  return time === undefined
    ? { time: '', side: undefined, rest: text }
    : { time, side: 'end', rest: text.slice(0, -time.length).trimEnd() };
}
