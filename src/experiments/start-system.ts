/** Implements the library's `startSystem`: starts a system, and lets the calling test inject faults into it. */

import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { keysOf, parseValue } from '#catalog/patterns/parse-settings';
import { UserError } from '#common/user-error';
import type { FaultRecord } from '#formats/files/recording-manifest';
import { describeFaults } from './answers/describe-faults.ts';
import { quoteEvent } from './events/records.ts';
import { type Fault, faultSchema, releasableFaultSchema } from './faults/actions.ts';
import type { ArmedFault } from './faults/armed-fault.ts';
import { checkFault } from './faults/check.ts';
import { type Compile, loadCompiler } from './faults/matcher.ts';
import type { InjectedFault, RunningSystem, StartOptions } from './library-types.ts';
import { WIRE_LOG } from './recording/wire-log.ts';
import { Injection } from './runs/injection.ts';
import { checkSystem } from './system/check-system.ts';
import { runStep, setUp } from './system/program.ts';
import { readSystemFile, readSystemObject } from './system/read-system.ts';
import { groupsOf } from './system/spec.ts';
import { System } from './system/system.ts';
import { closeWorkspace, openWorkspace } from './system/workspace.ts';
import { LOOPBACK } from './taps/loopback.ts';
import { type AfterTest, findTestRunner } from './test-runner.ts';

const REACHED_MS = 10_000;
/** The name of the caller in `wire.log`, and for `from` and `to`. */
const CALLER = 'test';

/** @param given a system file, or an object with its keys @throws UserError if the system is not valid or cannot start */
export async function startSystem(given: unknown, { out }: StartOptions): Promise<RunningSystem> {
  const isFile = typeof given === 'string' || given instanceof URL;
  const file = isFile
    ? readSystemFile(given instanceof URL ? fileURLToPath(given) : given)
    : readSystemObject(given);
  // The caller takes the place of the command.
  const spec = { ...file, command: undefined };
  await checkSystem(spec, true);
  const compile = await loadCompiler();
  const folder = out === undefined ? mkdtempSync(join(tmpdir(), 'dsdebug-recording-')) : resolve(out);
  const say = (message: string): void => void process.stderr.write(`dsdebug: ${message}\n`);
  const workspace = openWorkspace(spec, { out: folder, isRepeated: false, caller: CALLER, say });
  const system = new System(workspace);
  try {
    await setUp(workspace);
    await system.start();
    await system.reset();
  } catch (error) {
    await system[Symbol.asyncDispose]();
    closeWorkspace(workspace, system.outcome);
    throw error;
  }
  workspace.recording.begin();
  return new TestedSystem(system, compile, await findTestRunner());
}

class TestedSystem implements RunningSystem {
  readonly folder: string;
  readonly #system: System;
  readonly #compile: Compile;
  readonly #afterTest: AfterTest;
  readonly #injection: Injection;
  readonly #ending = new AbortController();
  #stopped: Promise<void> | undefined;

  constructor(system: System, compile: Compile, afterTest: AfterTest) {
    this.#afterTest = afterTest;
    this.folder = system.workspace.recording.path;
    this.#system = system;
    this.#compile = compile;
    this.#injection = new Injection(system, compile, true);
    for (const fault of system.workspace.spec.faults) this.#injection.arm(fault);
    process.on('exit', this.#failIfUnfired);
  }

  get messages(): string[] {
    const path = join(this.folder, `${WIRE_LOG}.log`);
    this.#system.workspace.recording.wireLog.flush();
    return existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : [];
  }

  address(name: string): { host: string; port: number } {
    const taps = this.#system.services.flatMap((service) =>
      service.taps.map((tap) => ({ service: service.name, ...tap })),
    );
    const port = taps.find((tap) => tap.name === name || tap.service === name)?.port;
    if (port !== undefined) return { host: LOOPBACK[0], port };
    const names = taps.map((tap) => tap.name).join(', ');
    throw new UserError(`no service named "${name}" has a tap${names && `; these have one: ${names}`}.`);
  }

  inject(given: Fault): InjectedFault {
    if (this.#stopped) throw new UserError('the system has stopped, so no fault can be injected.');
    const fault = parseValue(
      releasableFaultSchema,
      given,
      'the fault',
      `A fault has ${keysOf(faultSchema)}.`,
    );
    const { spec } = this.#system.workspace;
    checkFault(fault, spec, groupsOf(spec), this.#compile);
    const armed = this.#injection.arm(fault);
    // The system may be shared by several tests, or never be stopped.
    this.#afterTest(() => {
      const unfired = this.#stopped ? '' : describeUnfired([armed.record(this.#injection.list.events)]);
      if (unfired !== '') throw new UserError(unfired);
    });
    const wait = (): Promise<string> => this.#waitFor(armed);
    let reached: Promise<string> | undefined;
    return {
      // The time counts from the first use, so a fault that nobody waits for may come late.
      get reached() {
        reached ??= wait();
        return reached;
      },
      release: () => armed.release(),
    };
  }

  stop(): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  /** A test that has seen `stop` reject is not told again. */
  async [Symbol.asyncDispose](): Promise<void> {
    await (this.#stopped?.catch(() => {}) ?? this.stop());
  }

  async #waitFor(armed: ArmedFault): Promise<string> {
    const limit = sleep(REACHED_MS, undefined, { signal: this.#ending.signal }).catch(() => {});
    const event = await Promise.race([armed.fired, limit]);
    if (event) return quoteEvent(event);
    throw new UserError(describeUnfired([armed.record(this.#injection.list.events)]));
  }

  async #stop(): Promise<void> {
    const system = this.#system;
    const { workspace } = system;
    const { check, timeoutMs } = workspace.spec;
    process.off('exit', this.#failIfUnfired);
    await system.watchBypasses()();
    const outcome = await this.#injection.end();
    this.#ending.abort();
    try {
      const unfired = describeUnfired(outcome.faults ?? []);
      if (unfired !== '') throw new UserError(unfired);
      if (check)
        await runStep(workspace, 'check', (onLine) =>
          system.launch(check, { role: 'check', log: workspace.logs.command, timeoutMs, onLine }),
        );
    } finally {
      if (workspace.recording.hasTelemetry) await system.settle(true);
      await system.drain();
      await system[Symbol.asyncDispose]();
      closeWorkspace(workspace, { ...system.outcome, ...outcome });
    }
  }

  /** For a program that forgot to stop the system, outside a test runner. */
  readonly #failIfUnfired = (): void => {
    const unfired = describeUnfired(this.#injection.records());
    if (unfired === '') return;
    this.#system.workspace.recording.say(unfired);
    process.exitCode ||= 1;
  };
}

function describeUnfired(records: readonly FaultRecord[]): string {
  return describeFaults([records.filter(({ fired }) => !fired)]).join('\n');
}
