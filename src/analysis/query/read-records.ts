import type { LogEvent, LogFile } from '../../logs/event.ts';
import { readLines } from '../../logs/files/read-lines.ts';
import { readEvents } from '../../logs/read-events.ts';
import { quoteLine } from '../../safety/quote-line.ts';
import { type FileWarnings, groupWarnings } from '../reading/group-warnings.ts';
import { TimeOrder } from '../reading/time-order.ts';
import type { RunContext } from '../types.ts';
import type { LogSource } from './log-source.ts';
import { QueryRecord, readCsvHeader } from './record-fields.ts';
import type { Position } from './record-page.ts';
import { type RecordRow, recordRow } from './record-row.ts';

export interface ScanOptions {
  /** Read a status report as its lines, not as the events it describes. */
  asLines: boolean;
  /** Whether the query uses fields, so that CSV headers are needed. */
  readsFields: boolean;
  /** Whether to warn about files whose times have no zone. */
  warnAboutZone: boolean;
}

export interface Scan {
  warnings: string[];
  /** Set if the time budget ended the scan: the last line read, and the files not read to their end. */
  stopped?: { file: LogFile; line: number; unread: readonly LogFile[] };
}

/** Streams all records of all files with their position in the answer. Stops at the deadline. */
export async function scanRecords(
  source: LogSource,
  options: ScanOptions,
  context: RunContext,
  onRecord: (record: QueryRecord, position: Position) => void,
): Promise<Scan> {
  const totalBytes = source.files.reduce((sum, file) => sum + file.bytes, 0);
  const deadlineMs = context.deadlineMs ?? Number.POSITIVE_INFINITY;
  const isMerged = source.files.length > 1;
  const fileWarnings: FileWarnings[] = [];
  let doneBytes = 0;
  for (const [fileIndex, file] of source.files.entries()) {
    const header = options.readsFields ? await readCsvHeader(file) : undefined;
    const timeOrder = new TimeOrder();
    let line = 0;
    let place = 0;
    let lastTimeMs = 0;
    let count = 0;
    let late = false;
    const onEvent = (event: LogEvent): false | undefined => {
      place = event.line === line ? place + 1 : 0;
      line = event.line;
      timeOrder.add(event);
      lastTimeMs = event.timeMs ?? lastTimeMs;
      const record = new QueryRecord(event, file.name, source.nodeOf(file, event), header);
      onRecord(record, { order: isMerged ? lastTimeMs : 0, fileIndex, line, place });
      count += 1;
      late = (count & 1023) === 0 && performance.now() > deadlineMs;
      return late ? false : undefined;
    };
    // The reader warns only if it is given no zone, so naming its default turns the warning off.
    const timezone = source.timezone ?? (options.warnAboutZone ? undefined : (file.timezone ?? 'UTC'));
    const report = await readEvents(file, onEvent, {
      asLines: options.asLines,
      deadlineMs,
      ...(timezone !== undefined && { timezone }),
      ...(context.signal && { signal: context.signal }),
      onBytes: (bytes) => {
        doneBytes += bytes;
        context.onProgress?.(doneBytes, totalBytes);
      },
    });
    context.signal?.throwIfAborted();
    late ||= report.isIncomplete === true && performance.now() > deadlineMs;
    fileWarnings.push({ name: file.name, warnings: [...report.warnings, ...timeOrder.warnings(file.name)] });
    const unread = source.files.slice(late ? fileIndex : fileIndex + 1);
    if (late || (unread.length > 0 && performance.now() > deadlineMs))
      return { warnings: groupWarnings(fileWarnings), stopped: { file, line, unread } };
  }
  return { warnings: groupWarnings(fileWarnings) };
}

/** Lines read before the window, so that a record that starts before it is complete. */
const LEAD_LINES = 300;

/**
 * The lines in a window, in file order. Each continuation line of a record gets its own row, and blank lines get
 * none. A warning says why the file could not be read that far.
 * @param formatText replaces the verbatim quote of a record's first line.
 */
export async function readAround(
  source: LogSource,
  file: LogFile,
  window: { first: number; last: number },
  context: RunContext,
  formatText?: (event: LogEvent) => string,
): Promise<{ rows: RecordRow[]; warnings: string[] }> {
  const rows: RecordRow[] = [];
  const start = await seekLine(file, window.first - LEAD_LINES, context);
  const collect = (event: LogEvent): false | undefined => {
    if (event.line > window.last) return false;
    const node = source.nodeOf(file, event);
    if (event.line >= window.first) {
      const row = recordRow(file.name, event, node, formatText?.(event));
      delete row.more_lines;
      if (row.text !== '') rows.push(row);
    }
    for (const [i, text] of (event.rest ?? []).entries()) {
      const line = event.line + 1 + i;
      if (line < window.first || line > window.last) continue;
      const quoted = quoteLine(text);
      if (quoted !== '') rows.push({ file: file.name, line, text: quoted });
    }
    return undefined;
  };
  // Show the lines as they are in the file, even if it is reversed or duplicated.
  const report = await readEvents({ ...file, newestFirst: false, isDoubled: false }, collect, {
    asLines: true,
    ...(source.timezone !== undefined && { timezone: source.timezone }),
    ...(context.signal && { signal: context.signal }),
    ...(start && { from: start }),
  });
  return { rows, warnings: report.isIncomplete ? report.warnings.slice(0, 1) : [] };
}

/** A position at or before a line where reading can start. Undefined for the start of the file. */
async function seekLine(
  file: LogFile,
  line: number,
  context: RunContext,
): Promise<{ line: number; offset: number } | undefined> {
  if (line < 20_000) return undefined;
  const { offsets } = await readLines(file, (_text, at) => (at >= line ? false : undefined), {
    ...(context.signal && { signal: context.signal }),
  });
  return offsets.findLast((mark) => mark.line <= line);
}
