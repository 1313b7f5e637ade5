/**
 * Creates the `FormatContext` of a log file: the state that the parsers share while they read it. The first
 * and last bytes of the file (its head and tail) show what single lines cannot: the year or date that
 * timestamps omit, whether the file is all JSON, and its margin, which is a prefix of every line such as a
 * line number.
 */
import { type ReadLinesOptions, readLines } from '../files/read-lines.ts';
import type { LogFile } from './event.ts';
import type { FormatContext } from './parsers/format.ts';
import { END_BYTES, fileHead, filePart, fileTail } from './parsers/probe/file-ends.ts';
import { detectJsonLayout } from './parsers/probe/json-layout.ts';
import { adoptDate, adoptYear, detectMargin, hasOnlyIsoTimes, inferYear } from './parsers/probe/tail.ts';
import { readLine } from './parsers/registry.ts';
import { DAY_MS } from './times/calendar.ts';
import type { FileDateOrders } from './times/numeric-date.ts';
import { TimestampParser } from './times/timestamp-parser.ts';

export const DEFAULT_ZONE = 'UTC';
/** Lines that stand in for the head or the tail of a file that cannot be read at an offset. */
export const END_LINES = 300;
/** The most that is read in search of a file's first lines. A compressed file may hold gigabytes without one. */
const MAX_PROBED_BYTES = 16 * 2 ** 20;
/**
 * If a log's timestamps have no date, this many bytes at its start are searched for a dated line, and then
 * its tail.
 */
const MAX_DATE_BYTES = 4 * 2 ** 20;

/**
 * Creates the parsing context of a log. Its margin and missing years are inferred from its tail.
 * @param writtenMs when the log was last modified, ms since the epoch
 * @throws UserError when `timezone` is unknown.
 */
export function createContext(
  tail: string,
  timezone: string,
  writtenMs: number,
  dateOrders?: FileDateOrders,
): FormatContext {
  const context = contextWithMargin(tail, timezone, writtenMs, dateOrders);
  inferYear(tail, context);
  return context;
}

function contextWithMargin(
  tail: string,
  timezone: string,
  writtenMs: number,
  dateOrders: FileDateOrders | undefined,
): FormatContext {
  const time = new TimestampParser({ timezone, latestMs: writtenMs + DAY_MS, dateOrders });
  const context: FormatContext = { time, writtenMs, depth: 0, continues: false, readLine, losses: new Set() };
  context.margin = detectMargin(tail, context);
  return context;
}

/** The context for reading a file's records. Its dated lines give the year or the date to those that have none. */
export function createFileContext(
  file: LogFile,
  timezone: string,
  nowMs?: number,
  head: string = fileHead(file),
): FormatContext {
  const tail = fileTail(file);
  const context = contextWithMargin(tail, timezone, lastWriteMs(file, nowMs), file.dates);
  // Among thousands of small files, these probes would cost more than reading them.
  const isDated = tail !== '' && file.bytes <= END_BYTES && hasOnlyIsoTimes(tail);
  if (!isDated) {
    inferYear(tail, context);
    adoptYear(head, tail, context);
    adoptDate(head, () => [filePart(file, 0, Math.min(file.bytes, MAX_DATE_BYTES)), tail], context);
  }
  context.json = detectJsonLayout(head, tail);
  return context;
}

/** When a file was last changed, but not later than the present; ms since the epoch. */
export function lastWriteMs(file: LogFile, nowMs: number = Date.now()): number {
  return file.writtenMs ?? Math.min(file.modifiedMs, nowMs);
}

/** The latest time that a record of a file can have, in any zone. */
export function latestTimeMs(file: LogFile): number {
  return lastWriteMs(file) + DAY_MS;
}

/** The complete lines at both ends of a file. Undefined for compressed files, which must be decoded from the start. */
export function linesAtEnds(file: LogFile): string[] | undefined {
  const tail = fileTail(file);
  if (tail === '') return undefined;
  if (file.bytes <= END_BYTES) return tail.split('\n');
  const lines = fileHead(file).split('\n');
  return [...(lines.length > 1 ? lines.slice(0, -1) : lines), ...tail.split('\n').slice(1)];
}

/** The first lines of a file, decoded. */
export async function firstLines(file: LogFile, signal: AbortSignal | undefined): Promise<string[]> {
  const lines: string[] = [];
  await readLines(file, (text) => (lines.push(text) < END_LINES ? undefined : false), {
    maxBytes: MAX_PROBED_BYTES,
    ...(signal && { signal }),
  });
  return lines;
}

/** Whether a file is one long line of JSON, as search results of log stores often are. */
export async function isDocument(
  file: LogFile,
  head: string,
  { signal, deadlineMs }: ReadLinesOptions,
): Promise<boolean> {
  if (!/^\s{0,16}[[{]/.test(head) || head.trimEnd().includes('\n')) return false;
  let lines = 0;
  const count = (text: string): false | undefined => (text.trim() !== '' && ++lines > 1 ? false : undefined);
  const { bytes } = await readLines(file, count, { maxLineBytes: 64, deadlineMs, ...(signal && { signal }) });
  return lines === 1 && bytes > END_BYTES;
}
