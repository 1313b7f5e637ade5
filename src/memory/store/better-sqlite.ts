/** Implements `Driver` with the better-sqlite3 package. `load-driver.ts` tries this driver first. */

import type Sqlite from 'better-sqlite3';
import { BUSY_TIMEOUT_MS, type Connection, type Driver } from './driver.ts';

/** @throws if the package or its native addon cannot be loaded */
export async function betterSqlite(): Promise<Driver> {
  const { default: Native } = await import('better-sqlite3');
  // The first connection loads the addon.
  new Native(':memory:').close();
  return {
    name: 'better-sqlite3',
    open(path, { readOnly = false, mustExist = false, unsafe = false }) {
      const options = { readonly: readOnly, fileMustExist: mustExist, timeout: BUSY_TIMEOUT_MS };
      return wrapConnection(new Native(path, options).unsafeMode(unsafe));
    },
    openImage: (image, { unsafe = false }) =>
      wrapConnection(new Native(image, { readonly: true }).unsafeMode(unsafe)),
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
