import { sourceOf } from '../../evidence/record-source.ts';
import type { FileReport, FileTiming, LogFile } from '../../logs/event.ts';
import { counted, plural } from '../../logs/plural.ts';
import { readEvents } from '../../logs/read-events.ts';
import type { LogScan } from '../../scan/log-scan.ts';
import type { AnalyzeRequest, RunContext } from '../types.ts';
import { DoubledRecords, JoinedLogs } from './file-layout.ts';
import { canSort, sortedByTime, withinTime } from './time-filters.ts';
import { TimeIndex } from './time-index.ts';
import { TimeOrder } from './time-order.ts';

export interface ScanContext extends RunContext {
  onBytes: (bytes: number) => void;
  /** Which times stand where, from an earlier pass. */
  known: ReadonlyMap<LogFile, TimeIndex> | undefined;
  /** Asked every few thousand records; true ends the reading. */
  isEnough?: () => boolean;
}

/** How the records of a file stand, where that is not one after the other. */
type Arrangement = Pick<LogFile, 'joins' | 'newestFirst' | 'isDoubled' | 'needsSorting'>;

/** What the pass over one file gave. */
export interface FilePass {
  file: LogFile;
  scan: LogScan;
  report: FileReport;
  index: TimeIndex;
  fileTiming: FileTiming;
  warnings: string[];
  /** What was found out about the file that it has to be read anew for. */
  again: Arrangement | undefined;
  /** Whether the reading ended before the file did. */
  cut: boolean;
}

/** Reads one file into a scan. */
export async function scanFile(
  file: LogFile,
  { sinceMs = Number.NEGATIVE_INFINITY, untilMs = Number.POSITIVE_INFINITY, timezone }: AnalyzeRequest,
  context: ScanContext,
  scan: LogScan,
): Promise<FilePass> {
  const isSorted = file.needsSorting === true;
  const isKnown =
    file.joins !== undefined || file.newestFirst === true || file.isDoubled === true || isSorted;
  if (file.newestFirst === true) scan.reversedFiles.add(file.name);
  const order = new TimeOrder();
  const fileTiming: FileTiming = { isUnordered: false, uncoveredBeforeMs: 0 };
  const joined = new JoinedLogs();
  const doubled = new DoubledRecords();
  const index = new TimeIndex();
  const isWanted = context.known?.get(file)?.linesOf([{ fromMs: sinceMs, toMs: untilMs }]);
  let source = sourceOf(file, { line: 1 });
  let origin: string | undefined;
  let events = 0;
  let cut = false;
  const asked = withinTime(sinceMs, untilMs, (event) => {
    if (file.joins !== undefined || event.origin !== origin) source = sourceOf(file, event);
    origin = event.origin;
    scan.add(file.name, source, event);
  });
  const sorter = isSorted ? sortedByTime(asked.see) : undefined;
  const report = await readEvents(
    file,
    (event) => {
      events += 1;
      if ((events & 4095) === 0 && (isLate(context) || context.isEnough?.() === true)) {
        cut = true;
        return false;
      }
      order.see(event);
      joined.see(event);
      doubled.see(event);
      index.see(event);
      event.fileTiming = fileTiming;
      (sorter ?? asked).see(event);
      return undefined;
    },
    {
      ...(timezone !== undefined && { timezone }),
      ...(!isKnown && { fastPath: scan.fastPathFor(file.name, source) }),
      ...(context.signal && { signal: context.signal }),
      ...(isWanted && { isWanted }),
      onBytes: context.onBytes,
    },
  );
  sorter?.end();
  asked.end();
  fileTiming.isUnordered =
    !isSorted && file.joins === undefined && (order.isUnordered || order.isNewestFirst);
  const again = isKnown ? undefined : arrangementOf(order, joined, doubled, report);
  const inOrder =
    file.joins === undefined ? order.warnings(file.name, isSorted) : [tellJoins(file.name, file.joins)];
  const warnings = [...report.warnings, ...inOrder, ...tellRepeated(file)];
  return { file, scan, report, index, fileTiming, warnings, again, cut };
}

function arrangementOf(
  { isNewestFirst, isUnordered }: TimeOrder,
  joined: JoinedLogs,
  { isDoubled }: DoubledRecords,
  report: FileReport,
): Arrangement | undefined {
  if (isNewestFirst && report.bytes <= MOST_TURNED_BYTES) return { newestFirst: true, isDoubled };
  const joins = joined.lines();
  if (joins.length > 0) return { joins, isDoubled };
  if (isUnordered && canSort(report)) return { needsSorting: true, isDoubled };
  return isDoubled ? { isDoubled } : undefined;
}

/** A file that stands newest first is held in memory to be turned; larger ones are read as they are. */
const MOST_TURNED_BYTES = 64 * 2 ** 20;
const MOST_LINES = 8;

function tellJoins(name: string, joins: readonly number[]): string {
  const lines = `${joins.slice(0, MOST_LINES).join(', ')}${joins.length > MOST_LINES ? ', ...' : ''}`;
  return `${name}: contains ${joins.length + 1} concatenated logs (split at ${plural(joins.length, 'line')} ${lines}); each is treated as a separate node. Pass separate files to get the node names too.`;
}

function tellRepeated({ name, repeatedLines = 0, isDoubled }: LogFile): string[] {
  const overlap = `${name}: overlaps the previous file by ${counted(repeatedLines, 'line')}, counted once.`;
  const doubles = `${name}: records appear twice, as from a logger with two handlers, and are counted once. If the program did everything twice, that is a fault.`;
  return [...(repeatedLines > 0 ? [overlap] : []), ...(isDoubled === true ? [doubles] : [])];
}

/** Whether the time budget has ended. */
export function isLate(context: RunContext): boolean {
  return context.deadlineMs !== undefined && performance.now() > context.deadlineMs;
}
