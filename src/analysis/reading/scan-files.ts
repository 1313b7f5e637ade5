import type { FileReport, FileTiming, LogFile } from '../../logs/event.ts';
import { LogScan, type ScanVocabulary } from '../../scan/log-scan.ts';
import type { RolesByStream } from '../../scan/programs.ts';
import type { TimeIndex } from '../closer-look/time-index.ts';
import type { AnalyzeRequest, Omission, RunContext } from '../finding.ts';
import { bridgeFileBorders } from './file-borders.ts';
import { groupRotated } from './group-rotated.ts';
import { type FileWarnings, groupWarnings } from './group-warnings.ts';
import { reportsLast, sinceLogsBegin } from './reports-last.ts';
import { isLate } from './scan-file.ts';
import { scanLog } from './scan-log.ts';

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
 * logs, or each record twice, or stands newest first or out of order, is read once more as what it is; so is one with bystanders or several servers. `known`: which times stand where, from an earlier pass;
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
  const timings = new Map<string, FileTiming>();
  let doneBytes = 0;
  const onBytes = (bytes: number): void => {
    doneBytes += bytes;
    context.onProgress?.(doneBytes, totalBytes);
  };
  let index = 0;
  for (const pieces of logs) {
    const bytes = pieces.reduce((sum, file) => sum + file.bytes, 0);
    const newScan = (companies?: RolesByStream): LogScan =>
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
      timings.set(read.file.name, read.fileTiming);
      noted.push({ name: read.file.name, warnings: read.warnings });
      if (!read.cut) index++;
    }
    if (reads[0]) pass.scan.merge(reads[0].scan);
    if (isLate(context)) break;
  }
  bridgeFileBorders(pass.scan, timings);
  if (index < files.length) pass.omissions.push(unread(pass.files.slice(index), doneBytes, totalBytes));
  pass.warnings = groupWarnings(noted);
  return pass;
}

function unread(files: readonly LogFile[], doneBytes: number, totalBytes: number): Omission {
  const names = files.slice(0, 20).map((file) => file.path);
  return {
    what: `the time budget ended after ${Math.round((100 * doneBytes) / Math.max(1, totalBytes))}% of the bytes; the findings cover only what was read. Continue with fewer files or with "since" and "until"`,
    count: files.length,
    see: { tool: 'analyze_logs', arguments: { paths: names } },
  };
}
