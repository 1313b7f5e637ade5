import { join, resolve } from 'node:path';

/** The location of the database file. */
export interface StoreLocation {
  path: string;
  /** False where `DSDEBUG_DB` names the file. */
  isDefault: boolean;
}

/** `DSDEBUG_DB`, else `memory.db` in the user's data folder (XDG on Linux, Library on macOS, AppData on Windows). */
export async function storeLocation(
  env: Readonly<Record<string, string | undefined>> = process.env,
): Promise<StoreLocation> {
  const given = env.DSDEBUG_DB?.trim() ?? '';
  if (given !== '') return { path: resolve(given), isDefault: false };
  const { default: envPaths } = await import('env-paths');
  return { path: join(envPaths('dsdebug', { suffix: '' }).data, 'memory.db'), isDefault: true };
}
