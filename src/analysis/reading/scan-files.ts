import type { FileReport, FileTiming, LogFile } from '../../logs/event.ts';
import { isStatusReport } from '../../logs/states/status-report.ts';
import { LogScan, type ScanVocabulary } from '../../scan/log-scan.ts';
import type { ProgramRoles, RolesByStream } from '../../scan/programs.ts';
import type { AnalyzeRequest, Omission, RunContext } from '../types.ts';
import { type FileWarnings, groupWarnings } from './group-warnings.ts';
import { bridgeFileBorders, groupRotated } from './rotation.ts';
import { type FilePass, isLate, type ScanContext, scanFile } from './scan-file.ts';
import type { TimeIndex } from './time-index.ts';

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

/** So much of a log mostly shows who stands by in it. */
const TELLING_SHARE = 0.1;
/** A smaller log is read twice sooner than guessed at. */
const LEAST_GUESSED_BYTES = 2 * 2 ** 20;

/**
 * Reads the pieces of one log into one scan, so that a later piece is not taken for a log that begins. It is read once more
 * where its records prove to stand otherwise than one after the other, or to be in other company than was guessed.
 */
export async function scanLog(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  newScan: (companies?: RolesByStream) => LogScan,
): Promise<FilePass[]> {
  const { reads, guess } = await scanGuessing(pieces, request, context, newScan);
  const scan = reads[0]?.scan;
  if (scan === undefined || isLate(context)) return reads;
  const untold = { ...context, onBytes: () => undefined };
  if (reads.some(({ again }) => again !== undefined)) {
    const arranged = reads.map(({ file, again }) => ({ ...file, ...again }));
    return scanLog(arranged, request, untold, newScan);
  }
  if ([...scan.streams].every(([key, { programs }]) => programs.confirms(guess?.get(key)))) return reads;
  const again = await scanPieces(pieces, request, untold, newScan(companiesIn(scan)));
  // All of a log with its bystanders says more than a part without them.
  return isLate(context) ? reads : again;
}

/** Reads a log; where its beginning shows bystanders, it begins anew with these set apart, which spares most second readings. */
async function scanGuessing(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  newScan: (companies?: RolesByStream) => LogScan,
): Promise<{ reads: FilePass[]; guess?: RolesByStream }> {
  const bytes = pieces.reduce((sum, file) => sum + file.bytes, 0);
  const scan = newScan();
  let [doneBytes, toldBytes] = [0, 0];
  const onBytes = (more: number): void => {
    doneBytes += more;
    if (doneBytes > toldBytes) context.onBytes(doneBytes - toldBytes);
    toldBytes = Math.max(toldBytes, doneBytes);
  };
  let guess: RolesByStream | undefined;
  const isEnough = (): boolean => {
    if (bytes >= LEAST_GUESSED_BYTES && doneBytes >= bytes * TELLING_SHARE) guess ??= guessedIn(scan);
    return guess !== undefined && guess.size > 0;
  };
  const reads = await scanPieces(pieces, request, { ...context, onBytes, isEnough }, scan);
  if (guess === undefined || guess.size === 0 || isLate(context)) return { reads };
  doneBytes = 0;
  return { reads: await scanPieces(pieces, request, { ...context, onBytes }, newScan(guess)), guess };
}

async function scanPieces(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  scan: LogScan,
): Promise<FilePass[]> {
  const reads: FilePass[] = [];
  for (const file of pieces) {
    if (isLate(context) || context.isEnough?.() === true) break;
    reads.push(await scanFile(file, request, context, scan));
  }
  return reads;
}

/** A guess at further servers could not be checked: each takes its records with it. */
function guessedIn(scan: LogScan): RolesByStream {
  const companies = companiesIn(scan);
  return [...companies.values()].some(({ extraServers }) => extraServers.size > 0) ? new Map() : companies;
}

function companiesIn({ streams }: LogScan): RolesByStream {
  const companies = new Map<string, ProgramRoles>();
  for (const [key, { programs }] of streams) {
    const company = programs.roles();
    if (company) companies.set(key, company);
  }
  return companies;
}

/** What ended a container so long before all logs begin may yet be why they begin there. */
const LEAD_MS = 3_600_000;

/** Logs in their order, then the status reports: these are read when it is known what time the logs cover. */
export function reportsLast(logs: readonly LogFile[][]): LogFile[][] {
  const reports = logs.filter((pieces) => pieces.some(isStatusReport));
  return [...logs.filter((pieces) => !reports.includes(pieces)), ...reports];
}

/** A status keeps the last end of a container for months: beside logs, only what is of their time counts. */
export function sinceLogsBegin(pieces: readonly LogFile[], { streams }: LogScan): LogFile[] {
  return pieces.map((file) => {
    if (!isStatusReport(file)) return file;
    const firstMs = [...streams.values()].reduce(
      (least, { isStatusStream, facts }) =>
        isStatusStream ? least : Math.min(least, facts.activity.firstMs ?? least),
      Number.POSITIVE_INFINITY,
    );
    return Number.isFinite(firstMs) ? { ...file, sinceMs: firstMs - LEAD_MS } : file;
  });
}
