/**
 * Starts SQLite as WebAssembly, for `query_sql`. Unlike a native build, it stops when its thread is terminated, and its
 * memory can be limited.
 */

import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import type { Sqlite3Static } from '@sqlite.org/sqlite-wasm';
import { packageFile } from '#common/package-files';
import { MIB } from '#common/quantity';

/** The bundle of `@sqlite.org/sqlite-wasm`. A run from source needs the build too. */
const BUNDLE = packageFile('dist/chunks/sqlite.cjs');
const PAGE_BYTES = 65_536;
const INITIAL_BYTES = 8 * MIB;

/** An address in SQLite's memory, or 0. */
export type Pointer = number;

/**
 * The C functions that are called directly. The package's wrappers would check and convert every argument of every
 * cell.
 */
interface CApi {
  sqlite3_aggregate_context(call: Pointer, bytes: number): Pointer;
  sqlite3_bind_double(statement: Pointer, index: number, value: number): number;
  sqlite3_bind_null(statement: Pointer, index: number): number;
  sqlite3_bind_text(statement: Pointer, index: number, text: Pointer, bytes: number, free: Pointer): number;
  sqlite3_column_blob(statement: Pointer, index: number): Pointer;
  sqlite3_column_bytes(statement: Pointer, index: number): number;
  sqlite3_column_count(statement: Pointer): number;
  sqlite3_column_double(statement: Pointer, index: number): number;
  sqlite3_column_int64(statement: Pointer, index: number): bigint;
  sqlite3_column_type(statement: Pointer, index: number): number;
  sqlite3_create_function(
    db: Pointer,
    name: Pointer,
    arity: number,
    flags: number,
    data: Pointer,
    compute: Pointer,
    step: Pointer,
    finish: Pointer,
  ): number;
  sqlite3_free(memory: Pointer): void;
  sqlite3_realloc(memory: Pointer, bytes: number): Pointer;
  sqlite3_reset(statement: Pointer): number;
  sqlite3_result_double(call: Pointer, value: number): void;
  sqlite3_result_error_code(call: Pointer, code: number): void;
  sqlite3_result_int64(call: Pointer, value: bigint): void;
  sqlite3_result_text(call: Pointer, text: Pointer, bytes: number, free: Pointer): void;
  sqlite3_step(statement: Pointer): number;
  sqlite3_value_bytes(value: Pointer): number;
  sqlite3_value_double(value: Pointer): number;
  sqlite3_value_text(value: Pointer): Pointer;
  sqlite3_value_type(value: Pointer): number;
}

interface Memory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

/** Node's types leave this global out. */
declare const WebAssembly: { Memory: new (pages: { initial: number; maximum: number }) => Memory };

export class OutOfMemoryError extends Error {}

/** One instance of SQLite, with its own memory. */
export class Engine {
  readonly sqlite: Sqlite3Static;
  readonly c: CApi;
  readonly maxBytes: number;
  /** What a callback threw. SQLite only sees a result code, and the failed call throws this. */
  failure: unknown;
  /** Whether the latest attempt to get more memory was refused. */
  isFull = false;
  readonly #memory: Memory;
  #heap = Buffer.alloc(0);

  private constructor(sqlite: Sqlite3Static, memory: Memory, maxBytes: number) {
    this.sqlite = sqlite;
    this.c = sqlite.wasm.exports;
    this.#memory = memory;
    this.maxBytes = maxBytes;
    const grow = memory.grow.bind(memory);
    memory.grow = (pages) => {
      this.isFull = true;
      const before = grow(pages);
      this.isFull = false;
      return before;
    };
  }

  static async start(maxBytes: number): Promise<Engine> {
    const initialize: (options: { wasmMemory: Memory }) => Promise<Sqlite3Static> = createRequire(
      import.meta.url,
    )(fileURLToPath(BUNDLE));
    const pages = { initial: INITIAL_BYTES / PAGE_BYTES, maximum: Math.floor(maxBytes / PAGE_BYTES) };
    const wasmMemory = new WebAssembly.Memory(pages);
    return new Engine(await initialize({ wasmMemory }), wasmMemory, maxBytes);
  }

  /** SQLite's memory, until the next call that allocates: growing it empties every view. */
  heap(): Buffer {
    if (this.#heap.length === 0) this.#heap = Buffer.from(this.#memory.buffer);
    return this.#heap;
  }

  /** Resizes a block, or allocates one for the address 0. @throws OutOfMemoryError */
  resize(block: Pointer, bytes: number): Pointer {
    const resized = bytes <= this.maxBytes ? this.c.sqlite3_realloc(block, bytes) : 0;
    if (resized === 0) throw new OutOfMemoryError();
    return resized;
  }
}
