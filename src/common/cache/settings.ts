/** Reads the folder and the size limit of the disk cache from the environment. */

import { resolve } from 'node:path';
import { MIB } from '../quantity.ts';
import { userFolders } from '../user-folders.ts';

const DEFAULT_LIMIT_BYTES = 2048 * MIB;

/** Where the cache is and how large it may grow. */
export interface CacheSettings {
  /** Undefined if no variable names one and the user has no home folder. */
  folder: string | undefined;
  /** 0 if nothing may be stored on disk. */
  limitBytes: number;
  /** Why `DSDEBUG_CACHE_MB` was ignored. */
  problem?: string;
}

/** `DSDEBUG_CACHE`, else the user's cache folder, and `DSDEBUG_CACHE_MB`. */
export function cacheSettings(): CacheSettings {
  const given = process.env.DSDEBUG_CACHE?.trim() || defaultFolder();
  const folder = given && resolve(given);
  const limit = process.env.DSDEBUG_CACHE_MB?.trim() ?? '';
  if (limit === '') return { folder, limitBytes: DEFAULT_LIMIT_BYTES };
  const megabytes = Number(limit);
  if (Number.isFinite(megabytes) && megabytes >= 0) return { folder, limitBytes: megabytes * MIB };
  return {
    folder,
    limitBytes: DEFAULT_LIMIT_BYTES,
    problem: `DSDEBUG_CACHE_MB is "${limit.slice(0, 40)}" and is ignored. Set it to a number of MiB, or to 0 to store nothing`,
  };
}

function defaultFolder(): string | undefined {
  try {
    return userFolders().cache;
  } catch {
    return undefined;
  }
}
