/**
 * Infers from the first and last lines of a log (its head and tail), before it is read, the year or date that
 * its timestamps omit, and its margin: a prefix of every line, such as a line number. The timestamp parser
 * gives a yearless time the latest year that keeps it before the upper bound `latestMs`, so these functions
 * choose a year by moving that bound.
 */
import { isUtf8 } from 'node:buffer';
import { DAY_MS } from '../../times/calendar.ts';
import type { FormatContext } from '../format.ts';
import { createRecordJoiner } from '../records/joiner.ts';
import { END_BYTES } from './file-ends.ts';

/** The times of the records in some sample lines, UTC ms. Only the context's timestamp parser keeps state from them. */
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

/** File ends are read one character per byte, but month names and the space before `PM` may be non-ASCII. */
function decodeUtf8(line: string): string {
  if (!/[\xc2-\xf4][\x80-\xbf]/.test(line) || /[\u0100-\uffff]/.test(line)) return line;
  const bytes = Buffer.from(line, 'latin1');
  return isUtf8(bytes) ? bytes.toString('utf8') : line;
}

/** `12:` and `13-` of `grep -n`; `    12<tab>` of `cat -n` and `nl`; `12→` and `12 | ` of editors. */
const NUMBER = /^ {0,8}(\d{1,9})(?:[:\t→-]| [|│] ?|$)/;
/** A context line of `grep`. If all lines look like this, the number is a year. */
const CONTEXT_LINE = /^\d{1,9}-/;
/** The prefix that text gets when it is pasted into a ticket or an email. */
const INDENT = /^[ \t>]{1,16}/;
/** The line that `grep` prints between groups of matches. */
const GROUP_SEPARATOR = '--';

/**
 * Finds a prefix of all lines that is not part of the log: increasing line numbers or an indentation. It is
 * accepted if at least as many records have a time without it.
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
 * Sets the upper bound for timestamps without a year from the end of a log. The newest is not after
 * `latestMs`, and no earlier line is more than a day after the newest. If the end has no date either, it is
 * placed on the day of the last write, by the log's own clock. Does nothing if the end has a year.
 */
export function inferYear(tail: string, context: FormatContext): void {
  const { time } = context;
  const lines = tail.slice(-END_BYTES).split('\n').slice(1);
  if (hasOnlyFullDates(lines, context)) return;
  const newestMs = Math.max(...recordTimes(lines, context));
  if (time.sawYearless && newestMs + DAY_MS < time.latestMs) time.setLatest(newestMs + DAY_MS, false);
  // Without times at the end, allow for any time zone.
  if (newestMs === Number.NEGATIVE_INFINITY) time.setLatest(time.latestMs - DAY_MS + FARTHEST_ZONE_MS, false);
  else if (time.sawDateless) time.setLatest(nearestDay(newestMs, time.latestMs - DAY_MS), false);
  time.forgetLines();
}

const ISO_TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?:[+-]\d\d:\d\d)?/g;
const CLOCK = /\d:\d\d:\d|\d\.\d\d\.\d|(?<![\d.])\d\d?:\d\d(?!\d)/;

/** Whether each line has an ISO date and time, and no other time of day, so that none needs a year or a date. */
export function hasOnlyIsoTimes(text: string): boolean {
  return text.split('\n').every((line) => {
    const rest = line.replace(ISO_TIME, '');
    return line === '' || (rest !== line && !CLOCK.test(rest));
  });
}

/**
 * Whether the timestamps of all lines have a full date. For speed, only the last 3 lines and those with a
 * time of day outside an ISO date are parsed. False if those are more than half of the lines.
 */
function hasOnlyFullDates(lines: readonly string[], context: FormatContext): boolean {
  const { time } = context;
  const doubtful = lines.filter((line, i) => i >= lines.length - 3 || CLOCK.test(line.replace(ISO_TIME, '')));
  if (doubtful.length > lines.length / 2) return false;
  const isDated = recordTimes(doubtful, context).length > 0 && !time.sawYearless && !time.sawDateless;
  time.forgetLines();
  return isDated;
}

const YEAR_MS = 365.25 * DAY_MS;
/** The lines sampled at each end. */
const YEAR_SAMPLE_LINES = 16;
/** Lines have the same layout if this many leading characters are equal apart from their digits. */
const LAYOUT_CHARS = 12;
/** The first line of `journalctl`, which gives the date of the journal's last entry. */
const JOURNAL_END = /^-- (?:Logs begin|Journal begins) at [^,\n]{1,60}, ends? at \S{1,12} (\d{4}-\d\d-\d\d) /;
const YEAR = /\b20\d\d[-/:. ]/;

/**
 * Places timestamps without a year near the dated records at the ends of the same log, if the file was
 * modified much later, as a copy is. A dated record is ignored unless it is within 7 days of a yearless
 * record's day of the year. No timestamp is placed after the end that the first line of `journalctl` states.
 */
export function adoptYear(head: string, tail: string, context: FormatContext): void {
  const { time } = context;
  // The last day ends at most two days after its start in UTC, in any zone.
  const statedMs = Date.parse(JOURNAL_END.exec(head)?.[1] ?? '') + 2 * DAY_MS;
  if (statedMs < time.latestMs) time.setLatest(statedMs, false);
  const dated: number[] = [];
  const yearless: number[] = [];
  let hasDates = true;
  const sample = (lines: readonly string[]): void => {
    // One line stands for all that start alike and agree in having a year.
    const layouts = new Map(
      lines
        .filter((line) => /^\S/.test(line) && line.includes(':'))
        .map((line) => [`${line.slice(0, LAYOUT_CHARS).replace(/\d/g, '0')}${YEAR.test(line)}`, line]),
    );
    for (const line of [...layouts.values()].slice(-2 * YEAR_SAMPLE_LINES)) {
      const times = recordTimes([line], context);
      const { sawYearless, sawDateless } = time;
      time.forgetLines();
      (sawYearless && !hasOwnYear(line, times, context) ? yearless : dated).push(...times);
      hasDates &&= !sawDateless;
    }
  };
  sample([...head.split('\n', YEAR_SAMPLE_LINES), ...tail.split('\n').slice(-YEAR_SAMPLE_LINES)]);
  if (yearless.length > 0 && dated.length === 0)
    sample([...head.split('\n').slice(0, -1), ...tail.split('\n')].filter((line) => YEAR.test(line)));
  const isInSeason = (ms: number): boolean =>
    yearless.length === 0 ||
    yearless.some(
      (other) => Math.abs(other - ms - Math.round((other - ms) / YEAR_MS) * YEAR_MS) <= 7 * DAY_MS,
    );
  const latestMs = Math.max(...dated.filter(isInSeason)) + YEAR_MS / 2;
  // A clock that was never set shows 1970.
  if (hasDates && latestMs > 2 * YEAR_MS && latestMs < time.latestMs) time.setLatest(latestMs, false);
}

/** Whether the record inside a header without a year has one: its time does not move with the upper bound. */
function hasOwnYear(line: string, [timeMs]: readonly number[], context: FormatContext): boolean {
  const { time } = context;
  const { latestMs } = time;
  time.setLatest(latestMs + 2 * YEAR_MS, false);
  const [movedMs] = recordTimes([line], context);
  time.setLatest(latestMs, false);
  time.forgetLines();
  return movedMs === timeMs;
}

/** A line with a time of day that follows no full date, perhaps behind a label. */
const MAYBE_DATELESS_LINE =
  /^(?![^\n]{0,200}\d{4}[-/]\d\d[-/]\d\d[T ]\d)(?=[^\n]{0,200}\d:\d\d:\d\d)[^\n]{1,4000}/gm;
/** A line with a year, a time since the epoch, or a day as syslog and klog write it. */
const MAYBE_DATED_LINE =
  /^(?=[^\n]{0,200}\b(?:20\d\d[-/:. ,]|1\d{9}|(?:[A-Z][a-z]{2} {1,2}\d\d?|[IWEF]\d{4}) \d\d:))[^\n]{1,4000}/gm;
const MAX_LINES_TRIED = 200;

/**
 * Gives the first times of day of a log the date of its first dated record. Later ones follow the line before them.
 * @param texts gives further parts of the log, in their order
 */
export function adoptDate(head: string, texts: () => readonly string[], context: FormatContext): void {
  const { time } = context;
  const read = (lines: readonly string[]): { firstMs: number | undefined; isDateless: boolean } => {
    const [firstMs] = recordTimes(lines, context);
    const isDateless = time.sawDateless;
    time.forgetLines();
    return { firstMs, isDateless };
  };
  if (!read(head.match(MAYBE_DATELESS_LINE)?.slice(0, YEAR_SAMPLE_LINES) ?? []).isDateless) return;
  const tried = new Set<string>();
  for (const text of [head, ...texts()])
    for (const [line] of text.matchAll(MAYBE_DATED_LINE)) {
      if (tried.size >= MAX_LINES_TRIED) return;
      // Many lines without a date may mention a year or a long number in the same words.
      const wording = line.replace(/\d+/g, '0');
      if (tried.has(wording)) continue;
      tried.add(wording);
      const { firstMs, isDateless } = read([line]);
      if (firstMs === undefined || isDateless) continue;
      time.dateFrom(firstMs);
      return;
    }
}

/**
 * Moves a time of day to the day on which it is nearest to `writtenMs`. A zone shifts it by at most half a
 * day.
 */
function nearestDay(clockMs: number, writtenMs: number): number {
  return clockMs - Math.round((clockMs - writtenMs) / DAY_MS) * DAY_MS;
}
