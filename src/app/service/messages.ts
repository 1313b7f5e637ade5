/**
 * The messages between the MCP server's main thread and the worker thread that runs its tools. An `interim` answer
 * is a rough result, which is used if the call has to be stopped. A `warm-up` makes the worker load and compile its
 * code early.
 */

import type { InputOf, OutputOf, RequestName } from './service.ts';

/** What the server's thread sends to its worker. */
export type ToWorker =
  RunMessage | { type: 'cancel'; id: number } | { type: 'warm-up'; canceled: Int32Array };

export interface RunMessage {
  type: 'run';
  id: number;
  name: RequestName;
  input: InputOf<RequestName>;
  /** On the {@link processClockMs} scale. */
  deadlineMs: number | undefined;
  wantsProgress: boolean;
  /** Shared memory whose only element becomes 1 on cancellation. Unlike a message, it reaches synchronous code. */
  canceled: Int32Array;
}

/** What the worker sends back. A warm-up has no reply. Each call ends with one `result` or `error`, even if it was canceled. */
export type FromWorker =
  | { type: 'progress'; id: number; done: number; total: number }
  | { type: 'interim'; id: number; output: OutputOf<'callTool'> }
  | { type: 'result'; id: number; output: OutputOf<RequestName> }
  | { type: 'error'; id: number; message: string; isUserError: boolean }
  | { type: 'temporary-file'; path: string; exists: boolean };

/** A monotonic clock that all threads share. The origin of `performance.now()` may differ between threads. */
export function processClockMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
