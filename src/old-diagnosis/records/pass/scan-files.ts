import { MemoryCache } from '../../../common/cache/memory-cache.ts';
import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { percent } from '../../../common/format-numbers.ts';
import { overlap, type Period } from '../../../common/interval.ts';
import { iso } from '../../../common/iso.ts';
import type { Omission } from '../../../common/omission.ts';
import type { RunContext } from '../../../common/run-context.ts';
import type { AnalyzeRequest } from '../../../diagnosis/arguments.ts';
import type { FileReport, LogFile } from '../../../logs/event.ts';
import { groupWarnings } from '../../../logs/group-warnings.ts';
import type { FileIndex } from '../../../logs/indexing/file-index.ts';
import { indexFiles } from '../../../logs/indexing/index-files.ts';
import { inTurns, type Pace } from '../../../logs/indexing/turns.ts';
import { LIMITS } from '../../read/limits.ts';
import { ParsedFiles } from '../../read/parsed-files.ts';
import { readCounts } from '../../read/read-counts.ts';
import type { FilePass } from '../../read/read-file.ts';
import { groupRotated } from '../../read/rotation.ts';
import { fairLevel } from '../table/choose-rows.ts';
import { RecordTable } from '../table/record-table.ts';
import { bridgeFileBorders } from './file-borders.ts';
import { LogScan } from './log-scan.ts';
import { dropRoutineRecurrences } from './routine-openings.ts';
import { type LogPass, scanLog } from './scan-log.ts';
import { type ScanVocabulary, ShapeCatalog } from './shape-catalog.ts';

/** The usual size of a record, for files without an index. */
const RECORD_BYTES = 200;
/** The share of the time for reading in which files are indexed. The rest is for scanning what was indexed. */
const INDEXING_SHARE = 0.55;
const MAX_CONTEXT_BYTES = 128 * 2 ** 20;

/** The result of one pass over some files. */
export interface Pass {
  scan: LogScan;
  /** All files. Those that were read include their detected layout. */
  files: LogFile[];
  reports: (FileReport & Pick<LogFile, 'name'>)[];
  /** By file name. Small files have none. */
  indexes: ReadonlyMap<string, FileIndex>;
  parsed: ParsedFiles;
  /** The times in each file that was read and has any, regardless of the requested time. */
  spans: Map<LogFile, Period>;
  /** The share of the files' bytes that was read, from 0 to 1. */
  readShare: number;
  warnings: string[];
  omissions: Omission[];
}

/**
 * Indexes the large files, reads each log into a scan of its own, and merges the scans. The logs advance together, so
 * that each is read in part if the time budget ends.
 * @param earlier the records that are already parsed, and the indexes of an earlier pass over the same files
 */
export async function scanFiles(
  files: readonly LogFile[],
  request: AnalyzeRequest,
  context: RunContext,
  vocabulary: ScanVocabulary,
  earlier?: Pick<Pass, 'parsed'> & Partial<Pick<Pass, 'indexes'>>,
): Promise<Pass> {
  const logs = await groupRotated(files);
  const counts = await readCounts(files, context);
  const progress = new Progress(files, context);
  const parsed = earlier?.parsed ?? new ParsedFiles();
  const indexes =
    earlier?.indexes ?? (await buildIndexes(logs.flat(), request, context, vocabulary, progress));
  const sizeOf = (some: readonly LogFile[]): number =>
    sumBy(some, ({ name, bytes }) => indexes.get(name)?.text.bytes ?? bytes);
  const { sinceMs = -Infinity, untilMs = Infinity, aroundMs = 0 } = request;
  // Without an index, the size of a long context is not known before it is read.
  const unindexedBytes = sumBy(files, ({ name, bytes }) => (indexes.has(name) ? 0 : bytes));
  const bounds = { startMs: sinceMs, endMs: untilMs };
  const wider = {
    ...request,
    sinceMs:
      aroundMs === 0
        ? sinceMs
        : contextStart(sinceMs, aroundMs, indexes, unindexedBytes > MAX_CONTEXT_BYTES ? aroundMs : undefined),
    untilMs: untilMs + aroundMs,
  };
  const strides = stridesFor(logs.map((pieces) => sumBy(pieces, (file) => recordsIn(file, indexes, wider))));
  const strideOf = new Map(logs.map((pieces, i) => [pieces[0]?.name, strides[i]]));
  const shapes = new ShapeCatalog(vocabulary, new RecordTable(context.maxRows));
  const scan = new LogScan(shapes);
  const readLog = (pieces: readonly LogFile[], pace: Pace): Promise<LogPass> => {
    const bytes = sizeOf(pieces);
    let doneBytes = 0;
    const onShare = (file: LogFile, share: number): void => {
      doneBytes += sizeOf([file]) * share;
      progress.addScanned(file, share);
    };
    const run = {
      ...context,
      indexes,
      parsed,
      counts,
      onShare,
      pace: () => pace(doneBytes / Math.max(1, bytes)),
    };
    return scanLog(pieces, wider, run, {
      shapes,
      bounds,
      stride: strideOf.get(pieces[0]?.name) ?? 1,
    });
  };
  const passes = await inTurns(logs, readLog);
  for (const [i, pass] of passes.entries()) scan.merge(pass.scan, isCut(logs[i] ?? [], pass.reads));
  scan.finish();
  const reads = passes.flatMap((pass) => pass.reads);
  return {
    parsed,
    ...assemble(scan, logs.flat(), reads, { indexes, request, progress }),
  };
}

/**
 * The stride of each log: how many times it exceeds its fair share of `LIMITS.searchedRecords`, at least 1. The search for
 * phrases and repeated errors is thinned by that factor.
 */
function stridesFor(recordsByLog: readonly number[]): number[] {
  const level = fairLevel(recordsByLog, LIMITS.searchedRecords);
  return recordsByLog.map((records) => Math.max(1, Math.round(records / level)));
}

/** About how many records of a file will be read. */
function recordsIn(
  { name, bytes }: LogFile,
  indexes: Pass['indexes'],
  { sinceMs, untilMs }: { sinceMs: number; untilMs: number },
): number {
  const blocks = indexes.get(name)?.blocks;
  if (blocks === undefined) return bytes / RECORD_BYTES;
  return sumBy(blocks, ({ span, events }) =>
    !span || overlap(span, { startMs: sinceMs, endMs: untilMs }) ? events : 0,
  );
}

const LONG_CONTEXT = { ms: 24 * 3_600_000, bytes: 16 * 2 ** 20 };

/**
 * The start of the context before `sinceMs`: up to a day earlier if that adds few bytes, since an outage may be old. In
 * very busy logs the context is even shorter than `aroundMs`, so that it cannot use up the time budget.
 */
function contextStart(
  sinceMs: number,
  aroundMs: number,
  indexes: Pass['indexes'],
  triedMs = LONG_CONTEXT.ms,
): number {
  const startMs = sinceMs - triedMs;
  const bytes = sumBy([...indexes.values()], ({ blocks }) =>
    sumBy(blocks, ({ span, bytes }) => (span && span.endMs > startMs && span.endMs < sinceMs ? bytes : 0)),
  );
  if (bytes <= (triedMs > aroundMs ? LONG_CONTEXT.bytes : MAX_CONTEXT_BYTES)) return startMs;
  return contextStart(
    sinceMs,
    aroundMs,
    indexes,
    triedMs > aroundMs ? Math.max(aroundMs, triedMs / 2) : triedMs / 2,
  );
}

/** An index would join the lines of a dump to the log's records, so only a very large log with a dump gets one. */
const MAX_UNINDEXED_BYTES = 64 * 2 ** 20;

/** Lets a call in the same process go on from an index that the time budget cut short. */
const indexes = new MemoryCache(256 * 2 ** 20);

async function buildIndexes(
  files: readonly LogFile[],
  { timezone }: AnalyzeRequest,
  { signal, deadlineMs = Number.POSITIVE_INFINITY, minIndexedBytes }: RunContext,
  { kept }: ScanVocabulary,
  progress: Progress,
): Promise<Pass['indexes']> {
  const indexed = files.filter(({ dumpLines, bytes }) => !dumpLines || bytes > MAX_UNINDEXED_BYTES);
  const { byName } = await indexFiles(indexed, {
    cache: indexes,
    kept: () => kept,
    timezone,
    signal,
    minBytes: minIndexedBytes,
    deadlineMs: performance.now() + (deadlineMs - performance.now()) * INDEXING_SHARE,
    onShare: (file, share) => progress.addIndexed(file, share),
  });
  return byName;
}

function isCut(pieces: readonly LogFile[], reads: readonly FilePass[]): boolean {
  return reads.length < pieces.length || reads.some(({ isPartial }) => isPartial);
}

/** Reports progress in stored bytes. Indexing counts as half of the work on a file. */
class Progress {
  readonly #totalBytes: number;
  readonly #context: RunContext;
  readonly #indexed = new Set<string>();
  #scannedBytes = 0;
  #doneBytes = 0;

  constructor(files: readonly LogFile[], context: RunContext) {
    this.#totalBytes = sumBy(files, ({ bytes }) => bytes);
    this.#context = context;
  }

  get scannedShare(): number {
    return Math.min(1, this.#scannedBytes / Math.max(1, this.#totalBytes));
  }

  addIndexed({ name, bytes }: LogFile, share: number): void {
    if (share > 0) this.#indexed.add(name);
    this.#report((bytes * share) / 2);
  }

  addScanned({ name, bytes }: LogFile, share: number): void {
    this.#scannedBytes += bytes * share;
    this.#report((bytes * share) / (this.#indexed.has(name) ? 2 : 1));
  }

  #report(bytes: number): void {
    if (!(bytes > 0)) return;
    this.#doneBytes += bytes;
    this.#context.onProgress?.(Math.min(this.#totalBytes, Math.round(this.#doneBytes)), this.#totalBytes);
  }
}

function assemble(
  scan: LogScan,
  files: readonly LogFile[],
  reads: readonly FilePass[],
  { indexes, request, progress }: { indexes: Pass['indexes']; request: AnalyzeRequest; progress: Progress },
): Omit<Pass, 'parsed'> {
  const byName = new Map(reads.map((read) => [read.file.name, read]));
  for (const { file, report } of reads) {
    scan.lengths.set(file.name, report);
    if (file.newestFirst === true) scan.reversedFiles.add(file.name);
  }
  bridgeFileBorders(scan, new Map(reads.map(({ file, fileTiming }) => [file.name, fileTiming])));
  dropRoutineRecurrences([...scan.streams.values()], scan.miner);
  const unfinished = files.filter(({ name }) => byName.get(name)?.isPartial !== false);
  const readShare = unfinished.length > 0 ? progress.scannedShare : 1;
  // A short answer keeps only the first warnings.
  const misreadFirst = reads.toSorted((a, b) => Number(!a.report.misread) - Number(!b.report.misread));
  const rest = { scan, indexes, request, readShare };
  return {
    scan,
    files: files.map((file) => byName.get(file.name)?.file ?? file),
    reports: reads.map(({ file, report }) => ({ ...report, name: file.name })),
    indexes,
    spans: new Map(reads.flatMap(({ file, span }) => (span ? [[file, span] as const] : []))),
    readShare,
    warnings: groupWarnings(misreadFirst.map(({ file, warnings }) => ({ name: file.name, warnings }))),
    omissions: unfinished.length > 0 ? [continuation(unfinished, rest)] : [],
  };
}

const MAX_LISTED_FILES = 20;

/** The omission for the files that were not read to their end, with the call that gets further. */
function continuation(
  unfinished: readonly LogFile[],
  {
    scan,
    indexes,
    request,
    readShare,
  }: Pick<Pass, 'scan' | 'indexes' | 'readShare'> & { request: AnalyzeRequest },
): Omission {
  const omission = (advice: string, args: Record<string, unknown>): Omission => ({
    what: `the time budget ended after ${percent(Math.min(0.99, readShare))} of the bytes; the findings cover only what was read. ${advice}`,
    count: unfinished.length,
    see: { tool: 'analyze_logs', arguments: args },
  });
  if (unfinished.some(({ name }) => indexes.get(name)?.isComplete === false))
    return omission('The index is kept, so the same call continues where it ended', {});
  const reachedMs = cutAtMs(scan);
  if (
    unfinished.every(({ name }) => indexes.has(name)) &&
    reachedMs > (request.sinceMs ?? Number.NEGATIVE_INFINITY)
  )
    return omission('This call reads the rest through the index', { since: iso(Math.floor(reachedMs)) });
  const paths = unfinished.slice(0, MAX_LISTED_FILES).map(({ path }) => path);
  return omission('Continue with fewer files or with "since" and "until"', { paths });
}

/** The earliest time at which a log was cut off. NaN if none with timestamps was. */
function cutAtMs({ streams }: LogScan): number {
  const cut = [...streams.values()].filter(
    ({ stats: { activity } }) => activity.isCut && activity.lastMs !== undefined,
  );
  const ends = [...groupBy(cut, ({ source }) => source).values()].map((own) =>
    own.reduce((latest, { stats }) => Math.max(latest, stats.activity.lastMs ?? 0), 0),
  );
  return ends.length === 0 ? Number.NaN : ends.reduce((a, b) => Math.min(a, b));
}
