/**
 * Implements `Driver` with Node's built-in SQLite. `load-driver.ts` falls back to it if better-sqlite3 does not load.
 */

import { DatabaseSync, type SQLInputValue } from 'node:sqlite';
import { pathToFileURL } from 'node:url';
import { BUSY_TIMEOUT_MS, type Connection, type Driver } from './driver.ts';

export const nodeSqlite: Driver = {
  name: 'node:sqlite',
  open(path, { readOnly = false, mustExist = false, unsafe = false }) {
    const name = mustExist && !readOnly ? fileUri(path, 'mode=rw') : path;
    return wrapConnection(new DatabaseSync(name, { readOnly, timeout: BUSY_TIMEOUT_MS, defensive: !unsafe }));
  },
  openImage(image, { unsafe = false }) {
    const db = new DatabaseSync(':memory:', { defensive: !unsafe });
    if (image.length > 0) db.deserialize(image);
    return wrapConnection(db);
  },
};

/** A SQLite file URI. SQLite accepts no host, so the server of a UNC path is part of the path. */
function fileUri(path: string, query: string): string {
  const { host, pathname } = pathToFileURL(path);
  return `file://${host === '' ? '' : `//${host}`}${pathname}?${query}`;
}

function wrapConnection(db: DatabaseSync): Connection {
  return {
    exec: (sql) => db.exec(sql),
    prepare(sql) {
      const statement = db.prepare(sql, { allowUnknownNamedParameters: true });
      return {
        run(parameters) {
          const { changes, lastInsertRowid } = statement.run(...(parameters as SQLInputValue[]));
          return { changes: Number(changes), lastInsertRowid: Number(lastInsertRowid) };
        },
        all(parameters, asArrays) {
          statement.setReturnArrays(asArrays);
          return statement.all(...(parameters as SQLInputValue[]));
        },
      };
    },
    defineFunction: (name, compute) => db.function(name, { deterministic: true }, compute),
    isInTransaction: () => db.isTransaction,
    close: () => db[Symbol.dispose](),
  };
}
