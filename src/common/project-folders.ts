/**
 * Finds a project's `.dsdebug` folder, which holds its own failure patterns and its shared *memories* (stored
 * results of investigations). The *roots* are the folders that a server may read. The *base folder* is where
 * relative paths start.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import type { RunContext } from './run-context.ts';
import { isAllowed } from './safety/allowed-paths.ts';

/** Where a call looks for a project's own files. */
export type ProjectContext = Pick<RunContext, 'baseFolder' | 'roots'>;

/**
 * The real paths of the existing `.dsdebug/PART` folders: in each allowed folder of a server, else in the base folder's project.
 * They come from a repository, so a link that leads out of those folders is not followed. The caller must not follow
 * links among their files.
 */
export function projectFolders(
  { baseFolder, roots }: ProjectContext,
  part: 'patterns' | 'memory' | '.',
): string[] {
  const within = roots ?? realFolder(baseFolder).map(projectRoot);
  const found = within.flatMap((root) => realFolder(join(root, '.dsdebug', part)));
  return [...new Set(found)].filter(isAllowed(within));
}

/**
 * The root of the project that contains a folder: the nearest ancestor within the git checkout that has a
 * `.dsdebug`, or else the top of the checkout. Outside a checkout it is the folder itself. A checkout of the home
 * folder is no project.
 */
export function projectRoot(folder: string): string {
  let nearest: string | undefined;
  for (let at = folder; at !== dirname(at) && at !== homedir(); at = dirname(at)) {
    if (existsSync(join(at, '.dsdebug'))) nearest ??= at;
    if (existsSync(join(at, '.git'))) return nearest ?? at;
  }
  return folder;
}

const current = new AsyncLocalStorage<ProjectContext>();

/** Runs `work` so that the memory, wherever it is used, includes the shared memories of this project. */
export function inProject<T>(context: ProjectContext, work: () => T): T {
  return current.run(context, work);
}

/** The real paths of the folders that may hold `.dsdebug`. None outside `inProject`. */
export function currentRoots(): string[] {
  const context = current.getStore();
  if (context === undefined) return [];
  return context.roots?.flatMap(realFolder) ?? realFolder(context.baseFolder).map(projectRoot);
}

/** The real path of a folder; none if it is missing, inaccessible or a file. */
function realFolder(path: string): string[] {
  try {
    return statSync(path, { throwIfNoEntry: false })?.isDirectory() ? [realpathSync.native(path)] : [];
  } catch {
    return [];
  }
}
