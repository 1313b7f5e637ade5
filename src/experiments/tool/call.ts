/**
 * Runs an experiment for the duration of one tool call: reports its progress, and signals its processes if the call
 * is canceled.
 */

import { addAbortListener } from 'node:events';
import type { RunContext } from '#common/run-context';
import type { Experiment } from '../experiment.ts';

/** How long a command may take to end after a cancellation. Delayed operations may use 1.5 s of it before any signal. */
const CANCEL_GRACE_MS = 2_000;
const PROGRESS_MS = 1_000;

/**
 * Runs until the experiment ends or the call's time is over. Progress is reported in seconds.
 * @returns whether the experiment has ended
 * @throws UserError if the system cannot run
 */
export async function advanceInCall(experiment: Experiment, context: RunContext): Promise<boolean> {
  const { deadlineMs, signal, onProgress } = context;
  const { interruption } = experiment.workspace;
  using resources = new DisposableStack();
  const cancel = (): void => {
    interruption.send('SIGTERM');
    resources.use(setTimeout(() => interruption.send('SIGKILL'), CANCEL_GRACE_MS));
  };
  if (signal) resources.use(addAbortListener(signal, cancel));
  const report = (): void =>
    onProgress?.(Math.round(experiment.activeMs) / 1_000, 0, experiment.strategy.progress);
  resources.use(setInterval(report, PROGRESS_MS));
  return await experiment.advance(deadlineMs);
}
