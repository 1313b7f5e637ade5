/** Runs an experiment in several calls, each within its time budget. Between them, nothing of it is running. */

import type { RunContext } from '#common/run-context';
import type { Recorder } from './recording/recorder.ts';
import type { Runs } from './runs.ts';

/** How long a command may take to end after a cancellation. */
const CANCEL_GRACE_MS = 2_000;
const PROGRESS_MS = 1_000;

export interface Experiment {
  readonly runs: Runs;
  /** A line for the user. */
  readonly progress: string;
  runAll(): Promise<void>;
}

export class Installments {
  readonly #recorder: Recorder;
  readonly #experiment: Experiment;
  #finished: Promise<unknown> | undefined;
  #resume: (() => void) | undefined;

  constructor(recorder: Recorder, experiment: Experiment) {
    this.#recorder = recorder;
    this.#experiment = experiment;
  }

  /**
   * Runs at least once, and then while another run fits before the deadline. Progress counts seconds.
   * @returns whether the experiment has ended @throws UserError if the system cannot run
   */
  async advance({ deadlineMs = Infinity, signal, onProgress }: RunContext): Promise<boolean> {
    const experiment = this.#experiment;
    const { runs } = experiment;
    let started = 0;
    const suspended = new Promise<false>((answer) => {
      runs.beforeRun = async () => {
        if (started++ === 0 || performance.now() + runs.longestMs < deadlineMs) return;
        await runs.suspend(() => this.#waitAfter(() => answer(false)));
        // The run that waited is the first of the next call.
        await runs.beforeRun?.();
      };
    });
    const cancel = (): void => void this.cancel();
    signal?.addEventListener('abort', cancel);
    const timer = setInterval(
      () => onProgress?.(Math.round(runs.activeMs) / 1_000, 0, experiment.progress),
      PROGRESS_MS,
    );
    this.#finished ??= this.#recorder.during(() => experiment.runAll().then(() => ({ run: 0 })));
    this.#resume?.();
    try {
      return await Promise.race([this.#finished.then(() => true), suspended]);
    } finally {
      clearInterval(timer);
      signal?.removeEventListener('abort', cancel);
    }
  }

  /** Resolves once all that it started has ended. */
  async cancel(): Promise<void> {
    this.#experiment.runs.beforeRun = undefined;
    this.#recorder.signal('SIGTERM');
    const timer = setTimeout(() => this.#recorder.signal('SIGKILL'), CANCEL_GRACE_MS);
    this.#resume?.();
    await this.#finished?.catch(() => {});
    clearTimeout(timer);
  }

  #waitAfter(answer: () => void): Promise<void> {
    if (this.#recorder.interruption.aborted) return Promise.resolve();
    return new Promise((resume) => {
      this.#resume = resume;
      answer();
    });
  }
}
