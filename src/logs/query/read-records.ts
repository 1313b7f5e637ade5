import type { RunContext } from '../../common/run-context.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import type { LogEvent, LogFile } from '../event.ts';
import { type FileWarnings, groupWarnings } from '../group-warnings.ts';
import type { FileIndex } from '../indexing/file-index.ts';
import { readRecords, type Window } from '../indexing/read-records.ts';
import { LazyEvent, type RecordLabel } from '../lazy-event.ts';
import { TimeOrder } from '../time-order.ts';
import type { LogSource } from './log-source.ts';
import { indexedLines, type QueryContext, type QueryIndexes, queryIndexes } from './query-indexes.ts';
import { QueryRecord, readCsvHeader } from './record-fields.ts';
import type { Position } from './record-page.ts';
import { type RecordRow, recordRow } from './record-row.ts';

export interface ScanOptions {
  indexes: QueryIndexes;
  /** Records outside it may be skipped. */
  window?: Window | undefined;
  /** Read a status report as its lines, not as the events it describes. */
  asLines?: boolean;
  /** Whether the query uses fields, so that CSV headers are needed. */
  readsFields?: boolean;
  /** Whether to warn about files whose times have no zone. */
  warnAboutZone?: boolean;
}

/** Where the time budget ended a reading. */
export interface Stop {
  file: LogFile;
  /** The last line read. */
  line: number;
  /** The files not read to their end. */
  unread: readonly LogFile[];
  /** Whether only their indexes are unfinished, which the same call continues. */
  isResumable: boolean;
}

export interface Scan {
  warnings: string[];
  /** Whether records outside the window may have been skipped. */
  hasSkipped: boolean;
  stopped?: Stop | undefined;
}

/**
 * Streams the records of all files with their position in the answer. Stops at the deadline.
 * @param onRecord its arguments are reused for the next record
 */
export async function scanRecords(
  source: LogSource,
  options: ScanOptions,
  { signal, deadlineMs = Number.POSITIVE_INFINITY }: RunContext,
  onRecord: (record: QueryRecord, position: Position) => void,
): Promise<Scan> {
  const { indexes, window, asLines } = options;
  const isMerged = source.files.length > 1;
  const fileWarnings: FileWarnings[] = [];
  let hasSkipped = false;
  let stopped: Stop | undefined;
  for (const [fileIndex, file] of source.files.entries()) {
    const index = file.newestFirst === true ? undefined : indexes.byName.get(file.name);
    const header = options.readsFields ? await readCsvHeader(file) : undefined;
    // The warnings about a file that is out of order take all its times.
    const timeOrder = index?.isInOrder === true ? undefined : new TimeOrder();
    const windows = window === undefined || timeOrder !== undefined ? undefined : [window];
    hasSkipped ||= windows !== undefined;
    const nodeOf = nodeResolver(source, file);
    const position: Position = { order: 0, fileIndex, line: 0, place: 0 };
    let record: QueryRecord | undefined;
    let count = 0;
    let late = false;
    const onEvent = (event: LogEvent): false | undefined => {
      position.place = event.line === position.line ? position.place + 1 : 0;
      position.line = event.line;
      if (isMerged) position.order = event.timeMs ?? position.order;
      timeOrder?.add(event);
      record ??= new QueryRecord(event, file.name, undefined, header);
      record.moveTo(event, nodeOf(event));
      onRecord(record, position);
      count += 1;
      late = (count & 1023) === 0 && performance.now() > deadlineMs;
      return late ? false : undefined;
    };
    // The reader warns only if it is given no zone, so naming its default turns the warning off.
    const timezone = source.timezone ?? (options.warnAboutZone ? undefined : (file.timezone ?? 'UTC'));
    const onShare = (share: number): void => indexes.onRead(file, share);
    const reading = { asLines, deadlineMs, timezone, signal, windows, onShare };
    const report = await readRecords(file, index, onEvent, reading);
    signal?.throwIfAborted();
    late ||= report.isIncomplete === true && performance.now() > deadlineMs;
    const warnings = [...report.warnings, ...(timeOrder?.warnings(file.name) ?? [])];
    fileWarnings.push({ name: file.name, warnings });
    if (!late && index?.isComplete === false) stopped = joinStops(stopped, endOfIndex(file, index));
    const next = late ? fileIndex : fileIndex + 1;
    if (late || (next < source.files.length && performance.now() > deadlineMs)) {
      const unread = source.files.slice(next);
      stopped = joinStops(stopped, { file, line: position.line, unread, isResumable: false });
      break;
    }
  }
  return { warnings: groupWarnings(fileWarnings), hasSkipped, stopped };
}

/** Decompression starts over in each call, so a file that it did not finish gets no further by itself. */
function endOfIndex(file: LogFile, index: FileIndex): Stop {
  return { file, line: indexedLines(index), unread: [file], isResumable: index.text.isComplete };
}

function joinStops(first: Stop | undefined, next: Stop): Stop {
  if (first === undefined) return next;
  const isResumable = first.isResumable && next.isResumable;
  return { ...first, unread: [...first.unread, ...next.unread], isResumable };
}

/** Names the writer of each record of a file, once per label in each of the logs that were concatenated into it. */
function nodeResolver(source: LogSource, file: LogFile): (event: LogEvent) => string | undefined {
  const known = new Map<RecordLabel, string | undefined>();
  let nextJoin = 0;
  return (event) => {
    if (!(event instanceof LazyEvent)) return source.nodeOf(file, event);
    if (event.line >= nextJoin) {
      known.clear();
      nextJoin = file.joins?.find((line) => line > event.line) ?? Number.POSITIVE_INFINITY;
    }
    let node = known.get(event.label);
    if (node === undefined && !known.has(event.label)) {
      node = source.nodeOf(file, event);
      known.set(event.label, node);
    }
    return node;
  };
}

/** Parsing this many lines is faster than indexing a large file. */
const MAX_SEQUENTIAL_LINES = 20_000;

/**
 * The lines in a window, in file order. Each continuation line of a record gets its own row, and blank lines get
 * none. A warning or `stopped` says why the file could not be read that far.
 * @param formatText replaces the verbatim quote of a record's first line.
 */
export async function readAround(
  source: LogSource,
  file: LogFile,
  windows: readonly { first: number; last: number }[],
  context: QueryContext,
  formatText?: (event: LogEvent) => string,
): Promise<{ rows: RecordRow[]; warnings: string[]; stopped?: Stop }> {
  const rows: RecordRow[] = [];
  const end = Math.max(...windows.map(({ last }) => last));
  const overlaps = (from: number, to = from): boolean =>
    windows.some(({ first, last }) => to >= first && from <= last);
  let isPassed = false;
  const collect = (event: LogEvent): false | undefined => {
    isPassed = event.line > end;
    if (isPassed) return false;
    if (overlaps(event.line)) {
      const row = recordRow(file.name, event, source.nodeOf(file, event), formatText?.(event));
      delete row.more_lines;
      if (row.text !== '') rows.push(row);
    }
    for (const [i, text] of (event.rest ?? []).entries()) {
      const line = event.line + 1 + i;
      if (!overlaps(line)) continue;
      const quoted = quoteLine(text);
      if (quoted !== '') rows.push({ file: file.name, line, text: quoted });
    }
    return undefined;
  };
  const { timezone } = source;
  const isFar = windows.some(({ first }) => first > MAX_SEQUENTIAL_LINES);
  const index = isFar ? (await queryIndexes([file], source, context)).byName.get(file.name) : undefined;
  // Show the lines as they are in the file, even if it is reversed or duplicated.
  const report = await readRecords({ ...file, newestFirst: false, isDoubled: false }, index, collect, {
    asLines: true,
    timezone,
    signal: context.signal,
    deadlineMs: context.deadlineMs,
    wantsBlock: ({ firstLine, lines }) =>
      overlaps(firstLine, firstLine + lines - 1) || firstLine + lines > end,
  });
  maskKeyEndings(rows);
  // The report of an index also covers what follows the window.
  if (index !== undefined && isPassed) return { rows, warnings: [] };
  const warnings = report.isIncomplete ? report.warnings.slice(0, 1) : [];
  return { rows, warnings, ...(index?.isComplete === false && { stopped: endOfIndex(file, index) }) };
}

/** A word of base64 at the end of a line, alone or after a collector's timestamp. */
const SHORT_KEY_LINE = /^(\S{1,40} )?[A-Za-z\d+/]{2,76}={0,2}$/;
const KEY_END = /-----END [A-Z ]{0,20}PRIVATE KEY/;

/** The last line of a private key is too short to be recognized alone, but its neighbors show what it is. */
function maskKeyEndings(rows: readonly RecordRow[]): void {
  const texts = rows.map(({ text = '' }) => text);
  for (const [i, row] of rows.entries()) {
    const isInKey = KEY_END.test(texts[i + 1] ?? '') || (i === rows.length - 1 && texts[i - 1] === REDACTED);
    if (isInKey && row.text !== undefined) row.text = row.text.replace(SHORT_KEY_LINE, `$1${REDACTED}`);
  }
}
