/**
 * The interface between the memory store and a SQLite binding, and the classification of the bindings' errors.
 * `database.ts` builds on the interface, and callers use `storeFailure` to decide whether to retry, repair or give up.
 */

/** What the store needs from a SQLite binding. `better-sqlite.ts` and `node-sqlite.ts` implement it. */
export interface Driver {
  name: 'better-sqlite3' | 'node:sqlite';
  /** Opens a file, or `:memory:`. */
  open(path: string, options: OpenOptions): Connection;
  /** Opens the bytes of a database file in memory. The file must not be in WAL mode. */
  openImage(image: Buffer, options: Pick<OpenOptions, 'unsafe'>): Connection;
}

export interface OpenOptions {
  readOnly?: boolean;
  /** Fail instead of creating the file. */
  mustExist?: boolean;
  /** Turns off SQLite's defensive mode, in which `PRAGMA writable_schema` has no effect. */
  unsafe?: boolean;
}

/** How long a statement waits for a lock that another process holds. */
export const BUSY_TIMEOUT_MS = 5000;

export type SqlValue = string | number | null;

/** Values for `?`, or one object for `@name`. Keys that the statement does not use are ignored. */
export type SqlParameters = SqlValue[] | [Readonly<Record<string, SqlValue>>];

export interface RunResult {
  changes: number;
  lastInsertRowid: number;
}

/** One connection. It throws the binding's own errors, which `storeFailure` classifies for both bindings. */
export interface Connection {
  exec(sql: string): void;
  prepare(sql: string): PreparedStatement;
  /** Defines a deterministic SQL function with as many arguments as `compute` declares. */
  defineFunction(name: string, compute: (...values: unknown[]) => SqlValue): void;
  isInTransaction(): boolean;
  /** Does nothing if the connection is already closed. */
  close(): void;
}

export interface PreparedStatement {
  run(parameters: SqlParameters): RunResult;
  /** All rows, as objects keyed by column name or as arrays. */
  all(parameters: SqlParameters, asArrays: boolean): unknown[];
}

/** Database errors, grouped by how they are handled. */
export type StoreFailure = 'busy' | 'read-only' | 'full' | 'damaged' | 'unreachable';

const FAILURES: readonly [RegExp, StoreFailure][] = [
  [/^SQLITE_(?:BUSY|LOCKED|PROTOCOL)/, 'busy'],
  [/^SQLITE_(?:READONLY|PERM|AUTH)/, 'read-only'],
  [/^SQLITE_FULL/, 'full'],
  [/^SQLITE_(?:CORRUPT|NOTADB)/, 'damaged'],
  [/^SQLITE_(?:CANTOPEN|IOERR)|^E(?:ACCES|PERM|NOTDIR|EXIST|ISDIR|ROFS|IO|NAMETOOLONG|LOOP)$/, 'unreachable'],
];

/** better-sqlite3 names a result code; `node:sqlite` gives its number, whose low byte is the primary code. */
const PRIMARY_CODES: Readonly<Record<number, string>> = {
  3: 'PERM',
  5: 'BUSY',
  6: 'LOCKED',
  8: 'READONLY',
  10: 'IOERR',
  11: 'CORRUPT',
  13: 'FULL',
  14: 'CANTOPEN',
  15: 'PROTOCOL',
  23: 'AUTH',
  26: 'NOTADB',
};

/** Classifies an error of SQLite or the file system; undefined for any other error. */
export function storeFailure(error: unknown): StoreFailure | undefined {
  if (!(error instanceof Error) || !('code' in error) || typeof error.code !== 'string') return undefined;
  const code =
    'errcode' in error ? `SQLITE_${PRIMARY_CODES[Number(error.errcode) & 0xff] ?? 'ERROR'}` : error.code;
  if (code === 'ENOSPC' || code === 'EDQUOT') return 'full';
  return FAILURES.find(([pattern]) => pattern.test(code))?.[1];
}

/** The result of `read`; undefined where SQLite finds damage, or a table or stored value is garbled. Other failures throw. */
export function unlessDamaged<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if ((storeFailure(error) ?? 'damaged') !== 'damaged') throw error;
    return undefined;
  }
}
