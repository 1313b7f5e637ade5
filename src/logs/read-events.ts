import { type EventReceiver, type FileReport, type LogEvent, type LogFile, sameness } from './event.ts';
import { isUnterminated, type LineTaker } from './files/line-splitter.ts';
import { type LinesReport, type ReadLinesOptions, readLines } from './files/read-lines.ts';
import { headOf, tailOf } from './formats/file-ends.ts';
import type { FormatContext } from './formats/format.ts';
import { createRecordJoiner, type RecordJoiner } from './formats/join-records.ts';
import { marginOf } from './formats/margin-of.ts';
import { settleYear } from './formats/settle-year.ts';
import type { LineGlimpser } from './line-glimpser.ts';
import { LineSieve } from './line-sieve.ts';
import { RecordLines } from './record-lines.ts';
import { beginsWithStatus, isStatusReport, StatusReport } from './states/status-report.ts';
import { DAY_MS } from './times/calendar.ts';
import { TimestampParser } from './times/timestamp-parser.ts';

const DEFAULT_ZONE = 'UTC';

export interface ReadEventsOptions extends ReadLinesOptions {
  /** IANA zone of times that carry none; default UTC. */
  timezone?: string;
  /** The present, UTC ms; no time without a year is taken to be later. Default `Date.now()`. */
  nowMs?: number;
  /** What spares reading lines wholly that are like many before them. */
  glimpser?: LineGlimpser;
  /** Other lines are passed over unread. */
  isWanted?: (line: number) => boolean;
  /** Whether a status report is read as the lines that it consists of, not as what it tells. */
  asLines?: boolean;
}

/**
 * Reads a file's lines and gives its records in order.
 * @param onEvent gets each record; `false` stops the reading.
 * @throws UserError when `timezone` is unknown.
 */
export async function readEvents(
  file: LogFile,
  onEvent: EventReceiver,
  options: ReadEventsOptions = {},
): Promise<FileReport & { offsets: LinesReport['offsets'] }> {
  const newest = Math.min(file.modifiedMs, options.nowMs ?? Date.now());
  const context = createContext(options.timezone ?? file.timezone ?? DEFAULT_ZONE, newest);
  if (isDocument(file)) context.isDocument = true;
  learnFromEnd(tailOf(file), context);
  const onTime = putRight(onEvent, file.clockAheadMs);
  const joiner = createRecordJoiner(context, withoutRepeated(withoutDoubles(onTime, file), file));
  const newestFirst = file.newestFirst === true;
  const status =
    options.asLines !== true && isStatusReport(file) ? new StatusReport(file, context, joiner) : undefined;
  const texts = new RecordLines(context, (status ?? joiner).push, newestFirst);
  const sieve =
    options.glimpser && status === undefined && !newestFirst && file.clockAheadMs === undefined
      ? new LineSieve(joiner, options.glimpser, context)
      : undefined;
  const taker = options.isWanted && status === undefined ? passingOver(options.isWanted, sieve) : sieve;
  const lines = await readLines(file, (text, line) => (texts.push(text, line) ? undefined : false), {
    ...(context.isDocument && { maxLineBytes: MAX_DOCUMENT_BYTES }),
    ...options,
    ...(taker && { taker }),
  });
  texts.end();
  status?.end();
  joiner.end();
  const report = reportOf(joiner, lines);
  return {
    ...report,
    ...(lines.isIncomplete && { isIncomplete: true }),
    warnings: [
      ...lines.warnings,
      ...(status?.warnings ?? []),
      ...(context.isDocument
        ? [`${file.name}: is one line of JSON; what stands for lines counts the records in it.`]
        : []),
      ...timeWarnings(file.name, context, options, file.timezone),
    ],
    offsets: lines.offsets,
  };
}

function withoutRepeated(onEvent: EventReceiver, { repeatedLines }: LogFile): EventReceiver {
  if (repeatedLines === undefined) return onEvent;
  return (event) => (event.line > repeatedLines ? onEvent(event) : undefined);
}

function withoutDoubles(onEvent: EventReceiver, { isDoubled }: LogFile): EventReceiver {
  if (isDoubled !== true) return onEvent;
  let single: string | undefined;
  return (event) => {
    const record = sameness(event);
    single = record === single ? undefined : record;
    return single === undefined ? undefined : onEvent(event);
  };
}

function putRight(onEvent: EventReceiver, aheadMs: number | undefined): EventReceiver {
  if (aheadMs === undefined) return onEvent;
  return (event) => {
    if (event.timeMs !== undefined) event.timeMs -= aheadMs;
    return onEvent(event);
  };
}

/** What a search in a log store gives is often one line of JSON, however long. */
const MAX_DOCUMENT_BYTES = 64 * 2 ** 20;

function isDocument(file: LogFile): boolean {
  const head = headOf(file);
  return /^\s{0,16}[[{]/.test(head) && head.length < file.bytes && !head.trimEnd().includes('\n');
}

/** The records of text in memory, as `readEvents` gives those of a file. */
export function eventsOfText(
  text: string,
  options: ReadEventsOptions = {},
): { events: LogEvent[]; report: FileReport } {
  const events: LogEvent[] = [];
  const context = createContext(options.timezone ?? DEFAULT_ZONE, options.nowMs ?? Date.now());
  learnFromEnd(text, context);
  const joiner = createRecordJoiner(context, (event) => {
    events.push(event);
  });
  const lines = text.split('\n');
  const endsMidLine = isUnterminated(lines.at(-1) ?? '');
  if (lines.at(-1) === '') lines.pop();
  const isStatus = options.asLines !== true && beginsWithStatus(text);
  const status = isStatus ? new StatusReport({ name: 'text' }, context, joiner) : undefined;
  const texts = new RecordLines(context, (status ?? joiner).push, false);
  for (const [index, line] of lines.entries())
    texts.push(line.endsWith('\r') ? line.slice(0, -1) : line, index + 1);
  texts.end();
  status?.end();
  joiner.end();
  const report = reportOf(joiner, { lines: lines.length, bytes: Buffer.byteLength(text), endsMidLine });
  report.warnings = timeWarnings('text', context, options);
  return { events, report };
}

function createContext(timezone: string, newestMs: number): FormatContext {
  const time = new TimestampParser({ timezone, latestMs: newestMs + DAY_MS });
  return { time, writtenMs: newestMs, depth: 0, continues: false };
}

/** What has to be known of a log before its first line is read. */
function learnFromEnd(tail: string, context: FormatContext): void {
  context.margin = marginOf(tail, context);
  settleYear(tail, context);
}

function reportOf(
  joiner: RecordJoiner,
  { lines, bytes, endsMidLine }: Pick<LinesReport, 'lines' | 'bytes' | 'endsMidLine'>,
): FileReport {
  const { events, unparsed, formats } = joiner;
  return { lines, bytes, endsMidLine, events, unparsed, formats, warnings: [] };
}

function timeWarnings(
  name: string,
  context: FormatContext,
  options: ReadEventsOptions,
  inferredZone?: string,
): string[] {
  const { sawZoneless, sawYearless, sawDateless } = context.time;
  const warnings: string[] = [];
  if (sawZoneless && options.timezone === undefined)
    warnings.push(
      inferredZone === undefined
        ? `${name}: times carry no zone and were read as ${DEFAULT_ZONE}; set timezone if they are local.`
        : `${name}: times carry no zone and were read as ${inferredZone}, with which they agree with the other times in these logs; set timezone if that is wrong.`,
    );
  if (sawYearless)
    warnings.push(
      `${name}: times carry no year; the latest year was taken that keeps them before the file's last change.`,
    );
  if (sawDateless)
    warnings.push(
      `${name}: times carry no date; the day was inferred from the file's last change, or from dated lines at its end, and may be wrong.`,
    );
  if (context.sawAges === true)
    warnings.push(
      `${name}: tells ages in place of times; they were counted from the file's last change, and are wrong if it was copied since. kubectl tells times with -o yaml.`,
    );
  return warnings;
}

function passingOver(isWanted: (line: number) => boolean, next: LineTaker | undefined): LineTaker {
  return {
    take: (bytes, start, end, line) => !isWanted(line) || next?.take(bytes, start, end, line) === true,
    settle: () => next?.settle(),
  };
}
