// The entry point of the child processes. One that is given a path only removes that file when its parent is gone.
// Any other runs one job in a thread, since SQLite cannot be interrupted, while its main thread watches the memory.
import { rmSync } from 'node:fs';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import type { Job, Reply } from './messages.ts';

const WATCH_INTERVAL_MS = 10;

/** `process.exit` would wait for the query. */
function end(): void {
  process.kill(process.pid, 'SIGKILL');
}

function supervise(job: Job): void {
  const reply = (message: Reply): void => void process.send?.(message, end);
  new Worker(new URL(import.meta.url), { workerData: job })
    .once('message', reply)
    .once('error', ({ message }) => reply({ kind: 'error', message }));
  setInterval(() => {
    if (process.memoryUsage.rss() > job.maxMemoryBytes) reply({ kind: 'out-of-memory' });
  }, WATCH_INTERVAL_MS);
}

if (isMainThread) {
  const [, , guarded] = process.argv;
  const onParentGone = (): void => {
    if (guarded !== undefined) rmSync(guarded, { force: true });
    end();
  };
  process.once('disconnect', onParentGone).once('SIGTERM', onParentGone).once('message', supervise);
  if (!process.connected) onParentGone();
} else
  void import('./execute.ts').then(async ({ execute }) => parentPort?.postMessage(await execute(workerData)));
