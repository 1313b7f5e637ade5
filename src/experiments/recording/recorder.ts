/** Runs the parts of a recording: the receiver, the followed files, the services, and the command. */

import { parse } from 'node:path';
import { errorReason } from '../../common/problems.ts';
import type { Ending } from '../../input/files/recording-manifest.ts';
import type { ProcessOutcomes } from './folder.ts';
import { Folders } from './folders.ts';
import { FollowedFile } from './followed-file.ts';
import { OutputLog, programName } from './output-log.ts';
import { startTree } from './process-tree.ts';
import { Receiver } from './receiver/receiver.ts';
import { type RecordedProcess, recordOutput, type Show } from './recorded-process.ts';
import { Service, type ServiceSpec } from './service.ts';
import { exporterVariables, exporterWarnings } from './variables.ts';

/** Compose stops at the first Ctrl-C and kills at the second, so only the third is replaced with SIGKILL. */
const FORWARDED_SIGNALS = 2;
const MAX_PROBLEMS_SHOWN = 20;
const FOLLOW_MS = 50;

export interface RecordingSettings {
  readonly out: string;
  readonly host: string;
  readonly port: number;
  readonly command: readonly string[];
  readonly services: readonly ServiceSpec[];
  readonly readyTimeoutMs: number;
  readonly follow: readonly string[];
  /** The number of runs, each with a folder of its own. */
  readonly repeat: number | undefined;
}

/** How a run of the command ended. */
export type CommandOutcome = Ending &
  Pick<ProcessOutcomes, 'command_log' | 'command_started_at' | 'command_ended_at'>;

export class Recorder {
  readonly folders: Folders;
  readonly receiver: Receiver;
  /** What the processes get in addition to this one's environment. */
  variables: Record<string, string> = {};
  hasRunCommand = false;
  readonly #settings: RecordingSettings;
  readonly #say: (message: string) => void;
  readonly #problems = new Set<string>();
  readonly #log: OutputLog;
  readonly #followed: FollowedFile[];
  readonly #services: Service[] = [];
  readonly #interruption = new AbortController();
  #interruptedAt: string | undefined;
  #stoppingAt: string | undefined;
  #signals = 0;
  #command: RecordedProcess | undefined;
  #timer: NodeJS.Timeout | undefined;

  /** @param say shows a message to the user @throws UserError if the folder or a followed file cannot be used */
  constructor(settings: RecordingSettings, say: (message: string) => void) {
    const { out, command, services, follow, repeat } = settings;
    this.#settings = settings;
    this.#say = say;
    this.folders = new Folders(out, repeat !== undefined, (problem) => this.#report(problem));
    this.receiver = new Receiver(this.folders, (problem) => this.#report(problem));
    const unique = uniqueNames(services.map(({ name }) => name));
    this.#followed = follow.map((path) => new FollowedFile(path, unique(parse(path).name), this.folders));
    this.#log = new OutputLog(this.folders, unique(programName(command)), command);
  }

  /** Aborted by the first signal. */
  get interruption(): AbortSignal {
    return this.#interruption.signal;
  }

  /** What the manifest says about all but the command. */
  get outcome(): ProcessOutcomes {
    return {
      ...(this.#interruptedAt !== undefined && { interrupted_at: this.#interruptedAt }),
      ...(this.#stoppingAt !== undefined && { stopping_at: this.#stoppingAt }),
      ...(this.#services.length > 0 && { services: this.#services.map(({ record }) => record) }),
    };
  }

  /** @throws UserError if the address cannot be used */
  async listen(): Promise<void> {
    const { out, host, port } = this.#settings;
    const endpoint = await this.receiver.listen(host, port);
    this.#say(`recording into ${out}; OTLP endpoint ${endpoint}`);
    for (const warning of exporterWarnings(endpoint, process.env)) this.#say(warning);
    this.variables = exporterVariables(endpoint, process.env);
    this.#timer = setInterval(() => this.#readFollowed(), FOLLOW_MS);
  }

  /** Starts each service once the one before it is ready. @throws UserError if one does not get ready */
  async startServices(): Promise<void> {
    for (const spec of this.#settings.services) {
      if (this.interruption.aborted) return;
      const service = new Service(spec, this.folders);
      await service.start(this.#environment(), this.#say);
      this.#services.push(service);
      this.folders.begin(this.#settings.command);
      await service.waitUntilReady(this.#settings.readyTimeoutMs, this.interruption);
    }
    this.#readFollowed();
  }

  /**
   * Runs the command once into the current folder.
   * @param show gets its output. With it, the command also reads this process's input.
   * @throws UserError if it cannot be started
   */
  async runCommand(show?: Show): Promise<CommandOutcome> {
    const { command } = this.#settings;
    const startedAt = new Date().toISOString();
    this.#stoppingAt = undefined;
    const tree = await startTree(command, this.#environment(), show ? 'inherit' : 'ignore');
    // Not earlier, so that a command that cannot start leaves the folder empty for another try.
    this.folders.begin(command);
    this.hasRunCommand = true;
    this.#command = recordOutput(tree, this.#log, show);
    if (this.interruption.aborted) tree.signal('SIGINT');
    const ending = await this.#command.exited;
    return {
      command_log: `${this.#log.name}.log`,
      command_started_at: startedAt,
      command_ended_at: new Date().toISOString(),
      ...ending,
    };
  }

  /** Ends what the command left running, and saves the rest of its output. */
  async endCommand(): Promise<void> {
    const stoppingAt = new Date().toISOString();
    if (await this.#command?.stop()) {
      this.#stoppingAt = stoppingAt;
      this.#report('stopped the processes that the command left running');
    }
    this.#command = undefined;
    this.#readFollowed();
  }

  /** Passes a signal on to the command. Services go on until `close`, unless the signals keep coming. */
  signal(signal: NodeJS.Signals): void {
    const isForced = ++this.#signals > FORWARDED_SIGNALS;
    this.#command?.signal(isForced ? 'SIGKILL' : signal);
    if (isForced) for (const service of this.#services) service.kill();
    this.#interruptedAt ??= new Date().toISOString();
    this.#interruption.abort();
  }

  /** Stops the services, the last first, and then stops receiving. */
  async close(): Promise<void> {
    if (this.#services.length > 0) this.#stoppingAt ??= new Date().toISOString();
    for (const service of this.#services.toReversed()) await service.stop();
    clearInterval(this.#timer);
    this.#readFollowed();
    for (const file of this.#followed) {
      file.close();
      if (!file.wasFound && this.#timer) this.#say(`${file.path} never existed, so nothing of it was saved`);
    }
    await this.receiver.close();
  }

  #environment(): NodeJS.ProcessEnv {
    // Python holds back its output in a pipe, so its lines would get late times.
    return { PYTHONUNBUFFERED: '1', ...process.env, ...this.variables };
  }

  #readFollowed(): void {
    for (const file of this.#followed)
      try {
        file.poll();
      } catch (error) {
        this.folders.current.hasFailedWrite = true;
        this.#report(`cannot follow ${file.path}: ${errorReason(error)}. The recording is incomplete.`);
      }
  }

  /** Says each problem once. */
  #report(problem: string): void {
    if (this.#problems.has(problem) || this.#problems.size >= MAX_PROBLEMS_SHOWN) return;
    this.#problems.add(problem);
    this.#say(problem);
  }
}

/** Returns a function that numbers a name if it is taken, in any case: `app`, `app-2`. */
function uniqueNames(reserved: readonly string[]): (wanted: string) => string {
  const taken = new Set(reserved.map((name) => name.toLowerCase()));
  return (wanted) => {
    let name = wanted;
    for (let number = 2; taken.has(name.toLowerCase()); number++) name = `${wanted}-${number}`;
    taken.add(name.toLowerCase());
    return name;
  };
}
