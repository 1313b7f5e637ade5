import { type Level } from '../event.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { levelOfLetter } from './text/levels.ts';

/** Reads Android's brief layout: `D/Tag( 123): message`. */
export function readLogcatBrief(text: string): ReadResult {
  const match = /^([VDIWEFA])\/([^( ][^(]{0,60})\( *(\d+)\): /.exec(text.slice(0, 90));
  if (!match) return undefined;
  const level = { V: 'trace', D: 'debug', I: 'info', W: 'warn', E: 'error', F: 'fatal', A: 'fatal' }[
    match[1] ?? 'I'
  ] as Level;
  return createEvent('logcat', text.slice(match[0].length), {
    level,
    component: match[2]?.trim(),
    pid: Number(match[3]),
  });
}

/** Android's time layout: `01-15 10:30:45.123 W/Tag( 123): message`. */
export function readTimedLogcat(text: string, pos: number, context: FormatContext): ReadResult {
  const event = readLogcatBrief(text.slice(pos + 1));
  if (event !== undefined && !Array.isArray(event)) event.timeMs = context.time.ms;
  return event;
}

/** Android's threadtime layout: `01-15 10:30:45.123  1234  5678 E Tag: message`. */
export function readThreadTime(text: string, pos: number, context: FormatContext): ReadResult {
  const match = /^ +(\d{1,7}) +\d{1,7} ([VDIWEFA]) (?=\S)/.exec(text.slice(pos, pos + 32));
  const colon = match ? text.indexOf(': ', pos + match[0].length) : -1;
  if (!match || colon < 0 || colon - pos > 120) return undefined;
  const level = match[2] === 'A' ? 'fatal' : levelOfLetter(match[2]?.charCodeAt(0) ?? 0);
  return createEvent('logcat', text.slice(colon + 2), {
    timeMs: context.time.ms,
    level,
    component: text.slice(pos + match[0].length, colon).trimEnd(),
    pid: Number(match[1]),
  });
}
