/** A named process that runs beside the command, with its tap. */

import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '#common/errors';
import { maskSecrets } from '#common/safety/mask-secrets';
import { quoteLine } from '#common/safety/quote-line';
import { UserError } from '#common/user-error';
import { wordsOf } from '#formats/files/program-name';
import { describeEnding, type Ending, type ServiceRecord } from '#formats/files/recording-manifest';
import type { Target } from '../faults/target.ts';
import type { ServiceSpec } from '../system.ts';
import { findListener, freePort } from '../taps/loopback.ts';
import type { Owner } from '../taps/socket-owner.ts';
import { type NameClient, Tap } from '../taps/tap.ts';
import type { Wire } from '../taps/wire.ts';
import type { Sink } from './folders.ts';
import { OutputLog } from './output-log.ts';
import { startTree } from './process-tree.ts';
import { type RecordedProcess, recordOutput } from './recorded-process.ts';
import { instanceVariable } from './variables.ts';

/** A service without a sign of readiness is taken for ready once its output pauses, or at the latest after `maxMs`. */
const PAUSE = { ms: 1_000, maxMs: 5_000 };
const POLL_MS = 20;

/** What the services of a recording share. */
export interface Surroundings {
  readonly sink: Sink;
  readonly wire: Wire;
  readonly nameClient: NameClient;
  readonly readyTimeoutMs: number;
  /** Ends the wait for a service. */
  readonly interruption: AbortSignal;
  environment(): NodeJS.ProcessEnv;
  /** Called once a process was started. */
  onStart(): void;
  onLine(writer: string, line: string): void;
  say(message: string): void;
}

export class Service implements Target {
  readonly name: string;
  /** Its state, for the manifest. Undefined until it is started, and for a server that is only tapped. */
  record: ServiceRecord | undefined;
  readonly #spec: ServiceSpec;
  readonly #around: Surroundings;
  readonly #log: OutputLog;
  readonly #tap: Tap | undefined;
  #process: RecordedProcess | undefined;
  #recorded: Promise<void> | undefined;
  #isStopping = false;
  #pauses = 0;
  #hasPrintedSign = false;
  #lastLine = '';
  #lastOutputMs = 0;

  constructor(spec: ServiceSpec, around: Surroundings) {
    const { name, command = '', ready, tap } = spec;
    this.name = name;
    this.#spec = spec;
    this.#around = around;
    this.#tap = tap && new Tap(name, tap.port, around.wire, around.nameClient);
    this.#log = new OutputLog(around.sink, name, wordsOf(command), (line) => {
      this.#hasPrintedSign ||= typeof ready === 'string' && line.includes(ready);
      this.#lastLine = line || this.#lastLine;
      this.#lastOutputMs = performance.now();
      around.onLine(name, line);
    });
  }

  get isRunning(): boolean {
    return this.record !== undefined && this.record.ended_at === undefined && !this.#isStopping;
  }

  /** Whether a process is one of its own. */
  has(owner: Owner): boolean {
    return this.#process?.has(owner) === true;
  }

  /** @throws UserError if another process has a port that it needs, or none has that of a server that is only tapped */
  async checkPorts(): Promise<void> {
    const { name, command, ready, tap } = this.#spec;
    const own = command === undefined ? [tap?.port] : [tap?.port, tap?.toPort, ready];
    for (const port of own)
      if (typeof port === 'number' && (await findListener(port)))
        throw new UserError(
          `port ${port} accepts connections before service ${name} has started, so the command would talk to another process. Stop that one.`,
        );
    if (command === undefined && tap?.toPort !== undefined && !(await findListener(tap.toPort)))
      throw new UserError(
        `the tap of ${name} leads to port ${tap.toPort}, but nothing listens there on loopback. Start that server, or give the service a command.`,
      );
  }

  /** Starts it, waits until it is ready, and opens its tap. @throws UserError if it does not get ready */
  async start(): Promise<void> {
    const { command, tap } = this.#spec;
    const port = tap && (tap.toPort ?? (await freePort()));
    if (command !== undefined) await this.#launch(command, tap?.toPort === undefined ? port : undefined);
    await this.#waitUntilReady();
    if (port === undefined) return;
    const host = await this.#waitFor(
      `open port ${port}${tap?.toPort ? '' : ', which it got as $PORT,'}`,
      () => this.#findOwnPort(port),
    );
    if (host !== undefined) await this.#tap?.open({ host, port });
  }

  /** Lets the connections to its tap arrive. */
  async drain(): Promise<void> {
    await this.#tap?.drain();
  }

  /** Ends it and all that it started. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#tap?.refuse();
    await this.#process?.stop();
    // A process of another user cannot be ended.
    await Promise.race([this.#recorded, sleep(PAUSE.ms, undefined, { ref: false })]);
    this.#process = undefined;
    this.#tap?.close();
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

  disconnect(): () => void {
    return this.#around.wire.isolate(this.name);
  }

  async crash(): Promise<void> {
    this.kill();
    await this.stop();
    this.#log.note(`INFO dsdebug: service ${this.name} was killed by an injected fault`);
  }

  async recover(): Promise<void> {
    try {
      await this.start();
    } catch (error) {
      this.#around.say(`after the kill, ${errorMessage(error)}`);
    }
  }

  async #launch(command: string, port: number | undefined): Promise<void> {
    const { name, folder } = this.#spec;
    const inherited = this.#around.environment();
    const env = { ...inherited, ...instanceVariable(name, inherited), ...(port && { PORT: String(port) }) };
    // Some development servers exit at the end of their input, so it stays open.
    const tree = await startTree(command, { env, folder, stdin: 'pipe', hasTerminal: true });
    [this.#isStopping, this.#hasPrintedSign, this.#lastLine] = [false, false, ''];
    this.record = { name, command: maskSecrets(command) };
    this.#process = recordOutput(tree, this.#log);
    this.#recorded = this.#process.exited.then((ending) => this.#onExit(command, ending));
    this.#around.onStart();
  }

  #onExit(command: string, ending: Ending): void {
    const { name } = this;
    const ended = { name, command: maskSecrets(command), ended_at: new Date().toISOString(), ...ending };
    this.record = this.#isStopping ? { ...ended, stopped: true } : ended;
    if (this.#isStopping) return;
    // One that exits with 0 may have left a daemon.
    if (ending.exit_status !== 0) this.#tap?.refuse();
    const event = `service ${name} ${describeEnding(ending)}`;
    this.#around.say(event + this.#describeOutput());
    this.#log.note(`${ending.exit_status === 0 ? 'INFO' : 'ERROR'} dsdebug: ${event}`);
  }

  async #waitUntilReady(): Promise<void> {
    const { ready, tap } = this.#spec;
    const startMs = performance.now();
    const hasPaused = (): boolean =>
      !this.isRunning ||
      performance.now() >= Math.min(Math.max(startMs, this.#lastOutputMs) + PAUSE.ms, startMs + PAUSE.maxMs);
    if (typeof ready === 'string') await this.#waitFor(`print "${ready}"`, () => this.#hasPrintedSign);
    // The tap's own port only opens once the service is ready.
    else if (ready !== undefined && ready !== tap?.port)
      await this.#waitFor(`open port ${ready}`, () => findListener(ready));
    else if (tap === undefined) {
      while (!this.#around.interruption.aborted && !hasPaused()) await sleep(POLL_MS);
      if (this.record?.exit_status) throw new UserError(`service ${this.name} failed before it was ready.`);
    }
  }

  /** @throws UserError if it has taken the port of its tap instead */
  async #findOwnPort(port: number): Promise<string | undefined> {
    const host = await findListener(port);
    if (host === undefined && this.#tap && (await findListener(this.#tap.port)))
      throw new UserError(
        `service ${this.name} listens on port ${this.#tap.port}, which is that of its tap. Let it listen on $PORT, or tap it as "OTHER_PORT:${this.#tap.port}".`,
      );
    return host;
  }

  /** Undefined after an interruption. @throws UserError if it fails or the time passes first */
  async #waitFor<Sign>(what: string, look: () => Sign | Promise<Sign>): Promise<Sign | undefined> {
    const { interruption, readyTimeoutMs } = this.#around;
    const untilMs = performance.now() + readyTimeoutMs;
    for (; !interruption.aborted; await sleep(POLL_MS)) {
      const sign = await look();
      if (sign) return sign;
      if (this.record?.exit_status)
        throw new UserError(`service ${this.name} ended and did not ${what.replace(/,$/, '')}.`);
      if (performance.now() > untilMs)
        throw new UserError(
          `service ${this.name} did not ${what} within ${readyTimeoutMs / 1_000} s${this.#describeOutput()}. Check --ready, or raise --ready-timeout.`,
        );
    }
    return undefined;
  }

  #describeOutput(): string {
    return this.#lastLine === '' ? '' : `; its last line is "${quoteLine(this.#lastLine)}"`;
  }
}
