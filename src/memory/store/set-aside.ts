/**
 * *Sets aside* a damaged database file: renames it, so that a new database can take its place and the user can still
 * salvage the old memories. `open.ts` does this on finding damage, and the health check lists such files.
 */

import { closeSync, existsSync, openSync, readdirSync, renameSync, statSync, unlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { removeQuietly } from '#common/cache/private-folder';
import { errorCode } from '#common/errors';

/** How long a process waits for the recovery lock before it gives up. */
const LOCK_WAIT_MS = 10_000;
/** A lock file older than this limit was left by a crashed process, and is removed. */
const LOCK_STALE_MS = 30_000;

/** Marks the name of a damaged file that was set aside. Such files are only ever read. */
const SET_ASIDE_MARK = '.corrupt-';

/** The full paths of the damaged files that were set aside from `path`. */
export function filesSetAside(path: string): string[] {
  const folder = dirname(path);
  if (!existsSync(folder)) return [];
  const beginning = `${basename(path)}${SET_ASIDE_MARK}`;
  return readdirSync(folder)
    .filter((name) => name.startsWith(beginning) && !/-(?:wal|shm)$/.test(name))
    .map((name) => join(folder, name));
}

/** Whether a file was set aside. It may be salvaged but is never changed. */
export function isSetAside(path: string): boolean {
  return basename(path).includes(SET_ASIDE_MARK);
}

/** The commands that salvage the readable memories of a damaged database. */
export function salvageAdvice(path: string): string {
  return `To recover the readable memories, run: DSDEBUG_DB='${path.replaceAll("'", "'\\''")}' dsdebug memory export > saved.jsonl, then dsdebug memory import saved.jsonl`;
}

/**
 * Renames a damaged database and its `-wal` and `-shm` files to `<name>.corrupt-<time>`. A lock file serializes
 * processes that find the same damage, and each calls `isDamaged` again so that it does not set aside the fresh
 * database of another. Returns the new name, or undefined if nothing was renamed.
 */
export async function setAside(path: string, isDamaged: () => boolean): Promise<string | undefined> {
  const lock = `${path}.recovery-lock`;
  await takeLock(lock);
  try {
    if (!existsSync(path) || !isDamaged()) return undefined;
    const stamp = new Date().toISOString().replace(/[-:]/g, '').replace('.', '');
    const name = `${path}${SET_ASIDE_MARK}${stamp}`;
    for (const suffix of ['-wal', '-shm', ''])
      if (existsSync(path + suffix)) renameSync(path + suffix, name + suffix);
    return name;
  } finally {
    unlinkSync(lock);
  }
}

async function takeLock(lock: string): Promise<void> {
  const deadlineMs = performance.now() + LOCK_WAIT_MS;
  for (;;) {
    try {
      closeSync(openSync(lock, 'wx', 0o600));
      return;
    } catch (error) {
      const isHeld = errorCode(error) === 'EEXIST';
      if (!isHeld || performance.now() > deadlineMs) throw error;
      const age = Date.now() - (statSync(lock, { throwIfNoEntry: false })?.mtimeMs ?? Date.now());
      if (age > LOCK_STALE_MS) removeQuietly(lock);
      await sleep(20);
    }
  }
}
