import { readdirSync, statSync } from 'node:fs';
import { realpath, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import { editDistance } from '../../common/nearest-name.ts';
import { errorCode, errorReason, type GroupedWarnings } from '../../common/problems.ts';
import { listAndCount } from '../../common/shorten.ts';
import { UserError } from '../../common/user-error.ts';
import { type GlobPattern, isGlob, matchesPath, parseGlob } from './glob-pattern.ts';
import { type WalkedFile, walkFolder } from './walk-folder.ts';

export interface CollectOptions {
  baseFolder: string;
  mayRead?: ((realPath: string) => boolean) | undefined;
  signal?: AbortSignal | undefined;
  maxFiles: number;
  problems: GroupedWarnings;
}

/** A file found under one of the given paths. */
export interface Candidate extends WalkedFile {
  /** Whether the caller named the file itself, rather than a folder or a glob. */
  named: boolean;
  /** The selected parts of an archive; absent if the entire file is selected. */
  parts?: ArchivePart[];
}

/** What a path such as `bundle.zip/node1` or `bundle.zip/node?` selects. */
export interface ArchivePart {
  /** The path as the caller wrote it. */
  given: string;
  /** The member or folder in the archive, with forward slashes; empty for its top. */
  inner: string;
  /** Applies below `inner`. */
  pattern: GlobPattern | undefined;
}

/** Whether a part selects the member of this name. */
export function isInPart(name: string, { inner, pattern }: ArchivePart): boolean {
  if (inner !== '' && !`${name}/`.startsWith(`${inner}/`)) return false;
  return pattern === undefined || matchesPath(pattern, name.slice(inner === '' ? 0 : inner.length + 1));
}

export interface Collected {
  /** By real path, so that a file reached in two ways appears once. */
  candidates: Map<string, Candidate>;
  /** The other paths that lead to a candidate, each with its real path. */
  aliases: Map<string, string>;
  /** The number of files found beyond the limit. Counting stops at `MAX_LEFT_OUT`. */
  leftOut: number;
  /** A message for each path that led to no file. */
  empty: string[];
}

export const BEYOND_LIMIT = 'beyond the limit on files';
const MAX_PATH_CHARS = 4096;
/** Files counted beyond the limit before the walk gives up. */
const MAX_LEFT_OUT = 200_000;

/**
 * Expands the caller's paths to regular files.
 * @throws UserError for a path that is missing or outside the allowed folders
 */
export async function collectPaths(paths: readonly string[], options: CollectOptions): Promise<Collected> {
  const collected: Collected = { candidates: new Map(), aliases: new Map(), leftOut: 0, empty: [] };
  for (const given of paths) {
    let found = 0;
    for await (const candidate of expandPath(given, options)) {
      found++;
      addCandidate(collected, candidate, options);
      if (collected.leftOut > MAX_LEFT_OUT) return collected;
    }
    if (found === 0) collected.empty.push(emptyMessage(given, options));
  }
  return collected;
}

function addCandidate(collected: Collected, candidate: Candidate, options: CollectOptions): void {
  const { path, realPath, linked } = candidate;
  if (options.mayRead?.(realPath) === false) {
    options.problems.add('outside the allowed folders, not read', path);
    return;
  }
  const known = collected.candidates.get(realPath);
  if (known === undefined) {
    if (collected.candidates.size < options.maxFiles) collected.candidates.set(realPath, candidate);
    else {
      collected.leftOut++;
      options.problems.addQuietly(BEYOND_LIMIT, path);
    }
    return;
  }
  const better = known.linked === linked ? path < known.path : !linked;
  const named = known.named || candidate.named;
  const { parts: _, ...kept } = better ? candidate : known;
  if (path !== known.path) collected.aliases.set(better ? known.path : path, realPath);
  const parts = known.parts && candidate.parts && [...known.parts, ...candidate.parts];
  collected.candidates.set(realPath, { ...kept, named, ...(parts && { parts }) });
}

async function* expandPath(given: string, options: CollectOptions): AsyncGenerator<Candidate> {
  options.signal?.throwIfAborted();
  if (given.trim() === '' || given.includes('\0')) {
    throw new UserError(
      'A path is empty or contains a NUL character. Paths must be files, folders or globs.',
    );
  }
  if (given.length > MAX_PATH_CHARS) {
    throw new UserError(`A path is ${given.length} characters long; at most ${MAX_PATH_CHARS} are allowed.`);
  }
  const path = absolutePath(given, options.baseFolder);
  if (!isGlob(given) || (await exists(path))) {
    yield* filesAt(given, path, undefined, options);
    return;
  }
  for (const pattern of patternsOf(given, options.baseFolder)) {
    yield* filesAt(given, resolve(pattern.base), pattern, options);
  }
}

async function* filesAt(
  given: string,
  path: string,
  pattern: GlobPattern | undefined,
  options: CollectOptions,
): AsyncGenerator<Candidate> {
  const { mayRead, signal, problems } = options;
  if (mayRead?.(path) === false) throw outsideError(given, options.baseFolder);
  const outer = (await fileAbove(path)) ?? path;
  if (pattern !== undefined && !(await exists(outer))) return;
  const realPath = await resolveRealPath(given, outer, options);
  if (mayRead?.(realPath) === false) throw outsideError(given, options.baseFolder);
  const stats = await stat(realPath);
  if (stats.isDirectory()) {
    const onProblem = (problem: string, at: string): void => problems.add(problem, at);
    const onIgnored = (reason: string, at: string): void => problems.addQuietly(reason, at);
    const walk = walkFolder(path, realPath, {
      ...(pattern && { pattern }),
      mayRead,
      signal,
      onProblem,
      onIgnored,
    });
    for await (const file of walk) yield { ...file, named: false };
  } else if (stats.isFile()) {
    const inner = relative(outer, path).replaceAll(sep, '/');
    const isEntireFile = inner === '' && pattern === undefined;
    yield {
      path: outer,
      realPath,
      linked: false,
      named: true,
      ...(!isEntireFile && { parts: [{ given, inner, pattern }] }),
    };
  } else problems.add('not a regular file (a FIFO, socket or device), not opened', path);
}

/** The file that a path goes through as if it were a folder; it may be an archive. */
async function fileAbove(path: string): Promise<string | undefined> {
  for (let at = path; at !== dirname(at); at = dirname(at)) {
    const stats = await stat(at).catch(() => undefined);
    if (stats !== undefined) return stats.isFile() ? at : undefined;
  }
  return undefined;
}

function absolutePath(given: string, baseFolder: string): string {
  const home = given === '~' || given.startsWith('~/') ? join(homedir(), given.slice(1)) : given;
  return resolve(baseFolder, home);
}

/** A path or glob that selects the same files from any base folder. */
export async function absolutePattern(given: string, baseFolder: string): Promise<string> {
  const path = absolutePath(given, baseFolder);
  return !isGlob(given) || (await exists(path)) ? path : absoluteGlob(given, baseFolder);
}

function absoluteGlob(given: string, baseFolder: string): string {
  const slashed = sep === '\\' ? given.replaceAll('\\', '/') : given;
  if (slashed.startsWith('~/')) return posix.join(quoted(homedir()), slashed.slice(2));
  return isAbsolute(given) ? posix.normalize(slashed) : posix.join(quoted(baseFolder), slashed);
}

function patternsOf(given: string, baseFolder: string): GlobPattern[] {
  return parseGlob(absoluteGlob(given, baseFolder));
}

function quoted(folder: string): string {
  return sep === '\\' ? folder.replaceAll('\\', '/') : folder.replace(/[\\*?[\]{}]/g, '\\$&');
}

async function resolveRealPath(given: string, path: string, options: CollectOptions): Promise<string> {
  try {
    return await realpath(path);
  } catch (error) {
    const code = errorCode(error);
    if (code === 'ENOENT' || code === 'ENOTDIR') throw missingPathError(given, path, mayShow(options));
    throw new UserError(`Cannot access ${given}: ${errorReason(error)}.`);
  }
}

function emptyMessage(given: string, options: CollectOptions): string {
  const path = absolutePath(given, options.baseFolder);
  if (!isGlob(given)) return `${given} contains no files to read.`;
  const pattern = patternsOf(given, options.baseFolder)[0];
  const wanted = pattern === undefined ? path : join(pattern.base, '*');
  return `No file matches ${given}. ${describeSurroundings(wanted, mayShow(options))}`;
}

function mayShow(options: CollectOptions): (path: string) => boolean {
  return options.mayRead ?? (() => true);
}

function outsideError(given: string, baseFolder: string): UserError {
  return new UserError(
    `${given} is outside the allowed folders. Give a path under ${baseFolder}, or allow the folder: pass it on the server's command line or in DSDEBUG_ALLOW.`,
  );
}

async function exists(path: string): Promise<boolean> {
  try {
    await stat(path);
    return true;
  } catch {
    return false;
  }
}

const MAX_NAMES_READ = 2000;
const NAMES_SHOWN = 5;

/**
 * The error for a missing path. It names the nearest existing folder and similar names in it.
 * @param given as the caller wrote it
 * @param path absolute; its surroundings are shown only if `mayRead` allows
 */
function missingPathError(given: string, path: string, mayRead: (path: string) => boolean): UserError {
  return new UserError(`No such file or folder: ${given}. ${describeSurroundings(path, mayRead)}`);
}

/** Describes the nearest existing folder above an absolute path: names like the missing one, else its first names. */
function describeSurroundings(path: string, mayRead: (path: string) => boolean): string {
  let wanted = path;
  let folder = dirname(path);
  while (!isFolder(folder) && dirname(folder) !== folder) {
    wanted = folder;
    folder = dirname(folder);
  }
  if (!mayRead(folder)) return 'Paths must be files, folders or globs under the allowed folders.';
  const names = namesIn(folder);
  const similar = similarNames(basename(wanted), names);
  if (similar.length > 0) return `Similar names in ${folder}: ${similar.join(', ')}.`;
  const shown = listAndCount(names, NAMES_SHOWN);
  return `The nearest existing folder is ${folder}; it ${shown === '' ? 'is empty' : `contains: ${shown}`}.`;
}

/** The names most like the wanted one, best first: differing in case, substrings, or a few edits away. */
function similarNames(wanted: string, names: readonly string[]): string[] {
  if (wanted === '*') return [];
  const lower = wanted.toLowerCase();
  const scored: { name: string; distance: number }[] = [];
  for (const name of names) {
    const other = name.toLowerCase();
    const part =
      Math.min(lower.length, other.length) >= 3 && (other.includes(lower) || lower.includes(other));
    const distance = part ? 1 : editDistance(lower, other);
    if (distance <= 1 + lower.length / 4) scored.push({ name, distance });
  }
  scored.sort((a, b) => a.distance - b.distance || (a.name < b.name ? -1 : 1));
  return scored.slice(0, NAMES_SHOWN).map(({ name }) => name);
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).slice(0, MAX_NAMES_READ).sort();
  } catch {
    return [];
  }
}

/** The deepest folder that contains all the paths. */
export function commonFolder(paths: readonly string[]): string {
  let common = dirname(paths[0] ?? sep);
  for (const path of paths) {
    while (common !== dirname(common) && !path.startsWith(common.endsWith(sep) ? common : common + sep)) {
      common = dirname(common);
    }
  }
  return common;
}
