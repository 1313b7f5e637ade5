/**
 * What a tool's code needs to know about the call that it serves, whether from the server, the command line or the
 * library.
 */

/** The environment of a call: path resolution, read permissions, cancellation and progress. */
export interface RunContext {
  /** Folder that relative paths are resolved against. */
  baseFolder: string;
  /** Whether a real path may be read; absent on the command line, which reads whatever its user may read. */
  mayRead?: (realPath: string) => boolean;
  /** The real paths of a server's allowed folders; absent on the command line and in the library. */
  roots?: readonly string[];
  signal?: AbortSignal;
  /**
   * Called at most a few times a second during a long run. `done` and `total` count bytes, unless `message` says
   * otherwise. A `total` of 0 means unknown.
   */
  onProgress?: (done: number, total: number, message?: string) => void;
  /** `performance.now()` value past which the run stops and answers with what it has. */
  deadlineMs?: number;
  /** Overrides the default limit on the number of log records that are loaded. */
  maxRows?: number;
}
