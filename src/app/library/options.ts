/**
 * The options of the library's functions, and the `Memory` that `openMemory` returns, which stores the results of
 * past investigations.
 */

import type * as types from './types.ts';

/** Options of one call. */
export interface CallOptions {
  /** The folder that relative paths are resolved against. Default: the working directory. */
  baseFolder?: string | undefined;
  /** Cancels the call, which then rejects with the signal's reason. */
  signal?: AbortSignal | undefined;
  /** After this time the call stops reading and resolves with a partial answer that says so. Default: no limit. */
  timeBudgetMs?: number | undefined;
  /** Called while files are read, with bytes. An experiment gives its seconds, a total of 0, and a message. */
  onProgress?: ((done: number, total: number, message?: string) => void) | undefined;
}

/** The options of `fetchTelemetry`. */
export interface FetchOptions extends CallOptions {
  /** Definitions such as `prod=loki:http://localhost:3100`, in addition to those in `DSDEBUG_SOURCES`. */
  sources?: string[] | undefined;
}

export interface OpenMemoryOptions {
  /** The SQLite file. Default: `DSDEBUG_DB`, else `memory.db` in the user's data folder. */
  path?: string | undefined;
}

/** A debugging memory. Each method runs the `memory_*` tool of the same name. */
export interface Memory {
  /** The absolute path of the file. */
  readonly path: string;
  create(args: types.MemoryCreateArguments): Promise<types.MemoryCreateAnswer>;
  search(args?: types.MemorySearchArguments): Promise<types.MemorySearchAnswer>;
  get(args: types.MemoryGetArguments): Promise<types.MemoryGetAnswer>;
  update(args: types.MemoryUpdateArguments): Promise<types.MemoryUpdateAnswer>;
  delete(args: types.MemoryDeleteArguments): Promise<types.MemoryDeleteAnswer>;
  stats(args?: types.MemoryStatsArguments): Promise<types.MemoryStatsAnswer>;
  /** Waits for calls in progress and closes the file. Later calls reject. */
  close(): Promise<void>;
}
