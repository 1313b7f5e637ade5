/**
 * Expands the files, folders and globs that a caller names into a list of regular files, within the allowed folders. A
 * path may also lead into an archive. The error for a missing path suggests similar names.
 */
import { existsSync } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { errorCode, errorReason } from '#common/errors';
import { nearestName } from '#common/nearest-name';
import { listAndCount } from '#common/shorten';
import { UserError } from '#common/user-error';
import type { GlobPattern } from './glob-pattern.ts';
import { type WalkedPath, type WalkOptions, walkFolder } from './walk-folder.ts';
import { withoutLongPrefix } from './windows-path.ts';

export interface CollectOptions extends WalkOptions {
  baseFolder: string;
  maxFiles: number;
}

/** A file found under one of the given paths. */
export interface Candidate extends WalkedPath {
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
  const names = name.slice(inner === '' ? 0 : inner.length + 1).split('/');
  return pattern === undefined || names.some((_, last) => pattern.match(names.slice(0, last + 1).join('/')));
}

export interface Collected {
  /** By real path, so that a file reached in two ways appears once. */
  candidates: Map<string, Candidate>;
  /** The other paths that lead to a candidate, each with its real path. */
  aliases: Map<string, string>;
  /** Whether there are more files than the limit, so that the search was ended. */
  isOverLimit: boolean;
  /** A message for each path that led to no file. */
  empty: string[];
}

const MAX_PATH_CHARS = 4096;
const MAX_NAMES_READ = 2000;
const NAMES_SHOWN = 5;

/**
 * Expands the caller's paths to regular files.
 * @throws UserError for a path that is missing or outside the allowed folders
 */
export async function collectPaths(paths: readonly string[], options: CollectOptions): Promise<Collected> {
  const collected: Collected = { candidates: new Map(), aliases: new Map(), isOverLimit: false, empty: [] };
  for (const given of paths) {
    let found = 0;
    for await (const candidate of expandPath(given, options)) {
      found++;
      addCandidate(collected, candidate, options);
      if (collected.isOverLimit) return collected;
    }
    if (found === 0) collected.empty.push(await emptyMessage(given, options));
  }
  return collected;
}

function addCandidate(collected: Collected, candidate: Candidate, options: CollectOptions): void {
  const { path, realPath, link } = candidate;
  if (options.mayRead?.(realPath) === false) {
    options.problems.add('outside the allowed folders, not read', path);
    return;
  }
  const known = collected.candidates.get(realPath);
  if (known === undefined) {
    if (collected.candidates.size < options.maxFiles) collected.candidates.set(realPath, candidate);
    else collected.isOverLimit = true;
    return;
  }
  // Of two paths to one file, the path without a link is kept, and otherwise the first in sort order.
  const better = !known.link === !link ? path < known.path : !link;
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
  const patterns = await patternsOf(given, options.baseFolder);
  if (patterns === undefined)
    yield* filesAt(given, absolutePath(given, options.baseFolder), undefined, options);
  else for (const pattern of patterns) yield* filesAt(given, resolve(pattern.base), pattern, options);
}

async function* filesAt(
  given: string,
  path: string,
  pattern: GlobPattern | undefined,
  options: CollectOptions,
): AsyncGenerator<Candidate> {
  const { mayRead, problems } = options;
  if (mayRead?.(path) === false) throw outsideError(given, options.baseFolder);
  const outer = (await fileAbove(path)) ?? path;
  if (pattern !== undefined && !existsSync(outer)) return;
  const realPath = await resolveRealPath(given, outer, options);
  if (mayRead?.(realPath) === false) throw outsideError(given, options.baseFolder);
  const stats = await stat(realPath);
  if (stats.isDirectory()) {
    const walk = walkFolder({ path, realPath, link: undefined }, pattern, options);
    for await (const file of walk) yield { ...file, named: false };
  } else if (stats.isFile()) {
    const inner = relative(outer, path).replaceAll(sep, '/');
    const isEntireFile = inner === '' && pattern === undefined;
    yield {
      path: outer,
      realPath,
      link: undefined,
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
  return resolve(baseFolder, isInHome(given) ? join(homedir(), given.slice(1)) : plainPath(given));
}

function isInHome(given: string): boolean {
  return given === '~' || given.startsWith('~/') || given.startsWith(`~${sep}`);
}

function plainPath(given: string): string {
  return process.platform === 'win32' ? withoutLongPrefix(given) : given;
}

/** A path or glob that selects the same files from any base folder. */
export async function absolutePattern(given: string, baseFolder: string): Promise<string> {
  return (await absoluteGlob(given, baseFolder)) ?? absolutePath(given, baseFolder);
}

/** Undefined for a path that has no wildcard or exists as it is written. The glob library is loaded on demand. */
async function absoluteGlob(given: string, baseFolder: string): Promise<string | undefined> {
  if (!/[*?[{]/.test(plainPath(given)) || existsSync(absolutePath(given, baseFolder))) return undefined;
  const { globUnder } = await import('./glob-pattern.ts');
  return isInHome(given) ? globUnder(homedir(), `.${given.slice(1)}`) : globUnder(baseFolder, given);
}

async function patternsOf(given: string, baseFolder: string): Promise<GlobPattern[] | undefined> {
  const glob = await absoluteGlob(given, baseFolder);
  return glob === undefined ? undefined : (await import('./glob-pattern.ts')).parseGlob(glob);
}

async function resolveRealPath(given: string, path: string, options: CollectOptions): Promise<string> {
  try {
    return await realpath(path);
  } catch (error) {
    const code = errorCode(error);
    if (code === 'ENOENT' || code === 'ENOTDIR')
      throw new UserError(`No such file or folder: ${given}. ${await describeNeighbors(path, options)}`);
    throw new UserError(`Cannot access ${given}: ${errorReason(error)}.`);
  }
}

async function emptyMessage(given: string, options: CollectOptions): Promise<string> {
  const [pattern] = (await patternsOf(given, options.baseFolder)) ?? [];
  if (pattern === undefined) return `${given} contains no files to read.`;
  return `No file matches ${given}. ${await describeNeighbors(join(pattern.base, '*'), options)}`;
}

function outsideError(given: string, baseFolder: string): UserError {
  return new UserError(
    `${given} is outside the allowed folders. Give a path under ${baseFolder}, or allow the folder: pass it on the server's command line or in DSDEBUG_ALLOW.`,
  );
}

/** Describes the nearest existing folder above a missing path, if it may be read: a similar name, else its first ones. */
async function describeNeighbors(path: string, options: CollectOptions): Promise<string> {
  const folder = dirname(path);
  const stats = await stat(folder).catch(() => undefined);
  if (!stats?.isDirectory() && folder !== path) return describeNeighbors(folder, options);
  if (options.mayRead?.(await realpath(folder).catch(() => folder)) === false)
    return 'Paths must be files, folders or globs under the allowed folders.';
  const names = (await readdir(folder).catch(() => [])).slice(0, MAX_NAMES_READ).sort();
  const similar = basename(path) === '*' ? undefined : nearestName(basename(path), names);
  if (similar !== undefined) return `Similar names in ${folder}: ${similar}.`;
  const shown = listAndCount(names, NAMES_SHOWN);
  return `The nearest existing folder is ${folder}; it ${shown === '' ? 'is empty' : `contains: ${shown}`}.`;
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
