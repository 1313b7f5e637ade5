import {
  accessSync,
  constants,
  existsSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type Sqlite from 'better-sqlite3';
import { UserError } from '../logs/user-error.ts';
import { isSetAside } from './set-aside.ts';
import { storeFault } from './store-fault.ts';

/** How long a statement waits for another process. */
export const BUSY_TIMEOUT_MS = 5000;

/** Suffixes of the files in which SQLite keeps changes that are not yet part of the database file. */
const JOURNALS = ['-wal', '-journal'];
/** The two header bytes that hold 2 in WAL mode and 1 otherwise (SQLite file format, section 1.3.3). */
const FORMAT_VERSION_OFFSETS = [18, 19];
const SNAPSHOT_ATTEMPTS = 5;

/** Why an existing database cannot be written; undefined where it can, or does not exist. */
export function whyReadOnly(path: string): string | undefined {
  if (isSetAside(path)) return 'it is a damaged file that was set aside';
  if (!existsSync(path)) return undefined;
  const real = realpathSync(path);
  const refusal = writeRefusal(real);
  if (refusal === 'EROFS') return 'it is on a read-only file system';
  if (refusal !== undefined) return 'this user may not write the file';
  const canWrite = (name: string): boolean => writeRefusal(name) === undefined;
  if (canWrite(dirname(real)) || (canWrite(`${real}-wal`) && canWrite(`${real}-shm`))) return undefined;
  return 'this user may not write its folder, where SQLite keeps its journal';
}

function writeRefusal(path: string): string | undefined {
  try {
    accessSync(path, constants.W_OK);
    return undefined;
  } catch (error) {
    return error instanceof Error && 'code' in error ? String(error.code) : 'EACCES';
  }
}

/**
 * Opens an existing database without changing it or leaving files beside it. To read a database in WAL mode SQLite needs
 * its `-wal` and `-shm` files; where they cannot be created (a read-only folder, a full disk) the result is a snapshot
 * in memory, which is current for as long as {@link fileVersion} stays the same. With `salvage` a truncated file, which SQLite
 * otherwise refuses whole, is opened too.
 */
export function connectReadOnly(Database: typeof Sqlite, path: string, salvage = false): Sqlite.Database {
  const real = realpathSync(path);
  const hasWal = existsSync(`${real}-wal`);
  if (hasWal ? existsSync(`${real}-shm`) : whyReadOnly(path) === undefined) {
    // A writable connection would checkpoint an existing log on closing; a read-only one cannot remove a log it created.
    const options = { readonly: hasWal, fileMustExist: true, timeout: BUSY_TIMEOUT_MS };
    try {
      return restrict(new Database(real, options), salvage);
    } catch (error) {
      const fault = storeFault(error);
      if (fault !== 'read-only' && fault !== 'unreachable' && fault !== 'full') throw error;
    }
  }
  return restrict(new Database(snapshot(Database, real), { readonly: true }), salvage);
}

/** Forbids writing and reads the header, so that a connection that cannot work fails here. */
function restrict(db: Sqlite.Database, salvage: boolean): Sqlite.Database {
  try {
    if (salvage) db.unsafeMode().pragma('writable_schema = ON');
    db.pragma('query_only = ON');
    db.pragma('trusted_schema = OFF');
    db.pragma('user_version');
    return db;
  } catch (error) {
    db.close();
    throw error;
  }
}

/** A value that changes whenever an existing database or one of its journals is written or replaced. */
export function fileVersion(path: string): string {
  const real = realpathSync(path);
  return ['', ...JOURNALS]
    .map((suffix) => statSync(real + suffix, { throwIfNoEntry: false }))
    .map((stat) => `${stat?.ino}:${stat?.size}:${stat?.ctimeMs}`)
    .join();
}

/** The bytes of a database with its journal applied. No lock is held, so it is read again if it changed meanwhile. */
function snapshot(Database: typeof Sqlite, path: string): Buffer {
  for (let attempt = 0; attempt < SNAPSHOT_ATTEMPTS; attempt += 1) {
    const version = fileVersion(path);
    const journals = JOURNALS.filter((suffix) => statSync(path + suffix, { throwIfNoEntry: false })?.size);
    const bytes = journals.length === 0 ? readFileSync(path) : recoverCopy(Database, path, journals);
    if (fileVersion(path) !== version) continue;
    for (const offset of FORMAT_VERSION_OFFSETS) if (bytes[offset] === 2) bytes[offset] = 1;
    return bytes;
  }
  throw new UserError(`The memory at ${path} kept changing while it was read. Try again.`);
}

/** Lets SQLite apply the journals to a private copy of the database, and returns the bytes of that copy. */
function recoverCopy(Database: typeof Sqlite, path: string, journals: readonly string[]): Buffer {
  const files = ['', ...journals].map((suffix) => ({ suffix, bytes: readFileSync(path + suffix) }));
  let folder: string | undefined;
  try {
    folder = mkdtempSync(join(tmpdir(), 'dsdebug-'));
    const copy = join(folder, 'copy.db');
    for (const { suffix, bytes } of files) writeFileSync(copy + suffix, bytes);
    const db = new Database(copy);
    try {
      db.pragma('wal_checkpoint(TRUNCATE)');
    } finally {
      db.close();
    }
    return readFileSync(copy);
  } catch (error) {
    if (storeFault(error) === 'damaged') throw error;
    throw new UserError(
      `The memory at ${path} has changes in its ${journals.join(' and ')} file that can only be read from a temporary copy, which failed (${error instanceof Error ? error.message : String(error)}). Set TMPDIR to a writable folder with free space.`,
    );
  } finally {
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
  }
}
