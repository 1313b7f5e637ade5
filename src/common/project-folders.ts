import { AsyncLocalStorage } from 'node:async_hooks';
import { realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { RunContext } from './run-context.ts';
import { isAllowed } from './safety/allowed-paths.ts';

/** Where a call looks for a project's own files. */
export type ProjectContext = Pick<RunContext, 'baseFolder' | 'roots'>;

/**
 * The real paths of the existing `.dsdebug/PART` folders: in each allowed folder of a server, else in the base folder.
 * They come from a repository, so a link that leads out of those folders is not followed. The caller must not follow
 * links among their files.
 */
export function projectFolders({ baseFolder, roots }: ProjectContext, part: 'patterns' | 'memory'): string[] {
  const within = roots ?? realFolder(baseFolder);
  const found = within.flatMap((root) => realFolder(join(root, '.dsdebug', part)));
  return [...new Set(found)].filter(isAllowed(within));
}

const current = new AsyncLocalStorage<ProjectContext>();

/** Runs `work` so that the memory, wherever it is used, includes the shared memories of this project. */
export function inProject<T>(context: ProjectContext, work: () => T): T {
  return current.run(context, work);
}

/** The real paths of the folders that may hold `.dsdebug`. None outside `inProject`. */
export function currentRoots(): string[] {
  const context = current.getStore();
  return context === undefined ? [] : (context.roots ?? [context.baseFolder]).flatMap(realFolder);
}

/** The real path of a folder; none if it is missing, inaccessible or a file. */
function realFolder(path: string): string[] {
  try {
    return statSync(path, { throwIfNoEntry: false })?.isDirectory() ? [realpathSync(path)] : [];
  } catch {
    return [];
  }
}
