/** What the store needs from a SQLite binding. `better-sqlite.ts` and `node-sqlite.ts` implement it. */
export interface Driver {
  name: 'better-sqlite3' | 'node:sqlite';
  /** Opens a file, or `:memory:`. */
  open(path: string, options: OpenOptions): Connection;
  /**
   * Opens a file for reading without locks and without creating files beside it. Its journals are ignored. A query sees
   * the file as it was when opened, or fails as busy.
   */
  openSnapshot(path: string, options: Pick<OpenOptions, 'unsafe'>): Connection;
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

/** One connection. Its errors are the binding's own; `storeFault` classifies those of both. */
export interface Connection {
  exec(sql: string): void;
  prepare(sql: string): Statement;
  isInTransaction(): boolean;
  /** Does nothing if the connection is already closed. */
  close(): void;
}

export interface Statement {
  run(parameters: SqlParameters): RunResult;
  /** All rows, as objects keyed by column name or as arrays. */
  all(parameters: SqlParameters, asArrays: boolean): unknown[];
}
