/**
 * Fetches from a source (a system such as Loki) page by page, and stores the pages as a capture: a local folder of
 * plain files with a manifest. The fetch runs until the time window, a limit or the time budget ends. A capture that
 * ended early is "cut", and its manifest keeps the source's cursor, from which a later call continues.
 */

import { setMaxListeners } from 'node:events';
import { basename } from 'node:path';
import { errorCode, errorMessage } from '#common/errors';
import { digestOf } from '#common/json';
import { counted } from '#common/plural';
import { truncateText } from '#common/shorten';
import { UserError } from '#common/user-error';
import { CaptureWriter, MAX_CAPTURE_FILES } from '#formats/captures/capture-writer';
import { pruneCaptures, type StoredCapture } from '#formats/captures/retention';
import type { CaptureSettings } from '#formats/captures/settings';
import type { Manifest } from '#formats/files/capture-manifest';
import { requestOf } from './arguments.ts';
import { hashSource } from './config.ts';
import { connect, type SourceConnection } from './connection.ts';
import { suggestNames } from './discovery.ts';
import {
  type Environment,
  type FetchCursor,
  type FetchedPage,
  type SourceConfig,
  UnknownName,
} from './source.ts';

const MAX_GAPS = 200;
const MAX_WARNINGS = 10;
const MAX_MESSAGE_CHARS = 700;
/** The share of the time budget that is left for flushing the capture to disk. */
const COMMIT_SHARE = 0.1;
const OUT_OF_TIME = 'the time budget ended';

export interface FetchJob {
  config: SourceConfig;
  asked: Manifest['asked'];
  /** The most records that this call may add. */
  maxRecords: number;
  /** The capture to continue. */
  earlier?: StoredCapture;
}

export interface FetchContext {
  env: Environment;
  settings: CaptureSettings;
  signal?: AbortSignal | undefined;
  deadlineMs?: number | undefined;
  onProgress?: ((doneBytes: number, totalBytes: number) => void) | undefined;
}

/** What the pages so far have said, besides their records. */
type FetchNotes = Pick<Manifest, 'missing' | 'more_missing' | 'warnings' | 'reduced' | 'signal'> & {
  cursor: FetchCursor | undefined;
};

/** Why a fetch ended early. */
interface EarlyEnd {
  why: string;
  /** Whether the source failed, rather than a limit being reached. */
  isFailure?: boolean;
  /** Whether the source failed because it does not know a name in the request. */
  isUnknownName?: boolean;
}

/**
 * What arrived before a failure, a cancellation or a limit is kept, and the manifest says where to continue.
 * @throws UserError if nothing arrived or the capture cannot be written
 */
export async function fetchCapture(job: FetchJob, context: FetchContext): Promise<StoredCapture> {
  const { config, earlier } = job;
  const stop = stopSignal(context);
  let writer: CaptureWriter | undefined;
  try {
    const connection = await connect(config, context.env, stop.signal);
    pruneCaptures(context.settings);
    writer = new CaptureWriter(context.settings.folder, earlier ? basename(earlier.path) : newName(config));
    if (earlier) await writer.continueFrom(earlier.manifest);
    const notes = notesOf(earlier?.manifest, connection);
    const bytesBefore = writer.bytes;
    const cut = await storePages(connection, writer, notes, job, { ...context, signal: stop.signal });
    const isEmpty = writer.records === 0 && (cut === undefined || cut.isUnknownName);
    const hints = isEmpty ? await suggestNames(connection, requestOf(job.asked, connection.kind)) : [];
    if (writer.bytes === bytesBefore && cut?.isFailure)
      throw new UserError([`${config.name}: ${cut.why}`, ...hints].join(' '));
    // A search that was cut before its first match is kept, so that it can go on.
    if (writer.bytes === 0 && !(cut && notes.cursor))
      throw nothingFetched(job, connection, notes, hints, cut);
    if (isEmpty)
      notes.warnings.unshift(['No records were found.', ...hints].join(' '), connection.kind.emptyHelp);
    const manifest = buildManifest(job, connection, writer, notes, cut);
    await writer.commit(manifest);
    pruneCaptures(context.settings);
    return { path: writer.path, manifest };
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    throw new UserError(
      `The capture cannot be written in ${context.settings.folder} (${errorCode(error)}), so this call stored nothing. Free some space there, or set DSDEBUG_CACHE to another folder.`,
    );
  } finally {
    stop.release();
    writer?.discard();
  }
}

/** Aborts on cancellation, shortly before the deadline, and on `release`, which ends requests still in flight. */
export function stopSignal({ signal, deadlineMs }: Pick<FetchContext, 'signal' | 'deadlineMs'>): {
  signal: AbortSignal;
  release(): void;
} {
  const controller = new AbortController();
  const leftMs = ((deadlineMs ?? Infinity) - performance.now()) * (1 - COMMIT_SHARE);
  // `setTimeout` fires at once for a delay of 2^31 ms or more.
  const timer =
    leftMs < 2 ** 31 ? setTimeout(() => controller.abort(OUT_OF_TIME), Math.max(0, leftMs)) : undefined;
  const stop = AbortSignal.any([controller.signal, ...(signal ? [signal] : [])]);
  // Each request in flight adds a listener, so Node's warning about more than ten listeners would be false.
  setMaxListeners(0, stop);
  return {
    signal: stop,
    release() {
      clearTimeout(timer);
      controller.abort();
    },
  };
}

/** Appends pages until the source ends. Returns why it stopped earlier, if it did. */
async function storePages(
  connection: SourceConnection,
  writer: CaptureWriter,
  notes: FetchNotes,
  { asked, maxRecords, earlier }: FetchJob,
  { settings, signal, onProgress }: FetchContext,
): Promise<EarlyEnd | undefined> {
  const { kind, source, scrub, identity } = connection;
  // One capture may take half of the space for all captures.
  const maxBytes = settings.limitBytes / 2;
  const lastRecord = writer.records + maxRecords;
  const pages = source.fetch({
    ...requestOf(asked, kind),
    maxRecords,
    ...(notes.cursor && { cursor: notes.cursor }),
  });
  const stopped = (): EarlyEnd => {
    const why = signal?.reason === OUT_OF_TIME ? OUT_OF_TIME : 'the fetch was canceled';
    return { why: connection.rateLimit ? `${why} after ${connection.rateLimit}` : why };
  };
  let isWriting = false;
  try {
    for await (const page of pages) {
      const server = earlier?.manifest.server_hash;
      if (server !== undefined && server !== digestOf([...identity].sort()))
        throw new UserError(
          'The capture came from another server, tenant or cluster than the one that the source names now. Restore the earlier setting, or fetch the window again.',
        );
      isWriting = true;
      const limit = writer.append(page.entries, maxBytes);
      isWriting = false;
      if (limit === 'files')
        return { why: `a capture holds at most ${counted(MAX_CAPTURE_FILES, 'file')}; narrow the selector` };
      if (limit === 'bytes')
        return {
          why: `a capture holds at most ${Number((maxBytes / 2 ** 20).toPrecision(4))} MiB; narrow the window or the selector, or raise DSDEBUG_CAPTURES_MB`,
        };
      takeNotes(notes, page, scrub);
      onProgress?.(writer.bytes, page.progress ? Math.round(writer.bytes / page.progress) : maxBytes);
      if (page.isLast) return undefined;
      if (writer.records >= lastRecord)
        return { why: `the limit of ${counted(maxRecords, 'record')} was reached` };
      if (signal?.aborted) return stopped();
    }
    return undefined;
  } catch (error) {
    if (isWriting) throw error;
    if (signal?.aborted) return stopped();
    const message = scrub(errorMessage(error));
    const why = error instanceof UserError ? message : `its answer could not be processed: ${message}`;
    return {
      why: truncateText(why, MAX_MESSAGE_CHARS),
      isFailure: true,
      isUnknownName: error instanceof UnknownName,
    };
  }
}

/** The notes to begin with: those of the capture that is continued, or none. */
function notesOf(earlier: Manifest | undefined, { kind }: SourceConnection): FetchNotes {
  const { missing = [], more_missing = 0, warnings = [], reduced, signal = kind.signal, cut } = earlier ?? {};
  return { missing, more_missing, warnings, reduced, signal, cursor: cut?.cursor };
}

function takeNotes(notes: FetchNotes, page: FetchedPage, scrub: SourceConnection['scrub']): void {
  const clean = (text: string): string => truncateText(scrub(text), MAX_MESSAGE_CHARS);
  notes.cursor = page.cursor;
  notes.signal = page.signal ?? notes.signal;
  notes.reduced = page.reduction ?? notes.reduced;
  for (const gap of page.missing ?? []) {
    const what = clean(gap.what);
    const why = clean(gap.why);
    if (notes.missing.some((known) => known.what === what && known.why === why)) continue;
    if (notes.missing.length < MAX_GAPS) notes.missing.push({ what, why });
    else notes.more_missing++;
  }
  const warnings = new Set([...notes.warnings, ...(page.warnings ?? []).map(clean)]);
  notes.warnings = [...warnings].slice(0, MAX_WARNINGS);
}

function buildManifest(
  { config, asked }: FetchJob,
  { identity }: SourceConnection,
  { records, files }: CaptureWriter,
  { cursor, ...notes }: FetchNotes,
  cut: EarlyEnd | undefined,
): Manifest {
  // The minute of slack avoids a warning about a window that ends about now.
  if (Date.parse(asked.until) > Date.now() + 60_000)
    notes.warnings.push('The window ends in the future, so records that arrive later are not included.');
  return {
    format: 1,
    source: config.name,
    kind: config.kind,
    source_hash: hashSource(config),
    server_hash: digestOf([...identity].sort()),
    asked,
    fetched_at: new Date().toISOString(),
    records,
    complete: cut === undefined && notes.missing.length === 0,
    ...notes,
    warnings: [...new Set(notes.warnings)],
    ...(cut && { cut: { why: cut.why, cursor } }),
    files,
  };
}

function nothingFetched(
  { config, asked }: FetchJob,
  { kind, rateLimit }: SourceConnection,
  notes: FetchNotes,
  hints: readonly string[],
  cut?: EarlyEnd,
): UserError {
  if (cut)
    return new UserError(
      `Nothing came from ${config.name} before the fetch ended: ${cut.why}.${rateLimit ? '' : ' Try a shorter window or a narrower "selector".'}`,
    );
  const remarks = [...notes.missing.map(({ what, why }) => `Missing: ${what} (${why}).`), ...notes.warnings];
  return new UserError(
    [
      `${config.name} returned no ${kind.signal} from ${asked.since} to ${asked.until}.`,
      ...hints,
      kind.emptyHelp,
      ...remarks.slice(0, 3),
    ].join(' '),
  );
}

/** `prod-20261102T100000-k3f9`. Short, since it is repeated in every later call. */
function newName({ name }: SourceConfig): string {
  const time = new Date().toISOString().slice(0, 19).replace(/[-:]/g, '');
  return `${name}-${time}-${Math.random().toString(36).slice(2, 6)}`;
}
