/**
 * Wraps a connection of either driver (`driver.ts`) in the query and transaction methods that all code of the memory
 * uses. `open.ts` creates the instance.
 */

import type { ZodType } from 'zod';
import type { Connection, PreparedStatement, RunResult, SqlParameters } from './driver.ts';

/** An open SQLite database. Each statement is prepared once and cached. */
export class Database {
  /** Whether later changes to the file are invisible to this connection. */
  readonly isSnapshot: boolean;
  /** The folders whose shared memories are visible. In SQL, `project_roots()` is this list as JSON. */
  roots: readonly string[] = [];
  readonly #connection: Connection;
  readonly #prepared = new Map<string, PreparedStatement>();

  constructor(connection: Connection, isSnapshot = false) {
    this.#connection = connection;
    this.isSnapshot = isSnapshot;
    connection.defineFunction('project_roots', () => JSON.stringify(this.roots));
  }

  /** Runs one or more statements that take no parameters. */
  exec(sql: string): void {
    this.#connection.exec(sql);
  }

  /** Runs a statement that returns no rows. */
  run(sql: string, ...parameters: SqlParameters): RunResult {
    return this.#statement(sql).run(parameters);
  }

  /** The rows of a query as objects. */
  all(sql: string, ...parameters: SqlParameters): unknown[] {
    return this.#statement(sql).all(parameters, false);
  }

  /** The rows of a query, each checked against a schema. */
  rows<Row>(schema: ZodType<Row>, sql: string, ...parameters: SqlParameters): Row[] {
    return this.all(sql, ...parameters).map((row) => schema.parse(row));
  }

  /** The rows of a query as arrays. */
  arrays(sql: string, ...parameters: SqlParameters): unknown[][] {
    return this.#statement(sql).all(parameters, true).filter(Array.isArray);
  }

  /** The first column of every row. */
  column(sql: string, ...parameters: SqlParameters): unknown[] {
    return this.arrays(sql, ...parameters).map(([first]) => first);
  }

  /** The first column of the first row; undefined if there is no row. */
  value(sql: string, ...parameters: SqlParameters): unknown {
    return this.arrays(sql, ...parameters)[0]?.[0];
  }

  /** Runs a pragma and returns its first value. Not cached, because some pragmas take effect when they are prepared. */
  pragma(text: string): unknown {
    const [row] = this.#connection.prepare(`PRAGMA ${text}`).all([], true);
    return Array.isArray(row) ? row[0] : undefined;
  }

  /**
   * Runs synchronous `work` in an immediate transaction, or in a savepoint if a transaction is open. Rolls back if
   * `work` throws. Taking the write lock first lets SQLite wait for other writers; a deferred transaction would fail
   * instead.
   */
  transaction<T>(work: () => T): T {
    const isNested = this.#connection.isInTransaction();
    this.exec(isNested ? 'SAVEPOINT nested' : 'BEGIN IMMEDIATE');
    try {
      const result = work();
      this.exec(isNested ? 'RELEASE nested' : 'COMMIT');
      return result;
    } catch (error) {
      // After some errors, such as a full disk, SQLite has already rolled back.
      if (this.#connection.isInTransaction())
        this.exec(isNested ? 'ROLLBACK TO nested; RELEASE nested' : 'ROLLBACK');
      throw error;
    }
  }

  close(): void {
    this.#connection.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  #statement(sql: string): PreparedStatement {
    const statement = this.#prepared.getOrInsertComputed(sql, () => this.#connection.prepare(sql));
    return statement;
  }
}
