/** Checks the disk cache for `dsdebug doctor`. */

import { errorMessage } from '../errors.ts';
import { counted } from '../plural.ts';
import { MIB } from '../quantity.ts';
import { DiskCache } from './disk-cache.ts';
import { cacheSettings } from './settings.ts';

/** One line of `dsdebug doctor`. Every tool works without the cache, so a problem is only a warning. */
interface CacheCheck {
  ok: true;
  isWarning?: boolean;
  text: string;
}

const CONSEQUENCE = 'Nothing is reused after a restart. Set DSDEBUG_CACHE to a writable folder of your own';

/** The cache's folder, size and problems. Creates nothing. */
export function checkCache(): CacheCheck[] {
  const { folder, limitBytes, problem } = cacheSettings();
  return [folderCheck(folder, limitBytes), ...(problem === undefined ? [] : [warning(problem)])];
}

function folderCheck(folder: string | undefined, limitBytes: number): CacheCheck {
  if (limitBytes === 0) return { ok: true, text: 'cache: off (DSDEBUG_CACHE_MB is 0)' };
  if (folder === undefined) return warning(`this user has no home folder. ${CONSEQUENCE}`);
  try {
    const disk = new DiskCache(folder);
    const { entries, bytes } = disk.size();
    disk.checkWritable();
    const size = `${(bytes / MIB).toFixed(1)} of ${limitBytes / MIB} MiB`;
    return { ok: true, text: `cache: ${folder} (${counted(entries, 'file')}, ${size})` };
  } catch (error) {
    const reason = errorMessage(error);
    return warning(`${folder} cannot be used (${reason}). ${CONSEQUENCE}`);
  }
}

function warning(text: string): CacheCheck {
  return { ok: true, isWarning: true, text: `cache: ${text}` };
}
