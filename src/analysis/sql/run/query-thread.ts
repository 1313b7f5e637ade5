/**
 * Runs a query in a worker thread, so that it can be stopped at the deadline, at the memory limit or on cancellation.
 */

import { addAbortListener } from 'node:events';
import { Worker } from 'node:worker_threads';
import { errorCode } from '#common/errors';
import { packageFile } from '#common/package-files';
import { MIB } from '#common/quantity';
import type { RunContext } from '#common/run-context';
import { UserError } from '#common/user-error';
import type { Job, Reply, Result } from './messages.ts';
import { explainSqlError } from './statement.ts';

/** The bundle of `sql-worker.ts`. A run from source needs the build too. */
const ENTRY = packageFile('dist/chunks/sql-worker.js');
const MAX_TIMER_MS = 2 ** 31 - 1;
const ADVICE =
  'The data is still loaded. Check that every join has a condition and every recursion an end, or filter and aggregate earlier.';

/**
 * The thread for one job. It is not a process, because a host such as Claude Desktop has no `node` program to start.
 * The thread starts at once, to get ready while the tables are loaded.
 */
export class QueryThread {
  readonly #worker: Worker;
  readonly #maxMemoryBytes: number;
  readonly #reply: Promise<Reply>;

  constructor(maxMemoryBytes: number) {
    this.#maxMemoryBytes = maxMemoryBytes;
    this.#worker = new Worker(ENTRY, {
      execArgv: [],
      workerData: { maxMemoryBytes },
      resourceLimits: { maxOldGenerationSizeMb: maxMemoryBytes / MIB },
    });
    this.#reply = new Promise((resolve, reject) => {
      this.#worker.once('message', resolve).on('error', (error) => {
        if (errorCode(error) === 'ERR_WORKER_OUT_OF_MEMORY') resolve({ kind: 'out-of-memory' });
        else reject(error);
      });
    });
    // The thread may fail before `run` waits for it, or without a job.
    this.#reply.catch(() => {});
  }

  /**
   * Runs the job until the deadline or a cancellation. The thread has then ended, so the job's file may be closed.
   * @throws UserError if the statement is invalid or runs out of time or memory
   */
  async run(job: Job, { signal, deadlineMs = Infinity }: RunContext): Promise<Result> {
    signal?.throwIfAborted();
    const stopped = (why: string): UserError => new UserError(`The query was stopped ${why}. ${ADVICE}`);
    const { promise: interrupted, reject } = Promise.withResolvers<never>();
    const leftMs = Math.max(0, Math.min(deadlineMs - performance.now(), MAX_TIMER_MS));
    using _deadline = setTimeout(() => reject(stopped('at the time budget')), leftMs);
    using _canceling = signal && addAbortListener(signal, () => reject(signal.reason));
    try {
      this.#worker.postMessage(job);
      const reply = await Promise.race([this.#reply, interrupted]);
      if (reply.kind === 'out-of-memory')
        throw stopped(`at the memory limit of ${this.#maxMemoryBytes / MIB} MiB`);
      if (reply.kind === 'error') throw explainSqlError(reply.message, job.sql ?? '');
      return reply;
    } finally {
      await this.end();
    }
  }

  /** Ends the thread, whatever it does, and frees its memory. */
  async end(): Promise<void> {
    await this.#worker.terminate();
  }
}
