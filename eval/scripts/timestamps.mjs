// Reads and shifts the timestamps in recorded logs, at a resolution of one second.
import { readFileSync } from 'node:fs';

const TIME =
  /\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d|\d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d|(?<="time":|"ts":|signal-handler \()\d{10}/g;

/** The lines of a file, each with its record's time (0 before the first) and whether it has its own timestamp. */
export function readTimedLines(path) {
  let timeMs = 0;
  return (readFileSync(path, 'utf8').match(/.*\n/g) ?? []).map((text) => {
    const [time] = text.match(TIME) ?? [];
    if (time !== undefined) timeMs = parse(time);
    return { text, timeMs, isTimed: time !== undefined };
  });
}

/** Shifts all timestamps in a text by whole seconds. */
export function shiftTimes(text, byMs) {
  return text.replace(TIME, (time) => formatLike(time, new Date(parse(time) + byMs)));
}

export function joinLines(lines) {
  return lines.map(({ text }) => text).join('');
}

function parse(time) {
  if (!time.includes(':')) return Number(time) * 1000;
  return Date.parse(`${time.replace('T', ' ')} GMT`);
}

function formatLike(time, date) {
  if (!time.includes(':')) return String(date.getTime() / 1000);
  if (time[2] === ' ') return date.toUTCString().slice(5, 25);
  return date.toISOString().slice(0, 19).replaceAll('-', time[4]).replace('T', time[10]);
}

/** A timestamp with a time zone. */
export const ZONE = /:\d\d(?:[.,]\d+)?(?:Z| UTC| ?[+-]\d\d:?\d\d)|"(?:time|ts)":\d{10}/;
