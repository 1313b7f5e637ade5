/** Runs the command of a recording again and again, each time into a folder of its own. */

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Fault } from '#common/fault';
import type { ServiceRecord } from '#formats/files/recording-manifest';
import type { RecordingFolder } from './recording/folder.ts';
import type { CommandOutcome, Recorder } from './recording/recorder.ts';

/** How long services get to log and send what the end of a run set off. */
const AFTERMATH_MS = 50;

export interface FinishedRun {
  /** From 1. */
  readonly number: number;
  /** It is `unfinished` until the caller moves it. */
  readonly folder: RecordingFolder;
  readonly outcome: CommandOutcome;
  /** The services that had ended with an error by themselves. */
  readonly crashed: readonly ServiceRecord[];
}

export class Runs {
  /** Called before each run. It may `suspend`. */
  beforeRun: (() => Promise<void>) | undefined;
  /** The longest run so far, with the start and stop of its services. */
  longestMs = 0;
  readonly #recorder: Recorder;
  readonly #id = randomUUID();
  #count = 0;
  #startMs: number = performance.now();
  #suspendedMs: number | undefined;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  /** The time since the start, without that of suspensions. */
  get activeMs(): number {
    return (this.#suspendedMs ?? performance.now()) - this.#startMs;
  }

  /** Starts the services, unless each run has its own. @throws UserError if one does not get ready */
  async begin(): Promise<void> {
    if (!this.#recorder.system.fresh) await this.#recorder.startServices();
  }

  /**
   * @param isLast whether the senders of telemetry are stopped afterward
   * @returns undefined if a signal cut the run short
   * @throws UserError if the command or a service cannot be started
   */
  async run(faults: readonly Fault[], isLast: boolean, timeoutMs?: number): Promise<FinishedRun | undefined> {
    await this.beforeRun?.();
    const recorder = this.#recorder;
    const { folders, receiver, interruption, system } = recorder;
    if (interruption.aborted) return undefined;
    const startMs = performance.now();
    const number = ++this.#count;
    recorder.flush();
    const folder = folders.startRun();
    let outcome: CommandOutcome = {};
    let isFinished = false;
    try {
      if (system.fresh) await recorder.startServices();
      if (!interruption.aborted) outcome = await recorder.runCommand(faults, undefined, timeoutMs);
      isFinished = !interruption.aborted;
      // Where no telemetry has come, the wait for it would take longer than many tests do.
      if (number === 1 || receiver.hasReceived) await receiver.settle(isLast || system.fresh || !isFinished);
      else if (system.services.length > 0) await sleep(AFTERMATH_MS);
    } finally {
      await recorder.endCommand();
      if (system.fresh) await recorder.stopServices();
      folder.finish({ run: number, recording: this.#id, ...outcome, ...recorder.outcome });
    }
    this.longestMs = Math.max(this.longestMs, performance.now() - startMs);
    const crashed = (recorder.outcome.services ?? []).filter(
      ({ exit_status, stopped }) => exit_status && !stopped,
    );
    return isFinished ? { number, folder, outcome, crashed } : undefined;
  }

  /** Gives the next run new services. What they log until then belongs to no run. @throws UserError if one does not get ready */
  async restart(): Promise<void> {
    if (this.#recorder.system.fresh) return;
    this.#leaveRun();
    await this.#recorder.stopServices();
    await this.begin();
  }

  /** Leaves nothing running or listening during a wait. @throws UserError if a service does not get ready after it */
  async suspend(wait: () => Promise<void>): Promise<void> {
    this.#leaveRun();
    await this.#recorder.stop();
    this.#suspendedMs = performance.now();
    await wait();
    this.#startMs += performance.now() - this.#suspendedMs;
    this.#suspendedMs = undefined;
    if (this.#recorder.interruption.aborted) return;
    await this.#recorder.listen();
    await this.begin();
  }

  #leaveRun(): void {
    this.#recorder.flush();
    this.#recorder.folders.current = this.#recorder.folders.base;
  }

  /** What the services log from now on belongs to no run. */
  end(): void {
    const { system, folders } = this.#recorder;
    this.#recorder.flush();
    if (system.services.length > 0 && !system.fresh) folders.endRuns();
  }
}
