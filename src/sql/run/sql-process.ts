// The entry point of the child processes. One that is given a path only removes that file when its parent is gone.
// Any other runs one job in a thread, since SQLite cannot be interrupted, while its main thread watches the memory.
import { rmSync } from 'node:fs';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import type { Job, Reply } from './messages.ts';

const WATCH_INTERVAL_MS = 10;

/** `process.exit` would wait for the query. */
function end(): void {
  process.kill(process.pid, 'SIGKILL');
}

function supervise(): void {
  const reply = (message: Reply): void => void process.send?.(message, end);
  const worker = new Worker(new URL(import.meta.url))
    .once('message', reply)
    .once('error', ({ message }) => reply({ kind: 'error', message }));
  process.once('message', (job: Job) => {
    worker.postMessage(job);
    setInterval(() => {
      if (process.memoryUsage.rss() > job.maxMemoryBytes) reply({ kind: 'out-of-memory' });
    }, WATCH_INTERVAL_MS);
  });
}

if (isMainThread) {
  const [, , guarded] = process.argv;
  const onParentGone = (): void => {
    if (guarded !== undefined) rmSync(guarded, { force: true });
    end();
  };
  process.once('disconnect', onParentGone).once('SIGTERM', onParentGone);
  if (!process.connected) onParentGone();
  if (guarded === undefined) supervise();
} else
  void import('./execute.ts').then(({ execute }) =>
    parentPort?.once('message', async (job: Job) => parentPort?.postMessage(await execute(job))),
  );
