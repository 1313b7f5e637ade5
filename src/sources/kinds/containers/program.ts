/** Runs the user's kubectl or docker, which brings the server's address and credentials. */

import type { ChildProcessByStdio } from 'node:child_process';
import { Readable } from 'node:stream';
import { spawn } from 'cross-spawn';
import type { z } from 'zod';
import { errorCode } from '#common/errors';
import { UserError } from '#common/user-error';
import type { SourceContext } from '../../source.ts';

const MAX_OUTPUT_BYTES = 256 * 2 ** 20;
const MAX_ERROR_CHARS = 8192;
/** How long a command may print nothing. A log gets less, since one hanging machine must not use up the time budget. */
const PATIENCE_MS = { logs: 25_000, version: 30_000, other: 60_000 };
/** What precedes an error message: `E0103 08:25:03.123456 ...`, `Warning: ...`, or a container's stamped lines. */
const DIAGNOSTIC = /^(?:[IWE]\d{4} |Warning: |\d{4}-\d\d-\d\dT)/i;
const REFUSAL = /^Error(?: from server| response from daemon| from daemon in stream|: No such)/i;
const RATE_LIMIT = /too ?many ?requests/i;

/** A command that only reads. Untrusted values go in as `--flag=VALUE` or after `--`. */
export type Command = readonly [
  verb: 'get' | 'config' | 'ps' | 'inspect' | 'events' | 'info' | 'logs' | 'version',
  ...args: string[],
];

/** Some text of stdout (0) or stderr (1). */
export type PipeText = [pipe: number, text: string];

/** Only this request was refused or left unanswered, so others may still work. */
export class CommandRefusal extends UserError {
  /** What the program said. */
  readonly reason: string;

  constructor(failed: string, reason: string) {
    super(`${failed}: ${reason}`);
    this.reason = reason;
  }
}

/** For `catch`: returns a refusal, and throws any other error. */
export function asRefusal(error: unknown): CommandRefusal {
  if (error instanceof CommandRefusal) return error;
  throw error;
}

/** Throws `UserError`, or the reason of an abort. */
export class Program {
  readonly #name: string;
  readonly #path: string;
  readonly #argumentsOf: (command: Command) => string[];
  readonly #context: SourceContext;
  readonly #closed = new AbortController();

  /** @param argumentsOf adds the flags that choose the server */
  constructor(
    name: string,
    path: string | undefined,
    argumentsOf: (command: Command) => string[],
    context: SourceContext,
  ) {
    this.#name = name;
    this.#path = path || name;
    this.#argumentsOf = argumentsOf;
    this.#context = { ...context, signal: AbortSignal.any([context.signal, this.#closed.signal]) };
  }

  /** Ends the commands that were started ahead. */
  [Symbol.dispose](): void {
    this.#closed.abort();
  }

  /** The output as it arrives. The program waits while the caller does not read, and is killed when the caller stops. */
  async *pieces(command: Command): AsyncGenerator<PipeText> {
    const { signal } = this.#context;
    const [verb] = command;
    signal.throwIfAborted();
    const child = this.#start(this.#argumentsOf(command));
    const pipes = child.pid === undefined ? [] : [child.stdout, child.stderr];
    const output = new Readable({
      objectMode: true,
      highWaterMark: 1,
      read: () => pipes.map((pipe) => pipe.resume()),
    });
    let said = '';
    for (const [index, pipe] of pipes.entries())
      pipe.setEncoding('utf8').on('data', (text: string) => {
        if (index === 1) said = `${said}${text}`.slice(-MAX_ERROR_CHARS);
        // docker passes a container's stderr on as its own. Other text there is no sign that the server answers.
        if ((index === 0 || verb === 'logs') && !output.push([index, text])) pipe.pause();
      });
    const ended = new Promise<NodeJS.ErrnoException | string | number>((resolve) => {
      child.on('error', resolve).on('close', (code, killedBy) => resolve(code ?? killedBy ?? 1));
    }).finally(() => output.push(null));
    // A credential plugin may outlive the program and hold the pipes open.
    const stop = (): void => {
      if (child.pid !== undefined) child.kill('SIGKILL');
      for (const pipe of pipes) pipe.destroy();
    };
    signal.addEventListener('abort', stop);
    const patienceMs = PATIENCE_MS[verb === 'logs' || verb === 'version' ? verb : 'other'];
    let isSilent = false;
    const giveUp = (): void => {
      isSilent = true;
      stop();
    };
    let timer = setTimeout(giveUp, patienceMs);
    try {
      for await (const piece of output) {
        clearTimeout(timer);
        yield piece;
        timer = setTimeout(giveUp, patienceMs);
      }
      const status = await ended;
      signal.throwIfAborted();
      if (status instanceof Error) throw this.#notStarted(status);
      if (isSilent) throw await this.#silence(verb, `Nothing came for ${patienceMs / 1000} s.`);
      if (status !== 0) throw this.#failure(verb, errorMessage(said) || `It ended with ${status}.`);
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', stop);
      stop();
    }
  }

  /** stdout as it arrives. */
  async *stream(command: Command): AsyncGenerator<string> {
    for await (const [pipe, text] of this.pieces(command)) if (pipe === 0) yield text;
  }

  /**
   * The whole of stdout.
   * @param onRefusal accepts that a command about several objects fails for some
   */
  async text(command: Command, onRefusal?: (refusal: CommandRefusal) => void): Promise<string> {
    let text = '';
    try {
      for await (const chunk of this.stream(command)) {
        text += chunk;
        if (text.length > MAX_OUTPUT_BYTES)
          throw new UserError(
            `${this.#name} printed more than ${MAX_OUTPUT_BYTES / 2 ** 20} MiB. Narrow "selector" or "scope".`,
          );
      }
    } catch (error) {
      if (onRefusal === undefined) throw error;
      onRefusal(asRefusal(error));
    }
    return text;
  }

  /** Output as JSON. Fields that the schema does not name are dropped. */
  parse<Value>(text: string, schema: z.ZodType<Value>): Value {
    try {
      return schema.parse(JSON.parse(text));
    } catch {
      // The output is not quoted, because a container's specification may hold credentials.
      throw new UserError(
        `${this.#name} did not print the expected JSON. Check that ${this.#path} is ${this.#name} and prints nothing else.`,
      );
    }
  }

  /** On Windows the program may be a `.cmd` file, which cannot be given every argument. */
  #start(args: readonly string[]): ChildProcessByStdio<null, Readable, Readable> {
    try {
      // Without stdin, a login prompt fails at once and cannot consume the MCP client's messages.
      return spawn(this.#path, args, {
        env: this.#context.env,
        stdio: ['ignore', 'pipe', 'pipe'],
        windowsHide: true,
      });
    } catch (error) {
      throw this.#notStarted(error);
    }
  }

  /** A silent log is a gap only if the server still answers. Otherwise the fetch fails, and can be continued. */
  async #silence(verb: string, reason: string): Promise<UserError> {
    if (verb !== 'logs') return this.#failure(verb, reason);
    await this.text(['version']);
    return new CommandRefusal(`${this.#name} ${verb} failed`, reason);
  }

  #failure(verb: string, reason: string): UserError {
    const failed = `${this.#name} ${verb} failed`;
    if (RATE_LIMIT.test(reason))
      return new UserError(`${failed} with HTTP 429 (too many requests). Try again later. ${reason}`);
    if (REFUSAL.test(reason)) return new CommandRefusal(failed, reason);
    return new UserError(
      `${failed}: ${reason} Check that ${this.#name} works in a terminal, without a prompt.`,
    );
  }

  #notStarted(error: unknown): UserError {
    const code = errorCode(error);
    const problem = code === 'ENOENT' ? 'was not found' : `cannot be run (${code})`;
    return new UserError(
      `The program ${this.#path} ${problem}. Install ${this.#name}, or give its full path in the source: #${this.#name}=PATH.`,
    );
  }
}

function errorMessage(stderr: string): string {
  // Text that was shortened begins within a line, which may be a container's.
  const lines = stderr
    .split('\n')
    .slice(stderr.length < MAX_ERROR_CHARS ? 0 : 1)
    .filter((line) => line.trim() !== '');
  const messages = lines.filter((line) => !DIAGNOSTIC.test(line));
  const text = (messages.length > 0 ? messages : lines.filter((line) => !/^\d/.test(line)))
    .slice(-3)
    .join(' ')
    .slice(0, 600)
    .trim();
  return text === '' || /[.?]$/.test(text) ? text : `${text}.`;
}
