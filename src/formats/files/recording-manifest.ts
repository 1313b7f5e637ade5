/**
 * Defines and reads the manifest of a recording: what ran, how it ended, and whether all of it was saved. A recording
 * is the folder in which dsdebug (the recorder) saves the output of a command and of the services started for it. A run
 * is one execution of the command. A fault is a disturbance injected into a run, such as a hold, which delays a
 * message. A fault fires at the message that matches its `on`, or at the source line `at`, and `until` names the
 * message that ends it. A tap is a proxy through which the recorder sees messages, a preload reports operations from
 * inside a program, and a search tries faults over many runs.
 */

import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import * as z from 'zod';
import { memoize } from '#common/collections';
import { selectorSchema, triggerSchema } from '#common/fault';
import type { Period } from '#common/interval';
import { asNumber, asString, elementsOf, isObject, type JsonObject, objectsIn } from '#common/json';
import type { Failures } from '#common/statistics/fisher';
import { fileContent, type Located, openContent, readPart } from './content.ts';

export const RECORDING_MANIFEST = 'dsdebug-recording.json';
/** The subfolder with what the command wrote into `{{run}}`. */
export const RUN_FILES = 'files';
export const GIT_IGNORE = '.gitignore';
/** In the folder of a search: the file from which it is resumed. */
export const SEARCH_FILE = 'dsdebug-search.json';
/** The most bytes that are read of a manifest. This is more than the longest command line takes. */
const MAX_MANIFEST_BYTES = 16 * 2 ** 20;

/** How a process ended. */
export interface Ending {
  /** As a shell reports it: 128 plus its number for a signal. */
  exit_status?: number;
  /** The signal that killed it. */
  signal?: string;
}

export interface ServiceRecord extends Ending {
  /** Its output is in `NAME.log`. */
  name: string;
  /** With secrets masked. Its templates are not filled in. */
  command: string;
  /** For a replica: the name of its service in the system file. */
  group?: string;
  /** Absent if it was running when the recording ended. */
  ended_at?: string;
  /** Set if the recorder ended it. */
  stopped?: true;
  /** Set if it did not shut down within this many seconds, and was killed. */
  killed_after?: number;
}

/** A message, or a line of output, as its decoder understood it. Its texts are masked. */
const messageRecord = z.object({
  from: z.string(),
  /** Absent for a line of output, and for any other event without a receiver. */
  to: z.string().optional(),
  /** Its first 1,000 characters. */
  text: z.string(),
  /** The part of the text that names it, usually its operation and key. It can be a fault's `on`. */
  head: z.string(),
  keys: z.array(z.string()),
  access: z.enum(['read', 'write', 'none']),
  /** The source line that caused it, if a preload found one. */
  site: z.string().optional(),
  /** In the list of a run: how often it was sent, if more than once. */
  count: z.number().optional(),
  /** In that list: set if it was answered with an error each time. */
  failed: z.literal(true).optional(),
});
export type MessageRecord = z.infer<typeof messageRecord>;

const names = z.union([z.string(), z.array(z.string())]).optional();
/** The keys that the user of a fault gave, as far as readers interpret them. Other settings of an action are kept too. */
const storedFault = triggerSchema.extend({
  ms: z.number().optional(),
  until: z.union([z.string(), selectorSchema]).optional(),
  target: names,
  others: names,
  direction: z.enum(['in', 'out']).optional(),
  reset: z.boolean().optional(),
  after: z.boolean().optional(),
});

/** A fault that was to be injected into a run. Secrets in its texts are masked. */
const faultRecord = z.object({
  ...storedFault.shape,
  /** Empty if it has only a source line. */
  on: z.string(),
  /** The `at` that its user gave. In a manifest, `at` is the message at which it fired. */
  line: z.string().optional(),
  /**
   * The source lines that replaced the fault's `at`, and the `at` in its `until`, because the given lines had no such
   * event.
   */
  moved: z.object({ at: z.string().optional(), until: z.string().optional() }).optional(),
  /** Set for a hold that was kept past its `until`, because a run in which `until` ended the hold had passed. */
  whole: z.literal(true).optional(),
  /** Set for a hold of a search that also ends once nothing new has happened for this long. */
  quiet_ms: z.number().optional(),
  fired: z.boolean(),
  fired_at: z.string().optional(),
  /** When its effect was over. For `kill`, when the service was ready again. */
  ended_at: z.string().optional(),
  /** What it fired at: `worker -> db #3: HSET job:7`, or `worker: a line of output`. */
  at: z.string().optional(),
  /** The services that it paused, isolated, killed or cut off, or both ends of the connection that it held or cut. */
  hit: z.array(z.string()).optional(),
  /** For a partition: the services on the other side. */
  apart: z.array(z.string()).optional(),
  /** For a partition: whether a link between two services passed no tap, so that it may have cut less than it says. */
  bypassed: z.literal(true).optional(),
  /** If it names roles: who was taken to lead each of their groups, and why. */
  leaders: z.array(z.object({ group: z.string(), name: z.string(), why: z.string() })).optional(),
  /** The message or line that matched `on`; with `reply`, the request. Earlier builds wrote only `at`. */
  message: messageRecord.optional(),
  /** The message at which `until` ended it. Absent if that never came. */
  until_message: messageRecord.optional(),
  /** For a delay: the messages that passed it and may have raced with it, and the requests that waited for its end. */
  rivals: z.array(messageRecord).optional(),
  waiting: z.array(messageRecord).optional(),
  /** For a delayed write: its sender's last read of the same data, and what that sender did just before and since. */
  lead_up: z
    .object({ before: z.array(messageRecord), read: messageRecord, since: z.array(messageRecord) })
    .optional(),
  /**
   * Why the fault did not fire. `released`: a test released it first. `taken`: a fault with another action took its
   * message. `overlapped`: another hold of the search was still active. `one side`: a partition's roles left one side
   * empty. `unsafe`: a delay could have cost a file.
   */
  missed: z.enum(['released', 'taken', 'overlapped', 'one side', 'unsafe']).optional(),
  /** If it did not fire: the service that had no process left that it could hit. */
  unreachable: z.string().optional(),
  /** If it did not fire: how many messages matched, and those most like `on`. */
  matches: z.number().optional(),
  nearest: z.array(z.string()).optional(),
  /** If nothing matched: the `head` of the nearest message about the same key or resource. */
  successor: z.string().optional(),
});
export type FaultRecord = z.infer<typeof faultRecord>;

/** The keys of a fault that its user gave. */
export function settingsOf({ on, at: _message, line, ...record }: FaultRecord): z.infer<typeof storedFault> {
  const settings = Object.fromEntries(
    Object.entries(record).filter(([key]) => key in storedFault.shape || !(key in faultRecord.shape)),
  );
  return { action: record.action, ...(on && { on }), ...(line && { at: line }), ...settings };
}

/** How a run failed. It is decided when the run ends, and a verification compares by it. Its texts are masked. */
const failureRecord = z.object({
  /** What the command printed, or else how it ended. */
  line: z.string(),
  is_quoted: z.boolean(),
  /** The same for failures that differ only in their numbers and ids. */
  kind: z.string(),
  /** The text of `--fails-with`, if the failure had it. */
  named: z.string().optional(),
});
export type FailureRecord = z.infer<typeof failureRecord>;

/** A child program or a service that ended with an error by itself. */
const crashRecord = z.object({ name: z.string(), ending: z.string() });
export type CrashRecord = z.infer<typeof crashRecord>;

/** The content of the manifest file. The inherited exit status and signal are those of the command. */
export interface RecordingManifest extends Ending {
  format: 1;
  /** With secrets masked. Empty if only OTLP was received. */
  command: readonly string[];
  /** The file of the command's output. */
  command_log?: string;
  started_at: string;
  command_started_at?: string;
  command_ended_at?: string;
  /** When the recorder got its first signal. */
  interrupted_at?: string;
  /** When it began to stop the processes that were still running. */
  stopping_at?: string;
  ended_at?: string;
  services?: readonly ServiceRecord[];
  /** The number of a repeated command's run; 0 for the time outside the runs. */
  run?: number;
  /** The same in all folders of one repeated command. */
  recording?: string;
  faults?: readonly FaultRecord[];
  /** In a run with faults: each different message that is no reply, in their order. */
  messages?: readonly MessageRecord[];
  /** Set if there were too many to list them all. */
  more_messages?: true;
  /** Set if the run has failed. Earlier builds did not store it. */
  failure?: FailureRecord;
  /** In a run with faults: the programs that a preloaded process started, and that ended with an error. */
  failed_programs?: readonly CrashRecord[];
  /** The system's `check`, with secrets masked, if it ran. */
  check?: string;
  /** Set if the command passed, and the exit status is that of the system's `check`. */
  check_failed?: true;
  /** Set if the recorder ended the command after this many seconds. The run has then failed. */
  timed_out?: number;
  /** Set if the recorder ended the command, whose test runner had reported a failure and did not end. */
  hung_after_failure?: true;
  /** Set if the command only printed the cached result of an earlier run. Its status is then no evidence. */
  replayed?: true;
  /** What the recording lacks, as clauses. */
  missing?: readonly string[];
  /** False until the recorder has ended without losing anything. */
  complete: boolean;
}

/** The command or a service of a recording. */
export interface ProcessState extends Ending {
  readonly name: string;
  /** For a replica: the name of its service in the system file. */
  readonly group?: string | undefined;
  /** The path of its output. */
  readonly log: string;
  /** Undefined if it was still running. */
  readonly endMs: number | undefined;
  readonly wasStopped: boolean;
  /** Set if the ending is that of the system's `check`, after a command that passed. */
  readonly isCheck?: true;
}

/** One run of a recorded command. */
export interface CommandRun {
  readonly outcome: 'passed' | 'failed' | 'replayed' | 'unfinished';
  readonly commandLine: string;
  readonly isTimedOut: boolean;
  /** Undefined if it passed, and in the recordings of earlier builds. */
  readonly failure?: FailureRecord | undefined;
  /** Its services and child programs that ended with an error by themselves. */
  readonly crashes?: readonly CrashRecord[];
  /** Set if the system's `check` ran. */
  readonly check?: { readonly commandLine: string; readonly hasFailed: boolean };
  /** The command of each service without its own name. Two copies of one agent have the same. */
  readonly roles?: ReadonlyMap<string, string>;
  /** Undefined if the manifest lists none, as without faults and in the recordings of earlier builds. */
  readonly messages?: { readonly listed: readonly MessageRecord[]; readonly isComplete: boolean };
  /** Set for a repeated command. `saved` counts the runs in the folders around it, whether they are inputs or not. */
  readonly series?: { readonly id: string; readonly number: number; readonly saved: Failures };
}

/** What a manifest tells an analysis. */
export interface RecordingState {
  readonly folder: string;
  /** Why it may lack a part of the run, as a clause. */
  readonly gap?: string;
  /**
   * How its command ended, unless it succeeded. Worded to follow "the": `command recorded in run1 failed with exit
   * status 1`.
   */
  readonly failure?: string;
  /** When its services were taken for ready and the command was started. */
  readonly readyMs?: number;
  /** From the end of the command, or from Ctrl-C, to the end of the recording. */
  readonly teardown?: Period;
  /** From when the recorder stopped or interrupted its processes. Undefined if it did neither. */
  readonly stopMs?: number;
  /** Whether it is one folder of a repeated command. */
  readonly isRepeat?: boolean;
  readonly faults?: readonly FaultRecord[];
  readonly command?: ProcessState;
  /** Undefined without a command, and for the time outside the runs. */
  readonly commandRun?: CommandRun;
  readonly isUnreadable?: true;
  readonly services?: readonly ProcessState[];
}

/** `exited with status 3`, or `did not end within 30 s`. */
export function describeEnding(
  ending: Ending & Pick<RecordingManifest, 'timed_out' | 'hung_after_failure'>,
): string {
  if (ending.hung_after_failure) return 'did not end after a test had failed';
  const { exit_status: status, signal, timed_out: seconds } = ending;
  if (seconds !== undefined) return `did not end within ${seconds} s`;
  return signal === undefined ? `exited with status ${status}` : `was killed by ${signal}`;
}

/** Whether a line is the one that the recorder adds to the log of a service that it kills. */
export function isKillNote({ message }: { readonly message: string }): boolean {
  return message.endsWith(' was killed by an injected fault');
}

/** Whether a file describes a recording or its folder, and so is no input. */
export function isRecordingMetadata(path: string): boolean {
  return [RECORDING_MANIFEST, GIT_IGNORE, SEARCH_FILE, `${SEARCH_FILE}.new`].includes(basename(path));
}

/**
 * The states of the recordings among the inputs of a call.
 * @param files all that were opened, which includes the manifests in folders and archives
 * @param onDisk the files whose manifest may be beside them without having been passed
 */
export function readRecordings(
  files: readonly Located[],
  onDisk: readonly string[],
  mayRead?: (realPath: string) => boolean,
): RecordingState[] {
  const manifests = new Map<string, Located>();
  for (const folder of new Set(onDisk.map((path) => dirname(path)))) {
    const path = join(folder, RECORDING_MANIFEST);
    if (existsSync(path)) manifests.set(path, { path, content: fileContent(path, mayRead) });
  }
  for (const file of files) if (basename(file.path) === RECORDING_MANIFEST) manifests.set(file.path, file);
  const savedIn = memoize((root: string): Failures => {
    const [failed = 0, passed = 0] = ['failed', 'passed'].map((name) => countRuns(join(root, name), mayRead));
    return { failed, runs: failed + passed };
  });
  return Array.from(manifests.values(), (file) => describe(file, savedIn));
}

/** 0 if the folder is missing, in an archive, or not to be read. */
function countRuns(folder: string, mayRead?: (realPath: string) => boolean): number {
  try {
    if (mayRead?.(realpathSync.native(folder)) === false) return 0;
    return readdirSync(folder).filter((name) => existsSync(join(folder, name, RECORDING_MANIFEST))).length;
  } catch {
    return 0;
  }
}

function commandRunOf(manifest: JsonObject, folder: string, savedIn: (root: string) => Failures): CommandRun {
  const [status, number] = [asNumber(manifest.exit_status), asNumber(manifest.run)];
  const isTimedOut = manifest.timed_out !== undefined;
  const isCutShort =
    (timeOf(manifest.interrupted_at) ?? Infinity) < (timeOf(manifest.command_ended_at) ?? Infinity);
  const isUnfinished = isCutShort || (status === undefined && !isTimedOut);
  const passed = manifest.replayed === true ? 'replayed' : 'passed';
  const given = elementsOf(manifest.messages);
  const listed = given.flatMap((message) => messageRecord.safeParse(message).data ?? []);
  const root = basename(folder) === 'unfinished' ? dirname(folder) : dirname(dirname(folder));
  return {
    outcome: isUnfinished ? 'unfinished' : status !== 0 || isTimedOut ? 'failed' : passed,
    commandLine: elementsOf(manifest.command).join(' '),
    isTimedOut,
    failure: failureRecord.safeParse(manifest.failure).data,
    crashes: [
      ...elementsOf(manifest.failed_programs).flatMap((crash) => crashRecord.safeParse(crash).data ?? []),
      ...objectsIn(manifest.services).flatMap(({ name, exit_status, stopped }) =>
        exit_status && !stopped ? { name: String(name), ending: `exit ${exit_status}` } : [],
      ),
    ],
    ...(typeof manifest.check === 'string' && {
      check: { commandLine: manifest.check, hasFailed: manifest.check_failed === true },
    }),
    roles: new Map(
      objectsIn(manifest.services).map(({ name, command }) => [
        String(name),
        String(command).replaceAll(` ${name}`, ''),
      ]),
    ),
    ...(manifest.messages !== undefined && {
      messages: {
        listed,
        isComplete: manifest.more_messages === undefined && listed.length === given.length,
      },
    }),
    ...(number && { series: { id: asString(manifest.recording) ?? root, number, saved: savedIn(root) } }),
  };
}

function describe(file: Located, savedIn: (root: string) => Failures): RecordingState {
  const folder = dirname(file.path);
  const name = basename(folder);
  const manifest = parse(file);
  if (!isObject(manifest) || manifest.format !== 1)
    return {
      folder,
      isUnreadable: true,
      gap: `the manifest in ${name} cannot be read, so the recording may be incomplete`,
    };
  const { complete, ended_at: end, exit_status: status, signal } = manifest;
  const [missing = 'some data was not saved'] = elementsOf(manifest.missing).map(String);
  const why = end === undefined ? 'its recorder was killed or is still running' : missing;
  const isDue = end !== undefined && manifest.run === undefined && elementsOf(manifest.command).length > 0;
  const ended = signal === undefined ? `failed with exit status ${status}` : `was killed by ${signal}`;
  const failed = manifest.timed_out === undefined ? ended : `did not end within ${manifest.timed_out} s`;
  const failure = status === undefined ? isDue && 'was never started' : status !== 0 && failed;
  const [commandMs, interruptedMs] = [timeOf(manifest.command_ended_at), timeOf(manifest.interrupted_at)];
  const teardown = {
    startMs: Math.min(commandMs ?? Infinity, interruptedMs ?? Infinity),
    endMs: timeOf(end) ?? 0,
  };
  // A manifest without `stopping_at` only shows that its services were stopped some time after the command.
  const wasStopped = objectsIn(manifest.services).some(({ stopped }) => stopped === true);
  const stoppingMs = timeOf(manifest.stopping_at) ?? (wasStopped ? commandMs : undefined);
  const stopMs = Math.min(stoppingMs ?? Infinity, interruptedMs ?? Infinity);
  const log = asString(manifest.command_log);
  const hasRun = manifest.run !== 0 && elementsOf(manifest.command).length > 0;
  const readyMs = manifest.services ? timeOf(manifest.command_started_at) : undefined;
  return {
    folder,
    ...(complete !== true && { gap: `the recording in ${name} is incomplete (${why})` }),
    ...(failure && {
      failure: `${manifest.check_failed ? 'check' : 'command'} recorded in ${name} ${failure}`,
    }),
    isRepeat: manifest.run !== undefined,
    ...(hasRun && { commandRun: commandRunOf(manifest, folder, savedIn) }),
    faults: objectsIn(manifest.faults)
      .flatMap((fault) => faultRecord.loose().safeParse(fault).data ?? [])
      .map(withMessage),
    ...(readyMs !== undefined && { readyMs }),
    ...(teardown.startMs <= teardown.endMs && { teardown }),
    ...(stopMs <= teardown.endMs && { stopMs }),
    ...(log && {
      command: processOf(folder, basename(log, '.log'), { ...manifest, ended_at: manifest.command_ended_at }),
    }),
    services: objectsIn(manifest.services).map((service) => processOf(folder, String(service.name), service)),
  };
}

/**
 * Builds `message` from the text of `at`, for a fault whose manifest has only `at`. The message's keys are unknown, and
 * it is taken for a write, since that is what a fault usually holds in a race. With `reply`, `at` is the answer, and
 * only `on` is known of the request.
 */
function withMessage(fault: FaultRecord): FaultRecord {
  const { at, on, reply, message } = fault;
  if (message !== undefined || at === undefined) return fault;
  const [route = '', ...words] = at.split(': ');
  const ends = route.replace(/ #\d{1,15}$/, '').split(' -> ');
  const [from = '', to] = reply ? ends.toReversed() : ends;
  const text = reply ? on : words.join(': ');
  return {
    ...fault,
    message: { from, ...(to && { to }), text, head: on, keys: [], access: to ? 'write' : 'none' },
  };
}

function processOf(folder: string, name: string, record: JsonObject): ProcessState {
  const [status, signal] = [asNumber(record.exit_status), asString(record.signal)];
  return {
    name,
    ...(typeof record.group === 'string' && { group: record.group }),
    log: join(folder, `${name}.log`),
    endMs: timeOf(record.ended_at),
    ...(record.check_failed === true && { isCheck: true }),
    wasStopped: record.stopped === true,
    ...(status !== undefined && { exit_status: status }),
    ...(signal !== undefined && { signal }),
  };
}

function timeOf(text: unknown): number | undefined {
  return Date.parse(String(text)) || undefined;
}

/** Undefined if the file cannot be read or is not JSON. */
function parse(file: Located): unknown {
  try {
    using content = openContent(file);
    return JSON.parse(readPart(content, 0, Math.min(content.size, MAX_MANIFEST_BYTES)).toString());
  } catch {
    return undefined;
  }
}
