/**
 * Opens a database file without changing it, for exports, integrity checks and files that cannot be written. Where
 * SQLite cannot read the file in place, the result is a *snapshot*: a copy in memory, which does not see later changes.
 * `open.ts` is the main caller.
 */

import {
  accessSync,
  constants,
  existsSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { errorCode, errorMessage } from '#common/errors';
import { plural } from '#common/plural';
import { TemporaryFolder } from '#common/temporary-folder';
import { UserError } from '#common/user-error';
import { Database } from './database.ts';
import { type Connection, type Driver, storeFailure } from './driver.ts';
import { isSetAside } from './set-aside.ts';

/** Suffixes of the files in which SQLite keeps changes that are not yet part of the database file. */
const JOURNALS = ['-wal', '-journal'];
/** How often a snapshot is tried while another process keeps changing the file. */
const SNAPSHOT_ATTEMPTS = 5;
/** The two header bytes that hold 2 in WAL mode and 1 otherwise (SQLite file format, section 1.3.3). */
const FORMAT_VERSION_OFFSETS = [18, 19];

/** Why an existing database cannot be written; undefined where it can, or does not exist. */
export function whyReadOnly(path: string): string | undefined {
  if (isSetAside(path)) return 'it is a damaged file that was set aside';
  if (!existsSync(path)) return undefined;
  const real = realpathSync(path);
  const refusal = writeRefusal(real);
  if (refusal === 'EROFS') return 'it is on a read-only file system';
  if (refusal !== undefined) return 'this user has no write permission for the file';
  const canWrite = (name: string): boolean => writeRefusal(name) === undefined;
  if (canWrite(dirname(real)) || (canWrite(`${real}-wal`) && canWrite(`${real}-shm`))) return undefined;
  return 'this user has no write permission for its folder, where SQLite keeps its journal';
}

function writeRefusal(path: string): string | undefined {
  try {
    accessSync(path, constants.W_OK);
    return undefined;
  } catch (error) {
    return errorCode(error) ?? 'EACCES';
  }
}

/**
 * Opens an existing database without changing it or leaving files beside it. To read a database in WAL mode SQLite needs
 * its `-wal` and `-shm` files; where they cannot be created (a read-only folder, a full disk) the result is a snapshot,
 * which is current for as long as {@link fileVersion} stays the same. With `salvage` a truncated file, which SQLite
 * otherwise refuses to open, is opened too.
 */
export function connectReadOnly(driver: Driver, path: string, salvage = false): Database {
  const real = realpathSync(path);
  const hasWal = existsSync(`${real}-wal`);
  if (hasWal ? existsSync(`${real}-shm`) : whyReadOnly(path) === undefined) {
    // A writable connection would checkpoint an existing log on closing; a read-only one cannot remove a log it created.
    const options = { readOnly: hasWal, mustExist: true, unsafe: salvage };
    try {
      return restrict(new Database(driver.open(real, options)), salvage);
    } catch (error) {
      const failure = storeFailure(error);
      if (failure !== 'read-only' && failure !== 'unreachable' && failure !== 'full') throw error;
    }
  }
  return restrict(new Database(snapshot(driver, real, salvage), true), salvage);
}

/** Forbids writing and reads the header, so that a connection that cannot work fails here. */
function restrict(db: Database, salvage: boolean): Database {
  try {
    if (salvage) db.pragma('writable_schema = ON');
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

/**
 * Opens a copy in memory of a database with its journals applied. No lock is held, so the file is read again if it
 * changed meanwhile.
 */
function snapshot(driver: Driver, path: string, unsafe: boolean): Connection {
  for (let attempt = 0; attempt < SNAPSHOT_ATTEMPTS; attempt += 1) {
    const version = fileVersion(path);
    const journals = JOURNALS.filter((suffix) => statSync(path + suffix, { throwIfNoEntry: false })?.size);
    const image = journals.length === 0 ? readFileSync(path) : recoverImage(driver, path, journals);
    if (fileVersion(path) !== version) continue;
    // A database in memory cannot be in WAL mode.
    for (const offset of FORMAT_VERSION_OFFSETS) if (image[offset] === 2) image[offset] = 1;
    return driver.openImage(image, { unsafe });
  }
  throw new UserError(`The memory at ${path} kept changing while it was read. Try again.`);
}

/** Lets SQLite apply the journals to a private copy of the database, and returns the bytes of that copy. */
function recoverImage(driver: Driver, path: string, journals: readonly string[]): Buffer {
  const files = ['', ...journals].map((suffix) => ({ suffix, bytes: readFileSync(path + suffix) }));
  try {
    using folder = new TemporaryFolder();
    const copy = join(folder.path, 'copy.db');
    for (const { suffix, bytes } of files) writeFileSync(copy + suffix, bytes);
    {
      using writer = new Database(driver.open(copy, {}));
      writer.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    }
    return readFileSync(copy);
  } catch (error) {
    if (storeFailure(error) === 'damaged') throw error;
    throw new UserError(
      `The memory at ${path} has changes in its ${journals.join(' and ')} ${plural(journals.length, 'file')}. Reading them needs a temporary copy, which failed (${errorMessage(error)}). Set TMPDIR to a writable folder with free space.`,
    );
  }
}
