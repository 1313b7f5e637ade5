/** A named process that runs beside the command. */

import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { maskSecrets } from '../../common/safety/mask-secrets.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import { UserError } from '../../common/user-error.ts';
import { describeEnding, type ServiceRecord } from '../../input/files/recording-manifest.ts';
import type { Sink } from './folders.ts';
import { OutputLog } from './output-log.ts';
import { startTree } from './process-tree.ts';
import { type RecordedProcess, recordOutput } from './recorded-process.ts';
import { instanceVariable } from './variables.ts';

/** A service without a sign of readiness is taken for ready once its output pauses, or at the latest after `maxMs`. */
const PAUSE = { ms: 1_000, maxMs: 5_000 };
const POLL_MS = 50;

export interface ServiceSpec {
  readonly name: string;
  /** A line for the shell. */
  readonly command: string;
  /** A port on this machine that accepts connections once it is ready, or a text that it then prints. */
  readonly ready: number | string | undefined;
}

export class Service {
  /** Its state, for the manifest. */
  record: ServiceRecord;
  readonly #spec: ServiceSpec;
  readonly #log: OutputLog;
  #process: RecordedProcess | undefined;
  #recorded: Promise<void> | undefined;
  #isStopping = false;
  #hasPrintedSign = false;
  #lastLine = '';
  #lastOutputMs = 0;

  constructor(spec: ServiceSpec, sink: Sink) {
    const { name, command, ready } = spec;
    this.#spec = spec;
    this.record = { name, command: maskSecrets(command) };
    this.#log = new OutputLog(sink, name, command.split(/\s+/), (line) => {
      this.#hasPrintedSign ||= typeof ready === 'string' && line.includes(ready);
      this.#lastLine = line || this.#lastLine;
      this.#lastOutputMs = performance.now();
    });
  }

  /** @param onEarlyExit gets a sentence @throws UserError if its port is taken */
  async start(env: NodeJS.ProcessEnv, onEarlyExit: (message: string) => void): Promise<void> {
    const { name, command, ready } = this.#spec;
    if (typeof ready === 'number' && (await acceptsConnections(ready)))
      throw new UserError(
        `port ${ready} accepts connections before service ${name} has started, so the command would talk to another process. Stop that one.`,
      );
    // Some development servers exit at the end of their input, so it stays open.
    const tree = await startTree(command, { ...env, ...instanceVariable(name, env) }, 'pipe');
    this.#process = recordOutput(tree, this.#log);
    this.#recorded = this.#process.exited.then((ending) => {
      const ended = { ...this.record, ended_at: new Date().toISOString(), ...ending };
      this.record = this.#isStopping ? { ...ended, stopped: true } : ended;
      if (this.#isStopping) return;
      const event = `service ${name} ${describeEnding(ending)}`;
      onEarlyExit(event + this.#describeOutput());
      this.#log.save([`${ending.exit_status === 0 ? 'INFO' : 'ERROR'} dsdebug: ${event}`]);
    });
  }

  /** Returns early if the signal is aborted. @throws UserError if it fails or the time passes before its sign */
  async waitUntilReady(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const { name, ready } = this.#spec;
    const startMs = performance.now();
    const isReady = async (): Promise<boolean> => {
      if (ready !== undefined)
        return typeof ready === 'number' ? acceptsConnections(ready) : this.#hasPrintedSign;
      const untilMs = Math.min(Math.max(startMs, this.#lastOutputMs) + PAUSE.ms, startMs + PAUSE.maxMs);
      return this.record.ended_at !== undefined || performance.now() >= untilMs;
    };
    const sign = typeof ready === 'number' ? `open port ${ready}` : `print "${ready}"`;
    while (!signal.aborted && !(await isReady())) {
      // One that exits with 0 may have left a daemon.
      if (this.record.exit_status) throw new UserError(`service ${name} ended and did not ${sign}.`);
      if (ready !== undefined && performance.now() > startMs + timeoutMs)
        throw new UserError(
          `service ${name} did not ${sign} within ${timeoutMs / 1_000} s${this.#describeOutput()}. Check --ready, or raise --ready-timeout.`,
        );
      await sleep(POLL_MS);
    }
  }

  kill(): void {
    this.#isStopping = true;
    this.#process?.signal('SIGKILL');
  }

  /** Ends it and all that it started. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#process?.stop();
    // A process of another user cannot be ended.
    await Promise.race([this.#recorded, sleep(PAUSE.ms, undefined, { ref: false })]);
  }

  #describeOutput(): string {
    return this.#lastLine === '' ? '' : `; its last line is "${quoteLine(this.#lastLine)}"`;
  }
}

async function acceptsConnections(port: number): Promise<boolean> {
  const socket = connect({ port, host: 'localhost', signal: AbortSignal.timeout(PAUSE.ms) });
  try {
    await once(socket, 'connect');
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
