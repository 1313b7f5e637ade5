import type { FileReport, LogFile } from '../../logs/event.ts';
import { readEvents } from '../../logs/read-events.ts';
import { LogScan, type ScanVocabulary } from '../../scan/log-scan.ts';
import type { Companies, Company } from '../../scan/programs.ts';
import { TimeIndex } from '../closer-look/time-index.ts';
import type { AnalyzeRequest, Omission, RunContext } from '../finding.ts';
import { DoubledRecords } from './doubled-records.ts';
import { groupRotated } from './group-rotated.ts';
import { type FileWarnings, groupWarnings } from './group-warnings.ts';
import { JoinedLogs } from './joined-logs.ts';
import { reportsLast, sinceLogsBegin } from './reports-last.ts';
import { sourceOf } from './source-of.ts';
import { TimeOrder } from './time-order.ts';
import { withinTime } from './within-time.ts';

/** A log of this size is read as a long one where all together are long; smaller ones are read closely beside any. */
const SIZEABLE_BYTES = 2 * 2 ** 20;

/** What one pass over some files gave. */
export interface Pass {
  scan: LogScan;
  /** All files, with what was found out about those that were read. */
  files: LogFile[];
  reports: FileReport[];
  indexes: Map<LogFile, TimeIndex>;
  warnings: string[];
  omissions: Omission[];
}

/**
 * Reads the logs one after the other; each has a scan of its own, and scans merge in any order. A file that holds several
 * logs, or each record twice, or stands newest first, is read once more as what it is; so is one with bystanders or several servers. `known`: which times stand where, from an earlier pass;
 * lines far from the time asked for are then passed over.
 */
export async function scanFiles(
  files: readonly LogFile[],
  request: AnalyzeRequest,
  context: RunContext,
  words: ScanVocabulary,
  known?: Pass['indexes'],
): Promise<Pass> {
  const logs = reportsLast(await groupRotated(files));
  const pass: Pass = {
    scan: new LogScan(words),
    files: logs.flat(),
    reports: [],
    indexes: new Map(),
    warnings: [],
    omissions: [],
  };
  const totalBytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const noted: FileWarnings[] = [];
  let doneBytes = 0;
  const onBytes = (bytes: number): void => {
    doneBytes += bytes;
    context.onProgress?.(doneBytes, totalBytes);
  };
  let index = 0;
  for (const pieces of logs) {
    const bytes = pieces.reduce((sum, file) => sum + file.bytes, 0);
    const newScan = (companies?: Companies): LogScan =>
      new LogScan(words, bytes >= SIZEABLE_BYTES ? totalBytes : bytes, companies);
    const reads = await scanLog(
      sinceLogsBegin(pieces, pass.scan),
      request,
      { ...context, onBytes, known },
      newScan,
    );
    for (const read of reads) {
      pass.files[index] = read.file;
      pass.reports.push(read.report);
      pass.scan.lengths.set(read.file.name, read.report);
      pass.indexes.set(read.file, read.index);
      noted.push({ name: read.file.name, warnings: read.warnings });
      if (!read.cut) index++;
    }
    if (reads[0]) pass.scan.merge(reads[0].scan);
    if (isLate(context)) break;
  }
  if (index < files.length) pass.omissions.push(unread(pass.files.slice(index), doneBytes, totalBytes));
  pass.warnings = groupWarnings(noted);
  return pass;
}

interface ScanContext extends RunContext {
  onBytes: (bytes: number) => void;
  known: Pass['indexes'] | undefined;
}

/** Reads the pieces of one log into one scan, so that a later piece is not taken for a log that begins. */
async function scanLog(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  newScan: (companies?: Companies) => LogScan,
  known?: Companies,
): Promise<FilePass[]> {
  const scan = newScan(known);
  const reads: FilePass[] = [];
  for (const file of pieces) if (!isLate(context)) reads.push(await scanFile(file, request, context, scan));
  const isArranged = reads.every(({ again }) => again === undefined);
  const companies = isArranged && known === undefined ? companiesIn(scan) : undefined;
  if (isLate(context) || (isArranged && !companies?.size)) return reads;
  const turned = reads.map(({ file, again }) => ({ ...file, ...again }));
  const again = await scanLog(turned, request, { ...context, onBytes: () => undefined }, newScan, companies);
  // All of a log with its bystanders says more than a part without them.
  return isArranged && isLate(context) ? reads : again;
}

function companiesIn({ speakers }: LogScan): Companies {
  const companies = new Map<string, Company>();
  for (const [key, { programs }] of speakers) {
    const company = programs.company();
    if (company) companies.set(key, company);
  }
  return companies;
}

/** How the records of a file stand, where that is not one after the other. */
type Arrangement = Pick<LogFile, 'joins' | 'newestFirst' | 'isDoubled'>;

/** What the pass over one file gave. */
interface FilePass {
  file: LogFile;
  scan: LogScan;
  report: FileReport;
  index: TimeIndex;
  warnings: string[];
  /** What was found out about the file that it has to be read anew for. */
  again: Arrangement | undefined;
  /** Whether the time budget ended before the file did. */
  cut: boolean;
}

async function scanFile(
  file: LogFile,
  { sinceMs = Number.NEGATIVE_INFINITY, untilMs = Number.POSITIVE_INFINITY, timezone }: AnalyzeRequest,
  context: ScanContext,
  scan: LogScan,
): Promise<FilePass> {
  const isKnown = file.joins !== undefined || file.newestFirst === true || file.isDoubled === true;
  if (file.newestFirst === true) scan.turnedFiles.add(file.name);
  const order = new TimeOrder();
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
  const report = await readEvents(
    file,
    (event) => {
      events += 1;
      if ((events & 4095) === 0 && isLate(context)) {
        cut = true;
        return false;
      }
      order.see(event);
      joined.see(event);
      doubled.see(event);
      index.see(event);
      asked.see(event);
      return undefined;
    },
    {
      ...(timezone !== undefined && { timezone }),
      ...(!isKnown && { glimpser: scan.glimpserOf(file.name, source) }),
      ...(context.signal && { signal: context.signal }),
      ...(isWanted && { isWanted }),
      onBytes: context.onBytes,
    },
  );
  asked.end();
  const again = isKnown ? undefined : arrangementOf(order, joined, doubled, report.bytes);
  const inOrder = file.joins === undefined ? order.warnings(file.name) : [tellJoins(file.name, file.joins)];
  const warnings = [...report.warnings, ...inOrder, ...tellRepeated(file)];
  return { file, scan, report, index, warnings, again, cut };
}

function arrangementOf(
  { isNewestFirst }: TimeOrder,
  joined: JoinedLogs,
  { isDoubled }: DoubledRecords,
  bytes: number,
): Arrangement | undefined {
  if (isNewestFirst && bytes <= MOST_TURNED_BYTES) return { newestFirst: true, isDoubled };
  const joins = joined.lines();
  if (joins.length > 0) return { joins, isDoubled };
  return isDoubled ? { isDoubled } : undefined;
}

/** A file that stands newest first is held in memory to be turned; larger ones are read as they are. */
const MOST_TURNED_BYTES = 64 * 2 ** 20;
const MOST_LINES = 8;

function tellJoins(name: string, joins: readonly number[]): string {
  const lines = `${joins.slice(0, MOST_LINES).join(', ')}${joins.length > MOST_LINES ? ', ...' : ''}`;
  return `${name}: holds ${joins.length + 1} logs, one after the other (the next from line ${lines} on); each is taken for a node of its own. Separate files tell their names as well.`;
}

function tellRepeated({ name, repeatedLines = 0, isDoubled }: LogFile): string[] {
  const overlap = `${name}: its first ${repeatedLines} lines end the piece before it too, and count once.`;
  const doubles = `${name}: records stand twice, as of a logger with two handlers, and count once. If the program did each thing twice, that is a fault.`;
  return [...(repeatedLines > 0 ? [overlap] : []), ...(isDoubled === true ? [doubles] : [])];
}

/** Whether the time budget has ended. */
export function isLate(context: RunContext): boolean {
  return context.deadlineMs !== undefined && performance.now() > context.deadlineMs;
}

function unread(files: readonly LogFile[], doneBytes: number, totalBytes: number): Omission {
  const names = files.slice(0, 20).map((file) => file.path);
  return {
    what: `the time budget ended after ${Math.round((100 * doneBytes) / Math.max(1, totalBytes))} % of the bytes; the findings are those of what was read. Go on with fewer files or a since/until`,
    count: files.length,
    see: { tool: 'analyze_logs', arguments: { paths: names } },
  };
}
