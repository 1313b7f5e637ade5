/** Runs the user's kubectl, which brings the cluster's address and credentials. The only module that starts a process. */

import { spawn } from 'node:child_process';
import { StringDecoder } from 'node:string_decoder';
import type { z } from 'zod';
import { UserError } from '../../../../common/user-error.ts';
import type { SourceContext } from '../../source.ts';

const MAX_OUTPUT_BYTES = 256 * 2 ** 20;
const MAX_ERROR_CHARS = 8192;
/** kubectl's own log, which precedes its error message: `E0103 08:25:03.123456 ...`, `Warning: ...`. */
const DIAGNOSTIC = /^(?:[IWE]\d{4} |Warning: )/;

/** A command that only reads. Untrusted values go in as `--flag=VALUE` or after `--`. */
export type Command = readonly [verb: 'get' | 'describe' | 'logs' | 'version', ...args: string[]];

/** kubectl ran and failed. */
export class KubectlError extends UserError {
  /** What kubectl said. */
  readonly reason: string;
  /** Whether only this request was refused or left unanswered, so that others may still work. */
  readonly isRefusal: boolean;

  constructor(verb: string, reason: string, isRefusal = reason.startsWith('Error from server')) {
    super(`kubectl ${verb} failed: ${reason} Check that kubectl works in a terminal, without a prompt.`);
    this.reason = reason;
    this.isRefusal = isRefusal;
  }
}

/** Throws `UserError`, or the reason of an abort. */
export class Kubectl {
  readonly #program: string;
  readonly #flags: readonly string[];
  readonly #context: SourceContext;

  /** @param cluster a context of the kubeconfig; empty for the current one */
  constructor(program: string, cluster: string, context: SourceContext) {
    this.#program = program;
    this.#flags = cluster === '' ? [] : [`--context=${cluster}`];
    this.#context = context;
  }

  /**
   * The output as it arrives. kubectl waits while the caller does not read, and is killed when the caller stops.
   * @param patienceMs how long to wait for more output; default without end
   */
  async *stream([verb, ...args]: Command, patienceMs?: number): AsyncGenerator<string> {
    const { env, signal, onBytes } = this.#context;
    signal.throwIfAborted();
    // Without stdin, a login prompt fails at once and cannot consume the MCP client's messages.
    const child = spawn(this.#program, [verb, ...this.#flags, ...args], {
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      windowsHide: true,
    });
    let said = '';
    const ended = new Promise<NodeJS.ErrnoException | string | number>((resolve) => {
      child.on('error', resolve).on('close', (code, killedBy) => resolve(code ?? killedBy ?? 1));
    });
    // A credential plugin may outlive kubectl and hold the pipes open.
    const stop = (): void => {
      if (child.pid !== undefined) child.kill('SIGKILL');
      child.stdout?.destroy();
      child.stderr?.destroy();
    };
    signal.addEventListener('abort', stop);
    let timeout: KubectlError | undefined;
    const startTimer = (): NodeJS.Timeout | undefined => {
      if (patienceMs === undefined) return undefined;
      return setTimeout(() => {
        timeout = new KubectlError(verb, `Nothing came for ${patienceMs / 1000} s.`, true);
        stop();
      }, patienceMs);
    };
    let timer = startTimer();
    try {
      if (child.pid !== undefined) {
        child.stderr.setEncoding('utf8').on('data', (text: string) => {
          said = `${said}${text}`.slice(-MAX_ERROR_CHARS);
        });
        const decoder = new StringDecoder('utf8');
        for await (const chunk of child.stdout) {
          onBytes(chunk.length);
          clearTimeout(timer);
          yield decoder.write(chunk);
          timer = startTimer();
        }
      }
      const status = await ended;
      if (status instanceof Error) throw this.#notStarted(status);
      if (status !== 0) throw new KubectlError(verb, errorMessage(said) || `It ended with ${status}.`);
      signal.throwIfAborted();
    } catch (error) {
      signal.throwIfAborted();
      throw timeout ?? error;
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', stop);
      stop();
    }
  }

  /** The whole output. */
  async text(command: Command, patienceMs?: number): Promise<string> {
    let text = '';
    for await (const chunk of this.stream(command, patienceMs)) {
      text += chunk;
      if (text.length > MAX_OUTPUT_BYTES)
        throw new UserError(
          `kubectl printed more than ${MAX_OUTPUT_BYTES / 2 ** 20} MiB. Narrow "selector" or the source's namespaces.`,
        );
    }
    return text;
  }

  /** The output as JSON. Fields that the schema does not name are dropped. */
  async json<Value>(command: Command, schema: z.ZodType<Value>): Promise<Value> {
    const text = await this.text([...command, '--output=json']);
    try {
      return schema.parse(JSON.parse(text));
    } catch {
      // The output is not quoted, because a pod's specification may hold credentials.
      throw new UserError(
        `kubectl ${command[0]} did not print the expected JSON. Check that ${this.#program} is kubectl and prints nothing else.`,
      );
    }
  }

  #notStarted({ code }: NodeJS.ErrnoException): UserError {
    const problem = code === 'ENOENT' ? 'was not found' : `cannot be run (${code})`;
    return new UserError(
      `The program ${this.#program} ${problem}. Install kubectl, or give its full path in the source: NAME=kubernetes:CONTEXT#kubectl=PATH.`,
    );
  }
}

function errorMessage(stderr: string): string {
  const lines = stderr.split('\n').filter((line) => line.trim() !== '');
  const own = lines.filter((line) => !DIAGNOSTIC.test(line));
  const text = (own.length > 0 ? own : lines).slice(-3).join(' ').slice(0, 600).trim();
  return text === '' || /[.?]$/.test(text) ? text : `${text}.`;
}
