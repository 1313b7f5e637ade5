import { createHash, randomBytes } from 'node:crypto';
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  renameSync,
  statfsSync,
  truncateSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { sumBy } from '../counting.ts';
import { HEADER_BYTES, readEntry, writeEntry } from './entry-file.ts';
import { makePrivateFolder, ownFolder, removeQuietly } from './private-folder.ts';

/** Only files with such a name are ever counted or deleted. */
const OWN_FILE = /^[0-9a-f]{32}\.dsdebug$/;
const BLOCK_BYTES = 4096;
/** Bounds the time that listing the folder takes. */
const MAX_ENTRIES = 50_000;
/** Eviction frees room for many writes, so that it is rare. */
const SHARE_AFTER_EVICTION = 0.8;
/** A temporary file of this age was left by a process that died. */
const STALE_MS = 60_000;

interface CachedFile {
  path: string;
  size: number;
  usedMs: number;
}

/**
 * Entries as files, shared by any number of processes without locks. The folder, which may hold other files, gets a
 * subfolder that `walkFolder` knows by name and skips:
 *
 * - `dsdebug-entries/`: one file per key, moved there when it is complete.
 * - `dsdebug-entries/partial/`: files that are being written.
 * - `dsdebug-entries/usage`: one byte per block in use. Appending is atomic, so its length is a counter that all processes
 *   share. It also counts entries that were replaced, until the next eviction corrects it.
 */
export class DiskCache {
  readonly #folder: string;
  readonly #entries: string;
  readonly #partial: string;
  readonly #usage: string;
  #hasWritten = false;

  constructor(folder: string) {
    this.#folder = folder;
    this.#entries = join(folder, 'dsdebug-entries');
    this.#partial = join(this.#entries, 'partial');
    this.#usage = join(this.#entries, 'usage');
  }

  /** Undefined if the entry is missing or damaged, or the folder cannot be used. */
  read(key: string): Buffer | undefined {
    try {
      return this.#exists() ? readEntry(this.#pathOf(key), key) : undefined;
    } catch {
      return undefined;
    }
  }

  /** @throws if the entry was not stored. An older entry of that key is then removed. */
  write(key: string, bytes: Uint8Array, limitBytes: number): void {
    // Checked every time, because the user may delete the folder while a server runs.
    ownFolder(this.#folder);
    for (const path of [this.#entries, this.#partial]) makePrivateFolder(path);
    const partial = join(this.#partial, `${randomBytes(16).toString('hex')}.dsdebug`);
    try {
      if (!this.#hasWritten) this.#removeStale();
      this.#hasWritten = true;
      this.#reserve(HEADER_BYTES + bytes.length, limitBytes);
      writeEntry(partial, key, bytes);
      renameSync(partial, this.#pathOf(key));
    } catch (error) {
      removeQuietly(partial);
      removeQuietly(this.#pathOf(key));
      throw error;
    }
  }

  /** @throws if the folder cannot be used */
  size(): { entries: number; bytes: number } {
    const files = this.#exists() ? listFiles(this.#entries) : [];
    return { entries: files.length, bytes: sumBy(files, ({ size }) => size) };
  }

  /** @throws if the folder cannot be created or written, or its disk is full */
  checkWritable(): void {
    let path = this.#entries;
    while (!existsSync(path) && path !== dirname(path)) path = dirname(path);
    accessSync(path, constants.W_OK | constants.X_OK);
    const { blocks, bavail } = statfsSync(path);
    if (blocks > 0 && bavail === 0) throw new Error('the disk is full');
  }

  #exists(): boolean {
    return ownFolder(this.#folder) !== undefined && ownFolder(this.#entries) !== undefined;
  }

  #pathOf(key: string): string {
    return join(this.#entries, `${createHash('sha256').update(key).digest('hex').slice(0, 32)}.dsdebug`);
  }

  /** Counts a file before it is written, so that a crash cannot hide it, and evicts others if there is no room. */
  #reserve(size: number, limitBytes: number): void {
    const blocks = blocksOf(size, limitBytes);
    if (blocks * BLOCK_BYTES > limitBytes) throw new Error('the entry is larger than DSDEBUG_CACHE_MB');
    const counted = this.#addUsage(blocks);
    // A new counter knows nothing of the entries that may be there.
    if (counted > blocks && counted * BLOCK_BYTES <= limitBytes) return;
    const kept = this.#evict((limitBytes * SHARE_AFTER_EVICTION) / BLOCK_BYTES - blocks, limitBytes);
    const addedByOthers = Math.max(0, this.#addUsage(0) - counted);
    truncateSync(this.#usage, kept + blocks + addedByOthers);
  }

  /** Returns the new count. */
  #addUsage(blocks: number): number {
    const { O_WRONLY, O_APPEND, O_CREAT, O_NOFOLLOW } = constants;
    const fd = openSync(this.#usage, O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW, 0o600);
    try {
      writeSync(fd, Buffer.alloc(blocks));
      return fstatSync(fd).size;
    } finally {
      closeSync(fd);
    }
  }

  /** Removes the least recently used entries until at most `maxBlocks` are left. Returns how many are. */
  #evict(maxBlocks: number, limitBytes: number): number {
    this.#removeStale();
    const files = listFiles(this.#entries).sort((a, b) => a.usedMs - b.usedMs);
    let blocks = sumBy(files, ({ size }) => blocksOf(size, limitBytes));
    for (const { path, size } of files) {
      if (blocks <= maxBlocks) break;
      removeQuietly(path);
      blocks -= blocksOf(size, limitBytes);
    }
    return blocks;
  }

  #removeStale(): void {
    for (const { path, usedMs } of listFiles(this.#partial))
      if (Date.now() - usedMs > STALE_MS) removeQuietly(path);
  }
}

/** What a file counts against the limit. */
function blocksOf(size: number, limitBytes: number): number {
  // The cap keeps the counter small if the limit is huge.
  const least = Math.min(limitBytes / MAX_ENTRIES, 256 * BLOCK_BYTES);
  return Math.ceil(Math.max(size, least) / BLOCK_BYTES);
}

function listFiles(folder: string): CachedFile[] {
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name);
    const stats = OWN_FILE.test(name) ? lstatSync(path, { throwIfNoEntry: false }) : undefined;
    return stats?.isFile() ? { path, size: stats.size, usedMs: stats.mtimeMs } : [];
  });
}
