/** Runs the parts of a recording: the receiver, the followed files, the services with their taps, and the command. */

import type { Socket } from 'node:net';
import { parse } from 'node:path';
import { errorReason } from '#common/errors';
import type { Fault } from '#common/fault';
import { programName, UNNAMED, wordsOf } from '#formats/files/program-name';
import type { Ending, FaultRecord } from '#formats/files/recording-manifest';
import { Injector } from '../faults/injector.ts';
import type { System } from '../system.ts';
import type { Passage } from '../taps/passage.ts';
import { findOwner } from '../taps/socket-owner.ts';
import { Wire } from '../taps/wire.ts';
import { WIRE_LOG, WireLog } from '../taps/wire-log.ts';
import type { ProcessOutcomes } from './folder.ts';
import { Folders } from './folders.ts';
import { FollowedFile } from './followed-file.ts';
import { OutputLog } from './output-log.ts';
import { startTree } from './process-tree.ts';
import { Receiver } from './receiver/receiver.ts';
import { type RecordedProcess, recordOutput, type Show } from './recorded-process.ts';
import { Service, type Surroundings } from './service.ts';
import { isReplayedResult, uncachedVariables } from './test-caches.ts';
import { exporterVariables, exporterWarnings } from './variables.ts';

/** Compose stops at the first Ctrl-C and kills at the second, so only the third is replaced with SIGKILL. */
const FORWARDED_SIGNALS = 2;
const MAX_PROBLEMS_SHOWN = 20;
const FOLLOW_MS = 50;
/** The exit status that `timeout` gives. */
const TIMED_OUT = 124;

export interface RecordingSettings {
  readonly out: string;
  /** Where OTLP is received. */
  readonly host: string;
  readonly port: number;
  readonly system: System;
  /** Whether each run has a folder of its own. */
  readonly isRepeated: boolean;
  /** Gets the address for OTLP. */
  onListening?(endpoint: string): void;
}

/** How a run of the command ended. */
export type CommandOutcome = Ending &
  Pick<
    ProcessOutcomes,
    'command_log' | 'command_started_at' | 'command_ended_at' | 'faults' | 'timed_out' | 'replayed'
  >;

/** Sees what happens while the command runs. */
export interface Observer {
  /** Once it was delivered or cut. */
  onMessage?(passage: Passage): void;
  /** A line of a service. */
  onLine?(writer: string, line: string): void;
  /** A line of the command. */
  onOutput(line: string): void;
}

export class Recorder {
  readonly folders: Folders;
  readonly receiver: Receiver;
  readonly wireLog: WireLog;
  readonly system: System;
  /** What the processes get in addition to this one's environment. */
  variables: Record<string, string> = {};
  hasRunCommand = false;
  observer: Observer | undefined;
  #isInRun = false;
  readonly #settings: RecordingSettings;
  readonly #say: (message: string) => void;
  readonly #problems = new Set<string>();
  readonly #log: OutputLog;
  readonly #followed: FollowedFile[];
  readonly #services: Service[];
  readonly #wire: Wire;
  readonly #interruption = new AbortController();
  #injector: Injector | undefined;
  #interruptedAt: string | undefined;
  #stoppingAt: string | undefined;
  #isReplayed = false;
  #signals = 0;
  #command: RecordedProcess | undefined;
  #timer: NodeJS.Timeout | undefined;

  /** @param say shows a message to the user @throws UserError if the folder or a followed file cannot be used */
  constructor(settings: RecordingSettings, say: (message: string) => void) {
    const { out, system, isRepeated } = settings;
    const { services, follow, command, readyTimeoutMs } = system;
    this.#settings = settings;
    this.system = system;
    this.#say = say;
    this.folders = new Folders(out, isRepeated, (problem) => this.#report(problem));
    this.receiver = new Receiver(this.folders, (problem) => this.#report(problem));
    this.wireLog = new WireLog((lines) => this.folders.current.append(`${WIRE_LOG}.log`, lines));
    this.#wire = new Wire((passage) => {
      this.wireLog.add(passage);
      if (this.#isInRun) this.observer?.onMessage?.(passage);
    });
    const unique = uniqueNames(services.flatMap(({ name, tap }) => (tap ? [name, WIRE_LOG] : name)));
    this.#followed = follow.map((path) => new FollowedFile(path, unique(parse(path).name), this.folders));
    const words = typeof command === 'string' ? wordsOf(command) : command;
    this.#log = new OutputLog(this.folders, unique(programName(words)), words, (line) => {
      this.#isReplayed ||= isReplayedResult(line);
      this.#injector?.onLine(this.#log.name, line);
      this.observer?.onOutput(line);
    });
    const around: Surroundings = {
      sink: this.folders,
      wire: this.#wire,
      readyTimeoutMs,
      interruption: this.interruption,
      say,
      nameClient: (client) => this.#nameClient(client),
      environment: () => this.#environment(),
      onStart: () => this.begin(),
      onLine: (writer, line) => {
        this.#injector?.onLine(writer, line);
        if (this.#isInRun) this.observer?.onLine?.(writer, line);
      },
    };
    this.#services = services.map((spec) => new Service(spec, around));
  }

  /** Aborted by the first signal. */
  get interruption(): AbortSignal {
    return this.#interruption.signal;
  }

  /** What the manifest says about all but the command. */
  get outcome(): ProcessOutcomes {
    const services = this.#services.flatMap(({ record }) => record ?? []);
    const missing = this.#followed.flatMap(({ wasFound, path }) => (wasFound ? [] : `${path} never existed`));
    return {
      ...(this.#interruptedAt !== undefined && { interrupted_at: this.#interruptedAt }),
      ...(this.#stoppingAt !== undefined && { stopping_at: this.#stoppingAt }),
      ...(services.length > 0 && { services }),
      ...(missing.length > 0 && { missing }),
    };
  }

  /** @throws UserError if the address or the port of a service cannot be used */
  async listen(): Promise<void> {
    const { host, port } = this.#settings;
    for (const service of this.#services) await service.checkPorts();
    const endpoint = await this.receiver.listen(host, port);
    this.#settings.onListening?.(endpoint);
    for (const warning of exporterWarnings(endpoint, process.env)) this.#say(warning);
    this.variables = exporterVariables(endpoint, process.env);
    this.#timer = setInterval(() => this.#readFollowed(), FOLLOW_MS);
  }

  /** Writes the first manifest of the current folder. A recording that never gets that far leaves its folder empty. */
  begin(): void {
    this.folders.begin([this.system.command].flat());
    this.#noteFaults();
  }

  /** Starts each service once the one before it is ready. @throws UserError if one does not get ready */
  async startServices(): Promise<void> {
    this.#wire.isStopping = false;
    for (const service of this.#services) if (!this.interruption.aborted) await service.start();
    this.flush();
  }

  /** Stops the services, the last first. */
  async stopServices(): Promise<void> {
    if (this.#services.some(({ record }) => record)) this.#stoppingAt ??= new Date().toISOString();
    this.#wire.isStopping = true;
    for (const service of this.#services.toReversed()) await service.stop();
    this.flush();
  }

  /** Lets faults fire during some activity, and ends them afterward. */
  async withFaults<Result>(
    faults: readonly Fault[],
    activity: () => Promise<Result>,
  ): Promise<[Result, FaultRecord[]]> {
    if (faults.length === 0) return [await activity(), []];
    const injector = await Injector.arm(faults, this.#services, () => this.#noteFaults());
    this.#injector = injector;
    this.#wire.watcher = (passage) => injector.onMessage(passage);
    const result = activity();
    await result.catch(() => {});
    [this.#injector, this.#wire.watcher] = [undefined, undefined];
    const records = await injector.end();
    return [await result, records];
  }

  /**
   * Runs the command once into the current folder.
   * @param show gets its output. With it, the command also reads this process's input.
   * @throws UserError if it cannot be started
   */
  async runCommand(
    faults: readonly Fault[],
    show?: Show,
    timeoutMs: number | undefined = this.system.timeoutMs,
  ): Promise<CommandOutcome> {
    const [outcome, records] = await this.withFaults(faults, () => this.#run(show, timeoutMs));
    this.#isInRun = false;
    return { ...outcome, ...(records.length > 0 && { faults: records }) };
  }

  /** Ends what the command left running, and saves the rest of its output. */
  async endCommand(): Promise<void> {
    const stoppingAt = new Date().toISOString();
    if (await this.#command?.stop()) {
      this.#stoppingAt = stoppingAt;
      this.#report('stopped the processes that the command left running');
    }
    this.#command = undefined;
    await Promise.all(this.#services.map((service) => service.drain()));
    this.flush();
  }

  /** Saves what is still held back, into the current folder. */
  flush(): void {
    this.wireLog.flush();
    this.#readFollowed();
  }

  /** Passes a signal on to the command. Services go on until `stop`, unless the signals keep coming. */
  signal(signal: NodeJS.Signals): void {
    const isForced = ++this.#signals > FORWARDED_SIGNALS;
    this.#command?.signal(isForced ? 'SIGKILL' : signal);
    if (isForced) for (const service of this.#services) service.kill();
    this.#interruptedAt ??= new Date().toISOString();
    this.#interruption.abort();
  }

  /** Stops the services, and then stops receiving, until `listen` is called again. */
  async stop(): Promise<void> {
    await this.stopServices();
    clearInterval(this.#timer);
    await this.receiver.close();
  }

  /** Records during some work, and then ends all that was started. @param work returns what the manifest is to say */
  async during(work: () => Promise<ProcessOutcomes>): Promise<ProcessOutcomes> {
    let outcome: ProcessOutcomes = {};
    try {
      await this.listen();
      outcome = await work();
      return outcome;
    } finally {
      await this.stop();
      for (const file of this.#followed) file.close();
      this.folders.base.finish({ ...outcome, ...this.outcome });
    }
  }

  async #run(show: Show | undefined, timeoutMs: number | undefined): Promise<CommandOutcome> {
    const { command, folder } = this.system;
    const startedAt = new Date().toISOString();
    [this.#stoppingAt, this.#isReplayed, this.#isInRun] = [undefined, false, true];
    const tree = await startTree(command, {
      env: this.#environment(),
      folder,
      stdin: show ? 'inherit' : 'ignore',
    });
    this.begin();
    this.hasRunCommand = true;
    // A run can be analyzed and compared even if it prints nothing.
    this.folders.appendLog(this.#log.name, '');
    this.#command = recordOutput(tree, this.#log, show);
    if (this.interruption.aborted) tree.signal('SIGINT');
    let late: Pick<CommandOutcome, 'timed_out' | 'exit_status'> | undefined;
    const giveUp = (seconds: number): void => {
      late = { timed_out: seconds, exit_status: TIMED_OUT };
      this.#log.note(`ERROR dsdebug: the command did not end within ${seconds} s`);
      void tree.stop();
    };
    const timer = timeoutMs === undefined ? undefined : setTimeout(giveUp, timeoutMs, timeoutMs / 1_000);
    const ending = await this.#command.exited;
    clearTimeout(timer);
    return {
      command_log: `${this.#log.name}.log`,
      command_started_at: startedAt,
      command_ended_at: new Date().toISOString(),
      ...(late ?? ending),
      ...(this.#isReplayed && (late ?? ending).exit_status === 0 ? { replayed: true } : {}),
    };
  }

  /** A service has its name, any other process that of its program, and one that is not found its address. */
  async #nameClient({ remoteAddress, remotePort = 0, localPort = 0 }: Socket): Promise<string> {
    const owner = await findOwner({ local: remotePort, remote: localPort });
    const address = `${remoteAddress}:${remotePort}`;
    if (owner === undefined) return address;
    const service = this.#services.find((own) => own.has(owner));
    const name = service?.name ?? programName(owner.command);
    if (service !== undefined || name !== UNNAMED) return name;
    return this.#command?.has(owner) ? this.#log.name : address;
  }

  /** So that the manifest has them even if this process is killed. */
  #noteFaults(): void {
    if (this.#injector) this.folders.current.update({ faults: this.#injector.records() });
  }

  #environment(): NodeJS.ProcessEnv {
    // Python holds back its output in a pipe, so its lines would get late times.
    return { PYTHONUNBUFFERED: '1', ...process.env, ...uncachedVariables(process.env), ...this.variables };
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
