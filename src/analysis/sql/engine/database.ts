/**
 * A minimal connection to SQLite as WebAssembly. It calls the C functions directly, because the package's wrappers are
 * too slow for millions of cells. A `Pointer` is an address in SQLite's memory.
 */

import { type Engine, OutOfMemoryError, type Pointer } from './engine.ts';
import { openFilesOf } from './open-files.ts';

export type SqlValue = string | number | null;

/** A value of a result. An integer is a bigint only if a number cannot hold it. */
export type Cell = SqlValue | bigint | Buffer;

/** The most bytes that UTF-8 needs for one element of a string. */
const MAX_BYTES_PER_CHAR = 3;
/** Tells SQLite that a bound text stays in place while the statement runs. */
const STATIC = 0;
/** The number of SQLite instructions between two checks of whether its memory is full. */
const STEPS_PER_LOOK = 10_000;

/** A connection to the database in an open file. Its methods throw SQLite's message, or an `OutOfMemoryError`. */
export class Database {
  readonly engine: Engine;
  readonly pointer: Pointer = 0;
  readonly #statements: Pointer[] = [];
  /** Where the texts of the current row are put for SQLite. */
  #texts = { start: 0, bytes: 0 };

  constructor(engine: Engine, fd: number, access: 'read' | 'write') {
    const { capi } = engine.sqlite;
    const flags = access === 'read' ? capi.SQLITE_OPEN_READONLY : capi.SQLITE_OPEN_READWRITE;
    this.engine = engine;
    this.pointer = this.#create((out) => capi.sqlite3_open_v2(`${fd}`, out, flags, openFilesOf(engine).name));
    // `group_concat` reports a lack of memory only after its last row, which an endless query never reaches.
    if (access === 'read')
      capi.sqlite3_progress_handler(this.pointer, STEPS_PER_LOOK, () => Number(engine.isFull), 0);
  }

  exec(sql: string): void {
    this.check(this.engine.sqlite.capi.sqlite3_exec(this.pointer, sql, 0, 0, 0));
  }

  /** Prepares a statement that returns no rows. The result runs it with values for its `?`. */
  command(sql: string): (values: readonly SqlValue[]) => void {
    const statement = this.#prepare(sql);
    const { c } = this.engine;
    return (values) => {
      this.#bind(statement, values);
      c.sqlite3_step(statement);
      this.check(c.sqlite3_reset(statement));
    };
  }

  /** The column names of a query, and its rows as they are computed. Longer texts and blobs are cut. */
  query(sql: string, maxCellBytes = Infinity): { columns: string[]; rows: Iterable<Cell[]> } {
    const statement = this.#prepare(sql);
    const columns = Array.from({ length: this.engine.c.sqlite3_column_count(statement) }, (_, index) =>
      this.engine.sqlite.capi.sqlite3_column_name(statement, index),
    );
    return { columns, rows: this.#rows(statement, columns.length, maxCellBytes) };
  }

  /** The file stays open. */
  [Symbol.dispose](): void {
    const { c, sqlite } = this.engine;
    for (const statement of this.#statements) sqlite.capi.sqlite3_finalize(statement);
    sqlite.capi.sqlite3_close_v2(this.pointer);
    c.sqlite3_free(this.#texts.start);
    this.engine.failure = undefined;
  }

  /** Throws the error behind a result code, if it is one. */
  check(code: number): void {
    const { failure, sqlite } = this.engine;
    if (code === 0) return;
    this.engine.failure = undefined;
    if (failure !== undefined) throw failure;
    if (code === sqlite.capi.SQLITE_NOMEM || code === sqlite.capi.SQLITE_INTERRUPT)
      throw new OutOfMemoryError();
    const { sqlite3_errmsg, sqlite3_errstr } = sqlite.capi;
    throw new Error(this.pointer === 0 ? sqlite3_errstr(code) : sqlite3_errmsg(this.pointer));
  }

  /** Calls a function that writes the address of a new object. */
  #create(create: (out: Pointer) => number): Pointer {
    const out = this.engine.resize(0, 4);
    try {
      this.check(create(out));
      return this.engine.heap().readInt32LE(out);
    } finally {
      this.engine.c.sqlite3_free(out);
    }
  }

  #prepare(sql: string): Pointer {
    const { capi } = this.engine.sqlite;
    const statement = this.#create((out) => capi.sqlite3_prepare_v2(this.pointer, sql, -1, out, 0));
    this.#statements.push(statement);
    return statement;
  }

  #bind(statement: Pointer, values: readonly SqlValue[]): void {
    const { engine } = this;
    const { c } = engine;
    let room = 1;
    for (const value of values) if (typeof value === 'string') room += MAX_BYTES_PER_CHAR * value.length;
    if (room > this.#texts.bytes)
      this.#texts = { start: engine.resize(this.#texts.start, room), bytes: room };
    let at = this.#texts.start;
    let index = 0;
    for (const value of values) {
      index++;
      if (value === null) c.sqlite3_bind_null(statement, index);
      else if (typeof value === 'number') c.sqlite3_bind_double(statement, index, value);
      else {
        const bytes = engine.heap().write(value, at, MAX_BYTES_PER_CHAR * value.length);
        this.check(c.sqlite3_bind_text(statement, index, at, bytes, STATIC));
        at += bytes;
      }
    }
  }

  *#rows(statement: Pointer, width: number, maxCellBytes: number): Generator<Cell[]> {
    const { c, sqlite } = this.engine;
    while (c.sqlite3_step(statement) === sqlite.capi.SQLITE_ROW) {
      const row: Cell[] = [];
      for (let index = 0; index < width; index++) row.push(this.#cell(statement, index, maxCellBytes));
      yield row;
    }
    this.check(c.sqlite3_reset(statement));
  }

  #cell(statement: Pointer, index: number, maxBytes: number): Cell {
    const { c, sqlite } = this.engine;
    const type = c.sqlite3_column_type(statement, index);
    if (type === sqlite.capi.SQLITE_NULL) return null;
    if (type === sqlite.capi.SQLITE_FLOAT) return c.sqlite3_column_double(statement, index);
    if (type === sqlite.capi.SQLITE_INTEGER) {
      const number = c.sqlite3_column_double(statement, index);
      return Number.isSafeInteger(number) ? number : c.sqlite3_column_int64(statement, index);
    }
    const start = c.sqlite3_column_blob(statement, index);
    const end = start + Math.min(c.sqlite3_column_bytes(statement, index), maxBytes);
    if (start === 0 && end > 0) throw new OutOfMemoryError();
    const heap = this.engine.heap();
    return type === sqlite.capi.SQLITE_TEXT
      ? heap.toString('utf8', start, end)
      : Buffer.from(heap.subarray(start, end));
  }
}
