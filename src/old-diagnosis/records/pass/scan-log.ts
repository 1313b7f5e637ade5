import type { Period } from '../../../common/interval.ts';
import type { AnalyzeRequest } from '../../../diagnosis/arguments.ts';
import type { LogFile } from '../../../logs/event.ts';
import type { OmittedSink } from '../../read/omitted-records.ts';
import {
  type FilePass,
  isPastDeadline,
  type RecordSink,
  type ScanContext,
  scanFile,
} from '../../read/read-file.ts';
import { LogScan } from './log-scan.ts';
import type { RolesByStream } from './programs.ts';
import type { ShapeCatalog } from './shape-catalog.ts';

/** How the records of a log are scanned. */
export interface ScanPlan {
  shapes: ShapeCatalog;
  /** See `stridesFor`. */
  stride: number;
  /** The requested time without its context. */
  bounds: Period;
}

/** The scan of one log, and the files that were read into it. */
export interface LogPass {
  scan: LogScan;
  reads: FilePass[];
}

/** A survey gets this share of the time that is left. What it has seen by then is taken for the whole log. */
const SURVEY_SHARE = 0.25;

/**
 * Reads the rotated files of one log into one scan, so that a later file does not look like a process start.
 *
 * A scan must know beforehand whether a file is concatenated, duplicated, reversed or unordered, and which programs are
 * only co-located with the service. An index or the held records show both. Any other log is read again if needed.
 */
export async function scanLog(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  plan: ScanPlan,
): Promise<LogPass> {
  const read = async (
    files: readonly LogFile[],
    run: ScanContext,
    roles?: RolesByStream,
  ): Promise<LogPass> => {
    const scan = new LogScan(plan.shapes, plan.stride, roles, plan.bounds);
    const reads = await scanPieces(
      files,
      request,
      run,
      (file, source, event) => scan.add(file, source, event),
      scan,
    );
    return { scan, reads };
  };
  if (pieces.some(({ name }) => context.indexes.has(name)) || context.parsed.fits(pieces)) {
    const { files, roles } = await survey(pieces, request, context, plan.shapes);
    return read(files, context, roles);
  }
  const again = { ...context, onShare: undefined };
  let first = await read(pieces, context);
  let arranged = pieces;
  for (let next = withLayouts(first.reads); next !== undefined && !isPastDeadline(context); ) {
    arranged = next;
    const second = await read(arranged, again);
    first = betterOf(first, second);
    next = withLayouts(second.reads);
  }
  const roles = first.scan.programRoles();
  if (roles.size === 0 || isPastDeadline(context)) return first;
  return betterOf(first, await read(arranged, again, roles));
}

/** Returns the second reading, or the first if the second was cut short, and discards the other. */
function betterOf(first: LogPass, second: LogPass): LogPass {
  const isCut = second.reads.length < first.reads.length || second.reads.some(({ isPartial }) => isPartial);
  const [kept, dropped] = isCut ? [first, second] : [second, first];
  dropped.scan.discard();
  return kept;
}

/** Finds the layouts of the files and the roles of the programs from the times and labels of the records. */
async function survey(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  shapes: ShapeCatalog,
): Promise<{ files: readonly LogFile[]; roles: RolesByStream }> {
  const { deadlineMs = Number.POSITIVE_INFINITY } = context;
  const run: ScanContext = {
    ...context,
    deadlineMs: performance.now() + (deadlineMs - performance.now()) * SURVEY_SHARE,
    onShare: undefined,
    pace: undefined,
    // The first block shows whether records are written twice.
    wantsBlock: ({ firstLine, hasPrograms }) => hasPrograms || firstLine === 1,
  };
  const look = async (files: readonly LogFile[]): Promise<LogPass> => {
    const scan = new LogScan(shapes);
    const reads = await scanPieces(files, request, run, (file, source, event) =>
      scan.addProgram(file, source, event),
    );
    return { scan, reads };
  };
  const first = await look(pieces);
  const arranged = withLayouts(first.reads);
  const { scan } = arranged === undefined || first.scan.streams.size === 0 ? first : await look(arranged);
  return { files: pieces.map((file, i) => arranged?.[i] ?? file), roles: scan.programRoles() };
}

/** The files with their detected layouts. Undefined if none has one. */
function withLayouts(reads: readonly FilePass[]): LogFile[] | undefined {
  if (reads.every(({ detectedLayout }) => detectedLayout === undefined)) return undefined;
  return reads.map(({ file, detectedLayout }) => ({ ...file, ...detectedLayout }));
}

/** Scans the files of a log in order. It stops after an unfinished file, since the next would seem to follow a gap. */
async function scanPieces(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  sink: RecordSink,
  omittedSink?: OmittedSink,
): Promise<FilePass[]> {
  const reads: FilePass[] = [];
  for (const file of pieces) {
    if (reads.length > 0) await context.pace?.();
    if (isPastDeadline(context) || reads.at(-1)?.isPartial === true) break;
    reads.push(await scanFile(file, request, context, sink, omittedSink));
  }
  return reads;
}
