import type { Period } from '../../common/interval.ts';
import type { RunContext } from '../../common/run-context.ts';
import type { FileReport, LogEvent, LogFile } from '../event.ts';
import { type FileWarnings, groupWarnings } from '../group-warnings.ts';
import { readRecords } from '../indexing/read-records.ts';
import { LazyEvent, type RecordLabel } from '../lazy-event.ts';
import { readEvents } from '../read-events.ts';
import { strayWarnings } from '../times/stray-times.ts';
import { TimeOrder } from '../times/time-order.ts';
import type { LogSource } from './log-source.ts';
import { indexedLines, type QueryIndexes } from './query-indexes.ts';
import { QueryRecord, readCsvHeader } from './record-fields.ts';
import type { Position } from './record-page.ts';
import { type Mark, START } from './scan-plan.ts';

export interface ScanOptions {
  indexes: QueryIndexes;
  /** Records outside it may be skipped. */
  window?: Period | undefined;
  /** Read a file of state as its lines, not only its events. */
  asLines?: boolean;
  /** Whether the query uses fields, so that CSV headers are needed. */
  readsFields?: boolean;
  /** Whether to warn about files whose times have no zone. */
  warnAboutZone?: boolean;
  /** The records to read; by default all. */
  from?: Mark;
  to?: Mark | undefined;
  /** Whether the call has a cursor. It then gets further even if the time budget has ended. */
  isContinued?: boolean;
  /** Whether the positions are used to sort records. */
  isSorted?: boolean;
}

export interface Scan {
  warnings: string[];
  /** Whether records outside the window may have been skipped. */
  hasSkipped: boolean;
  /** The files that cannot be read to their end. */
  incomplete: string[];
  /** By file name, the other kinds of telemetry that were met among the records. */
  skipped: ReadonlyMap<string, FileReport['skipped']>;
  /** Where the time budget ended the reading. */
  stopped?: Mark | undefined;
}

interface FileScan extends FileWarnings, Pick<Scan, 'hasSkipped' | 'stopped'> {
  skipped: FileReport['skipped'];
  isIncomplete: boolean;
}

type RecordReceiver = (record: QueryRecord, position: Position) => void;

/** The clock is read once in this many indexed records, and a continued scan reads at least as many. */
const BATCH_RECORDS = 1024;
/** The time beyond the budget in which a continued scan may look for its start. Hosts allow 15 s beyond the default. */
const SEEK_MS = 10_000;
/** Probing each of more files than this would take as long as the query. */
const MAX_PROBED_FILES = 200;

/**
 * Streams the records of all files with their position in the answer. Stops at the deadline.
 * @param onRecord its arguments are reused for the next record
 */
export async function scanRecords(
  source: LogSource,
  options: ScanOptions,
  context: RunContext,
  onRecord: RecordReceiver,
): Promise<Scan> {
  const { from = START, to = { ...START, fileIndex: Infinity } } = options;
  const { deadlineMs = Infinity } = context;
  const scans: FileScan[] = [];
  let stopped: Mark | undefined;
  for (const [fileIndex, file] of source.files.entries()) {
    if (fileIndex < from.fileIndex) continue;
    if (fileIndex > to.fileIndex || (fileIndex === to.fileIndex && to.line === 0)) break;
    const isFirst = fileIndex === from.fileIndex;
    const range = {
      from: isFirst ? from : { ...START, fileIndex },
      to: fileIndex === to.fileIndex ? to : undefined,
      isContinued: isFirst && options.isContinued === true,
    };
    if (!isFirst && performance.now() > deadlineMs) stopped = range.from;
    else {
      scans.push(await scanFile(source, file, { ...options, ...range }, context, onRecord));
      stopped = scans.at(-1)?.stopped;
    }
    if (stopped !== undefined) break;
  }
  return {
    warnings: groupWarnings(scans),
    hasSkipped: scans.some(({ hasSkipped }) => hasSkipped),
    incomplete: scans.filter(({ isIncomplete }) => isIncomplete).map(({ name }) => name),
    skipped: new Map(scans.map(({ name, skipped }) => [name, skipped])),
    stopped,
  };
}

async function scanFile(
  source: LogSource,
  file: LogFile,
  { indexes, window, from = START, to, isContinued, ...options }: ScanOptions,
  { signal, deadlineMs = Infinity }: RunContext,
  onRecord: RecordReceiver,
): Promise<FileScan> {
  const { name, newestFirst = false } = file;
  const built = newestFirst ? undefined : indexes.byName.get(name);
  const index = built && (built.isComplete || indexedLines(built) > from.line) ? built : undefined;
  const header = options.readsFields ? await readCsvHeader(file) : undefined;
  // The warnings about a file that is out of order take all its times. Events are listed by object, not by time.
  const timeOrder =
    index?.isInOrder === true || file.state ? undefined : new TimeOrder(Date.now(), file.modifiedMs);
  const windows = window === undefined || timeOrder !== undefined ? undefined : [window];
  const isProbed = options.isSorted === true && source.files.length <= MAX_PROBED_FILES;
  const direction = newestFirst || (isProbed && (await startsNewestFirst(file))) ? -1 : 1;
  const nodeOf = nodeResolver(source, file);
  const lastMs = isContinued ? deadlineMs + SEEK_MS : deadlineMs;
  const position: Position = { order: 0, fileIndex: from.fileIndex, line: 0, place: 0 };
  const hasReached = (mark: Mark, line: number): boolean =>
    line === mark.line ? position.place >= mark.place : mark.line === 0 || line < mark.line === newestFirst;
  /** Just after the farthest record that was read. */
  const next = { ...from };
  let record: QueryRecord | undefined;
  let count = 0;
  let isLate = false;
  let isDone = false;
  const onEvent = (event: LogEvent): false | undefined => {
    const { line } = event;
    position.place = line * direction === position.line ? position.place + 1 : 0;
    position.line = line * direction;
    position.order = event.timeMs ?? position.order;
    if (hasReached(next, line)) {
      isDone = to !== undefined && hasReached(to, line);
      // A sequential reading that the deadline ends may deliver half a record, so each one is checked.
      if (!isDone && (index === undefined || count % BATCH_RECORDS === BATCH_RECORDS - 1))
        isLate = performance.now() > (count < BATCH_RECORDS - 1 ? lastMs : deadlineMs);
      if (isDone || isLate) return false;
      next.line = line;
      next.place = position.place + 1;
    } else if (count === 0) return undefined;
    count += 1;
    timeOrder?.add(event);
    record ??= new QueryRecord(event, name, undefined, header);
    record.moveTo(event, nodeOf(event));
    onRecord(record, position);
    return undefined;
  };
  const report = await readRecords(file, index, onEvent, {
    asLines: options.asLines,
    deadlineMs: lastMs,
    // The reader warns only if it is given no zone, so naming its default turns the warning off.
    timezone: source.timezone ?? (options.warnAboutZone ? undefined : (file.timezone ?? 'UTC')),
    signal,
    windows,
    fromLine: from.line,
    onShare: (share) => indexes.onRead(file, share),
  });
  signal?.throwIfAborted();
  isLate ||= !isDone && index === undefined && report.isIncomplete === true && performance.now() > lastMs;
  const warnings = [
    ...report.warnings,
    ...(timeOrder ? timeWarnings(name, timeOrder, options.isSorted) : []),
  ];
  const scan = {
    name,
    warnings,
    skipped: report.skipped,
    hasSkipped: windows !== undefined,
    isIncomplete: false,
  };
  if (isLate && isContinued && count === 0) {
    warnings.unshift(
      `${name}: the time budget is too short to read past line ${from.line}, so the rest was skipped. Split or decompress the file, or raise DSDEBUG_BUDGET_MS.`,
    );
    return { ...scan, isIncomplete: true };
  }
  if (isLate) return { ...scan, stopped: next };
  const endLine = index?.isComplete === false ? indexedLines(index) + 1 : Infinity;
  if (!isDone && endLine < Infinity && (to === undefined || endLine <= to.line))
    return { ...scan, stopped: { ...from, line: endLine, place: 0 } };
  return { ...scan, isIncomplete: report.isIncomplete === true };
}

function timeWarnings(name: string, order: TimeOrder, isSorted = false): string[] {
  const strays = strayWarnings(name, order.findStrays(), 'is sorted and filtered by it');
  if (strays.length > 0) return strays;
  const warnings = order.timeWarnings(name);
  if (isSorted && order.firstStepBack !== undefined)
    warnings.push(
      `${name}: time steps back at line ${order.firstStepBack}, so the file is out of order. Records are listed by time; "around" shows them as written.`,
    );
  return warnings;
}

/** Threads cause single steps back, so a direction needs a lead of this many steps, or the end of the sample. */
const DECIDING_STEPS = 4;
const PROBED_BYTES = 2 ** 20;

/** Whether times fall at the start of a file. Of two records with the same time, the lower one is then the earlier. */
async function startsNewestFirst(file: LogFile): Promise<boolean> {
  let lead = 0;
  let records = 0;
  let previousMs: number | undefined;
  const add = ({ timeMs }: LogEvent): false | undefined => {
    if (timeMs !== undefined) lead += Math.sign(timeMs - (previousMs ?? timeMs));
    previousMs = timeMs ?? previousMs;
    return Math.abs(lead) < DECIDING_STEPS && ++records < BATCH_RECORDS ? undefined : false;
  };
  // The direction needs no year, so the file's tail is not sampled.
  await readEvents({ ...file, bytes: 0 }, add, { maxBytes: PROBED_BYTES });
  return lead < 0;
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
