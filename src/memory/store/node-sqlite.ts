import { statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { BUSY_TIMEOUT_MS, type Connection, type Driver, type SqlParameters } from './driver.ts';

/** The part of `node:sqlite` that is used, as of Node 22.16. */
interface NodeSqlite {
  DatabaseSync: new (
    path: string,
    options: { readOnly: boolean; timeout: number; defensive: boolean },
  ) => NativeDatabase;
}

interface NativeDatabase {
  isOpen: boolean;
  isTransaction: boolean;
  exec(sql: string): void;
  prepare(sql: string): {
    run(...parameters: SqlParameters): { changes: number; lastInsertRowid: number };
    all(...parameters: SqlParameters): unknown[];
    setAllowUnknownNamedParameters(allow: boolean): void;
    setReturnArrays(asArrays: boolean): void;
  };
  function(
    name: string,
    options: { deterministic: boolean },
    compute: (...values: unknown[]) => unknown,
  ): void;
  close(): void;
}

/** The driver on Node's built-in SQLite. Throws if this Node does not have the module. */
export function nodeSqlite(): Driver {
  const builtIn = withoutWarnings((): object | undefined => process.getBuiltinModule('node:sqlite'));
  if (!isNodeSqlite(builtIn)) throw new Error('not available in this Node');
  const open = (name: string, readOnly: boolean, unsafe: boolean): NativeDatabase =>
    new builtIn.DatabaseSync(name, { readOnly, timeout: BUSY_TIMEOUT_MS, defensive: !unsafe });
  return {
    name: 'node:sqlite',
    open: (path, { readOnly = false, mustExist = false, unsafe = false }) =>
      wrapConnection(open(mustExist && !readOnly ? fileUri(path, 'mode=rw') : path, readOnly, unsafe)),
    // Node 22 cannot open a database from a buffer, so the file is read in place and checked after every query.
    openSnapshot(path, { unsafe = false }) {
      const requireUnchanged = watchChanges(path);
      return wrapConnection(open(fileUri(path, 'immutable=1'), true, unsafe), requireUnchanged);
    },
  };
}

function isNodeSqlite(builtIn: object | undefined): builtIn is NodeSqlite {
  return builtIn !== undefined && 'DatabaseSync' in builtIn;
}

/** Loading the module emits an ExperimentalWarning on Node 22. `load` is synchronous, so no other warning is lost. */
function withoutWarnings<T>(load: () => T): T {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return load();
  } finally {
    process.emitWarning = emitWarning;
  }
}

/** A SQLite file URI. SQLite accepts no host, so the server of a UNC path is part of the path. */
function fileUri(path: string, query: string): string {
  const { host, pathname } = pathToFileURL(path);
  return `file://${host === '' ? '' : `//${host}`}${pathname}?${query}`;
}

/** Returns a check that fails as busy once the file was written. A file that was deleted or replaced is still readable. */
function watchChanges(path: string): () => void {
  const before = statSync(path);
  return () => {
    const now = statSync(path, { throwIfNoEntry: false });
    if (now?.ino !== before.ino || (now.size === before.size && now.ctimeMs === before.ctimeMs)) return;
    throw Object.assign(new Error('the file changed while it was read'), { code: 'SQLITE_BUSY_SNAPSHOT' });
  };
}

function wrapConnection(db: NativeDatabase, afterRead?: () => void): Connection {
  // The check also runs after an error: a file that changes during a read can look damaged.
  const read = <T>(work: () => T): T => {
    try {
      return work();
    } finally {
      afterRead?.();
    }
  };
  return {
    exec: (sql) => db.exec(sql),
    prepare(sql) {
      const statement = read(() => db.prepare(sql));
      statement.setAllowUnknownNamedParameters(true);
      return {
        run: (parameters) => statement.run(...parameters),
        all(parameters, asArrays) {
          statement.setReturnArrays(asArrays);
          return read(() => statement.all(...parameters));
        },
      };
    },
    defineFunction: (name, compute) => db.function(name, { deterministic: true }, compute),
    isInTransaction: () => db.isTransaction,
    close() {
      if (db.isOpen) db.close();
    },
  };
}
