import { isUtf8 } from 'node:buffer';
import { DAY_MS } from '../../times/calendar.ts';
import { type FormatContext } from '../format.ts';
import { createRecordJoiner } from '../records/joiner.ts';
import { END_BYTES } from './file-ends.ts';

/**
 * The times of the records in some lines that are looked at before a log is read, UTC ms. Of the context only its parser
 * of times learns from them.
 */
export function recordTimes(lines: readonly string[], context: FormatContext): number[] {
  const { margin } = context;
  const times: number[] = [];
  const joiner = createRecordJoiner({ ...context }, ({ timeMs }) => {
    if (timeMs !== undefined) times.push(timeMs);
  });
  for (const line of lines.map(decodeUtf8))
    joiner.push(margin === undefined ? line : line.replace(margin, ''), 0);
  joiner.end();
  return times;
}

/** The ends of a file come one character per byte, but month names and the space before `PM` need not be ASCII. */
function decodeUtf8(line: string): string {
  if (!/[\xc2-\xf4][\x80-\xbf]/.test(line) || /[\u0100-\uffff]/.test(line)) return line;
  const bytes = Buffer.from(line, 'latin1');
  return isUtf8(bytes) ? bytes.toString('utf8') : line;
}

/** `12:` and `13-` of `grep -n`; `    12<tab>` of `cat -n` and `nl`; `12→` and `12 | ` of editors. */
const NUMBER = /^ {0,8}(\d{1,9})(?:[:\t→-]| [|│] ?|$)/;
/** Of the lines around a match; where there is no match, that is a year. */
const CONTEXT_LINE = /^\d{1,9}-/;
/** What a paste into a ticket or a mail puts before each line. */
const INDENT = /^[ \t>]{1,16}/;
/** What `grep` writes between two places. */
const GROUP_SEPARATOR = '--';

/**
 * What stands before every line at the end of a log and is no part of it: numbers that rise, or an indentation. It is a
 * margin where no fewer records have a time without it.
 */
export function detectMargin(tail: string, context: FormatContext): RegExp | undefined {
  const lines = tail
    .slice(-END_BYTES)
    .split('\n')
    .slice(tail.length < END_BYTES ? 0 : 1)
    .filter((line) => line.trim() !== '' && line !== GROUP_SEPARATOR);
  const margin = numberMargin(lines) ?? indentMargin(lines);
  if (margin === undefined) return undefined;
  const isMargin =
    recordTimes(lines, { ...context, margin }).length >= Math.max(1, recordTimes(lines, context).length);
  context.time.forgetLines();
  return isMargin ? margin : undefined;
}

function numberMargin(lines: readonly string[]): RegExp | undefined {
  let last = 0;
  for (const line of lines) {
    const number = Number(NUMBER.exec(line)?.[1] ?? 0);
    if (number <= last) return undefined;
    last = number;
  }
  return lines.length > 1 && !lines.every((line) => CONTEXT_LINE.test(line)) ? NUMBER : undefined;
}

function indentMargin(lines: readonly string[]): RegExp | undefined {
  let common = INDENT.exec(lines[0] ?? '')?.[0] ?? '';
  for (const line of lines) while (!`${line} `.startsWith(common)) common = common.slice(0, -1);
  return common === '' ? undefined : new RegExp(`^${common}`);
}

/** UTC+14, the zone that is farthest ahead. */
const FARTHEST_ZONE_MS = (14 / 24) * DAY_MS;

/**
 * Takes the year of times that carry none from the end of a log: its newest time cannot be later than `latestMs`,
 * and earlier ones are not later than that by more than a day. Where the end has no date either, it is of the day on which
 * the log was written last, by its own clock. Changes nothing where the end has a year.
 */
export function inferYear(tail: string, context: FormatContext): void {
  const { time } = context;
  const lines = tail.slice(-END_BYTES).split('\n').slice(1);
  const newestMs = Math.max(...recordTimes(lines, context));
  if (time.sawYearless && newestMs + DAY_MS < time.latestMs) time.setLatest(newestMs + DAY_MS, false);
  // An end without times leaves what the clocks of the world allow.
  if (newestMs === Number.NEGATIVE_INFINITY) time.setLatest(time.latestMs - DAY_MS + FARTHEST_ZONE_MS, false);
  else if (time.sawDateless)
    time.setLatest(datedEndMs(lines, context) ?? nearestDay(newestMs, time.latestMs - DAY_MS), false);
  time.forgetLines();
}

const HOUR_MS = DAY_MS / 24;

/**
 * The end of a log in which one logger writes dates and another a clock alone, where both wrote in its last hour: the time of
 * a file that was copied tells nothing.
 */
function datedEndMs(lines: readonly string[], context: FormatContext): number | undefined {
  const times = lines.flatMap((line) => {
    context.time.forgetLines();
    return recordTimes([line], context).map((ms) => ({ ms, isDated: !context.time.sawDateless }));
  });
  const dated = times.findLast(({ isDated }) => isDated);
  const clock = times.findLast(({ isDated }) => !isDated);
  if (dated === undefined || clock === undefined) return undefined;
  const endMs = nearestDay(clock.ms, dated.ms);
  return Math.abs(endMs - dated.ms) <= HOUR_MS ? Math.max(endMs, dated.ms) : undefined;
}

/** The time that a clock showed when a log was written last: a zone sets it apart by half a day at the most. */
function nearestDay(clockMs: number, writtenMs: number): number {
  return clockMs - Math.round((clockMs - writtenMs) / DAY_MS) * DAY_MS;
}
