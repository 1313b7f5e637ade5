/**
 * Starts, stops and injects faults into one service: a named process that runs beside the test's command. A service may
 * have taps, which are proxies in front of its ports that record messages and let faults act on them.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '#common/errors';
import { maskSecrets } from '#common/safety/mask-secrets';
import { UserError } from '#common/user-error';
import { wordsOf } from '#formats/files/program-name';
import { describeEnding, type Ending, type ServiceRecord } from '#formats/files/recording-manifest';
import type { Journal } from '../events/journal.ts';
import type { Launch } from '../events/source.ts';
import type { ServiceTarget } from '../faults/action.ts';
import { startTree } from '../processes/process-tree.ts';
import { type RecordedProcess, recordOutput } from '../processes/recorded-process.ts';
import { OutputLog } from '../recording/output-log.ts';
import { findListener, freePort } from '../taps/loopback.ts';
import type { Owner } from '../taps/socket-owner.ts';
import { type NameClient, Tap } from '../taps/tap.ts';
import type { Wire } from '../taps/wire.ts';
import type { Layout, PortPair } from './layout.ts';
import { Readiness } from './readiness.ts';
import { type ServiceSpec, STOP_TIMEOUT_MS } from './spec.ts';
import { HOST } from './templates.ts';
import { instanceVariable } from './variables.ts';
import type { Workspace } from './workspace.ts';

/** Stopping waits at most 1 s for the exit, since a process of another user cannot be ended. */
const EXIT_MS = 1_000;
/**
 * A replica gets 300 ms to shut down, which is enough to free shared memory. Given longer, a leader would wait for
 * seconds to hand over to peers that are stopping too.
 */
const REPLICA_STOP_MS = 300;

/** What the services of a system share. */
export interface ServiceHost {
  readonly workspace: Workspace;
  readonly journal: Journal;
  readonly wire: Wire;
  readonly nameClient: NameClient;
  /** Undefined unless the system is a cluster. */
  readonly layout: Layout | undefined;
  /** How long a service may take to get ready. */
  readonly readyTimeoutMs: number;
  /** Adds the variables of the system and its sources. */
  extend(launch: Launch): Launch;
}

export class Service implements ServiceTarget {
  readonly name: string;
  readonly origin: 'service' | 'server';
  /** The replicas of one service start together. */
  readonly group: string;
  /** The service's state, for the manifest. Undefined before the start, and for a server that is only tapped. */
  record: ServiceRecord | undefined;
  readonly #spec: ServiceSpec;
  readonly #host: ServiceHost;
  readonly #log: OutputLog;
  /** The taps, by name: `db`, or for a replica `etcd1.peer`. */
  readonly #taps = new Map<string, Tap>();
  readonly #ports: readonly PortPair[];
  #readiness: Readiness | undefined;
  #process: RecordedProcess | undefined;
  #recorded: Promise<void> | undefined;
  #isStopping = false;
  #pauses = 0;

  constructor(spec: ServiceSpec, host: ServiceHost) {
    const { name, command = '', tap } = spec;
    this.name = name;
    this.origin = spec.command === undefined ? 'server' : 'service';
    this.group = spec.replica?.group ?? name;
    this.#spec = spec;
    this.#host = host;
    this.#ports = host.layout?.ports.filter(({ service }) => service === name) ?? [];
    const newTap = (port: number): Tap => new Tap(name, port, host.wire, host.nameClient);
    if (tap) this.#taps.set(name, newTap(tap.port));
    for (const pair of this.#ports) this.#taps.set(`${name}.${pair.name}`, newTap(pair.tap));
    this.#log = new OutputLog(host.workspace.recording.folders, name, wordsOf(command), (line) => {
      this.#readiness?.addLine(line);
      host.journal.print(name, line);
    });
  }

  get taps(): { name: string; port: number }[] {
    return Array.from(this.#taps, ([name, { port }]) => ({ name, port }));
  }

  /** A daemon counts as running if it still carries the marker of the command that started it. */
  isReachable(): boolean {
    return !this.#isStopping && this.#process?.isRunning() === true;
  }

  hasFinished(): boolean {
    return this.record?.exit_status === 0 && !this.record.stopped && !this.isReachable();
  }

  pids(): number[] {
    return this.#process?.pids() ?? [];
  }

  /** Whether a process belongs to this service. */
  has(owner: Owner): boolean {
    return this.#process?.has(owner) === true;
  }

  /**
   * @throws UserError if a port that the service needs is taken, or if a server that is only tapped is not listening
   */
  async checkPorts(): Promise<void> {
    const { name, command, ready, tap } = this.#spec;
    const needed = command === undefined ? [tap?.port] : [tap?.port, tap?.toPort, ready];
    for (const port of needed)
      if (typeof port === 'number' && port > 0 && (await findListener(port)))
        throw new UserError(
          `port ${port} accepts connections before service ${name} has started, so the command would talk to another process. Stop that one.`,
        );
    if (command === undefined && tap?.toPort !== undefined && !(await findListener(tap.toPort)))
      throw new UserError(
        `the tap of ${name} leads to port ${tap.toPort}, but nothing listens there on loopback. Start that server, or give the service a command.`,
      );
  }

  /**
   * Starts the service.
   * @returns a function that waits until the service is ready, and then opens its tap
   * @throws UserError if the start fails. The returned function throws it if the service does not get ready.
   */
  async launch(): Promise<() => Promise<void>> {
    const { name, command, tap, ready } = this.#spec;
    const port = tap && (tap.toPort ?? (await freePort()));
    const ending = (): Ending | undefined => (this.record?.ended_at === undefined ? undefined : this.record);
    const isGone = (): boolean => ending() !== undefined && this.#process?.isRunning() === false;
    const readiness = new Readiness(this.#spec, this.#host.workspace.interruption, {
      ending,
      isGone,
      timeoutMs: this.#host.readyTimeoutMs,
    });
    this.#readiness = readiness;
    // A replica may need its peers to get ready, so its taps are open from the start.
    for (const pair of this.#ports)
      await this.#taps.get(`${name}.${pair.name}`)?.open({ host: HOST, port: pair.listen });
    if (command !== undefined) await this.#launch(command, tap?.toPort === undefined ? port : undefined);
    return async () => {
      const [first] = this.#ports;
      await readiness.waitForSign();
      if (first && ready === undefined) await readiness.waitForListener(first, this.#host.wire.localPorts);
      if (port === undefined) return;
      const host = await readiness.waitForPort(port);
      if (host !== undefined) await this.#taps.get(name)?.open({ host, port });
    };
  }

  /** Waits until pending connections to the service's taps have arrived. */
  async drain(): Promise<void> {
    await Promise.all(this.#taps.values().map((tap) => tap.drain()));
  }

  /** Ends the service and all processes that it started. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#refuse();
    const stop = await this.#process?.stop();
    await Promise.race([this.#recorded, sleep(EXIT_MS, undefined, { ref: false })]);
    if (stop === 'killed' && !this.#isDisposable) this.#noteKill();
    this.#process = undefined;
    for (const tap of this.#taps.values()) tap.close();
  }

  kill(): void {
    this.#isStopping = true;
    this.#process?.signalAll('SIGKILL');
  }

  suspend(): () => void {
    if (this.#pauses++ === 0) this.#process?.signalAll('SIGSTOP');
    return () => {
      if (--this.#pauses === 0) this.#process?.signalAll('SIGCONT');
    };
  }

  disconnect(): Disposable {
    return this.#host.wire.partition({ inside: [this.name], outside: undefined });
  }

  async crash(): Promise<void> {
    this.kill();
    await this.stop();
    this.#log.note(`INFO dsdebug: service ${this.name} was killed by an injected fault`);
  }

  async recover(): Promise<void> {
    try {
      await (await this.launch())();
    } catch (error) {
      this.#host.workspace.recording.say(`after the kill, ${errorMessage(error)}`);
    }
  }

  async #launch(command: string, port: number | undefined): Promise<void> {
    const { name, replica, stopTimeoutMs } = this.#spec;
    const graceMs = stopTimeoutMs ?? (replica ? REPLICA_STOP_MS : STOP_TIMEOUT_MS);
    const { layout } = this.#host;
    const place = { what: `service ${name}`, service: this.#spec };
    const folder = replica ? layout?.folderOf(name) : this.#spec.folder;
    const variables = layout?.templates.variables(this.#spec.env, place) ?? this.#spec.env;
    const line = layout?.templates.command(command, place) ?? command;
    const { run, env: given } = this.#host.extend({ run: line, env: variables ?? {}, service: name });
    const env = { ...given, ...instanceVariable(name, given), ...(port && { PORT: String(port) }) };
    // Some development servers exit at the end of their input, so it stays open.
    const tree = await startTree(run, { env, folder, stdin: 'pipe', hasTerminal: true, graceMs });
    this.#isStopping = false;
    this.record = { name, command: maskSecrets(command), ...(replica && { group: replica.group }) };
    const record = this.record;
    this.#process = recordOutput(tree, this.#log);
    this.#recorded = this.#process.exited.then((ending) => this.#onExit(record, ending));
    this.#host.workspace.recording.begin();
  }

  /** Whether the service's data is thrown away, so that it needs no orderly shutdown. */
  get #isDisposable(): boolean {
    return this.#spec.replica !== undefined && this.#spec.stopTimeoutMs === undefined;
  }

  #refuse(): void {
    for (const tap of this.#taps.values()) tap.refuse();
  }

  #onExit(record: ServiceRecord, ending: Ending): void {
    const { name } = this;
    const ended = { ...record, ended_at: new Date().toISOString(), ...ending };
    this.record = this.#isStopping ? { ...ended, stopped: true } : ended;
    if (this.#isStopping) return;
    const hasFailed = ending.exit_status !== 0;
    // A command that exits with 0 may have left a daemon, so its taps stay open.
    if (hasFailed) this.#refuse();
    const isDaemon = !hasFailed && this.isReachable();
    const event = `service ${name} ${isDaemon ? 'goes on as a daemon' : describeEnding(ending)}`;
    // A clean exit is not announced with `say`, since a migration, for example, ends in every run.
    if (!isDaemon)
      this.#host.workspace.recording[hasFailed ? 'say' : 'report'](event + this.#readiness?.lastWords);
    this.#log.note(`${hasFailed ? 'ERROR' : 'INFO'} dsdebug: ${event}`);
  }

  #noteKill(): void {
    const seconds = (this.#spec.stopTimeoutMs ?? STOP_TIMEOUT_MS) / 1_000;
    if (this.record) this.record = { ...this.record, killed_after: seconds };
    this.#host.workspace.recording.report(
      `service ${this.name} did not shut down within ${seconds} s of SIGTERM and was killed, so it may have lost data. If it needs longer, raise its "stop_timeout" in a system file.`,
    );
  }
}
