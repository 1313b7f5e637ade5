import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type CallControl, createService } from '#app/service/service';
import { WorkerService } from '#app/service/worker-service';
import { allowedFolders } from '#common/safety/allowed-paths';
import { UserError } from '#common/user-error';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

function stubService() {
  const workers: Worker[] = [];
  const start = (): Worker => {
    const worker = new Worker(new URL('./stub-worker.mjs', import.meta.url), {
      resourceLimits: { maxOldGenerationSizeMb: 32 },
    });
    workers.push(worker);
    return worker;
  };
  const service = new WorkerService(start, createService(allowedFolders([temporaryFolder()], {})));
  onTestFinished(() => service.close());
  const run = (uri: string, control: CallControl = {}) => service.run('readResource', { uri }, control);
  /** Starts a call and resolves once it runs, with a function that cancels it. */
  const begin = (uri: string) =>
    new Promise<() => Promise<void>>((resolve) => {
      const abort = new AbortController();
      const cancel = async (): Promise<void> => {
        abort.abort(new Error('canceled'));
        expect(await result).toMatchObject({ message: 'canceled' });
      };
      const result = run(uri, { signal: abort.signal, onProgress: () => resolve(cancel) }).catch(
        (error: unknown) => error,
      );
    });
  return { service, workers, run, begin };
}

/** Keeps the time that a canceled call has to stop from running out, however slow the machine is. */
function stopTimers(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
}

describe('a service in a worker', () => {
  it('lists resources without a worker, and then starts one for all calls', async () => {
    const { service, workers, run } = stubService();
    expect(await service.run('listResources', undefined, {})).not.toEqual([]);
    expect(workers).toHaveLength(0);
    await Promise.all([run('thread'), run('thread')]);
    await expect(run('refuse')).rejects.toThrow(UserError);
    expect(workers).toHaveLength(1);
  });

  it('stops warming up for the first call, but not for a list of resources', async () => {
    const { service, workers, run } = stubService();
    service.warmUp();
    await once(workers[0], 'message');
    expect(await service.run('listResources', undefined, {})).not.toEqual([]);
    expect(await run('warmUps')).toBe('1');
    expect(workers).toHaveLength(1);
  });

  it('does not warm up after a call, or after it was closed', async () => {
    const [called, closed] = [stubService(), stubService()];
    await called.run('thread');
    await closed.service.close();
    for (const { service } of [called, closed]) service.warmUp();
    expect(await called.run('warmUps')).toBe('0');
    expect(closed.workers).toHaveLength(0);
  });

  it('gets the deadline on its own clock', async () => {
    const startMs = performance.now();
    const remainingMs = Number(await stubService().run('remaining', { deadlineMs: startMs + 60_000 }));
    expect(remainingMs).toBeLessThanOrEqual(60_000);
    expect(remainingMs).toBeGreaterThanOrEqual(60_000 - (performance.now() - startMs));
  });

  it.each(['checkpoints', 'wait'])('keeps the worker if a canceled call stops: %s', async (behavior) => {
    const { run, begin } = stubService();
    stopTimers();
    const thread = await run('thread');
    await (await begin(behavior))();
    expect(await run('thread')).toBe(thread);
  });

  it('replaces the worker if a canceled call does not stop', async () => {
    const { workers, run, begin } = stubService();
    await (await begin('spin'))();
    await run('thread');
    expect(workers).toHaveLength(2);
  });

  it('gives up a call that runs far past its deadline', async () => {
    const { run } = stubService();
    const control = { deadlineMs: performance.now() - 60_000, onProgress: () => {} };
    await expect(run('spin', control)).rejects.toThrow(/time budget/);
    await run('thread');
  });

  it('answers with what a call has offered if it runs far past its deadline', async () => {
    const { run } = stubService();
    stopTimers();
    const control = { deadlineMs: performance.now(), onProgress: () => vi.advanceTimersByTime(60_000) };
    expect(await run('offer', control)).toMatchObject({ ok: true, answer: { data: { verdict: 'so far' } } });
  });

  it('cancels only one of two calls', async () => {
    const { workers, run, begin } = stubService();
    stopTimers();
    const [first, second] = [await begin('wait'), await begin('checkpoints')];
    await second();
    await run('thread');
    await first();
    expect(workers).toHaveLength(1);
  });

  it('reports running out of memory, and starts a new worker', async () => {
    const { workers, run } = stubService();
    await expect(run('allocate')).rejects.toThrow(/ran out of memory/);
    await run('thread');
    expect(workers).toHaveLength(2);
  });

  it('removes a half-written file when it is closed', async () => {
    const { service, begin } = stubService();
    const folder = temporaryFolder();
    await begin(`write|${join(folder, 'report.md')}`);
    expect(readdirSync(folder)).toHaveLength(1);
    await service.close();
    expect(readdirSync(folder)).toEqual([]);
  });
});
