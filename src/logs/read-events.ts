import { SettingLines } from '../common/safety/mask-settings.ts';
import { isUnterminated } from '../input/files/line-splitter.ts';
import { type LinesReport, type ReadLinesOptions, readLines } from '../input/files/read-lines.ts';
import type { EventReceiver, FileReport, LogEvent, LogFile, WarningTopic } from './event.ts';
import { createContext, createFileContext } from './file-context.ts';
import { oversizedWarnings } from './formats/envelopes/partial-lines.ts';
import type { FormatContext } from './formats/format.ts';
import { MAX_NESTING } from './formats/json/parse.ts';
import { END_BYTES, fileHead } from './formats/probe/file-ends.ts';
import { createRecordJoiner, type RecordJoiner } from './formats/records/joiner.ts';
import { judgeReading } from './misreading.ts';
import { RecordLines } from './record-lines.ts';

import { inferDateOrders } from './times/date-orders.ts';

export const DEFAULT_ZONE = 'UTC';

export interface ReadEventsOptions extends ReadLinesOptions {
  /** IANA zone of times that carry none; default UTC. */
  timezone?: string;
  /** The current time, UTC ms. Timestamps without a year are not placed after it. Default `Date.now()`. */
  nowMs?: number;
  /** Whether all lines of a file of state are records, and not only its events. */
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
): Promise<FileReport> {
  const dates = file.dates ?? (await inferDateOrders([file], undefined, options))[0]?.dates;
  const timezone = options.timezone ?? file.timezone ?? DEFAULT_ZONE;
  const head = fileHead(file);
  const context = createFileContext({ ...file, ...(dates && { dates }) }, timezone, options.nowMs, head);
  if (await isDocument(file, head, options)) context.isDocument = true;
  const joiner = createRecordJoiner(context, skipExported(onEvent, file));
  const state =
    file.state && options.asLines !== true
      ? new (await import('./state-records.ts')).StateRecords(file, joiner)
      : undefined;
  const texts = new RecordLines(context, state?.push ?? joiner.push, false, file.name);
  const settings = file.state && options.asLines === true ? new SettingLines() : undefined;
  const lines = await readLines(
    file,
    (text, line) =>
      file.dumpLines?.has(line) || texts.push(settings?.mask(text) ?? text, line) ? undefined : false,
    options,
  );
  texts.end();
  state?.end();
  joiner.end();
  const report = createReport(joiner, lines);
  const ofTimes = timestampWarnings(file, dates, context, options);
  const read: FileReport = {
    ...report,
    ...(context.skipped && { skipped: context.skipped }),
    ...(lines.isIncomplete && { isIncomplete: true }),
    warnings: [
      ...lines.warnings,
      ...(state?.warnings ?? []),
      ...oversizedWarnings(file.name, joiner.oversized),
      ...documentWarnings(file.name, context),
      ...ofTimes.warnings,
    ],
    topics: ofTimes.topics,
  };
  return state === undefined ? judgeReading(file.name, read, joiner.doubts) : read;
}

/** Leaves out the records that an OTLP file also has, and gives the others the writer that it names. */
function skipExported(onEvent: EventReceiver, { exported }: LogFile): EventReceiver {
  if (exported === undefined) return onEvent;
  const { lines, writer } = exported;
  return (event) => {
    if (lines.has(event.line)) return undefined;
    const service = event.resource?.service;
    if (writer === undefined || (service !== undefined && service !== writer.resource?.service))
      return onEvent(event);
    return onEvent({ ...event, ...writer });
  };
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

export function documentWarnings(name: string, { isDocument, losses }: FormatContext): string[] {
  const warnings = [
    isDocument && 'is a single line of JSON; line numbers refer to the records in it',
    losses?.has('nesting') &&
      `has JSON that is nested more than ${MAX_NESTING} deep; what lies deeper was left out`,
  ];
  return warnings.flatMap((warning) => (warning ? `${name}: ${warning}.` : []));
}

/** Like `readEvents`, for text in memory. */
export function eventsOfText(
  text: string,
  options: ReadEventsOptions & Pick<LogFile, 'dates'> = {},
): { events: LogEvent[]; report: FileReport } {
  const events: LogEvent[] = [];
  const context = createContext(
    text,
    options.timezone ?? DEFAULT_ZONE,
    options.nowMs ?? Date.now(),
    options.dates,
  );
  const joiner = createRecordJoiner(context, (event) => {
    events.push(event);
  });
  const lines = text.split('\n');
  const endsMidLine = isUnterminated(lines.at(-1) ?? '');
  if (lines.at(-1) === '') lines.pop();
  const texts = new RecordLines(context, joiner.push, false);
  for (const [index, line] of lines.entries())
    texts.push(line.endsWith('\r') ? line.slice(0, -1) : line, index + 1);
  texts.end();
  joiner.end();
  const report = createReport(joiner, { lines: lines.length, bytes: Buffer.byteLength(text), endsMidLine });
  report.warnings = timeWarnings('text', context, options).warnings;
  return { events, report };
}

function createReport(
  joiner: RecordJoiner,
  { lines, bytes, endsMidLine }: Pick<LinesReport, 'lines' | 'bytes' | 'endsMidLine'>,
): FileReport {
  const { events, unparsed, formats } = joiner;
  return { lines, bytes, endsMidLine, events, unparsed, formats, warnings: [] };
}

export type TimestampWarnings = Required<Pick<FileReport, 'warnings' | 'topics'>>;

/** Warns of what had to be assumed to read a file's timestamps. */
export function timestampWarnings(
  file: LogFile,
  dates: LogFile['dates'],
  context: FormatContext,
  options: Pick<ReadEventsOptions, 'timezone'>,
): TimestampWarnings {
  const { warnings, topics } = timeWarnings(file.name, context, options, file);
  return { warnings: [...dateWarnings(file, dates, context), ...warnings], topics };
}

function dateWarnings(file: LogFile, dates: LogFile['dates'], { time }: FormatContext): string[] {
  const { guessed } = time.numericDates;
  // Only callers that infer the order beforehand offer the option.
  const advice = file.dates === undefined ? '' : '; set "date_order" if that is wrong';
  const problems = [
    dates?.ambiguity && `${dates.ambiguity}${advice}`,
    dates?.overruledBy && `its dates are not valid as ${dates.given} and were read as ${dates.overruledBy}`,
    guessed &&
      `dates such as ${guessed} differ in layout or order from the other timestamps in the file, so day and month may be swapped${advice}`,
  ];
  return problems.flatMap((problem) => (problem ? `${file.name}: ${problem}.` : []));
}

function timeWarnings(
  name: string,
  context: FormatContext,
  options: ReadEventsOptions,
  {
    timezone: inferredZone,
    fittingZone,
    writtenMs,
  }: Pick<LogFile, 'timezone' | 'fittingZone' | 'writtenMs'> = {},
): TimestampWarnings {
  const { sawZoneless, sawYearless, sawDateless } = context.time;
  const warnings: string[] = [];
  const topics = new Map<string, WarningTopic>();
  if (sawZoneless && options.timezone === undefined) {
    const reading = `${name}: timestamps have no time zone and were read as ${inferredZone ?? DEFAULT_ZONE}`;
    const warning = inferredZone
      ? `${reading}, as the file's modification time or events that other logs share show; set "timezone" if that is wrong.`
      : fittingZone
        ? `${reading}. As ${fittingZone} they would line up with the other logs; set "timezone" if that is their zone.`
        : `${reading}; set "timezone" if they are local time.`;
    warnings.push(warning);
    if ((inferredZone ?? fittingZone) === undefined) topics.set(warning, 'assumed-zone');
  }
  if (sawYearless)
    warnings.push(
      `${name}: timestamps have no year; it was inferred from ${writtenMs === undefined ? "the file's modification time or its dated lines" : 'the other logs'}.`,
    );
  if (sawDateless)
    warnings.push(
      `${name}: timestamps have no date; it was taken from the file's dated lines or, without any, from its modification time, and may be wrong.`,
    );

  return { warnings, topics };
}
