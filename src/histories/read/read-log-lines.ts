import type { HistoryEvent } from '../operation.ts';
import { eventType } from './read-record.ts';
import { ValueReader } from './value-reader.ts';

const LONGEST_LINE = 1_000_000;

/** Reads Jepsen's log format, `4  :invoke  :cas  [2 4]`, after any prefix. Other lines are skipped. */
export function readLogLines(text: string): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  let line = 0;
  for (let start = 0; start < text.length; ) {
    const newline = text.indexOf('\n', start);
    const end = newline < 0 ? text.length : newline;
    line += 1;
    const event = end - start > LONGEST_LINE ? undefined : readLine(text.slice(start, end), line);
    if (event !== undefined) events.push(event);
    start = end + 1;
  }
  return events;
}

function readLine(text: string, line: number): HistoryEvent | undefined {
  for (let colon = text.indexOf(':'); colon >= 0; colon = text.indexOf(':', colon + 1)) {
    if (!isBlank(text.charCodeAt(colon - 1))) continue;
    const type = eventType(wordFrom(text, colon + 1));
    if (type === undefined) continue;
    const before = text.slice(0, colon).trimEnd();
    const process = before.slice(Math.max(before.lastIndexOf(' '), before.lastIndexOf('\t')) + 1);
    const rest = text.slice(colon + 1 + wordFrom(text, colon + 1).length).trim();
    if (process === '' || !rest.startsWith(':')) return undefined;
    const f = wordFrom(rest, 1);
    const reader = new ValueReader(rest.slice(1 + f.length), false, line);
    return { process, type, f, value: reader.peek() === undefined ? null : reader.read(), line };
  }
  return undefined;
}

function wordFrom(text: string, start: number): string {
  let end = start;
  while (end < text.length && !isBlank(text.charCodeAt(end))) end += 1;
  return text.slice(start, end);
}

function isBlank(code: number): boolean {
  return code === 0x20 || code === 0x09 || code === 0x0d;
}
