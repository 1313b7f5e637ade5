/**
 * Judges whether the parsers understood a log file, so that an answer can warn that its counts may be wrong.
 * A doubt is a sign of misreading in one record, such as many timestamps inside it. A header is the time and
 * level at the start of a record.
 */

import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import type { FileReport, LogEvent } from './event.ts';
import { CLOCK } from './parsers/text/timestamps.ts';
import { isFrame } from './stack-trace.ts';

/** Counts of the signs of misreading in a file. The counts of a file's parts can be added. */
export interface Doubts {
  /** The records that seem to be inside others, by their timestamps or levels. */
  merged: number;
  /** Records without a time or a level whose text has one. */
  missed: number;
  /** Very long records without a level or a stack trace. */
  bulky: number;
  /** Structured records without a level that have a level as a value. */
  unleveled: number;
  /** Further lines that no header or stack trace accounts for. */
  joined: number;
}

export function sumDoubts(parts: readonly Doubts[]): Doubts {
  const sum = (key: keyof Doubts): number => sumBy(parts, (part) => part[key]);
  return {
    merged: sum('merged'),
    missed: sum('missed'),
    bulky: sum('bulky'),
    unleveled: sum('unleveled'),
    joined: sum('joined'),
  };
}

/**
 * A record with this many times or levels is taken for several records. An ordinary record may have a few
 * times: when something was created, changed and ended.
 */
const MIN_MERGED = 5;
/** A shorter line has no room for `MIN_MERGED` records. */
const MIN_MERGED_CHARS = 400;
/** A record of this length, about 200 ordinary lines, may be a whole log that was read as one record. */
const BULKY_CHARS = 16_000;
/** Fewer doubtful records are a banner, or so few that an answer shows them all. */
const MIN_DOUBTS = 10;
/** Fewer lines in no known format are not worth a warning. */
const MIN_PLAIN_RECORDS = 30;
/** A file is misread if it has this many unexplained continuation lines per record. */
const LINES_PER_RECORD = 10;
/**
 * A record with a level may have this many continuation lines without raising a doubt, since they may be
 * settings or a query.
 */
const MAX_DETAIL_LINES = 200;
/**
 * One record adds at most this many lines to `joined`, since one dump says nothing about hundreds of records
 * around it.
 */
const MAX_JOINED_LINES = 1_000;

/** A time of day, or a time since the epoch from 2014 to 2033. */
const TIMES = new RegExp(String.raw`${CLOCK.source}|(?<![\w.-])1[4-9]\d{8}(?:\d{3}){0,3}(?![\w-])`, 'g');
/** A level before a message, or under a key for levels. A setting such as `root = INFO` is neither. */
const LEVELS =
  /(?<![\w.]|[=:] ?)(?:DEBUG|INFO|WARN|WARNING|ERROR|FATAL)[ \t\]|:,;>~#-]{1,8}[\w[]|\[(?:debug|info|warn|warning|error|fatal) {0,4}\] ?[\w[]|["'](?:[Ll]evel|[Ss]everity)\w{0,5}\\?["']: ?\\?["'][A-Za-z]/g;
const LEVEL_VALUE = /^(?:debug|info|warn|warning|error|fatal)$/i;
/** The start of a frame, a nested value, a row of a table or a setting. */
const DETAIL = /^(?:[\s|+(*#-]|Caused by|[A-Za-z][\w .()/-]{0,80}(?:=|: ))/;
/** A blank line, or one of nested data or settings: a member, an item, a tag, a comment or a bracket. */
const NESTED = /^(?:$|[-<#}\]"]|[\w./-]{1,80} ?(?:=|:(?: |$)))|[;{,]$/;

/** Adds what a complete record leaves unexplained, and returns whether there was anything. */
export function addDoubts(event: LogEvent, doubts: Doubts): boolean {
  const { timeMs, level, fields } = event;
  const { raw, rest } = event.own ?? event;
  // Nearly all records end the test here. Only a file's first line can be a whole log that lost its line feeds.
  if (level !== undefined && rest === undefined && raw.length < BULKY_CHARS && event.line > 1) return false;
  if (event.format === 'crash') return false;
  // Under a level, a tab starts a frame or a setting.
  const lines = rest?.filter((line) => (level === undefined || line[0] !== '\t') && !isFrame(line)) ?? [];
  const isPlain = fields === undefined && lines.length === rest?.length;
  if (isPlain && (level === undefined || lines.length > MAX_DETAIL_LINES))
    doubts.joined += Math.min(MAX_JOINED_LINES, lines.filter((line) => !NESTED.test(line.trim())).length);
  if (raw.length >= MIN_MERGED_CHARS || lines.length >= MIN_MERGED) {
    const text = [raw, ...lines].join('\n');
    const isLong = text.length >= BULKY_CHARS && lines.length === (rest?.length ?? 0);
    if (isLong && level === undefined && (timeMs === undefined || count(TIMES, text) >= MIN_DOUBTS))
      doubts.bulky++;
    const merged = countMerged(event, text, lines);
    if (merged >= MIN_MERGED) {
      doubts.merged += merged;
      return true;
    }
  }
  if (level !== undefined) return false;
  if (timeMs === undefined && [event.raw, event.own?.raw ?? '', ...(rest ?? [])].some(hasHeader))
    doubts.missed++;
  else if (fields !== undefined && hasLevelValue(fields)) doubts.unleveled++;
  else return false;
  return true;
}

/**
 * Estimates how many records a text holds. In a record with a time or a level, further times alone or levels
 * alone are data, unless they are on lines that could be records.
 */
function countMerged({ timeMs, level }: LogEvent, text: string, lines: readonly string[]): number {
  const levels = count(LEVELS, text);
  if (timeMs === undefined && level === undefined) return Math.max(levels, count(TIMES, text));
  const both = levels < MIN_MERGED ? 0 : Math.min(levels, count(TIMES, text));
  return Math.max(both, lines.filter((line) => !DETAIL.test(line) && hasHeader(line)).length);
}

function count(pattern: RegExp, text: string): number {
  let found = 0;
  while (pattern.test(text)) found++;
  return found;
}

function hasHeader(line: string): boolean {
  return line.search(TIMES) >= 0 || line.search(LEVELS) >= 0;
}

function hasLevelValue(fields: Record<string, unknown>): boolean {
  return Object.values(fields).some((value) => typeof value === 'string' && LEVEL_VALUE.test(value));
}

/** Adds `misread` and its warning to a report if the doubts concern at least half of the file's records. */
export function judgeReading(name: string, report: FileReport, doubts: Doubts): FileReport {
  const doubt = describeDoubts(report, doubts);
  const reason = doubt ?? describePlain(report);
  if (reason === undefined) return report;
  const warning = `${name}: not understood (${reason}), so counts, times and levels may be wrong. Read its lines with "around" in query_logs, or convert it to JSON lines with time, level and message.`;
  return {
    ...report,
    misread: { file: name, reason, ...(doubt === undefined && { isPlain: true }) },
    warnings: [warning, ...report.warnings],
    topics: new Map(report.topics).set(warning, doubt === undefined ? 'plain-lines' : 'misread'),
  };
}

function describeDoubts(
  { events, bytes, lines }: FileReport,
  { merged, missed, bulky, unleveled, joined }: Doubts,
): string | undefined {
  const records = counted(events, 'record');
  const most = Math.max(MIN_DOUBTS, events / 2);
  if (merged >= Math.max(MIN_DOUBTS, events))
    return `${merged} or more timestamps or levels were read as ${records}`;
  if (bulky > 0 && bytes >= (events * BULKY_CHARS) / 2)
    return `${Math.round(bytes / 1_000)} kB were read as ${records}`;
  if (missed >= most) return `the time or level in ${missed} of ${records} was not recognized`;
  if (unleveled >= most) return `the level in ${unleveled} of ${records} was not recognized`;
  if (joined >= Math.max(MIN_PLAIN_RECORDS, events * LINES_PER_RECORD))
    return `${lines} lines were read as ${records}`;
  return undefined;
}

function describePlain({ events, unparsed }: FileReport): string | undefined {
  return unparsed >= Math.max(MIN_PLAIN_RECORDS, events / 2)
    ? `${unparsed} of ${counted(events, 'record')} are in no known format`
    : undefined;
}
