/** Records one run of the command. Without a command, it records until a signal comes. */

import { once } from 'node:events';
import { SIGNALS } from '#formats/otlp/schema';
import { loadCompiler } from './faults/matcher.ts';
import { MovedLines } from './faults/moved-lines.ts';
import type { Show } from './processes/recorded-process.ts';
import type { ProcessOutcomes } from './recording/folder.ts';
import { execute } from './runs/execution.ts';
import { Injection } from './runs/injection.ts';
import { setUp } from './system/program.ts';
import { System } from './system/system.ts';
import { closeWorkspace, type Workspace } from './system/workspace.ts';
import { FailureReader } from './verdicts/failure.ts';
import { judgeRun } from './verdicts/judge-run.ts';

export interface Spectator {
  /** Gets the command's output. */
  readonly show: Show;
  /** Called when there is no command, with the variables that lead a program's telemetry to the recording. */
  onWaiting(variables: Readonly<Record<string, string>>): void;
}

/** @returns what the manifest says of the run @throws UserError if the system cannot run */
export async function recordOnce(
  workspace: Workspace,
  { show, onWaiting }: Spectator,
): Promise<ProcessOutcomes> {
  const { spec, recording, logs } = workspace;
  const { command, timeoutMs } = spec;
  const lines = new MovedLines(spec.faults);
  let system = new System(workspace);
  let outcome: ProcessOutcomes = {};
  try {
    await setUp(workspace);
    for (;;) {
      await system.start();
      if (command === undefined) {
        outcome = await waitForSignal(system, onWaiting);
        return outcome;
      }
      const linger = (): Promise<void> => system.settle(true);
      const options = { faults: lines.faults, timeoutMs, show, linger, needsEvents: false };
      const done = await execute(system, command, options);
      ({ outcome } = judgeRun(done, new FailureReader(undefined)));
      if (!done.isFinished || !(await lines.learn(done.events, outcome.failure !== undefined)))
        return outcome;
      recording.say(
        'the source line of a fault had no such operation. Running the command again, to hit it where it is now.',
      );
      await system[Symbol.asyncDispose]();
      recording.discardLogs();
      for (const name of [`${logs.command}.log`, ...SIGNALS.map((signal) => `${signal}.jsonl`)])
        recording.folders.current.clear(name);
      system = new System(workspace, lines.needsTrace ? 'traced' : 'usual');
    }
  } finally {
    await system[Symbol.asyncDispose]();
    closeWorkspace(workspace, { ...system.outcome, ...outcome });
  }
}

async function waitForSignal(system: System, onWaiting: Spectator['onWaiting']): Promise<ProcessOutcomes> {
  const { spec, recording, interruption } = system.workspace;
  await system.reset();
  await using injection = new Injection(system, await loadCompiler(spec.faults), spec.faults.length > 0);
  for (const fault of spec.faults) injection.arm(fault);
  recording.begin();
  injection.save();
  onWaiting(system.variables);
  if (!interruption.signal.aborted) await once(interruption.signal, 'abort');
  const outcome = await injection.end();
  await system.settle(true);
  return outcome;
}
