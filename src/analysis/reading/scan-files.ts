import type { FileReport, FileTiming, LogFile } from '../../logs/event.ts';
import { isStatusReport } from '../../logs/states/status-report.ts';
import { LogScan, type ScanVocabulary } from '../../scan/log-scan.ts';
import type { ProgramRoles, RolesByStream } from '../../scan/programs.ts';
import type { AnalyzeRequest, Omission, RunContext } from '../types.ts';
import { type FileWarnings, groupWarnings } from './group-warnings.ts';
import { bridgeFileBorders, groupRotated } from './rotation.ts';
import { type FilePass, isPastDeadline, type ScanContext, scanFile } from './scan-file.ts';
import type { TimeIndex } from './time-index.ts';

/**
 * A log of this size is sampled according to the total size of all logs. Smaller ones are sampled by their own
 * size.
 */
const LARGE_LOG_BYTES = 2 * 2 ** 20;

/** The result of one pass over some files. */
export interface Pass {
  scan: LogScan;
  /** All files. Those that were read include their detected layout. */
  files: LogFile[];
  reports: FileReport[];
  indexes: Map<LogFile, TimeIndex>;
  warnings: string[];
  omissions: Omission[];
  /** The share of the files' bytes that was read, from 0 to 1. */
  readShare: number;
}

/**
 * Reads the logs in sequence, each into its own scan, and merges the scans. A file is read twice if it is
 * concatenated, duplicated, reversed or unordered, or holds co-located programs or several servers.
 * @param indexes from an earlier pass. With them, lines far from the requested time are skipped.
 */
export async function scanFiles(
  files: readonly LogFile[],
  request: AnalyzeRequest,
  context: RunContext,
  vocabulary: ScanVocabulary,
  indexes?: Pass['indexes'],
): Promise<Pass> {
  const logs = reportsLast(await groupRotated(files));
  const pass: Pass = {
    scan: new LogScan(vocabulary),
    files: logs.flat(),
    reports: [],
    indexes: new Map(),
    warnings: [],
    omissions: [],
    readShare: 1,
  };
  const totalBytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const fileWarnings: FileWarnings[] = [];
  const timings = new Map<string, FileTiming>();
  let doneBytes = 0;
  const onBytes = (bytes: number): void => {
    doneBytes += bytes;
    context.onProgress?.(doneBytes, totalBytes);
  };
  let index = 0;
  for (const pieces of logs) {
    const bytes = pieces.reduce((sum, file) => sum + file.bytes, 0);
    const newScan = (roles?: RolesByStream): LogScan =>
      new LogScan(vocabulary, bytes >= LARGE_LOG_BYTES ? totalBytes : bytes, roles);
    const reads = await scanLog(
      limitStatusReports(pieces, pass.scan),
      request,
      { ...context, onBytes, indexes },
      newScan,
    );
    for (const read of reads) {
      pass.files[index] = read.file;
      pass.reports.push(read.report);
      pass.scan.lengths.set(read.file.name, read.report);
      pass.indexes.set(read.file, read.index);
      timings.set(read.file.name, read.fileTiming);
      fileWarnings.push({ name: read.file.name, warnings: read.warnings });
      if (!read.isPartial) index++;
    }
    if (reads[0]) pass.scan.merge(reads[0].scan);
    if (isPastDeadline(context)) break;
  }
  bridgeFileBorders(pass.scan, timings);
  pass.readShare = doneBytes / Math.max(1, totalBytes);
  if (index < files.length)
    pass.omissions.push(unreadOmission(pass.files.slice(index), doneBytes, totalBytes));
  pass.warnings = groupWarnings(fileWarnings);
  return pass;
}

function unreadOmission(files: readonly LogFile[], doneBytes: number, totalBytes: number): Omission {
  const names = files.slice(0, 20).map((file) => file.path);
  return {
    what: `the time budget ended after ${Math.round((100 * doneBytes) / Math.max(1, totalBytes))}% of the bytes; the findings cover only what was read. Continue with fewer files or with "since" and "until"`,
    count: files.length,
    see: { tool: 'analyze_logs', arguments: { paths: names } },
  };
}

/** This share of a log usually shows its co-located programs. */
const PREDICTION_SHARE = 0.1;
/** A smaller log is simply read twice. */
const MIN_PREDICTED_BYTES = 2 * 2 ** 20;

/**
 * Reads the rotated files of one log into one scan, so that a later file does not look like a process start. The
 * log is read again if it has a special layout, or if its programs have other roles than predicted.
 */
export async function scanLog(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  newScan: (roles?: RolesByStream) => LogScan,
): Promise<FilePass[]> {
  const { reads, predicted } = await scanWithPrediction(pieces, request, context, newScan);
  const scan = reads[0]?.scan;
  if (scan === undefined || isPastDeadline(context)) return reads;
  const withoutProgress = { ...context, onBytes: () => undefined };
  if (reads.some(({ detectedLayout }) => detectedLayout !== undefined)) {
    const arranged = reads.map(({ file, detectedLayout }) => ({ ...file, ...detectedLayout }));
    return scanLog(arranged, request, withoutProgress, newScan);
  }
  if ([...scan.streams].every(([key, { programs }]) => programs.confirms(predicted?.get(key)))) return reads;
  const reread = await scanPieces(pieces, request, withoutProgress, newScan(rolesByStream(scan)));
  // A complete pass with unseparated programs is better than a partial one.
  return isPastDeadline(context) ? reads : reread;
}

/**
 * Reads a log. If its beginning shows co-located programs, it starts over with those separated, which avoids most
 * full second passes.
 */
async function scanWithPrediction(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  newScan: (roles?: RolesByStream) => LogScan,
): Promise<{ reads: FilePass[]; predicted?: RolesByStream }> {
  const bytes = pieces.reduce((sum, file) => sum + file.bytes, 0);
  const scan = newScan();
  let [doneBytes, reportedBytes] = [0, 0];
  const onBytes = (more: number): void => {
    doneBytes += more;
    if (doneBytes > reportedBytes) context.onBytes(doneBytes - reportedBytes);
    reportedBytes = Math.max(reportedBytes, doneBytes);
  };
  let predicted: RolesByStream | undefined;
  const shouldStop = (): boolean => {
    if (bytes >= MIN_PREDICTED_BYTES && doneBytes >= bytes * PREDICTION_SHARE)
      predicted ??= predictRoles(scan);
    return predicted !== undefined && predicted.size > 0;
  };
  const reads = await scanPieces(pieces, request, { ...context, onBytes, shouldStop }, scan);
  if (predicted === undefined || predicted.size === 0 || isPastDeadline(context)) return { reads };
  doneBytes = 0;
  return { reads: await scanPieces(pieces, request, { ...context, onBytes }, newScan(predicted)), predicted };
}

async function scanPieces(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  scan: LogScan,
): Promise<FilePass[]> {
  const reads: FilePass[] = [];
  for (const file of pieces) {
    if (isPastDeadline(context) || context.shouldStop?.() === true) break;
    reads.push(await scanFile(file, request, context, scan));
  }
  return reads;
}

/**
 * Predicts nothing if there are further servers. Their records move to other streams, so the prediction could not
 * be checked.
 */
function predictRoles(scan: LogScan): RolesByStream {
  const roles = rolesByStream(scan);
  return [...roles.values()].some(({ extraServers }) => extraServers.size > 0) ? new Map() : roles;
}

function rolesByStream({ streams }: LogScan): RolesByStream {
  const roles = new Map<string, ProgramRoles>();
  for (const [key, { programs }] of streams) {
    const streamRoles = programs.roles();
    if (streamRoles) roles.set(key, streamRoles);
  }
  return roles;
}

/** A container exit this long before the logs start may be why they start there. */
const LEAD_MS = 3_600_000;

/** Moves status reports to the end. They are read once the time range of the logs is known. */
function reportsLast(logs: readonly LogFile[][]): LogFile[][] {
  const reports = logs.filter((pieces) => pieces.some(isStatusReport));
  return [...logs.filter((pieces) => !reports.includes(pieces)), ...reports];
}

/** A status report keeps a container's last exit for months. If there are logs, only events near their time count. */
function limitStatusReports(pieces: readonly LogFile[], { streams }: LogScan): LogFile[] {
  return pieces.map((file) => {
    if (!isStatusReport(file)) return file;
    const firstMs = [...streams.values()].reduce(
      (earliest, { isStatusStream, facts }) =>
        isStatusStream ? earliest : Math.min(earliest, facts.activity.firstMs ?? earliest),
      Number.POSITIVE_INFINITY,
    );
    return Number.isFinite(firstMs) ? { ...file, sinceMs: firstMs - LEAD_MS } : file;
  });
}
