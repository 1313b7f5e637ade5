/**
 * Lists the files under a folder, optionally by a glob, without leaving the allowed folders or looping through symbolic
 * links.
 */
import type { Dirent } from 'node:fs';
import { opendir, realpath, stat } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { errorReason, type GroupedWarnings } from '#common/errors';
import type { GlobPattern } from './glob-pattern.ts';

const IGNORED_FOLDERS = new Set(['.git', '.hg', '.svn', 'node_modules', 'dsdebug-entries', '__MACOSX']);

/** Whether a folder of this name holds no logs: version control, packages, Finder's metadata in zip files. */
export function isIgnoredFolder(name: string): boolean {
  return IGNORED_FOLDERS.has(name);
}

/** A file or folder found by the walk. */
export interface WalkedPath {
  path: string;
  realPath: string;
  /** The real location of the last symbolic link that led to it, below the starting folder. */
  link: string | undefined;
}

export interface WalkOptions {
  mayRead?: ((realPath: string) => boolean) | undefined;
  signal?: AbortSignal | undefined;
  problems: GroupedWarnings;
}

interface PendingFolder extends WalkedPath {
  /** Its path below the starting folder; undefined if everything in it is selected. */
  unmatched: string | undefined;
}

/**
 * Streams the regular files under a folder in no particular order. Symbolic links are followed if their target may be
 * read. Sockets, FIFOs, devices, and version control and package folders are skipped.
 * @param pattern selects files; a folder that it matches is read in full
 */
export async function* walkFolder(
  start: WalkedPath,
  pattern: GlobPattern | undefined,
  options: WalkOptions,
): AsyncGenerator<WalkedPath> {
  const { signal, problems } = options;
  const entered = new Set<string>();
  const open: PendingFolder[] = [{ ...start, unmatched: pattern && '' }];
  for (let folder = open.pop(); folder !== undefined; folder = open.pop()) {
    // A glob may match the name of a link and not that of its target, so it enters a folder once through each link.
    const visit = folder.unmatched === undefined ? folder.realPath : `${folder.link}\0${folder.realPath}`;
    if (entered.has(visit)) continue;
    entered.add(visit);
    for await (const entry of listFolder(folder.path, options)) {
      signal?.throwIfAborted();
      const below = posix.join(folder.unmatched ?? '', entry.name);
      const isSelected = folder.unmatched === undefined || pattern?.match(below) === true;
      if (!isSelected && !pattern?.match(below, true)) continue;
      const { found, type } = (await resolveEntry(entry, folder, options)) ?? {};
      if (found === undefined || type === undefined) continue;
      if (type.isDirectory() && !isIgnoredFolder(entry.name))
        open.push({ ...found, unmatched: isSelected ? undefined : below });
      else if (isSelected && type.isFile()) yield found;
      else if (isSelected)
        problems.addQuietly(
          type.isDirectory() ? 'folder of tools or packages' : 'not a regular file',
          found.path,
        );
    }
  }
}

async function* listFolder(path: string, { signal, problems }: WalkOptions): AsyncGenerator<Dirent> {
  try {
    yield* await opendir(path, { bufferSize: 1024 });
  } catch (error) {
    signal?.throwIfAborted();
    problems.add(`folder not read, ${errorReason(error)}`, path);
  }
}

/** Where an entry leads and what is there. Undefined, with a warning, for a link that cannot be followed. */
async function resolveEntry(
  entry: Dirent,
  folder: WalkedPath,
  { mayRead, problems }: WalkOptions,
): Promise<{ found: WalkedPath; type: Pick<Dirent, 'isFile' | 'isDirectory'> } | undefined> {
  const path = join(folder.path, entry.name);
  const location = join(folder.realPath, entry.name);
  if (!entry.isSymbolicLink()) return { found: { path, realPath: location, link: folder.link }, type: entry };
  try {
    const realPath = await realpath(path);
    if (mayRead?.(realPath) !== false)
      return { found: { path, realPath, link: location }, type: await stat(realPath) };
    problems.add('symbolic link to outside the allowed folders, not followed', path);
  } catch {
    problems.add('broken symbolic link', path);
  }
  return undefined;
}
