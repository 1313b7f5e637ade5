// Times as the recorded logs write them, to the second, for scripts that move or cut by them.
import { readFileSync } from 'node:fs';

const TIME =
  /\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d|\d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d|(?<="time":|"ts":|signal-handler \()\d{10}/g;

/** Each line of a file with the second in which its record was written (0 before the first), and whether it tells that itself. */
export function linesOf(path) {
  let timeMs = 0;
  return (readFileSync(path, 'utf8').match(/.*\n/g) ?? []).map((text) => {
    const [time] = text.match(TIME) ?? [];
    if (time !== undefined) timeMs = parse(time);
    return { text, timeMs, isTimed: time !== undefined };
  });
}

/** A text with all its times moved by whole seconds. */
export function moved(text, byMs) {
  return text.replace(TIME, (time) => writtenLike(time, new Date(parse(time) + byMs)));
}

export function textOf(lines) {
  return lines.map(({ text }) => text).join('');
}

function parse(time) {
  if (!time.includes(':')) return Number(time) * 1000;
  return Date.parse(`${time.replace('T', ' ')} GMT`);
}

function writtenLike(time, date) {
  if (!time.includes(':')) return String(date.getTime() / 1000);
  if (time[2] === ' ') return date.toUTCString().slice(5, 25);
  return date.toISOString().slice(0, 19).replaceAll('-', time[4]).replace('T', time[10]);
}

/** A time that names its zone. */
export const ZONE = /:\d\d(?:[.,]\d+)?(?:Z| UTC| ?[+-]\d\d:?\d\d)|"(?:time|ts)":\d{10}/;
