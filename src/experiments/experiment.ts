/** Gives a strategy the runs that it asks for, each in a folder of its own. It can be suspended between two runs. */

import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { increment } from '#common/counting';
import { UserError } from '#common/user-error';
import type { ProcessOutcomes, RecordingFolder } from './recording/folder.ts';
import { SUBFOLDERS } from './recording/folders.ts';
import type { Plan, Run, Sight, Steps, Strategy } from './run.ts';
import { type Attempt, attempt } from './runs/attempt.ts';
import { setUp } from './system/program.ts';
import type { Site } from './system/site.ts';
import { System } from './system/system.ts';
import { FailureReader } from './verdicts/failure.ts';

/** How long services get to log and send what the end of a run set off. */
const AFTERMATH_MS = 50;

export interface ExperimentOptions {
  /** The text of the only failure that is of interest. */
  readonly failsWith?: string | undefined;
  /** Of the numbers in the names of the runs' folders. */
  readonly digits: number;
}

export class Experiment {
  readonly site: Site;
  readonly strategy: Strategy;
  readonly #digits: number;
  readonly #failures: FailureReader;
  readonly #id = randomUUID();
  readonly #steps: Steps;
  /** The folders of the runs by their numbers, and how many each group has. */
  readonly #folders = new Map<number, RecordingFolder>();
  readonly #filed = new Map<string, number>();
  /** Undefined before the first step. */
  #next: IteratorResult<Plan, void> | undefined;
  #system: System | undefined;
  #servicesOutcome: ProcessOutcomes = {};
  #longestMs = 0;
  #earlierMs = 0;
  #sinceMs: number | undefined;

  constructor(site: Site, strategy: Strategy, { failsWith, digits }: ExperimentOptions) {
    this.site = site;
    this.strategy = strategy;
    this.#digits = digits;
    this.#failures = new FailureReader(failsWith);
    this.#steps = strategy.steps();
  }

  /** The time that it has run, without its suspensions. */
  get activeMs(): number {
    return this.#earlierMs + (this.#sinceMs === undefined ? 0 : performance.now() - this.#sinceMs);
  }

  /**
   * Runs at least once, and then while another run fits before the deadline. Nothing is left running or listening.
   * @returns whether the experiment has ended @throws UserError if the system cannot run
   */
  async advance(deadlineMs: number = Infinity): Promise<boolean> {
    const { signal } = this.site.interruption;
    let isSuspended = false;
    this.#sinceMs = performance.now();
    try {
      if (this.#next === undefined) await setUp(this.site);
      this.#next ??= this.#steps.next();
      while (!this.#next.done && !signal.aborted && !isSuspended) {
        const run = await this.#perform(this.#next.value);
        if (run === undefined) break;
        this.#next = this.#steps.next(run);
        const mayWait = !this.#next.done && this.#next.value.services !== 'same';
        isSuspended = mayWait && performance.now() + this.#longestMs >= deadlineMs;
      }
      return !isSuspended;
    } finally {
      await this.#stopSystem();
      [this.#earlierMs, this.#sinceMs] = [this.activeMs, undefined];
      if (!isSuspended) this.close();
    }
  }

  /** Finishes the recording. Only one that was suspended and will not go on needs this call. */
  close(): void {
    this.site.recording.finish({ ...(this.#folders.size > 0 && { run: 0 }), ...this.#servicesOutcome });
  }

  /** Moves the recordings of some runs into a subfolder, which is laid out and numbered as by `record --repeat`. */
  file(runs: readonly Pick<Run, 'number' | 'failure'>[], group: string): void {
    for (const { number, failure } of runs) {
      increment(this.#filed, group);
      const run = this.#filed.get(group) ?? 1;
      const name = `run-${String(run).padStart(this.#digits, '0')}`;
      const folder = this.#folders.get(number);
      folder?.moveTo(
        join(this.site.recording.path, group, failure ? SUBFOLDERS.failed : SUBFOLDERS.passed, name),
      );
      if (group !== '') folder?.update({ run });
    }
  }

  /** @returns undefined if a signal cut the run short, whose folder then stays `unfinished` */
  async #perform(plan: Plan): Promise<Run | undefined> {
    const { spec, recording, interruption } = this.site;
    const startMs = performance.now();
    const { sight = 'usual' } = plan;
    if (plan.services === 'new' || this.#system?.sight !== sight) await this.#stopSystem();
    const hasNewServices = this.#system === undefined;
    // What services log while they start belongs to a run only if each run has its own.
    if (!spec.fresh) await this.#runningSystem(sight);
    if (interruption.signal.aborted) return undefined;
    recording.flush();
    const [number, folder] = [this.#folders.size + 1, recording.folders.startRun()];
    this.#folders.set(number, folder);
    let done: Attempt | undefined;
    let ofSystem: ProcessOutcomes;
    let seen: Pick<Run, 'children' | 'unseen'>;
    try {
      const system = await this.#runningSystem(sight);
      const endWatch = plan.findsUnseen ? system.watchConnections() : () => [];
      done = await this.#attempt(system, plan, number === 1).finally(endWatch);
      seen = { children: system.childNames, unseen: endWatch() };
    } finally {
      if (spec.fresh) await this.#stopSystem();
      ofSystem = this.#system?.outcome ?? this.#servicesOutcome;
      folder.finish({ run: number, recording: this.#id, ...ofSystem, ...done?.outcome });
    }
    if (!done.isFinished) return undefined;
    const { outcome, output, events, firings } = done;
    const totalMs = performance.now() - startMs;
    this.#longestMs = Math.max(this.#longestMs, totalMs);
    const run: Run = {
      number,
      faults: plan.faults,
      firings: firings.filter(({ fault }) => plan.faults.includes(fault)),
      records: outcome.faults ?? [],
      events,
      ...this.#failures.judge(output, outcome),
      ...seen,
      hasNewServices,
      crashed: (ofSystem.services ?? []).flatMap(({ name, exit_status, stopped }) =>
        exit_status && !stopped ? name : [],
      ),
      commandMs: Date.parse(outcome.command_ended_at ?? '') - Date.parse(outcome.command_started_at ?? ''),
      totalMs,
      folder,
    };
    this.file([run], plan.group);
    return run;
  }

  #attempt(system: System, plan: Plan, isFirst: boolean): Promise<Attempt> {
    const { spec, recording, interruption } = this.site;
    if (spec.command === undefined) throw new UserError('the system has no "command" to run.');
    return attempt(system, spec.command, {
      faults: [...plan.faults, ...spec.faults],
      needsEvents: plan.needsEvents,
      timeoutMs: spec.timeoutMs ?? plan.timeoutMs,
      async linger() {
        // Where no telemetry has come, the wait for it would take longer than many tests do. A search has further runs.
        if ((isFirst && !plan.needsEvents) || recording.hasTelemetry)
          await system.settle(plan.isLast === true || spec.fresh || interruption.signal.aborted);
        else if (spec.services.length > 0) await sleep(AFTERMATH_MS);
      },
    });
  }

  async #runningSystem(sight: Sight): Promise<System> {
    if (this.#system !== undefined) return this.#system;
    this.#system = new System(this.site, sight);
    await this.#system.start();
    return this.#system;
  }

  async #stopSystem(): Promise<void> {
    const { spec, recording } = this.site;
    const system = this.#system;
    if (system === undefined) return;
    recording.flush();
    if (spec.services.length > 0 && !spec.fresh) recording.folders.endRuns();
    await system[Symbol.asyncDispose]();
    [this.#system, this.#servicesOutcome] = [undefined, system.outcome];
  }
}
