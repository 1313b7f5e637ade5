/**
 * The cache's storage on disk: one file for each entry. Above a size limit, the least recently used entries are
 * removed.
 */

import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  statfsSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { sumBy } from '../counting.ts';
import { makePrivateFolder, ownFolder, removeQuietly } from './private-folder.ts';

/** Only files with such a name are ever counted or deleted. */
const OWN_FILE = /^[0-9a-f]{32}\.dsdebug$/;
/** An entry's file starts with this number. A checksum of the key and the content follows, and then the content. */
const MAGIC = 0x31_63_73_64;
const HEADER_BYTES = 8;
/** A smaller entry counts as this much, which bounds the number of files: 32,768 under the default limit. */
const SLOT_BYTES = 65_536;
/** Eviction frees room for many writes, so that it is rare. */
const SHARE_AFTER_EVICTION = 0.8;

/**
 * Entries as files in the subfolder `dsdebug-entries`, which `walkFolder` knows by name and skips. Processes share it
 * without locks, since the checksum reveals an entry that is incomplete.
 */
export class DiskCache {
  readonly #folder: string;
  readonly #entries: string;

  constructor(folder: string) {
    this.#folder = folder;
    this.#entries = join(folder, 'dsdebug-entries');
  }

  /** Undefined if the entry is missing or damaged, or the folder cannot be used. */
  read(key: string): string | undefined {
    const path = this.#pathOf(key);
    let text: string | undefined;
    try {
      if (!this.#exists() || !lstatSync(path).isFile()) return undefined;
      const file = readFileSync(path);
      const content = file.subarray(HEADER_BYTES);
      if (header(key, content).equals(file.subarray(0, HEADER_BYTES))) text = content.toString();
      markUsed(path);
    } catch {
      // The entry is missing, or is on a read-only file system and still valid.
    }
    return text;
  }

  /** Stores an entry, after evicting others if there is no room. Returns whether it was stored. */
  write(key: string, text: string, limitBytes: number): boolean {
    const [path, content] = [this.#pathOf(key), Buffer.from(text)];
    const bytes = Buffer.concat([header(key, content), content]);
    if (bytes.length > limitBytes) return false;
    try {
      // Checked every time, because the user may delete the folder while a server runs.
      ownFolder(this.#folder);
      makePrivateFolder(this.#entries);
      this.#makeRoom(bytes.length, limitBytes);
      writeFileSync(path, bytes, { flag: 'wx', mode: 0o600 });
      markUsed(path);
      return true;
    } catch {
      return false;
    }
  }

  /** @throws if the folder cannot be used */
  size(): { entries: number; bytes: number } {
    const files = this.#exists() ? this.#files() : [];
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

  #files(): { path: string; size: number; usedMs: number }[] {
    return readdirSync(this.#entries).flatMap((name) => {
      const path = join(this.#entries, name);
      const stats = OWN_FILE.test(name) ? lstatSync(path, { throwIfNoEntry: false }) : undefined;
      return stats?.isFile() ? { path, size: stats.size, usedMs: stats.mtimeMs } : [];
    });
  }

  /** Removes the least recently used entries if one more of this size would exceed the limit. */
  #makeRoom(size: number, limitBytes: number): void {
    // A usual entry is far smaller than `SLOT_BYTES`, so counting the files shows that there is room, without
    // reading their sizes.
    if (size <= SLOT_BYTES && (readdirSync(this.#entries).length + 1) * SLOT_BYTES <= limitBytes) return;
    const files = this.#files();
    let used = sumBy([...files, { size }], (file) => Math.max(file.size, SLOT_BYTES));
    if (used <= limitBytes) return;
    for (const file of files.sort((a, b) => a.usedMs - b.usedMs)) {
      if (used <= limitBytes * SHARE_AFTER_EVICTION) return;
      removeQuietly(file.path);
      used -= Math.max(file.size, SLOT_BYTES);
    }
  }
}

function header(key: string, content: Uint8Array): Buffer {
  const bytes = Buffer.alloc(HEADER_BYTES);
  bytes.writeUInt32LE(MAGIC, 0);
  bytes.writeUInt32LE(crc32(content, crc32(key)), 4);
  return bytes;
}

/** Eviction goes by modification time, because many file systems do not record the time of access. */
function markUsed(path: string): void {
  utimesSync(path, new Date(), new Date());
}
