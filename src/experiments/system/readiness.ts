/**
 * Waits until a started service is ready. The sign of readiness is a text that the service prints, or a port that
 * opens.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { quoteLine } from '#common/safety/quote-line';
import { UserError } from '#common/user-error';
import { describeEnding, type Ending } from '#formats/files/recording-manifest';
import { type Matcher, matcherOf } from '../faults/matcher.ts';
import type { Interruption } from '../processes/interruption.ts';
import { findListener } from '../taps/loopback.ts';
import type { PortPair } from './layout.ts';
import type { ServiceSpec } from './spec.ts';

/** A service without a sign of readiness counts as ready once its output pauses for 1 s, or after 5 s at the latest. */
const PAUSE = { ms: 1_000, maxMs: 5_000 };
const POLL_MS = 20;
/** A daemon that cannot be found, such as a container, gets 1 s to show its sign after its launcher has ended. */
const DAEMON_MS = 1_000;
/** The `ready` text is looked for in the last 262,144 characters of output. */
const MAX_OUTPUT_CHARS = 256 * 1024;

/** The process of the service. */
export interface Starting {
  /** Undefined while the process runs. */
  ending(): Ending | undefined;
  /** Whether the process has ended and is known to have left no other process. */
  isGone(): boolean;
  readonly timeoutMs: number;
}

export class Readiness {
  readonly #spec: ServiceSpec;
  readonly #interruption: Interruption;
  readonly #process: Starting;
  /** The service's output, which is kept only until the service is ready. */
  #output: string | undefined = '';
  #lastLine = '';
  #lastOutputMs = 0;

  constructor(spec: ServiceSpec, interruption: Interruption, process: Starting) {
    this.#spec = spec;
    this.#interruption = interruption;
    this.#process = process;
  }

  /** `; its last line is "…"`, or nothing. */
  get lastWords(): string {
    return this.#lastLine === '' ? '' : `; its last line is "${quoteLine(this.#lastLine)}"`;
  }

  addLine(line: string): void {
    if (this.#output !== undefined) this.#output += `${line}\n`;
    this.#lastLine = line || this.#lastLine;
    this.#lastOutputMs = performance.now();
  }

  /** Waits for the sign that `ready` names. @throws UserError if the service fails or the time passes first */
  async waitForSign(): Promise<void> {
    const { ready, tap, replica } = this.#spec;
    if (typeof ready === 'string') {
      const test = await matcherOf(ready, 'ready');
      await this.#waitFor(`print "${ready}"`, this.#searcher(test));
    }
    this.#output = undefined;
    // The tap's own port only opens once the service is ready.
    if (typeof ready === 'number' && ready !== tap?.port)
      await this.#waitFor(`open port ${ready}`, () => findListener(ready));
    else if (ready === undefined && !tap && !replica) await this.#waitForPause();
  }

  /** @returns the address at which the port behind the service's tap is open, or undefined after an interruption */
  waitForPort(port: number): Promise<string | undefined> {
    const { name, tap } = this.#spec;
    return this.#waitFor(`open port ${port}${tap?.toPort ? '' : ' (its $PORT)'}`, async () => {
      const host = await findListener(port);
      if (host === undefined && tap?.port && (await findListener(tap.port)))
        throw new UserError(
          `service ${name} listens on port ${tap.port}, which is that of its tap. Let it listen on $PORT, or tap it as "OTHER_PORT:${tap.port}".`,
        );
      return host;
    });
  }

  /** Waits until a replica listens behind one of its taps. */
  async waitForListener({ name, listen }: PortPair, localPorts: Set<number>): Promise<void> {
    await this.#waitFor(`listen on {{${name}.listen}}`, () => findListener(listen, localPorts));
  }

  /** Searches the output again only when it has grown. */
  #searcher(test: Matcher): () => boolean {
    let searched = '';
    return () => {
      const output = this.#output ?? '';
      if (output === searched) return false;
      searched = this.#output = output.slice(-MAX_OUTPUT_CHARS);
      return test(output.slice(0, -1));
    };
  }

  async #waitForPause(): Promise<void> {
    const startMs = performance.now();
    const dueMs = (): number =>
      Math.min(Math.max(startMs, this.#lastOutputMs) + PAUSE.ms, startMs + PAUSE.maxMs);
    while (!this.#interruption.signal.aborted && !this.#process.ending() && performance.now() < dueMs())
      await sleep(POLL_MS);
    if (this.#process.ending()?.exit_status)
      throw new UserError(`service ${this.#spec.name} failed before it was ready.`);
  }

  /** Polls `look` until it finds the sign. Returns undefined after an interruption. */
  async #waitFor<Sign>(what: string, look: () => Sign | Promise<Sign>): Promise<Sign | undefined> {
    const [{ signal }, { timeoutMs }] = [this.#interruption, this.#process];
    const untilMs = performance.now() + timeoutMs;
    let goneMs = Infinity;
    for (; !signal.aborted; await sleep(POLL_MS)) {
      const ending = this.#process.ending();
      const sign = await look();
      if (sign) return sign;
      if (goneMs === Infinity && this.#process.isGone()) goneMs = performance.now();
      if (ending && (ending.exit_status || performance.now() > goneMs + DAEMON_MS))
        throw new UserError(
          `service ${this.#spec.name} ended and did not ${what}: it ${describeEnding(ending)}${this.lastWords}.`,
        );
      if (performance.now() > untilMs)
        throw new UserError(
          `service ${this.#spec.name} did not ${what} within ${timeoutMs / 1_000} s${this.lastWords}. Check --ready, or raise --ready-timeout.`,
        );
    }
    return undefined;
  }
}
