/** Runs the command once on a running system: the reset, the command under its faults, and the check. */

import { sumBy } from '#common/counting';
import { once } from '#common/once';
import { maskSecrets } from '#common/safety/mask-secrets';
import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Event } from '../events/event.ts';
import type { EventKind } from '../events/kinds.ts';
import type { RunnerLaunch } from '../events/runner-launch.ts';
import type { Firing, PlannedFault } from '../faults/firing.ts';
import { loadCompiler } from '../faults/matcher.ts';
import type { Exit } from '../preloads/guard/writer.ts';
import type { Show } from '../processes/recorded-process.ts';
import type { ProcessOutcomes } from '../recording/folder.ts';
import type { Program, ProgramEnding } from '../system/program.ts';
import type { CommandSpec } from '../system/spec.ts';
import type { System } from '../system/system.ts';
import { isReplayedResult } from '../system/test-caches.ts';
import { Injection } from './injection.ts';
import { StuckRunner } from './stuck-runner.ts';

/** When a run's output passes 5,000 lines, 1,250 are dropped from the middle, so its start and its end are kept. */
const MAX_LINES = 5_000;

export interface ExecutionOptions {
  readonly faults: readonly PlannedFault[];
  readonly needsEvents: boolean;
  readonly timeoutMs: number | undefined;
  /** Gets the output. With it, the command also reads this process's input. */
  readonly show?: Show;
  /** Waits for what the end of the run sets off, before the processes that the command left running are stopped. */
  linger(): Promise<void>;
}

export interface Execution {
  /** For the manifest. */
  readonly outcome: ProcessOutcomes;
  /** What the command and the check printed. */
  readonly output: readonly string[];
  /** The index in `output` at which the command or the check was told to end, if either was. */
  readonly stoppedAt: number | undefined;
  readonly runners: readonly RunnerLaunch[];
  /** The failure message of each test, as far as a source of events knows it. */
  readonly failureMessages?: ReadonlyMap<string, string> | undefined;
  readonly events: readonly Event[];
  readonly overflowed: ReadonlySet<EventKind>;
  readonly firings: readonly Firing[];
  readonly bypasses: readonly string[];
  /** Whether the command and the check ended before any signal came. */
  readonly isFinished: boolean;
  /** The time spent on builds that later runs will reuse. */
  readonly buildMs: number;
}

/** @throws UserError if a command cannot be started, or the reset fails */
export async function execute(
  system: System,
  command: CommandSpec,
  options: ExecutionOptions,
): Promise<Execution> {
  const { spec, logs, recording, interruption } = system.workspace;
  const { faults, timeoutMs, show } = options;
  const compile = await loadCompiler(faults);
  await system.reset();
  if (interruption.signal.aborted)
    return {
      outcome: {},
      output: [],
      stoppedAt: undefined,
      runners: [],
      events: [],
      overflowed: new Set(),
      firings: [],
      bypasses: [],
      isFinished: false,
      buildMs: 0,
    };
  const output: string[] = [];
  const leftovers = new Set<Program>();
  let isReplayed = false;
  let stoppedAt: number | undefined;
  // A stuck runner is left alone if its output is shown, since the user may want to look at the process that hangs.
  using stuck = show ? undefined : new StuckRunner(system.workspace.cleanUps);
  await using resources = new AsyncDisposableStack();
  resources.defer(() => stopAll(leftovers).then(() => {}));
  const keepsEvents = options.needsEvents || faults.length > 0;
  const injection = resources.use(new Injection(system, compile, keepsEvents));
  const onLine = (line: string): void => {
    isReplayed ||= isReplayedResult(line);
    stuck?.add(line);
    if (output.push(line) > MAX_LINES) output.splice(Math.max(stoppedAt ?? 0, MAX_LINES / 2), MAX_LINES / 4);
    system.journal.print(logs.command, line);
  };
  const onGivingUp = (): void => {
    stoppedAt ??= output.length;
  };
  const askForReport = (interrupt: () => void): boolean => {
    // pytest names no failed test before its summary.
    const isPytest = system.runners.launches.at(-1)?.runner === 'pytest';
    if (isPytest) interrupt();
    return isPytest || system.sources.some((source) => source.askWhereStuck?.());
  };
  const builtMs = (): number => sumBy(system.sources, (source) => source.buildMs ?? 0);
  const run = async (role: string, what: CommandSpec): Promise<ProgramEnding> => {
    const program = await system.launch(what, {
      role,
      log: logs.command,
      timeoutMs,
      show,
      onLine,
      onGivingUp,
      askForReport,
      excusedMs: builtMs,
    });
    leftovers.add(program);
    // A run can be analyzed and compared even if it prints nothing.
    recording.folders.appendLog(logs.command, '');
    injection.save();
    if (role === 'command')
      stuck?.watch(
        {
          pids: program.pids,
          activity: () => system.runners.activity,
          isDelayed: () => system.delays.areRecent,
          mayHaveChangedFiles: () => system.guard?.hasChangedFiles ?? true,
        },
        program.endAsFailed,
      );
    return program.ended.finally(() => stuck?.[Symbol.dispose]());
  };

  const endWatch = once(system.watchBypasses());
  resources.defer(() => endWatch().then(() => {}));
  const startedAt = new Date().toISOString();
  for (const fault of faults) injection.arm(fault);
  for (const source of system.sources) source.beginCommand?.(faults, keepsEvents);
  const ofCommand = await run('command', command);
  let endedAt = new Date().toISOString();
  for (const source of system.sources) source.endCommand?.();
  if (!ofCommand.timed_out && !ofCommand.hung_after_failure && !ofCommand.signal) stuck?.noteEnd();
  const runners = system.runners.launches;
  system.guard?.endCommand(exitOf(ofCommand));
  const ofFaults = await injection.end();
  const bypasses = await endWatch();
  const check =
    ofCommand.timed_out || ofCommand.hung_after_failure || interruption.signal.aborted
      ? undefined
      : spec.check;
  const ofCheck = check && (await run('check', check));
  if (ofCheck) endedAt = new Date().toISOString();
  const isFinished = !interruption.signal.aborted;
  await options.linger();
  const stoppingAt = new Date().toISOString();
  const hadLeftovers = await stopAll(leftovers);
  system.guard?.endRun();
  await system.drain();
  const hasCheckFailed = ofCommand.exit_status === 0 && Boolean(ofCheck?.exit_status);
  const ending = hasCheckFailed ? { ...ofCheck, check_failed: true as const } : ofCommand;
  const outcome: ProcessOutcomes = {
    command_log: `${logs.command}.log`,
    command_started_at: startedAt,
    command_ended_at: endedAt,
    ...ending,
    ...(check && { check: maskSecrets([check.run].flat().join(' ')) }),
    ...(isReplayed && ending.exit_status === 0 ? { replayed: true } : {}),
    ...ofFaults,
    ...(bypasses.length > 0 && ofFaults.faults && { faults: ofFaults.faults.map(withBypass) }),
    ...(hadLeftovers && { stopping_at: stoppingAt }),
  };
  const [{ events, overflowed }, { firings }] = [injection.list, injection];
  return {
    outcome,
    output,
    stoppedAt,
    runners,
    failureMessages: system.sources.find((source) => source.failureMessages)?.failureMessages,
    events,
    overflowed,
    firings,
    bypasses,
    isFinished,
    buildMs: builtMs(),
  };
}

function exitOf({ exit_status, signal, timed_out, hung_after_failure }: ProgramEnding): Exit {
  return signal || timed_out || hung_after_failure ? 'signaled' : exit_status === 0 ? 'passed' : 'failed';
}

function withBypass(record: FaultRecord): FaultRecord {
  return record.apart ? { ...record, bypassed: true } : record;
}

/** Ends what some commands have left running, and forgets them. @returns whether there was anything */
async function stopAll(programs: Set<Program>): Promise<boolean> {
  const stopping = Array.from(programs, (program) => program.stop());
  programs.clear();
  return (await Promise.all(stopping)).includes(true);
}
