/**
 * Makes the runs that a strategy (a search, or plain repeats) asks for, and records each in a folder of its own. An
 * experiment starts and stops the services, and can be suspended between two runs.
 */

import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { increment } from '#common/counting';
import { UserError } from '#common/user-error';
import { endedEarly } from './faults/effect.ts';
import type { PlannedFault } from './faults/firing.ts';
import { MovedLines } from './faults/moved-lines.ts';
import { statOf } from './machine/proc-files.ts';
import { Pool } from './pool.ts';
import type { ProcessOutcomes, RecordingFolder } from './recording/folder.ts';
import { SUBFOLDERS } from './recording/folders.ts';
import type { Plan, Run, Steps, Strategy } from './run.ts';
import { type Execution, execute } from './runs/execution.ts';
import { isEmptyShare } from './suite/shard.ts';
import { setUp } from './system/program.ts';
import { System } from './system/system.ts';
import { ALL_SEEN, type OutOfSight } from './system/unseen.ts';
import { closeWorkspace, slotsOf, type Workspace } from './system/workspace.ts';
import { FailureReader } from './verdicts/failure.ts';
import { judgeRun } from './verdicts/judge-run.ts';

/** After a run, the services get 50 ms to log and send what its end has set off. */
const AFTERMATH_MS = 50;
/** The subfolder of the runs that were made again. It is removed once no late export can arrive for them. */
const REPLACED = 'replaced';

export interface ExperimentOptions {
  /** The text of the only failure that is of interest. */
  readonly failsWith?: string | undefined;
  /** The width of the numbers in the names of the runs' folders: 3 gives `run-001`. */
  readonly digits: number;
}

export class Experiment {
  readonly workspace: Workspace;
  readonly strategy: Strategy;
  readonly #digits: number;
  readonly #failures: FailureReader;
  readonly #lines: MovedLines;
  readonly #id = randomUUID();
  readonly #steps: Steps;
  /** The folders of the runs by their numbers, and the number of runs in each group (subfolder). */
  readonly #folders = new Map<number, RecordingFolder>();
  readonly #filed = new Map<string, number>();
  /** The strategy's current request for runs. Undefined before its first. */
  #next: IteratorResult<readonly Plan[], void> | undefined;
  readonly #ended = new WeakMap<Plan, Run>();
  /** The system that the runs share, unless each run has its own. */
  #system: System | undefined;
  #servicesOutcome: ProcessOutcomes = {};
  #replaced = 0;
  #longestMs = 0;
  #earlierMs = 0;
  #sinceMs: number | undefined;

  constructor(workspace: Workspace, strategy: Strategy, { failsWith, digits }: ExperimentOptions) {
    this.workspace = workspace;
    this.strategy = strategy;
    this.#digits = digits;
    this.#failures = new FailureReader(failsWith);
    this.#lines = new MovedLines(workspace.spec.faults);
    this.#steps = strategy.steps();
  }

  /** The time for which the experiment has run, without its suspensions. */
  get activeMs(): number {
    return this.#earlierMs + (this.#sinceMs === undefined ? 0 : performance.now() - this.#sinceMs);
  }

  /**
   * Runs at least once, and then while another run fits before the deadline. Nothing is left running or listening.
   * @returns whether the experiment has ended @throws UserError if the system cannot run
   */
  async advance(deadlineMs: number = Infinity): Promise<boolean> {
    const { signal } = this.workspace.interruption;
    let isSuspended = false;
    this.#sinceMs = performance.now();
    try {
      if (this.#next === undefined) await setUp(this.workspace);
      this.#next ??= this.#steps.next();
      const startedBefore = this.#folders.size;
      const mayWait = ({ services }: Plan): boolean =>
        this.#folders.size > startedBefore &&
        services !== 'same' &&
        performance.now() + this.#longestMs >= deadlineMs;
      while (!this.#next.done && !signal.aborted && !isSuspended) {
        const plans = this.#next.value;
        await (plans.length > 0 ? this.#performAll(plans, mayWait) : sleep(0));
        const runs = plans.flatMap((plan) => this.#ended.get(plan) ?? []);
        const isOpen = (plan: Plan): boolean => !this.#ended.has(plan) && !this.#isLate(plan);
        if (signal.aborted ? runs.length < plans.length : plans.some(isOpen)) isSuspended = !signal.aborted;
        else this.#next = this.#steps.next(runs);
      }
      return !isSuspended;
    } finally {
      await this.#stopSystem();
      if (this.#replaced > 0)
        rmSync(join(this.workspace.recording.path, REPLACED), { recursive: true, force: true });
      [this.#earlierMs, this.#sinceMs] = [this.activeMs, undefined];
      if (!isSuspended) this.close();
    }
  }

  /** Finishes the recording. Callers need this only for an experiment that was suspended and will not go on. */
  close(): void {
    closeWorkspace(this.workspace, { ...(this.#folders.size > 0 && { run: 0 }), ...this.#servicesOutcome });
  }

  /** Moves the recordings of some runs into a subfolder, which is laid out and numbered as by `record --repeat`. */
  file(runs: readonly Pick<Run, 'number' | 'failure'>[], group: string): void {
    for (const { number, failure } of runs) {
      increment(this.#filed, group);
      const run = this.#filed.get(group) ?? 1;
      const name = `run-${String(run).padStart(this.#digits, '0')}`;
      const folder = this.#folders.get(number);
      folder?.moveTo(
        join(this.workspace.recording.path, group, failure ? SUBFOLDERS.failed : SUBFOLDERS.passed, name),
      );
      if (group !== '') folder?.update({ run });
    }
  }

  #isLate({ notAfterMs = Infinity }: Plan): boolean {
    return this.activeMs > notAfterMs;
  }

  /**
   * Makes the planned runs that have not ended yet. Stops at the first plan that `mayWait` leaves for after a
   * suspension.
   */
  async #performAll(plans: readonly Plan[], mayWait: (plan: Plan) => boolean): Promise<void> {
    const ofCluster = slotsOf(this.workspace);
    const pool = new Pool(Math.max(ofCluster, plans[0]?.slots ?? 1), ofCluster > 1);
    for (const plan of plans.filter((one) => !this.#ended.has(one))) {
      if (!(await pool.hasRoom()) || this.workspace.interruption.signal.aborted || mayWait(plan)) break;
      if (this.#isLate(plan)) continue;
      pool.add(
        this.#perform(plan).then((run) => {
          if (run === undefined) return;
          this.#ended.set(plan, run);
          plan.onEnded?.(run);
        }),
      );
    }
    await pool.finish();
  }

  /**
   * Makes one run. The run is made again if a fault's source line has moved, or if it passed after `until` ended a hold
   * early and the plan asks for the whole hold. Only the last try is kept.
   * @returns undefined if a signal cut the run short; its folder then stays `unfinished`
   */
  async #perform(plan: Plan): Promise<Run | undefined> {
    let run = await this.#performOnce(plan, this.#lines.faults);
    const startMs = performance.now() - (run?.totalMs ?? 0);
    while (run && plan.sight !== 'none' && (await this.#lines.learn(run.events, run.failure !== undefined)))
      run = await this.#replace(run, plan, this.#lines.faults);
    if (run && plan.triesWholeHolds && !run.failure && run.records.some(endedEarly)) {
      const whole = this.#lines.faults.map(
        (fault): PlannedFault => (fault.until === undefined ? fault : { ...fault, whole: true }),
      );
      run = await this.#replace(run, plan, whole);
    }
    if (run === undefined) return undefined;
    const totalMs = performance.now() - startMs;
    this.#longestMs = Math.max(this.#longestMs, totalMs);
    this.file([run], plan.group);
    return { ...run, totalMs };
  }

  #replace(run: Run, plan: Plan, given: readonly PlannedFault[]): Promise<Run | undefined> {
    const folder = this.#folders.get(run.number);
    folder?.moveTo(join(this.workspace.recording.path, REPLACED, String(++this.#replaced)));
    folder?.update({ run: 0 });
    return this.#performOnce(plan, given, run.number);
  }

  /**
   * @param given the faults of the system
   * @param replaced the number of the run that this run replaces
   */
  async #performOnce(
    plan: Plan,
    given: readonly PlannedFault[],
    replaced?: number,
  ): Promise<Run | undefined> {
    const { spec, recording, interruption } = this.workspace;
    const startMs = performance.now();
    const asked = plan.sight ?? 'usual';
    const sight = asked === 'usual' && this.#lines.needsTrace ? 'traced' : asked;
    const isBeside = (plan.slots ?? 1) > 1;
    const hasOwnSystem = spec.fresh || isBeside;
    if (!isBeside && (plan.services === 'new' || this.#system?.sight !== sight)) await this.#stopSystem();
    const hasNewServices = hasOwnSystem || this.#system === undefined;
    // What services log while they start belongs to a run only if each run has its own.
    if (!hasOwnSystem && hasNewServices) {
      this.#system = new System(this.workspace, sight);
      await this.#system.start();
    }
    if (interruption.signal.aborted) return undefined;
    recording.flush();
    const branch = isBeside || slotsOf(this.workspace) > 1 ? recording.branch() : undefined;
    const number = replaced ?? this.#folders.size + 1;
    const folder = branch?.folders.base ?? recording.folders.startRun();
    // Only one system at a time can have a fixed port.
    const otlp = isBeside ? this.workspace.otlp && { ...this.workspace.otlp, port: 0 } : this.workspace.otlp;
    const system =
      (hasOwnSystem ? undefined : this.#system) ??
      new System({ ...this.workspace, ...(otlp && { otlp }), recording: branch ?? recording }, sight);
    const cpuBeforeMs = statOf('self')?.childrenMs;
    this.#folders.set(number, folder);
    let done: Execution | undefined;
    let judged: ReturnType<typeof judgeRun> | undefined;
    let ofSystem: ProcessOutcomes;
    let seen: Pick<Run, 'children' | 'addresses'> & OutOfSight;
    try {
      if (hasOwnSystem) await system.start();
      const endWatch = plan.findsUnseen ? system.watchConnections() : () => ALL_SEEN;
      done = await this.#execute(system, plan, given, number === 1 && !replaced).finally(endWatch);
      judged = judgeRun(done, this.#failures);
      seen = { children: system.childNames, addresses: system.addresses, ...endWatch() };
    } finally {
      if (hasOwnSystem) await system[Symbol.asyncDispose]();
      ofSystem = system.outcome;
      if (spec.fresh) this.#servicesOutcome = ofSystem;
      folder.finish({ run: number, recording: this.#id, ...ofSystem, ...judged?.outcome });
    }
    if (!done.isFinished) return undefined;
    const { outcome, events, overflowed, firings, bypasses, buildMs } = done;
    return {
      number,
      faults: plan.faults,
      firings: firings.filter(({ fault }) => plan.faults.includes(fault)),
      records: outcome.faults ?? [],
      events,
      kinds: system.kinds,
      overflowed,
      failure: judged.failure,
      hidden: judged.hidden,
      failedTests: judged.failedTests,
      tally: judged.tally,
      runners: done.runners,
      isEmptyShare: sight !== 'none' && isEmptyShare(spec.command, { ...judged, runners: done.runners }),
      vacuous: judged.vacuous,
      ...seen,
      bypasses,
      endedMs: this.activeMs,
      hasNewServices,
      crashed: (ofSystem.services ?? []).flatMap(({ name, exit_status, stopped }) =>
        exit_status && !stopped ? name : [],
      ),
      commandMs:
        Date.parse(outcome.command_ended_at ?? '') - Date.parse(outcome.command_started_at ?? '') - buildMs,
      totalMs: performance.now() - startMs - buildMs,
      cpuMs: cpuBeforeMs === undefined ? undefined : (statOf('self')?.childrenMs ?? 0) - cpuBeforeMs,
      folder,
    };
  }

  #execute(system: System, plan: Plan, given: readonly PlannedFault[], isFirst: boolean): Promise<Execution> {
    const { spec, recording, interruption } = this.workspace;
    if (spec.command === undefined) throw new UserError('the system has no "command" to run.');
    return execute(system, plan.command ? { env: spec.env, ...plan.command } : spec.command, {
      faults: [...plan.faults, ...given],
      needsEvents: plan.needsEvents,
      timeoutMs: spec.timeoutMs ?? plan.timeoutMs,
      async linger() {
        // Waiting for telemetry takes longer than many tests do. So a run waits only if some has come before, or if it
        // is the first run and not part of a search.
        if ((isFirst && !plan.needsEvents) || recording.hasTelemetry)
          await system.settle(plan.isLast === true || spec.fresh || interruption.signal.aborted);
        else if (spec.services.length > 0) await sleep(AFTERMATH_MS);
      },
    });
  }

  async #stopSystem(): Promise<void> {
    const { spec, recording } = this.workspace;
    const system = this.#system;
    if (system === undefined) return;
    recording.flush();
    if (spec.services.length > 0) recording.folders.endRuns();
    await system[Symbol.asyncDispose]();
    [this.#system, this.#servicesOutcome] = [undefined, system.outcome];
  }
}
