/** Finds the path of the memory's database file from the environment. Callers pass the result to `open.ts`. */

import { join, resolve } from 'node:path';
import { userFolders } from '#common/user-folders';

/** The location of the database file. */
export interface StoreLocation {
  path: string;
  /** False where `DSDEBUG_DB` names the file. */
  isDefault: boolean;
}

/** `DSDEBUG_DB`, else `memory.db` in the user's data folder (XDG on Linux, Library on macOS, AppData on Windows). */
export function storeLocation(
  env: Readonly<Record<string, string | undefined>> = process.env,
): StoreLocation {
  const given = env.DSDEBUG_DB?.trim() ?? '';
  if (given !== '') return { path: resolve(given), isDefault: false };
  return { path: join(userFolders().data, 'memory.db'), isDefault: true };
}
