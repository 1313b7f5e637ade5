/** Short texts by key, which any process of the user can read. An entry may be evicted at any time. Never store log text. */

import { LRUCache } from 'lru-cache';
import { DiskCache } from './disk-cache.ts';
import { cacheSettings } from './settings.ts';

/** The entries that could not be stored on disk, by folder and key. Other threads and processes do not see them. */
const unsaved = new LRUCache<string, string>({ max: 1000 });

/** Undefined if the entry is missing, evicted or damaged. Never throws. */
export function readCached(key: string): string | undefined {
  const { folder, limitBytes } = cacheSettings();
  const disk = folder === undefined || limitBytes === 0 ? undefined : new DiskCache(folder);
  return unsaved.get(`${folder} ${key}`) ?? disk?.read(key);
}

/** Stores an entry on disk, or else in memory. Each key is written once. Never throws. */
export function writeCached(key: string, text: string): void {
  const { folder, limitBytes } = cacheSettings();
  const isSaved =
    folder !== undefined && limitBytes > 0 && new DiskCache(folder).write(key, text, limitBytes);
  if (!isSaved) unsaved.set(`${folder} ${key}`, text);
}
