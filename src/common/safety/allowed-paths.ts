/**
 * Decides which folders the MCP server may read and write. A model chooses the paths of a call, so they are
 * confined to these folders. The *host* is the application that starts the server, such as Claude Desktop.
 */

import { realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { errorCode } from '../errors.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The folders that a server may use. Fixed at start, so that a link created later cannot widen them. */
export interface AllowedFolders {
  /** Where the folders come from, in words for a message. */
  source: string;
  /** Whether the user named them, as arguments or in `DSDEBUG_ALLOW`. */
  isExplicit: boolean;
  /** In the order given; a file allows only itself. A folder that does not exist is kept, and can be used once it is created. */
  folders: { path: string; realPath: string }[];
  /** One sentence for each entry that was rejected. */
  rejected: string[];
}

/** The state of the allowed folders at one moment. */
export interface FolderStatus {
  /** The real path of the first folder that exists. Relative paths are resolved against it. */
  baseFolder: string | undefined;
  /** One sentence for each folder that cannot be used. */
  problems: string[];
}

/** What to do when no folder can be used. */
export const HOW_TO_ALLOW =
  "Name a log folder in the host's configuration, as an argument (dsdebug serve /path/to/logs) or in DSDEBUG_ALLOW, and restart the server.";

/**
 * The folders of the command line, else `DSDEBUG_ALLOW` (separated like `PATH`), else `CLAUDE_PROJECT_DIR`, else the
 * working directory. The last two are rejected if they are the root or contain the home folder. Only the first source
 * that has an entry counts, even if all its entries are rejected.
 */
export function allowedFolders(
  argvFolders: readonly string[],
  env: Environment,
  cwd: string = process.cwd(),
): AllowedFolders {
  const { source, isExplicit, names } = chooseSource(argvFolders, env, cwd);
  const allowed: AllowedFolders = { source, isExplicit, folders: [], rejected: [] };
  for (const name of names) {
    // Hosts start the server without a shell, so nothing has expanded a tilde.
    const isInHome = name === '~' || name.startsWith('~/') || name.startsWith(`~${sep}`);
    const path = resolve(cwd, isInHome ? join(homedir(), name.slice(1)) : name);
    const realPath = realPathOrSelf(path);
    const kind = pathType(path);
    if (name.includes('${') && !(kind === 'folder' && path.includes('${')))
      allowed.rejected.push(`${name} (${source}) contains a placeholder that the host did not expand.`);
    else if (!isExplicit && isTooWide(realPath))
      allowed.rejected.push(
        `No folder was given, and ${path} (${source}) is not used because it is the root or includes the entire home folder.`,
      );
    else if (!allowed.folders.some((known) => known.path === path)) allowed.folders.push({ path, realPath });
  }
  return allowed;
}

/** Checks which of the folders exist at this moment. */
export function folderStatus({ source, folders, rejected }: AllowedFolders): FolderStatus {
  const status: FolderStatus = { baseFolder: undefined, problems: [...rejected] };
  for (const { path, realPath } of folders) {
    const kind = pathType(realPath);
    if (kind === 'folder') status.baseFolder ??= realPath;
    else if (kind === 'file') status.baseFolder ??= dirname(realPath);
    else status.problems.push(`${path} (${source}) ${PROBLEMS[kind]}.`);
  }
  return status;
}

/** The folders for `isAllowed`. A folder that was named through a symbolic link is listed in both spellings. */
export function allowedPaths({ folders }: AllowedFolders): string[] {
  return [...new Set(folders.flatMap(({ path, realPath }) => [realPath, path]))];
}

/** Whether a path is one of the folders or is under one, compared by segment (`/logs2` is not in `/logs`). */
export function isAllowed(folders: readonly string[]): (realPath: string) => boolean {
  return (realPath) => folders.some((folder) => isInside(folder, realPath));
}

const PROBLEMS = {
  missing: 'does not exist',
  inaccessible: 'cannot be accessed by this user',
} as const;

function chooseSource(
  argvFolders: readonly string[],
  env: Environment,
  cwd: string,
): { source: string; isExplicit: boolean; names: readonly string[] } {
  const sources: [string, boolean, readonly string[]][] = [
    ['from the command line', true, argvFolders],
    ['from DSDEBUG_ALLOW', true, (env.DSDEBUG_ALLOW ?? '').split(delimiter)],
    ['from CLAUDE_PROJECT_DIR', false, [env.CLAUDE_PROJECT_DIR ?? '']],
  ];
  for (const [source, isExplicit, given] of sources) {
    const names = given.filter((name) => name.trim() !== '');
    if (names.length > 0) return { source, isExplicit, names };
  }
  return { source: 'the working directory', isExplicit: false, names: [cwd] };
}

function isTooWide(realPath: string): boolean {
  if (realPath === resolve(realPath, '..')) return true;
  try {
    const home = homedir();
    return isAbsolute(home) && [home, realPathOrSelf(home)].some((path) => isInside(realPath, path));
  } catch {
    // A user without HOME or a passwd entry has no home folder.
    return false;
  }
}

function pathType(path: string): 'folder' | 'file' | keyof typeof PROBLEMS {
  try {
    return statSync(path).isDirectory() ? 'folder' : 'file';
  } catch (error) {
    const code = errorCode(error);
    return code === 'EACCES' || code === 'EPERM' ? 'inaccessible' : 'missing';
  }
}

/**
 * Uses the native `realpath`, as the checks of paths do. Node's JavaScript version does not resolve a mapped drive.
 */
function realPathOrSelf(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return path;
  }
}

function isInside(folder: string, path: string): boolean {
  const relativePath = relative(folder, path);
  return relativePath !== '..' && !relativePath.startsWith(`..${sep}`) && !isAbsolute(relativePath);
}
