/**
 * Turns the paths that a user gives into the list of log files to read, with a reason for each file that is
 * skipped. A capture is a folder fetched from a source such as Loki, and a recording is a folder written by a
 * recorded command. A stream is a pipe or pasted text. A state file holds cluster objects, such as the output
 * of `kubectl get`. A file is "named" if the user gave its own path, and "set apart" if it holds spans or
 * metrics.
 */
import { basename, dirname, join, relative, sep } from 'node:path';
import { GroupedWarnings } from '#common/errors';
import { counted } from '#common/plural';
import { listFirst } from '#common/shorten';
import { UserError } from '#common/user-error';
import { findCaptureFolders, isCaptureMetadata } from '../files/capture-layout.ts';
import type { Capture } from '../files/capture-manifest.ts';
import { type Collected, collectPaths, commonFolder } from '../files/collect-paths.ts';
import { readNodePaths } from '../files/node-paths.ts';
import { InputOpener, streamName, type TextFile } from '../files/open-inputs.ts';
import {
  isRecordingMetadata,
  RECORDING_MANIFEST,
  type RecordingState,
  RUN_FILES,
  readRecordings,
} from '../files/recording-manifest.ts';
import { compareRotations, type Rotation, readRotation } from '../files/rotation.ts';
import { isState } from '../objects/sections.ts';
import { findCopies } from './copies.ts';
import type { LogFile } from './event.ts';
import { isDocumentName, isNonLog } from './non-logs.ts';
import { fileHead } from './parsers/probe/file-ends.ts';

export const DEFAULT_MAX_FILES = 20_000;
/** The share of a time budget that opening and unpacking may take; the rest is for reading. */
const UNPACKING_SHARE = 0.6;
const ARCHIVE_EXTENSION = /\.(?:zip|tar(?:\.(?:gz|bz2|xz|zst))?|t[gx]z|tbz2?|tzst)(?=\/)/gi;
const REASONS_SHOWN = 5;

export interface FindOptions {
  /** Folder that relative paths are resolved against. */
  baseFolder: string;
  /** Whether a path may be read, both as given and with links resolved. By default anything may, including stdin. */
  mayRead?: (realPath: string) => boolean;
  signal?: AbortSignal;
  /** `performance.now()` value at which the caller has to answer; unpacking stops well before it. */
  deadlineMs?: number;
  /** More files than this are refused; default 20,000. */
  maxFiles?: number;
  /** `metrics` returns every text file, since scrapes look like copies of each other. */
  purpose?: 'metrics' | undefined;
  /** Whether a file that is equal to another is read too, as the logs of two runs may be. */
  keepsCopies?: boolean | undefined;
  /** Whether paths that hold only skipped or empty files give a result instead of an error. */
  mayBeEmpty?: boolean;
  /** The kind of a file that belongs in `others`. There may then be no log. */
  setApart?: (file: TextFile) => Promise<OtherKind | undefined>;
  /**
   * Returns the files that were set apart but turn out to be logs. Called once the files have their names.
   */
  findLogs?: (others: readonly OtherFile[], hasLogsBeside: boolean) => Promise<ReadonlySet<LogFile>>;
}

/** Claude Code keeps long tool results, which may be other systems' logs, and notes on subagents beside a session. */
const SESSION_ATTACHMENT =
  /-[\da-f]{12}[\\/](?:tool-results[\\/]|subagents[\\/]workflows[\\/][\w-]{1,80}[\\/]journal\.jsonl$)|[\\/]agent-[\w-]{1,80}\.meta\.json$/;

export type OtherKind = 'spans' | 'metrics';

/** A file of telemetry that is not a log. */
export interface OtherFile {
  kind: OtherKind;
  name: string;
  /** What another call can pass to read it. */
  path: string;
  file: LogFile;
}

/** A file under the paths that is not read, or a folder that is not entered. */
interface SkippedFile {
  /** Relative to the root; absolute if it is not under it. */
  name: string;
  path: string;
  /** A short phrase, such as `binary, not text` or `duplicate of app.log`. */
  reason: string;
  /** Absent if it was not opened. */
  bytes?: number;
  /** Set if it is text that may be read. */
  file?: LogFile;
}

export interface FoundFiles {
  /** The deepest folder that all `files` and `others` are under; without any, that of the skipped files. */
  root: string;
  /** Sorted by path, rotated files oldest first. Includes empty files, and those that hold state. */
  files: LogFile[];
  /** The files that were set apart. */
  others: OtherFile[];
  /** Everything else under the paths, sorted by path. */
  skipped: SkippedFile[];
  /** The captures that the files belong to. `warnings` says what they lack. */
  captures: Capture[];
  /** What the captures and recordings lack, as clauses. Any gap makes a result partial. */
  gaps: string[];
  /** The recordings that the files belong to. */
  recordings: RecordingState[];
  warnings: string[];
  /** The number of possible logs that were left out: unreadable or not allowed. */
  unread: number;
  /** Whether the time budget left a file unopened or an archive partly unpacked. */
  isLate: boolean;
}

/**
 * Finds the logs under paths: files, folders (recursively), globs, archives and paths into them, pasted text and pipes
 * (`-`, `/dev/stdin`, `/dev/fd/N`). Binary files are skipped. Configuration, notes, copies, unreadable archives and
 * links out of the allowed folders are skipped with a warning. A file reached in two ways is returned once.
 * @throws UserError if a path is missing or outside the allowed folders, if there are too many files, or if nothing can be read
 */
export async function findFiles(paths: readonly string[], options: FindOptions): Promise<FoundFiles> {
  if (paths.length === 0) throw new UserError('No paths given. Pass at least one file, folder or glob.');
  const { baseFolder, mayRead, signal, purpose, maxFiles = DEFAULT_MAX_FILES } = options;
  const streams = streamsIn(paths);
  const problems = new GroupedWarnings();
  const onDisk = paths.filter((path) => !streams.has(path));
  const collected = await collectPaths(onDisk, { baseFolder, mayRead, signal, maxFiles, problems });
  if (collected.isOverLimit) throw tooManyFiles(maxFiles);
  const nowMs = performance.now();
  const deadlineMs = nowMs + ((options.deadlineMs ?? Infinity) - nowMs) * UNPACKING_SHARE;
  const opener = new InputOpener({ mayRead, signal, deadlineMs, problems });
  for (const candidate of [...collected.candidates.values()].sort((a, b) => (a.path < b.path ? -1 : 1)))
    await opener.addFile(candidate);
  for (const [path, name] of streams) await opener.addStream(path, name);
  if (opener.texts.length > maxFiles) throw tooManyFiles(maxFiles);

  const inputs = dropDocuments(dropMetadata(opener.texts, problems), problems);
  const others = new Map<TextFile, OtherKind>();
  const attached = new Set(inputs.filter(({ named, path }) => !named && SESSION_ATTACHMENT.test(path)));
  for (const { path } of attached)
    problems.addSkipped(
      "attached to an agent's transcript, skipped unless passed explicitly",
      path,
      "attached to an agent's transcript",
    );
  const states = new Set<TextFile>();
  for (const file of inputs) {
    signal?.throwIfAborted();
    if (attached.has(file)) continue;
    if (isState(Buffer.from(fileHead(file), 'latin1').toString(), file.path)) {
      states.add(file);
      continue;
    }
    const kind = await options.setApart?.(file);
    if (kind !== undefined) others.set(file, kind);
  }
  const rest = inputs.filter((file) => !others.has(file) && !attached.has(file) && !states.has(file));
  const logs = purpose === 'metrics' ? rest : dropNonLogs(rest, problems, signal);
  const copies = await findCopies(purpose === 'metrics' || options.keepsCopies ? [] : logs, signal);
  for (const { path } of logs.filter((file) => copies.has(file)))
    problems.addSkipped('duplicate of another file or of its beginning, skipped', path);
  const texts = [...logs.filter((file) => !copies.has(file)), ...states];
  const hasContent = others.size > 0 || texts.some((file) => file.bytes > 0);
  const rooted = [...texts, ...others.keys()];
  const origins = rooted.flatMap(({ origin, stream }) => (stream === undefined ? origin : []));
  const recordings = readRecordings(opener.texts, origins, mayRead);
  // A recorded command that printed nothing still has its exit status.
  const mayBeEmpty = options.mayBeEmpty || (purpose !== 'metrics' && recordings.length > 0);
  if (!hasContent && !(mayBeEmpty && texts.length + problems.reasons.size > 0)) {
    const wanted = purpose === 'metrics' ? 'metrics' : 'logs';
    throw nothingToRead(paths, texts, collected, problems, wanted);
  }

  const located = rooted.length > 0 ? origins : skippedOnDisk(problems, opener.texts, streams);
  const root = located.length > 0 ? commonFolder(located) : baseFolder;
  const nameOf = (path: string): string => streamedName(path, streams) ?? nameUnder(root, path);
  const reasons = new Map([...problems.reasons, ...duplicateReasons(copies, collected, nameOf)]);
  // A file that was read in part has a problem too.
  for (const { path } of rooted) reasons.delete(path);
  const { captures, gaps, warnings } = await readCaptures(origins, mayRead);
  const recordingGaps = recordings.flatMap(({ gap }) => gap ?? []);
  const apart = Array.from(others, ([text, kind]) => {
    const name = nameOf(text.path);
    return { text, other: { kind, name, path: text.path, file: asLogFile(text, name) } };
  });
  const mixed = await options.findLogs?.(
    apart.map(({ other }) => other),
    texts.length > 0,
  );
  for (const { text, other } of apart) if (mixed?.has(other.file)) texts.push(text);
  const files = inReadingOrder(texts, nameOf, states);
  joinRepeats(files, recordings);
  return {
    root,
    captures,
    gaps: [...gaps, ...recordingGaps],
    recordings,
    files,
    others: apart.flatMap(({ other }) => (mixed?.has(other.file) ? [] : other)),
    skipped: listSkipped(reasons, opener, nameOf),
    unread: problems.unread,
    isLate: opener.isLate,
    warnings: [
      ...warnings,
      ...recordingGaps.map((gap) => `Incomplete input: ${gap}.`),
      ...collected.empty,
      ...problems.lines(nameOf),
    ],
  };
}

/**
 * Each run of a repeated command has a folder. These folders are periods and not nodes, so their files of the
 * same name form one log.
 */
function joinRepeats(files: readonly LogFile[], recordings: readonly RecordingState[]): void {
  const runs = new Set(recordings.flatMap(({ folder, isRepeat }) => (isRepeat ? folder : [])));
  for (const file of files) if (runs.has(dirname(file.path))) file.source = basename(file.path);
}

function asLogFile({ path, content, bytes, modifiedMs }: TextFile, name: string): LogFile {
  return { path, content, bytes, modifiedMs, name };
}

/** The skipped paths without those of streams. A text in an archive is represented by the archive. */
function skippedOnDisk(
  problems: GroupedWarnings,
  texts: readonly TextFile[],
  streams: ReadonlyMap<string, string>,
): string[] {
  const origins = new Map(texts.map(({ path, origin }) => [path, origin]));
  const paths = Array.from(problems.reasons.keys(), (path) => origins.get(path) ?? path);
  return paths.filter((path) => streamedName(path, streams) === undefined);
}

/** Names the original of each copy, and of each further link to a file. */
function* duplicateReasons(
  copies: ReadonlyMap<TextFile, TextFile>,
  { aliases, candidates }: Collected,
  nameOf: (path: string) => string,
): Generator<[path: string, reason: string]> {
  for (const [{ path, bytes }, original] of copies)
    yield [path, `duplicate of ${bytes < original.bytes ? 'the beginning of ' : ''}${nameOf(original.path)}`];
  for (const [path, realPath] of aliases) {
    const kept = candidates.get(realPath)?.path ?? realPath;
    if (kept !== path) yield [path, `the same file as ${nameOf(kept)}`];
  }
}

function listSkipped(
  reasons: ReadonlyMap<string, string>,
  { texts, sizes }: InputOpener,
  nameOf: (path: string) => string,
): SkippedFile[] {
  const textAt = new Map(texts.map((text) => [text.path, text]));
  return Array.from(reasons, ([path, reason]) => {
    const [name, bytes, text] = [nameOf(path), sizes.get(path), textAt.get(path)];
    return {
      name,
      path,
      reason,
      ...(bytes !== undefined && { bytes }),
      ...(text && { file: asLogFile(text, name) }),
    };
  }).sort((a, b) => (a.path < b.path ? -1 : 1));
}

function dropMetadata(texts: readonly TextFile[], problems: GroupedWarnings): TextFile[] {
  const runFolders = texts.flatMap(({ path }) =>
    basename(path) === RECORDING_MANIFEST ? join(dirname(path), RUN_FILES, sep) : [],
  );
  return texts.filter(({ path, origin, named }) => {
    // Also if it is named, as by a shell that expands `run/*`.
    if (isRecordingMetadata(path)) {
      problems.addQuietly('metadata of a recording or its folder', path);
      return false;
    }
    if (!named && runFolders.some((folder) => path.startsWith(folder))) {
      problems.addQuietly('written by a recorded command, skipped unless passed explicitly', path);
      return false;
    }
    if (named || !isCaptureMetadata(path)) return true;
    problems.addQuietly('metadata of a capture', path);
    if (path !== origin)
      problems.add(
        'not read from an archive, so the capture may be incomplete or reduced; unpack it first',
        path,
      );
    return false;
  });
}

async function readCaptures(
  paths: readonly string[],
  mayRead: FindOptions['mayRead'],
): Promise<Pick<FoundFiles, 'captures' | 'gaps' | 'warnings'>> {
  const folders = findCaptureFolders(paths);
  if (folders.length === 0) return { captures: [], gaps: [], warnings: [] };
  const { captureWarnings, describeGaps, readManifest } = await import('../files/capture-manifest.ts');
  const captures = folders.map((folder) => ({ folder, manifest: readManifest(folder, mayRead) }));
  const gaps = captures.flatMap((capture) => describeGaps(capture) ?? []);
  return { captures, gaps, warnings: captures.flatMap(captureWarnings) };
}

/** The paths that stand for pipes and pasted text, each with its name. */
function streamsIn(paths: readonly string[]): Map<string, string> {
  const streams = new Map<string, string>();
  for (const path of new Set(paths)) {
    const name = streamName(path);
    if (name === undefined) continue;
    if ([...streams.values()].includes(name))
      throw new UserError(`Two paths would both be read as "${name}". Pass only one of them.`);
    streams.set(path, name);
  }
  return streams;
}

/** Drops text files that are not logs, unless the caller named them. */
function dropNonLogs(
  texts: readonly TextFile[],
  problems: GroupedWarnings,
  signal: AbortSignal | undefined,
): TextFile[] {
  const { nameOf } = asUnpacked(texts);
  return texts.filter((file) => {
    signal?.throwIfAborted();
    const isOther = !file.named && isNonLog(file, nameOf(file));
    if (isOther) skipNonLog(file, problems);
    return !isOther;
  });
}

/** Drops documents, unless the caller named them. */
function dropDocuments(texts: readonly TextFile[], problems: GroupedWarnings): TextFile[] {
  return texts.filter((file) => {
    const isDocument = !file.named && isDocumentName(file.path);
    if (isDocument) skipNonLog(file, problems);
    return !isDocument;
  });
}

function skipNonLog({ path }: TextFile, problems: GroupedWarnings): void {
  problems.addSkipped(
    'not a log (configuration, notes, code or metrics), skipped unless passed explicitly',
    path,
    'not a log',
  );
}

/**
 * Names the files as if each archive had been unpacked to a folder of its name. Nodes and rotation are derived from
 * these names, so that an archive gives the same answer as its content.
 */
function asUnpacked(texts: readonly TextFile[]): { root: string; nameOf: (file: TextFile) => string } {
  const origins = texts.flatMap(({ origin, stream }) => (stream === undefined ? origin : []));
  const streamFolder = commonFolder(origins);
  const pathOf = ({ path, origin, stream }: TextFile): string =>
    stream === undefined ? path : join(streamFolder, stream, path.slice(origin.length));
  const root = commonFolder(texts.map(pathOf));
  const nameOf = (file: TextFile): string => {
    const name = nameUnder(root, pathOf(file));
    return file.path === file.origin ? name : name.replace(ARCHIVE_EXTENSION, '');
  };
  return { root: root.replaceAll(sep, '/'), nameOf };
}

function inReadingOrder(
  texts: readonly TextFile[],
  nameOf: (path: string) => string,
  states: ReadonlySet<TextFile>,
): LogFile[] {
  const unpacked = asUnpacked(texts);
  const names = new Set(texts.map(unpacked.nameOf));
  const stated = readNodePaths([...names], unpacked.root);
  const ranked: { file: LogFile; rotation: Rotation }[] = texts.map((text) => {
    const rotation = readRotation(unpacked.nameOf(text), (name) => names.has(name), unpacked.root);
    rotation.source = stated.get(unpacked.nameOf(text)) ?? rotation.source;
    return {
      file: {
        ...asLogFile(text, nameOf(text.path)),
        source: rotation.source,
        ...(states.has(text) && { state: {} }),
      },
      rotation,
    };
  });
  ranked.sort((a, b) => compareRotations(a.rotation, b.rotation));
  return ranked.map(({ file }) => file);
}

/** The name of a stream, or of a member of the archive that came through it; undefined for other paths. */
function streamedName(path: string, streams: ReadonlyMap<string, string>): string | undefined {
  for (const [origin, name] of streams) {
    if (path === origin || path.startsWith(origin + sep))
      return name + path.slice(origin.length).replaceAll(sep, '/');
  }
  return undefined;
}

/** A path relative to a root, with forward slashes. One outside the root stays absolute. */
function nameUnder(root: string, path: string): string {
  // Most paths start with the root, and `relative` is slow.
  const name = path.startsWith(root + sep) ? path.slice(root.length + 1) : relative(root, path);
  return name.startsWith('..') ? path : name.replaceAll(sep, '/');
}

function tooManyFiles(maxFiles: number): UserError {
  return new UserError(
    `The paths hold more than ${counted(maxFiles, 'file')}, which is the limit. Narrow them with a folder or a glob.`,
  );
}

function nothingToRead(
  paths: readonly string[],
  texts: readonly TextFile[],
  collected: Collected,
  problems: GroupedWarnings,
  wanted: string,
): UserError {
  const reasons = [...collected.empty.slice(0, REASONS_SHOWN), ...problems.lines((path) => path)];
  if (texts.length > 0 && texts.every(({ stream }) => stream !== undefined))
    reasons.push(
      `The pipe is empty: check that the command before it prints the ${wanted} to standard output.`,
    );
  else if (texts.length > 0) reasons.push(`Found ${counted(texts.length, 'empty text file')}.`);
  else if (reasons.length === 0)
    reasons.push(`Found ${counted(Math.max(1, collected.candidates.size), 'file')}, but no text.`);
  if (wanted === 'metrics')
    reasons.push('Pass CSV or TSV, Prometheus text or JSON, or OTLP metrics JSON with data in it.');
  const shown = listFirst(paths, REASONS_SHOWN);
  return new UserError(`Nothing to read in ${shown}. ${reasons.join(' ')}`);
}
