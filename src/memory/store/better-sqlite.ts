import { readFileSync } from 'node:fs';
import type Sqlite from 'better-sqlite3';
import { BUSY_TIMEOUT_MS, type Connection, type Driver } from './driver.ts';

/** The two header bytes that hold 2 in WAL mode and 1 otherwise (SQLite file format, section 1.3.3). */
const FORMAT_VERSION_OFFSETS = [18, 19];

/** The driver on better-sqlite3. Throws if the package is missing. The native addon is loaded by the first `open`. */
export async function betterSqlite(): Promise<Driver> {
  const { default: Native } = await import('better-sqlite3');
  return {
    name: 'better-sqlite3',
    open(path, { readOnly = false, mustExist = false, unsafe = false }) {
      const options = { readonly: readOnly, fileMustExist: mustExist, timeout: BUSY_TIMEOUT_MS };
      return wrapConnection(new Native(path, options).unsafeMode(unsafe));
    },
    openSnapshot(path, { unsafe = false }) {
      const bytes = readFileSync(path);
      // A database in memory cannot be in WAL mode.
      for (const offset of FORMAT_VERSION_OFFSETS) if (bytes[offset] === 2) bytes[offset] = 1;
      return wrapConnection(new Native(bytes, { readonly: true }).unsafeMode(unsafe));
    },
  };
}

function wrapConnection(db: Sqlite.Database): Connection {
  return {
    exec: (sql) => void db.exec(sql),
    prepare(sql) {
      const statement = db.prepare<unknown[], unknown[]>(sql);
      return {
        run(parameters) {
          const { changes, lastInsertRowid } = statement.run(...parameters);
          return { changes, lastInsertRowid: Number(lastInsertRowid) };
        },
        all(parameters, asArrays) {
          if (statement.reader) return statement.raw(asArrays).all(...parameters);
          statement.run(...parameters);
          return [];
        },
      };
    },
    defineFunction: (name, compute) => void db.function(name, { deterministic: true }, compute),
    isInTransaction: () => db.inTransaction,
    close: () => void db.close(),
  };
}
