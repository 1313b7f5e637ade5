/** The environment of a call: path resolution, read permissions, cancellation and progress. */
export interface RunContext {
  /** Folder that relative paths are resolved against. */
  baseFolder: string;
  /** Whether a real path may be read; absent on the command line, which reads whatever its user may read. */
  mayRead?: (realPath: string) => boolean;
  /** The real paths of a server's allowed folders; absent on the command line and in the library. */
  roots?: readonly string[];
  signal?: AbortSignal;
  /** Called at most a few times a second during a long run. It counts bytes, unless a message says more. 0 is no total. */
  onProgress?: (done: number, total: number, message?: string) => void;
  /** `performance.now()` value past which the run stops and answers with what it has. */
  deadlineMs?: number;
  /** The limit of the table of records, if it is not the usual one. */
  maxRows?: number;
}
