/** Runs a command that ends by itself: the test, or a step around it. */

import { setTimeout as sleep } from 'node:timers/promises';
import { quoteLine } from '#common/safety/quote-line';
import { UserError } from '#common/user-error';
import { describeEnding, type Ending, type RecordingManifest } from '#formats/files/recording-manifest';
import { orUndefined } from '../machine/or-undefined.ts';
import { startTree } from '../processes/process-tree.ts';
import { type RecordedProcess, recordOutput, type Show } from '../processes/recorded-process.ts';
import type { Stop } from '../processes/tree-control.ts';
import { OutputLog } from '../recording/output-log.ts';
import type { Delays } from './delays.ts';
import type { CommandSpec } from './spec.ts';
import { Templates } from './templates.ts';
import { uncachedVariables } from './test-caches.ts';
import { type Workspace, wordsOfCommand } from './workspace.ts';

/** The exit status that `timeout` gives. */
const TIMED_OUT = 124;
/** A program, and any process that it leaves running, gets 5 s to end before it is killed. */
const GRACE_MS = 5_000;
/** The grace period drops to 1 s once a process of this experiment has had to be killed. */
const SHORT_GRACE_MS = 1_000;

export type ProgramEnding = Ending & Pick<RecordingManifest, 'timed_out' | 'hung_after_failure'>;

export interface ProgramOptions {
  /** What messages call the program: `command`, `reset`. */
  readonly role: string;
  readonly log: string;
  /** The program's whole environment, if it runs beside a system. */
  readonly env?: NodeJS.ProcessEnv;
  /** The delays of that system, which are ended before the program gets a signal. */
  readonly delays?: Delays;
  readonly timeoutMs?: number | undefined;
  /** Gets the program's output. If this is set, the program also reads this process's input. */
  readonly show?: Show | undefined;
  onLine?(line: string): void;
  /** Called before the program gets a signal for not ending by itself. */
  onGivingUp?(): void;
  /** Called at the timeout. @returns whether the program was asked to report what has happened so far, and to end */
  askForReport?(interrupt: () => void): boolean;
  /** The time so far that does not count toward the timeout, such as a first build. */
  excusedMs?(): number;
}

export interface Program extends Pick<RecordedProcess, 'has' | 'pids'> {
  readonly ended: Promise<ProgramEnding>;
  /** Ends the program as failed, since its test runner has reported a failure and hangs. */
  endAsFailed(): void;
  /**
   * Ends the processes that the program left running, and saves the rest of its output.
   * @returns whether anything was running
   */
  stop(): Promise<boolean>;
}

/** The environment of every process of a system, before the process's own variables are added. */
export function baseEnvironment(): NodeJS.ProcessEnv {
  // Python holds back its output in a pipe, so its lines would get late times.
  return { PYTHONUNBUFFERED: '1', ...process.env, ...uncachedVariables(process.env) };
}

/** @throws UserError if the program cannot be started */
export async function startProgram(
  workspace: Workspace,
  command: CommandSpec,
  options: ProgramOptions,
): Promise<Program> {
  const { recording, interruption, stops } = workspace;
  const { role, timeoutMs, show, delays } = options;
  const tree = await startTree(command.run, {
    env: options.env ?? { ...baseEnvironment(), ...command.env },
    folder: command.folder,
    stdin: show ? 'inherit' : 'ignore',
    graceMs: stops.wasForced ? SHORT_GRACE_MS : GRACE_MS,
  });
  recording.begin();
  const log = new OutputLog(recording.folders, options.log, wordsOfCommand(command), options.onLine);
  const running = recordOutput(tree, log, show);
  const afterDelays = async (send: () => unknown): Promise<void> => {
    await delays?.end();
    await send();
  };
  const listening = interruption.listen((signal, isForced) =>
    isForced ? running.signal(signal) : void afterDelays(() => running.signal(signal)),
  );
  if (interruption.signal.aborted) tree.signal('SIGINT');
  let late: ProgramEnding | undefined;
  const noteStop = (stop: Stop): Stop => {
    stops.wasForced ||= stop === 'killed';
    return stop;
  };
  const giveUp = (ending: ProgramEnding): void => {
    if (late) return;
    late = ending;
    log.note(`${ending.timed_out ? 'ERROR ' : ''}dsdebug: the ${role} ${describeEnding(ending)}`);
    if (!ending.timed_out) options.onGivingUp?.();
    void afterDelays(async () => {
      if (ending.timed_out && options.askForReport?.(() => tree.signal('SIGINT')))
        await Promise.race([running.exited, sleep(GRACE_MS, undefined, { ref: false })]);
      options.onGivingUp?.();
      noteStop(await tree.stop());
    });
  };
  const startMs = performance.now();
  const checkTime = (limitMs: number): void => {
    const leftMs = startMs + limitMs + (options.excusedMs?.() ?? 0) - performance.now();
    if (leftMs >= 1) timer = setTimeout(checkTime, leftMs, limitMs);
    else giveUp({ timed_out: limitMs / 1_000, exit_status: TIMED_OUT });
  };
  let timer = timeoutMs === undefined ? undefined : setTimeout(checkTime, timeoutMs, timeoutMs);
  return {
    has: running.has,
    pids: running.pids,
    ended: running.exited.then((ending) => {
      clearTimeout(timer);
      return late ?? ending;
    }),
    endAsFailed: () => giveUp({ hung_after_failure: true, exit_status: 1 }),
    async stop() {
      using _listening = listening;
      if (delays?.areRecent && running.isRunning() !== false) await delays.end();
      const wasRunning = noteStop(await running.stop()) !== 'had ended';
      if (wasRunning) recording.report(`stopped the processes that the ${role} left running`);
      return wasRunning;
    },
  };
}

/**
 * Runs a step that a run depends on, such as `setup`. @throws UserError if the step fails, unless it was interrupted
 */
export async function runStep(
  workspace: Workspace,
  role: string,
  start: (onLine: (line: string) => void) => Promise<Program>,
): Promise<void> {
  let lastLine = '';
  const program = await start((line) => {
    lastLine = line.trim() || lastLine;
  });
  const ending = await program.ended;
  await program.stop();
  if (ending.exit_status === 0 || workspace.interruption.signal.aborted) return;
  const words = lastLine === '' ? '' : `; its last line is "${quoteLine(lastLine)}"`;
  throw new UserError(
    `"${role}" ${describeEnding(ending)}${words}. Its output is in ${workspace.recording.folders.current.path}.`,
  );
}

/** In a cluster, `setup` runs in the shared folder, without the variables that name a port or a run. */
function inShared(setup: CommandSpec, { spec, shared }: Workspace): CommandSpec {
  if (shared === undefined) return setup;
  const [templates, place] = [
    new Templates(spec, { folders: { folder: spec.home, shared: shared.path } }),
    { what: '"setup"' },
  ];
  const known = Object.entries(setup.env ?? {}).map(([name, value]) =>
    orUndefined(() => templates.variables({ [name]: value }, place)),
  );
  return { run: templates.command(setup.run, place), folder: shared.path, env: Object.assign({}, ...known) };
}

/** Runs the system's `setup`, if it has one. @throws UserError if that fails */
export async function setUp(workspace: Workspace): Promise<void> {
  if (workspace.spec.setup === undefined) return;
  const setup = inShared(workspace.spec.setup, workspace);
  await runStep(workspace, 'setup', (onLine) =>
    startProgram(workspace, setup, { role: 'setup', log: workspace.logs.setup, onLine }),
  );
}
