/**
 * Opens the memory's database file as a `Store`, which the operations in `src/memory` work on. Opening creates,
 * configures and migrates the file, and recovers from damage. To *set aside* a damaged file is to rename it
 * (`set-aside.ts`), so that its memories can still be salvaged. WAL is SQLite's write-ahead log.
 */

import { chmodSync, closeSync, existsSync, mkdirSync, openSync, readSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '#common/errors';
import { UserError } from '#common/user-error';
import { Database } from './database.ts';
import { type Driver, storeFailure } from './driver.ts';
import { loadDriver } from './load-driver.ts';
import type { StoreLocation } from './location.ts';
import { APPLICATION_ID, migrate, SCHEMA_VERSION, schemaVersion } from './migrations/index.ts';
import { connectReadOnly, fileVersion, whyReadOnly } from './read-only.ts';
import { salvageAdvice, setAside } from './set-aside.ts';
import { createViews } from './views.ts';

/** How long opening is retried where SQLite's busy timeout does not apply (the switch to WAL). */
const OPEN_RETRY_MS = 5000;
const JOURNAL_LIMIT_BYTES = 16 * 1024 * 1024;
/**
 * The WAL size, in 4 KB pages, that triggers a checkpoint: about 16 MB, so that few writes have to wait for a
 * checkpoint.
 */
const CHECKPOINT_PAGES = 4000;

/** An open database. */
export interface Store {
  db: Database;
  path: string;
  /** `wal`, or the fallback mode. */
  journalMode: string;
  /** Why the database is read-only; absent if it is writable. */
  readOnly?: string;
  /** Pending warnings about the file. Each is reported once. */
  notices: string[];
  /** False once the file was replaced or removed, or a read-only connection is out of date. */
  isCurrent(): boolean;
}

/**
 * Opens the database, creating it and its folder if needed. A damaged file is set aside and replaced by an empty
 * one. A newer schema or an unwritable file is opened read-only. Throws a `UserError` for problems the user can fix.
 */
export async function openStore(location: StoreLocation): Promise<Store> {
  const driver = await loadDriver();
  const notices: string[] = [];
  const deadlineMs = performance.now() + OPEN_RETRY_MS;
  for (let repairs = 0; ;) {
    try {
      refuseForeign(location);
      return openOnce(driver, location.path, notices);
    } catch (error) {
      const failure = storeFailure(error);
      if (failure === 'busy' && performance.now() < deadlineMs) {
        await sleep(20 + Math.random() * 50);
        continue;
      }
      if (failure !== 'damaged' || repairs > 1 || whyReadOnly(location.path) !== undefined) throw error;
      repairs += 1;
      notices.push(...(await repair(driver, location.path)));
    }
  }
}

/**
 * Opens an existing memory in one read transaction, which lasts until the caller closes the database, and checks its
 * integrity. Creates, migrates and repairs nothing. Throws a `UserError` if the file is not a memory database.
 */
export async function openForExport(
  location: StoreLocation,
): Promise<{ db: Database; integrity: Integrity }> {
  refuseForeign(location);
  const driver = await loadDriver();
  const integrity = checkStore(driver, location.path);
  const db = connectReadOnly(driver, location.path, integrity.state === 'damaged');
  try {
    db.exec('BEGIN');
    requireMemory(db, location.path);
    return { db, integrity };
  } catch (error) {
    db.close();
    throw error;
  }
}

/**
 * Sets a damaged database aside, or rebuilds the search index if nothing else is damaged. Returns notices for the user.
 */
export async function repair(driver: Driver, path: string): Promise<string[]> {
  const { state, details } = checkStore(driver, path);
  if (state === 'index-damaged') {
    using db = new Database(driver.open(path, {}));
    db.transaction(() => db.exec(`INSERT INTO words (words) VALUES ('rebuild')`));
    return ['The search index of the memory was damaged and has been rebuilt from the stored memories.'];
  }
  const name = await setAside(path, () => checkStore(driver, path).state === 'damaged');
  if (name === undefined) return [];
  return [
    `The memory file was damaged (${details.join('; ').slice(0, 200)}). It was renamed to ${name}, and an empty memory was created. ${salvageAdvice(name)}`,
  ];
}

function openOnce(driver: Driver, path: string, notices: string[]): Store {
  const readOnly = whyReadOnly(path);
  if (readOnly !== undefined) return openReadOnly(driver, path, readOnly, notices);
  makePrivate(path);
  const db = new Database(driver.open(path, {}));
  try {
    const version = schemaVersion(db);
    refuseOtherPrograms(db, path);
    if (version > SCHEMA_VERSION) {
      db.close();
      const why = `it was written by a newer dsdebug (schema ${version}; this version supports ${SCHEMA_VERSION}); update dsdebug`;
      return openReadOnly(driver, path, why, [...notices, `The memory is read-only: ${why}.`]);
    }
    const journalMode = setUp(db, notices);
    migrate(db);
    createViews(db);
    return { db, path, journalMode, notices, isCurrent: watchInode(path) };
  } catch (error) {
    db.close();
    throw error;
  }
}

function openReadOnly(driver: Driver, path: string, why: string, notices: string[]): Store {
  const isSameFile = watchInode(path);
  const access = whyReadOnly(path);
  const version = fileVersion(path);
  const db = connectReadOnly(driver, path);
  try {
    requireMemory(db, path);
    db.pragma('query_only = OFF');
    createViews(db);
    db.pragma('query_only = ON');
    const journalMode = String(db.pragma('journal_mode'));
    const isCurrent = (): boolean =>
      isSameFile() && whyReadOnly(path) === access && (!db.isSnapshot || fileVersion(path) === version);
    return { db, path, journalMode, readOnly: why, notices, isCurrent };
  } catch (error) {
    db.close();
    throw error;
  }
}

/** A test of whether `path` still names the file that it names now. */
function watchInode(path: string): () => boolean {
  const { ino } = statSync(path);
  return () => statSync(path, { throwIfNoEntry: false })?.ino === ino;
}

/** Configures a writable connection. Returns the journal mode. */
function setUp(db: Database, notices: string[]): string {
  db.pragma('foreign_keys = ON');
  const journalMode = chooseJournal(db);
  if (journalMode !== 'wal') {
    notices.push(
      `The file system of the memory does not support a write-ahead log, which is common on network file systems. The journal mode is ${journalMode}, so concurrent writers wait longer.`,
    );
  }
  // In WAL mode, NORMAL survives a process crash. A power failure can lose the last writes but not corrupt the file.
  // Syncing every write would make creating a memory twice as slow.
  db.pragma(`synchronous = ${journalMode === 'wal' ? 'NORMAL' : 'FULL'}`);
  db.pragma(`journal_size_limit = ${JOURNAL_LIMIT_BYTES}`);
  db.pragma(`wal_autocheckpoint = ${CHECKPOINT_PAGES}`);
  db.pragma('trusted_schema = OFF');
  db.pragma('secure_delete = ON');
  return journalMode;
}

/** Selects WAL if the file system supports it, else a rollback journal. Returns the mode in effect. */
export function chooseJournal(db: Database): string {
  try {
    const mode = String(db.pragma('journal_mode = WAL'));
    db.value('SELECT count(*) FROM sqlite_schema');
    if (mode === 'wal') return mode;
  } catch (error) {
    if (storeFailure(error) !== 'unreachable') throw error;
  }
  return String(db.pragma('journal_mode = DELETE'));
}

/** Restricts the file to its owner, and also the folder if this call creates it. */
function makePrivate(path: string): void {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  if (!existsSync(path)) closeSync(openSync(path, 'a', 0o600));
  else if ((statSync(path).mode & 0o077) !== 0 && isOwn(path)) chmodSync(path, 0o600);
}

function isOwn(path: string): boolean {
  return process.getuid !== undefined && statSync(path).uid === process.getuid();
}

/**
 * Whether a file starts with SQLite's header. Call this before connecting: closing the file drops this process's locks
 * on it.
 */
export function isSqliteFile(path: string): boolean {
  const file = openSync(path, 'r');
  const head = Buffer.alloc(15);
  try {
    readSync(file, head, 0, head.length, 0);
  } finally {
    closeSync(file);
  }
  return head.toString('latin1') === 'SQLite format 3';
}

/** Rejects a path that was probably named by mistake, so that an unrelated file is never set aside as damaged. */
function refuseForeign({ path, isDefault }: StoreLocation): void {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat?.isDirectory())
    throw new UserError(`${path} is a folder; DSDEBUG_DB must name a file, such as ${path}/memory.db`);
  if (!stat || stat.size === 0 || isDefault || /\.(?:db|sqlite3?)(?:\.corrupt-\w+)?$/i.test(path)) return;
  if (isSqliteFile(path)) return;
  throw new UserError(
    `${path} is not a SQLite database and was not changed; DSDEBUG_DB must name a dsdebug memory file or a file that does not exist yet`,
  );
}

function requireMemory(db: Database, path: string): void {
  refuseOtherPrograms(db, path);
  if (schemaVersion(db) > 0) return;
  throw new UserError(`The file ${path} is empty; check that DSDEBUG_DB names the right file.`);
}

function refuseOtherPrograms(db: Database, path: string): void {
  const tables = Number(db.value('SELECT count(*) FROM sqlite_schema'));
  if (tables === 0 || Number(db.pragma('application_id')) === APPLICATION_ID) return;
  throw new UserError(
    `${path} is another program's database and was not changed; DSDEBUG_DB must name a dsdebug memory file or a file that does not exist yet`,
  );
}

/** The result of an integrity check. `index-damaged` means that only the search index is affected. */
export interface Integrity {
  state: 'ok' | 'index-damaged' | 'damaged';
  /** The first few lines of SQLite's report. */
  details: string[];
}

/** Checks the whole file on a fresh connection, which sees what is on disk. Reads only. */
export function checkStore(driver: Driver, path: string): Integrity {
  try {
    using db = connectReadOnly(driver, path);
    const details = db.column('PRAGMA integrity_check(10)').map(String);
    if (details.join() === 'ok') return { state: 'ok', details: [] };
    const isIndex = details.every((line) => /fts5/i.test(line));
    return {
      state: isIndex ? 'index-damaged' : 'damaged',
      details: details.slice(0, 3).map((line) => line.replaceAll('\n', ' ')),
    };
  } catch (error) {
    if (storeFailure(error) !== 'damaged') throw error;
    return { state: 'damaged', details: [errorMessage(error)] };
  }
}
