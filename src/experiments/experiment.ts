/** Gives a strategy the runs that it asks for, each in a folder of its own. It can be suspended between two runs. */

import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { increment } from '#common/counting';
import { UserError } from '#common/user-error';
import { Lanes } from './lanes.ts';
import type { ProcessOutcomes, RecordingFolder } from './recording/folder.ts';
import { SUBFOLDERS } from './recording/folders.ts';
import type { Plan, Run, Steps, Strategy } from './run.ts';
import { type Attempt, attempt } from './runs/attempt.ts';
import { setUp } from './system/program.ts';
import { closeSite, lanesOf, type Site } from './system/site.ts';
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
  #next: IteratorResult<readonly Plan[], void> | undefined;
  readonly #ended = new WeakMap<Plan, Run>();
  /** The one that runs share, unless each has its own. */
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
      const startedBefore = this.#folders.size;
      const mayWait = ({ services }: Plan): boolean =>
        this.#folders.size > startedBefore &&
        services !== 'same' &&
        performance.now() + this.#longestMs >= deadlineMs;
      while (!this.#next.done && !signal.aborted && !isSuspended) {
        const plans = this.#next.value;
        await this.#performAll(plans, mayWait);
        const runs = plans.flatMap((plan) => this.#ended.get(plan) ?? []);
        if (runs.length < plans.length) isSuspended = !signal.aborted;
        else this.#next = this.#steps.next(runs);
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
    closeSite(this.site, { ...(this.#folders.size > 0 && { run: 0 }), ...this.#servicesOutcome });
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

  /** Makes those of some runs that have not ended yet, up to the first that may wait. */
  async #performAll(plans: readonly Plan[], mayWait: (plan: Plan) => boolean): Promise<void> {
    const lanes = new Lanes(lanesOf(this.site));
    for (const plan of plans.filter((one) => !this.#ended.has(one))) {
      if (!(await lanes.hasRoom()) || this.site.interruption.signal.aborted || mayWait(plan)) break;
      lanes.add(
        this.#perform(plan).then((run) => {
          if (run === undefined) return;
          this.#ended.set(plan, run);
          plan.onEnded?.(run);
        }),
      );
    }
    await lanes.finish();
  }

  /** @returns undefined if a signal cut the run short, whose folder then stays `unfinished` */
  async #perform(plan: Plan): Promise<Run | undefined> {
    const { spec, recording, interruption } = this.site;
    const startMs = performance.now();
    const { sight = 'usual' } = plan;
    if (this.#system && (plan.services === 'new' || this.#system.sight !== sight)) await this.#stopSystem();
    const hasNewServices = this.#system === undefined;
    // What services log while they start belongs to a run only if each run has its own.
    if (!spec.fresh && hasNewServices) {
      this.#system = new System(this.site, sight);
      await this.#system.start();
    }
    if (interruption.signal.aborted) return undefined;
    recording.flush();
    const branch = lanesOf(this.site) > 1 ? recording.branch() : undefined;
    const [number, folder] = [this.#folders.size + 1, branch?.folders.base ?? recording.folders.startRun()];
    const system = this.#system ?? new System({ ...this.site, recording: branch ?? recording }, sight);
    this.#folders.set(number, folder);
    let done: Attempt | undefined;
    let ofSystem: ProcessOutcomes;
    let seen: Pick<Run, 'children' | 'unseen'>;
    try {
      if (spec.fresh) await system.start();
      const endWatch = plan.findsUnseen ? system.watchConnections() : () => [];
      done = await this.#attempt(system, plan, number === 1).finally(endWatch);
      seen = { children: system.childNames, unseen: endWatch() };
    } finally {
      if (spec.fresh) await system[Symbol.asyncDispose]();
      ofSystem = system.outcome;
      if (spec.fresh) this.#servicesOutcome = ofSystem;
      folder.finish({ run: number, recording: this.#id, ...ofSystem, ...done?.outcome });
    }
    if (!done.isFinished) return undefined;
    const { outcome, output, events, hasMoreMessages = false, firings, bypasses } = done;
    const totalMs = performance.now() - startMs;
    this.#longestMs = Math.max(this.#longestMs, totalMs);
    const run: Run = {
      number,
      faults: plan.faults,
      firings: firings.filter(({ fault }) => plan.faults.includes(fault)),
      records: outcome.faults ?? [],
      events,
      hasMoreMessages,
      ...this.#failures.judge(output, outcome),
      ...seen,
      bypasses,
      endedMs: this.activeMs,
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

  async #stopSystem(): Promise<void> {
    const { spec, recording } = this.site;
    const system = this.#system;
    if (system === undefined) return;
    recording.flush();
    if (spec.services.length > 0) recording.folders.endRuns();
    await system[Symbol.asyncDispose]();
    [this.#system, this.#servicesOutcome] = [undefined, system.outcome];
  }
}
