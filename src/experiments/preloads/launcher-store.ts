/**
 * Manages the store: the cache folder that holds the launchers, the scripts that restore a preload (`launchers.ts`). A
 * preload is the module that dsdebug loads into each Node.js and Python process to report and delay its operations.
 */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { makePrivateFolder, ownFolder } from '#common/cache/private-folder';
import { cacheSettings } from '#common/cache/settings';
import { orUndefined } from '../machine/or-undefined.ts';
import { LAUNCHERS } from './launchers.ts';

/**
 * The launcher of a missing program is removed only once the launcher is 30 days old, because a deleted virtual
 * environment may be created again.
 */
const KEPT_MS = 30 * 86_400_000;

/**
 * Returns the store's path, or '' if the cache is off or does not belong to this user.
 * @param home the folder of the preloads
 */
export function openLauncherStore(home: string): string {
  const { folder, limitBytes } = cacheSettings();
  // In `PATH`, dash takes `%` for the start of an option.
  if (folder === undefined || limitBytes === 0 || /[:%]/.test(folder)) return '';
  try {
    ownFolder(folder);
    makePrivateFolder(join(folder, LAUNCHERS));
    // Each version of `launcher.sh` has its own store, so that a launcher never changes once it is written.
    const version = createHash('sha256').update(readFileSync(join(home, 'launcher.sh')));
    const store = join(folder, LAUNCHERS, version.digest('hex').slice(0, 8));
    orUndefined(() => prune(store, ''));
    return store;
  } catch {
    return '';
  }
}

/** Removes the old launchers of programs that are gone, such as those of temporary virtual environments. */
function prune(store: string, folder: string): void {
  for (const entry of readdirSync(store + folder, { withFileTypes: true })) {
    const program = `${folder}/${entry.name}`;
    const isStale = !existsSync(program) && statSync(store + program).mtimeMs < Date.now() - KEPT_MS;
    if (entry.isDirectory()) prune(store, program);
    if (isStale) orUndefined(() => (entry.isDirectory() ? rmdirSync : rmSync)(store + program));
  }
}
