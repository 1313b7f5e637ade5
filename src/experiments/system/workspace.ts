/**
 * The workspace holds what lasts for a whole experiment, while its services are started and stopped: the recording, the
 * shared folders, and what earlier runs have shown. A slot is room for one run beside others.
 */

import { availableParallelism } from 'node:os';
import { removeAbandoned } from '#common/temporary-folder';
import { programName, wordsOf } from '#formats/files/program-name';
import type { Source } from '../events/source.ts';
import { GoFolder } from '../preloads/go/folder.ts';
import { Originals } from '../preloads/guard/originals.ts';
import { Interruption } from '../processes/interruption.ts';
import type { ProcessOutcomes } from '../recording/folder.ts';
import { Recording } from '../recording/recording.ts';
import { WIRE_LOG } from '../recording/wire-log.ts';
import { Scratch } from './scratch.ts';
import { type CommandSpec, hasTaps, isCluster, type SystemSpec } from './spec.ts';
import { learnSystem } from './system-secrets.ts';

const MAX_SLOTS = 8;

export interface WorkspaceSettings {
  readonly out: string;
  /** Whether each run has a folder of its own. */
  readonly isRepeated: boolean;
  /** Where OTLP is received. By default at a free port of loopback. */
  readonly otlp?: { readonly host: string; readonly port: number };
  /** The name of the test in the logs, if it is not that of the command. */
  readonly caller?: string;
  /** Shows a message to the user. */
  say(message: string): void;
  /** Gets the address for OTLP, each time that a system starts. */
  onListening?(endpoint: string): void;
  /** Creates further sources of events for each system, beside its taps and preloads. */
  newSources?(): Source[];
}

export interface Workspace extends Pick<WorkspaceSettings, 'otlp' | 'onListening' | 'newSources'> {
  readonly spec: SystemSpec;
  readonly recording: Recording;
  readonly interruption: Interruption;
  /** What existed before the first run. Undefined without preloads, which alone show what happens to files. */
  readonly originals: Originals | undefined;
  /** Where `go test` keeps its builds. Undefined without preloads. */
  readonly go: GoFolder | undefined;
  /** In a cluster, the folder that all runs share. */
  readonly shared: Scratch | undefined;
  /** How long the slowest start of the services has taken. */
  readonly starts: { longestMs?: number };
  /** Set once a process of a command had to be killed, since it outlasted SIGTERM. */
  readonly stops: { wasForced?: boolean };
  /** The longest that a test runner has been silent between its summary and its end. */
  readonly cleanUps: { longestMs?: number };
  /** The names of the logs. The check writes into the command's log, since a failed check fails the run. */
  readonly logs: Readonly<Record<'command' | 'setup' | 'reset', string>>;
}

/** Creates the folder, and starts no process. @throws UserError if the folder or a followed file cannot be used */
export function openWorkspace(spec: SystemSpec, settings: WorkspaceSettings): Workspace {
  const { services, follow, command } = spec;
  const originals = spec.instrument ? new Originals(command?.folder ?? process.cwd(), follow) : undefined;
  removeAbandoned();
  const recording = new Recording({
    ...settings,
    command: [command?.run ?? []].flat(),
    follow,
    reserved: [...services.map(({ name }) => name), ...(spec.instrument || hasTaps(spec) ? [WIRE_LOG] : [])],
  });
  learnSystem(spec);
  const logs = {
    command: recording.claim(settings.caller ?? programName(wordsOfCommand(command))),
    setup: recording.claim('setup'),
    reset: recording.claim('reset'),
  };
  const shared = isCluster(spec) ? new Scratch() : undefined;
  return {
    ...settings,
    spec,
    recording,
    interruption: new Interruption(),
    originals,
    go: spec.instrument ? new GoFolder() : undefined,
    shared,
    starts: {},
    cleanUps: {},
    stops: {},
    logs,
  };
}

/**
 * How many runs can go side by side. More than one needs a cluster without a fixed port, a followed file or a `reset`.
 */
export function slotsOf({ spec, otlp }: Workspace): number {
  const isFixed = spec.services.some(({ tap, ready }) => tap !== undefined || typeof ready === 'number');
  // Runs would undo each other's data with a `reset`.
  const isShared = isFixed || spec.follow.length > 0 || spec.reset !== undefined || Boolean(otlp?.port);
  // A cluster mostly waits, so each core can run two: 4 on two cores. The limit is 8, since one thread passes all
  // messages.
  return isCluster(spec) && !isShared ? Math.min(MAX_SLOTS, 2 * availableParallelism()) : 1;
}

/**
 * The most runs of a command without services that may go side by side, provided that its runs share nothing. Only the
 * preloads can show what runs share.
 */
export function mostSlotsOf({ spec }: Workspace): number {
  const isAlone = spec.services.length + spec.follow.length === 0 && !spec.reset && !spec.check;
  return isAlone && spec.instrument ? Math.min(MAX_SLOTS, 2 * availableParallelism()) : 1;
}

/** @param outcome of the one run, or with repeats of the time outside the runs */
export function closeWorkspace({ recording, shared, go }: Workspace, outcome: ProcessOutcomes): void {
  recording.finish(outcome);
  shared?.[Symbol.dispose]();
  go?.[Symbol.dispose]();
}

export function wordsOfCommand(command: CommandSpec | undefined): readonly string[] {
  return typeof command?.run === 'string' ? wordsOf(command.run) : (command?.run ?? []);
}
