/** Saves the output of a running command in a log, and delays the report of its exit until that output is saved. */

import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Ending } from '#formats/files/recording-manifest';
import type { OutputLog } from '../recording/output-log.ts';
import type { ProcessTree } from './process-tree.ts';
import type { TreeControl } from './tree-control.ts';

/** The wait for output that was written before the exit. A process that is left running may hold the pipe open. */
const AFTER_EXIT_MS = 20;
/** The wait for the end of the output, which a process that could not be stopped may hold open. */
const AFTER_STOP_MS = 2_000;

/** Shows a chunk of output, and calls back when it may be given the next. */
export type Show = (stream: 'stdout' | 'stderr', chunk: Buffer, done: () => void) => void;

export interface RecordedProcess extends Omit<TreeControl, 'exited'> {
  /** Resolves once what the process wrote before its exit is saved. */
  readonly exited: Promise<Ending>;
}

export function recordOutput(tree: ProcessTree, log: OutputLog, show?: Show): RecordedProcess {
  const streams = (['stdout', 'stderr'] as const).map((name) => {
    const [from, to] = [tree[name], log.stream()];
    from.on('data', (chunk: Buffer) => {
      to.write(chunk);
      if (show === undefined) return;
      from.pause();
      show(name, chunk, () => from.resume());
    });
    const end = (): void => to.end();
    return { from, ended: finished(from).then(end, end) };
  });
  const drain = (waitMs: number): Promise<unknown> =>
    Promise.all(streams.map(({ from, ended }) => waitForEnd(from, ended, waitMs)));
  return {
    ...tree,
    exited: tree.exited.then(async (ending) => {
      await drain(AFTER_EXIT_MS);
      return ending;
    }),
    async stop() {
      const stop = await tree.stop();
      await drain(AFTER_STOP_MS);
      for (const { from } of streams) from.destroy();
      await Promise.all(streams.map(({ ended }) => ended));
      return stop;
    },
  };
}

/** Waits up to `waitMs` for a stream to end, and for as long as the stream is paused for a slow reader. */
async function waitForEnd(stream: Readable, ended: Promise<void>, waitMs: number): Promise<void> {
  do await Promise.race([ended, sleep(waitMs, undefined, { ref: false })]);
  while (stream.isPaused() && !stream.destroyed);
}
