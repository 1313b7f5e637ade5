import type { Dirent } from 'node:fs';
import { opendir, realpath, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { errorReason } from '../../common/problems.ts';
import { type GlobPattern, isMatched, nextStates, startStates } from './glob-pattern.ts';

const IGNORED_FOLDERS = new Set(['.git', '.hg', '.svn', 'node_modules', 'dsdebug-entries', '__MACOSX']);

/** Whether a folder of this name holds no logs: version control, packages, Finder's metadata in zip files. */
export function isIgnoredFolder(name: string): boolean {
  return IGNORED_FOLDERS.has(name);
}

/** A regular file found by the walk. */
export interface WalkedFile {
  path: string;
  realPath: string;
  /** Whether it was reached through a symbolic link below the starting folder. */
  linked: boolean;
}

export interface WalkOptions {
  /** Selects files. A folder that it matches is read in full. */
  pattern?: GlobPattern;
  mayRead?: ((realPath: string) => boolean) | undefined;
  signal?: AbortSignal | undefined;
  /** Called for each entry that cannot be followed. */
  onProblem: (problem: string, path: string) => void;
  /** Called for each selected entry that cannot hold logs. */
  onIgnored?: (reason: string, path: string) => void;
}

type Entry = (WalkedFile & { kind: 'file' | 'folder' }) | { kind: 'ignored'; path: string; reason: string };

const NOT_REGULAR = 'not a regular file';

interface PendingFolder extends WalkedFile {
  /** The states of the glob matcher; undefined if everything below is selected. */
  states: ReadonlySet<number> | undefined;
}

/**
 * Streams the regular files under a folder in no particular order. Symbolic links are followed if their target may be
 * read, and each folder is entered once. Sockets, FIFOs, devices, and version control and package folders are skipped.
 */
export async function* walkFolder(
  path: string,
  realPath: string,
  options: WalkOptions,
): AsyncGenerator<WalkedFile> {
  const { pattern } = options;
  const entered = new Set<string>();
  const open: PendingFolder[] = [{ path, realPath, linked: false, states: pattern && startStates(pattern) }];
  for (let folder = open.pop(); folder !== undefined; folder = open.pop()) {
    // A link may lead to a folder again in another matcher state. Both are finite, so the walk ends.
    const visit = `${[...(folder.states ?? [])].join(' ')} ${folder.realPath}`;
    if (entered.has(visit)) continue;
    entered.add(visit);
    for await (const entry of listFolder(folder, options)) {
      options.signal?.throwIfAborted();
      const states = folder.states && pattern && nextStates(pattern, folder.states, entry.name);
      if (states?.size === 0) continue;
      const matched = states === undefined || pattern === undefined || isMatched(pattern, states);
      const found = await resolveEntry(entry, folder, options);
      if (found?.kind === 'file' && matched) yield found;
      else if (found?.kind === 'folder') open.push({ ...found, states: matched ? undefined : states });
      else if (found?.kind === 'ignored' && matched) options.onIgnored?.(found.reason, found.path);
    }
  }
}

async function* listFolder(folder: PendingFolder, options: WalkOptions): AsyncGenerator<Dirent> {
  try {
    yield* await opendir(folder.path, { bufferSize: 1024 });
  } catch (error) {
    options.signal?.throwIfAborted();
    options.onProblem(`folder not read, ${errorReason(error)}`, folder.path);
  }
}

async function resolveEntry(
  entry: Dirent,
  folder: PendingFolder,
  options: WalkOptions,
): Promise<Entry | undefined> {
  const path = join(folder.path, entry.name);
  if (entry.isSymbolicLink()) return resolveLink(path, options);
  const { linked } = folder;
  const realPath = join(folder.realPath, entry.name);
  if (entry.isFile()) return { kind: 'file', path, realPath, linked };
  if (!entry.isDirectory()) return { kind: 'ignored', path, reason: NOT_REGULAR };
  if (isIgnoredFolder(entry.name)) return { kind: 'ignored', path, reason: 'folder of tools or packages' };
  return { kind: 'folder', path, realPath, linked };
}

async function resolveLink(path: string, options: WalkOptions): Promise<Entry | undefined> {
  try {
    const realPath = await realpath(path);
    if (options.mayRead?.(realPath) === false) {
      options.onProblem('symbolic link to outside the allowed folders, not followed', path);
      return undefined;
    }
    const stats = await stat(realPath);
    if (stats.isFile()) return { kind: 'file', path, realPath, linked: true };
    if (stats.isDirectory()) return { kind: 'folder', path, realPath, linked: true };
    return { kind: 'ignored', path, reason: NOT_REGULAR };
  } catch {
    options.onProblem('broken symbolic link', path);
    return undefined;
  }
}
