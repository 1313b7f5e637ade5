/**
 * Temporary folders that are cleaned up even after a crash: creating a folder removes those whose owning process
 * has died.
 */

import { lstatSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { ownFolder } from './cache/private-folder.ts';

const PREFIX = 'dsdebug-';
/**
 * The owner keeps this file locked, and the kernel frees the lock when the owner dies. Unlike a process id, that also
 * works between containers that share the folder. SQLite is the only file lock that Node.js has.
 */
const LOCK = '.owner';
const REMOVAL = { recursive: true, force: true, maxRetries: 3 };

export class TemporaryFolder implements Disposable {
  /** Only this user can enter it. */
  readonly path: string;
  readonly #lock: DatabaseSync | undefined;

  constructor(parent: string = tmpdir()) {
    removeAbandoned(parent);
    this.path = mkdtempSync(join(parent, PREFIX));
    this.#lock = lock(join(this.path, LOCK));
  }

  [Symbol.dispose](): void {
    if (this.#lock?.isOpen) this.#lock.close();
    remove(this.path);
  }
}

/** Removes the temporary folders whose owner has died. A folder without a lock, such as a recording, is never touched. */
export function removeAbandoned(parent: string = tmpdir()): void {
  for (const name of namesIn(parent).filter((each) => each.startsWith(PREFIX))) {
    const folder = join(parent, name);
    try {
      // The file is empty until its owner has the lock.
      if (!ownFolder(folder) || lstatSync(join(folder, LOCK)).size === 0) continue;
      {
        using probe = openDatabase(join(folder, LOCK), true);
        probe.exec('PRAGMA user_version');
      }
      remove(folder);
    } catch {
      // It is locked, has no lock, or is another user's.
    }
  }
}

/** Undefined on a file system without locks, where only the owner removes the folder. */
function lock(path: string): DatabaseSync | undefined {
  try {
    const database = openDatabase(path, false);
    database.exec(
      'PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; PRAGMA user_version = 1',
    );
    return database;
  } catch {
    return undefined;
  }
}

function openDatabase(path: string, readOnly: boolean): DatabaseSync {
  return new (process.getBuiltinModule('node:sqlite').DatabaseSync)(path, { readOnly });
}

/** The lock goes last, so that a later run finishes a removal that was cut short. */
function remove(folder: string): void {
  for (const name of namesIn(folder)) if (name !== LOCK) rmSync(join(folder, name), REMOVAL);
  rmSync(folder, REMOVAL);
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
