import type { Period } from '../../common/interval.ts';
import { counted, plural } from '../../common/plural.ts';
import type { RunContext } from '../../common/run-context.ts';
import { listFirst } from '../../common/shorten.ts';
import type { AnalyzeRequest } from '../../diagnosis/arguments.ts';
import type { StepCounts } from '../../input/captures/counts.ts';
import type { FileReport, FileTiming, LogEvent, LogFile } from '../../logs/event.ts';
import type { FileIndex } from '../../logs/indexing/file-index.ts';
import type { ReadRecordsOptions } from '../../logs/indexing/read-records.ts';
import { strayWarnings } from '../../logs/times/stray-times.ts';
import { TimeOrder } from '../../logs/times/time-order.ts';
import { ConcatenationDetector, DuplicateDetector } from './file-layout.ts';
import { OmittedReplay, type OmittedSink } from './omitted-records.ts';
import type { ParsedFiles } from './parsed-files.ts';
import { sourceOf } from './record-source.ts';
import { canSort, sortedByTime, withinTime } from './time-filters.ts';

export interface ScanContext extends RunContext, Pick<ReadRecordsOptions, 'pace' | 'wantsBlock'> {
  /** By file name. */
  indexes: ReadonlyMap<string, FileIndex>;
  parsed: ParsedFiles;
  /** What the logs of reduced captures omit, by file name. */
  counts?: ReadonlyMap<string, readonly StepCounts[]>;
  /** Called with the share of a file that was just read. */
  onShare?: ((file: LogFile, share: number) => void) | undefined;
}

/** Takes the records of a log. `source` is the file name without its rotation suffix. */
export type RecordSink = (file: string, source: string, event: LogEvent) => void;

/** How a file deviates from one log in time order. */
type Layout = Pick<LogFile, 'joins' | 'newestFirst' | 'isDoubled' | 'needsSorting'>;

/** The result of reading one file. */
export interface FilePass {
  file: LogFile;
  report: FileReport;
  /** The times of its records, within the requested time or not. Undefined if it has none. */
  span: Period | undefined;
  fileTiming: FileTiming;
  warnings: string[];
  /** Set if the file has a layout that requires reading it again. */
  detectedLayout: Layout | undefined;
  /** Whether reading stopped before the end of the file. */
  isPartial: boolean;
}

/** Passes the records of one file that are in the requested time to a sink, and watches their order. */
export async function scanFile(
  file: LogFile,
  { sinceMs = Number.NEGATIVE_INFINITY, untilMs = Number.POSITIVE_INFINITY, timezone }: AnalyzeRequest,
  context: ScanContext,
  sink: RecordSink,
  omittedSink?: OmittedSink,
): Promise<FilePass> {
  const isSorted = file.needsSorting === true;
  const hasKnownLayout =
    file.joins !== undefined || file.newestFirst === true || file.isDoubled === true || isSorted;
  const index = context.indexes.get(file.name);
  const isInOrder = index?.isInOrder === true;
  const order = new TimeOrder(Date.now(), file.modifiedMs);
  const fileTiming: FileTiming = { isUnordered: false, uncoveredBeforeMs: 0 };
  const joined = new ConcatenationDetector();
  const doubled = new DuplicateDetector();
  let source = sourceOf(file, { line: 1 });
  let origin: string | undefined;
  let events = 0;
  let isPartial = false;
  const inRange = withinTime(sinceMs, untilMs, (event) => {
    if (file.joins !== undefined || event.origin !== origin) source = sourceOf(file, event);
    origin = event.origin;
    sink(file.name, source, event);
  });
  const steps = omittedSink && context.counts?.get(file.name);
  const replay =
    steps && new OmittedReplay(file, steps, { startMs: sinceMs, endMs: untilMs }, omittedSink, inRange.add);
  const sorter = isSorted ? sortedByTime(replay?.add ?? inRange.add) : undefined;
  const report = await context.parsed.read(
    file,
    index,
    (event) => {
      events += 1;
      if ((events & 4095) === 0 && isPastDeadline(context)) {
        isPartial = true;
        return false;
      }
      if (!isInOrder) {
        order.add(event);
        joined.add(event);
      }
      doubled.add(event);
      event.fileTiming = fileTiming;
      (sorter ?? replay ?? inRange).add(event);
      return undefined;
    },
    {
      timezone,
      signal: context.signal,
      deadlineMs: context.deadlineMs,
      pace: context.pace,
      onShare: (share) => context.onShare?.(file, share),
      // The layout of a file that is out of order shows only in all of its records. A reduced log may have
      // the only record of a template outside the requested time.
      ...(isInOrder &&
        !replay && { windows: [{ startMs: sinceMs, endMs: untilMs }], wantsBlock: context.wantsBlock }),
    },
  );
  isPartial ||= report.isIncomplete === true && isPastDeadline(context);
  isPartial ||= index !== undefined && !index.isComplete && file.newestFirst !== true;
  sorter?.end();
  inRange.end();
  if (!isPartial) replay?.end();
  fileTiming.isUnordered =
    !isSorted && file.joins === undefined && (order.isUnordered || order.isNewestFirst);
  const strays = file.joins === undefined ? order.findStrays() : [];
  // A stray time looks like the start of another log.
  const joins = strays.length > 0 ? [] : joined.lines();
  const detectedLayout = hasKnownLayout ? undefined : detectLayout(order, joins, doubled, report);
  const orderWarnings =
    file.joins === undefined
      ? order.warnings(file.name, isSorted)
      : [concatenationWarning(file.name, file.joins)];
  const warnings = [
    ...report.warnings,
    ...strayWarnings(file.name, strays),
    ...orderWarnings,
    ...duplicateWarnings(file),
  ];
  const span = isInOrder ? shifted(index.span, -(file.clockAheadMs ?? 0)) : order.span;
  return { file, report, span, fileTiming, warnings, detectedLayout, isPartial };
}

function shifted(span: Period | undefined, byMs: number): Period | undefined {
  return span && { startMs: span.startMs + byMs, endMs: span.endMs + byMs };
}

function detectLayout(
  { isNewestFirst, isUnordered }: TimeOrder,
  joins: readonly number[],
  { isDoubled }: DuplicateDetector,
  report: FileReport,
): Layout | undefined {
  if (isNewestFirst && report.bytes <= MAX_REVERSED_BYTES) return { newestFirst: true, isDoubled };
  if (joins.length > 0) return { joins, isDoubled };
  if (isUnordered && canSort(report)) return { needsSorting: true, isDoubled };
  return isDoubled ? { isDoubled } : undefined;
}

/** The largest newest-first file that is reversed, which happens in memory. Larger ones are read as they are. */
const MAX_REVERSED_BYTES = 64 * 2 ** 20;
const MAX_LISTED_LINES = 8;

function concatenationWarning(name: string, joins: readonly number[]): string {
  const lines = listFirst(joins, MAX_LISTED_LINES);
  return `${name}: contains ${joins.length + 1} concatenated logs (split at ${plural(joins.length, 'line')} ${lines}); each is treated as a separate node. Pass separate files to get the node names too.`;
}

function duplicateWarnings({ name, repeatedLines = 0, isDoubled }: LogFile): string[] {
  const overlap = `${name}: overlaps the previous file by ${counted(repeatedLines, 'line')}, counted once.`;
  const doubles = `${name}: records appear twice, as from a logger with two handlers, and are counted once. If the program did everything twice, that is a fault.`;
  return [...(repeatedLines > 0 ? [overlap] : []), ...(isDoubled === true ? [doubles] : [])];
}

/** Whether the time budget has ended. */
export function isPastDeadline(context: RunContext): boolean {
  return context.deadlineMs !== undefined && performance.now() > context.deadlineMs;
}
