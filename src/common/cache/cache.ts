import { MIB } from '../quantity.ts';
import { DiskCache } from './disk-cache.ts';
import { MemoryCache } from './memory-cache.ts';
import { cacheSettings } from './settings.ts';

/** Bytes by key. Any entry may be evicted at any time. Neither method throws. Never store log text in it. */
export interface Cache {
  /** Undefined if the entry is missing, evicted or damaged. The bytes start at an offset that is a multiple of 8. */
  read(key: string): Buffer | undefined;
  write(key: string, bytes: Uint8Array): void;
}

const FALLBACK_BYTES = 256 * MIB;

const caches = new Map<string, Cache>();

/**
 * The cache that the environment names. Entries that cannot be stored on disk stay in this thread's memory, where other
 * threads and processes do not see them.
 */
export function userCache(): Cache {
  const { folder, limitBytes } = cacheSettings();
  const name = `${limitBytes} ${folder}`;
  const cache = caches.get(name) ?? createCache(folder, limitBytes);
  caches.set(name, cache);
  return cache;
}

function createCache(folder: string | undefined, limitBytes: number): Cache {
  const memory = new MemoryCache(FALLBACK_BYTES);
  if (folder === undefined || limitBytes === 0) return memory;
  const disk = new DiskCache(folder);
  return {
    read: (key) => memory.read(key) ?? disk.read(key),
    write(key, bytes) {
      try {
        disk.write(key, bytes, limitBytes);
        memory.delete(key);
      } catch {
        memory.write(key, bytes);
      }
    },
  };
}
