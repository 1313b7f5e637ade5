import { type ChildProcess, fork } from 'node:child_process';
import { packageFile } from '../../common/package-files.ts';
import { MIB } from '../../common/quantity.ts';
import type { RunContext } from '../../common/run-context.ts';
import { UserError } from '../../common/user-error.ts';
import type { Job, Reply, Result } from './messages.ts';
import { explainSqlError } from './statement.ts';

/** The bundle of `sql-process.ts`. A run from source needs the build too. */
const ENTRY = packageFile('dist/chunks/sql-process.js');
const MAX_TIMER_MS = 2 ** 31 - 1;
const ADVICE =
  'The data is still loaded. Check that every join has a condition and every recursion an end, or filter and aggregate earlier.';

function start(args: string[], detached: boolean): ChildProcess {
  return fork(ENTRY, args, { execArgv: [], stdio: ['ignore', 'ignore', 'ignore', 'ipc'], detached });
}

/** Starts a process that removes a file when this process or thread ends, however that happens. Returns its stop. */
export function guardFile(path: string): () => void {
  const guard = start([path], true).on('error', () => {});
  guard.unref();
  guard.channel?.unref();
  return () => void guard.kill('SIGKILL');
}

/** Starts the process for one job, which can get ready while the tables are loaded. The caller kills it. */
export function startProcess(): ChildProcess {
  return start([], false).on('error', () => {});
}

/**
 * Runs a job in its process until the deadline or a cancellation.
 * @throws UserError if the statement is invalid or runs out of time or memory
 */
export async function runJob(child: ChildProcess, job: Job, context: RunContext): Promise<Result> {
  const { signal, deadlineMs = Infinity } = context;
  signal?.throwIfAborted();
  if (!child.connected) throw new UserError('The process for the query ended before it began. Try again.');
  const finished = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  try {
    return await new Promise<Result>((resolve, reject) => {
      const stop = (why: string): void => reject(new UserError(`The query was stopped ${why}. ${ADVICE}`));
      timer = setTimeout(
        () => stop('at the time budget'),
        Math.max(0, Math.min(deadlineMs - performance.now(), MAX_TIMER_MS)),
      );
      signal?.addEventListener('abort', () => reject(signal.reason), { signal: finished.signal });
      child.on('error', reject);
      child.once('close', (code, by) =>
        stop(`because its process ended (${by ?? code}), probably out of memory`),
      );
      child.once('message', (reply: Reply) => {
        if (reply.kind === 'out-of-memory') stop(`at the memory limit of ${job.maxMemoryBytes / MIB} MiB`);
        else if (reply.kind === 'error') reject(explainSqlError(reply.message, job.sql ?? ''));
        else resolve(reply);
      });
      child.send(job);
    });
  } finally {
    finished.abort();
    clearTimeout(timer);
  }
}
