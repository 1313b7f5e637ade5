/**
 * Gives access to the SQLite database of *memories*, the stored notes from investigations. Each use first refreshes the
 * *shared* memories from the repository's files. A locked database is retried, a damaged one is repaired once, and
 * other failures become errors that say what to do.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '#common/errors';
import { currentRoots, projectFolders } from '#common/project-folders';
import { UserError } from '#common/user-error';
import { refreshShared } from './sharing/refresh.ts';
import { type StoreFailure, storeFailure } from './store/driver.ts';
import { loadDriver } from './store/load-driver.ts';
import { type StoreLocation, storeLocation } from './store/location.ts';
import { openStore, repair, type Store } from './store/open.ts';
import { whyReadOnly } from './store/read-only.ts';

/** Retries when another process locks the file for longer than SQLite's busy timeout. */
const BUSY_TRIES = 3;

/** One connection for each file: closing a second one would drop this process's POSIX locks. */
const opened = new Map<string, Promise<Store>>();

const chosenLocation = new AsyncLocalStorage<StoreLocation>();

/** Runs `work` so that every read and change that it starts uses the memory at `location` instead of the default one. */
export function withMemoryAt<T>(location: StoreLocation, work: () => Promise<T>): Promise<T> {
  return chosenLocation.run(location, work);
}

/** The result of a database operation, with warnings about the file. */
export interface MemoryUse<T> {
  value: T;
  warnings: string[];
}

/**
 * Reads from the memory, which includes the shared memories of the current project. Returns undefined if there are none
 * and the file does not exist. With `quietly`, warnings are kept for the next use.
 * Throws a `UserError` for a missing driver or a file that cannot be opened.
 */
export async function readMemory<T>(
  work: (store: Store) => T,
  quietly = false,
): Promise<MemoryUse<T> | undefined> {
  return hasStore() ? run(chosenLocation.getStore() ?? storeLocation(), work, quietly) : undefined;
}

/** Whether there is a database, or a folder of shared memories. */
export function hasStore(): boolean {
  return (
    existsSync((chosenLocation.getStore() ?? storeLocation()).path) ||
    projectFolders({ baseFolder: '', roots: currentRoots() }, 'memory').length > 0
  );
}

/**
 * Changes the memory in one immediate transaction, which is on disk when this returns.
 * Throws a `UserError` for a full disk, a read-only file, and the errors of reading.
 */
export async function changeMemory<T>(work: (store: Store) => T): Promise<MemoryUse<T>> {
  const location = chosenLocation.getStore() ?? storeLocation();
  return run(location, (store) => requireWritable(store).db.transaction(() => work(store)));
}

/** Throws a `UserError` for a read-only file. */
export function requireWritable(store: Store): Store {
  if (store.readOnly === undefined) return store;
  throw new UserError(
    `The memory at ${store.path} can only be read: ${store.readOnly}. Nothing was changed. To store memories, set DSDEBUG_DB to a writable file; dsdebug memory export and import copy these into it.`,
  );
}

async function run<T>(
  location: StoreLocation,
  work: (store: Store) => T,
  quietly = false,
): Promise<MemoryUse<T>> {
  let repairs: string[] = [];
  let busy = 0;
  let repaired = false;
  for (;;) {
    try {
      const known = opened.get(location.path);
      const opening = known ?? open(location);
      const store = await opening;
      // A concurrent call may have closed the connection during the await.
      if (opened.get(location.path) !== opening) continue;
      if (known !== undefined && !store.isCurrent()) {
        await closeMemory(location.path);
        continue;
      }
      const problems = refreshShared(store);
      const value = work(store);
      store.notices.push(...repairs);
      return { value, warnings: quietly ? [] : [...store.notices.splice(0), ...problems] };
    } catch (error) {
      const failure = storeFailure(error);
      if (failure === undefined) throw error;
      if (failure === 'busy' && busy < BUSY_TRIES) {
        busy += 1;
        // A random pause keeps competing processes from retrying in step.
        await sleep(50 * Math.random());
      } else if (failure === 'damaged' && !repaired && whyReadOnly(location.path) === undefined) {
        repaired = true;
        await closeMemory(location.path);
        repairs = await repair(await loadDriver(), location.path);
      } else throw new UserError(explainFailure(failure, location.path, error));
    }
  }
}

/** Opens the store and caches it at once, so that concurrent calls share it. A failure is not cached. */
function open(location: StoreLocation): Promise<Store> {
  const opening = openStore(location).catch((error: unknown) => {
    if (opened.get(location.path) === opening) opened.delete(location.path);
    throw error;
  });
  opened.set(location.path, opening);
  return opening;
}

/** Closes the memory at `path`, or all of them; the next use reopens it. A process can exit without closing. */
export async function closeMemory(path?: string): Promise<void> {
  const paths = path === undefined ? [...opened.keys()] : [path];
  const stores = paths.flatMap((each) => opened.get(each) ?? []);
  for (const each of paths) opened.delete(each);
  for (const store of await Promise.allSettled(stores)) {
    if (store.status === 'fulfilled') store.value.db.close();
  }
}

/** The message for a failure of the database at `path`, with what to do about it. */
export function explainFailure(failure: StoreFailure, path: string, error: unknown): string {
  const reason = errorMessage(error);
  switch (failure) {
    case 'busy':
      return `The memory at ${path} was locked by another process for more than 15 s; nothing was changed. Try again, or run dsdebug doctor.`;
    case 'read-only':
      return `The memory at ${path} cannot be written (${reason}); nothing was changed. Check the owner and mode of the file and of ${dirname(path)}, or set DSDEBUG_DB to another file.`;
    case 'full':
      return `The disk that holds the memory is full (${reason}); nothing was stored. Free space under ${dirname(path)}, or set DSDEBUG_DB to a file on another disk, and try again.`;
    case 'damaged':
      return `The memory at ${path} is damaged (${reason}). Run dsdebug doctor for recovery steps, or set DSDEBUG_DB to another file.`;
    case 'unreachable':
      return `The memory at ${path} cannot be opened (${reason}). Expected a file that this user may read and write, or a folder where it can be created. Set DSDEBUG_DB to use another file.`;
  }
}
