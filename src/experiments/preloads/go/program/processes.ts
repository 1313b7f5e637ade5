/** Starts Go and its test binaries. */

import { spawn } from 'node:child_process';

/** How long the output is read after a program has ended, since a process that it has left may keep the pipe open. */
const LINGER_MS = 1_000;

export interface Place {
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;
}

export interface Ending {
  /** Both streams, in their order. */
  readonly output: string;
  readonly status: number | null;
  readonly signal: string | null;
}

export function run(
  words: readonly string[],
  { folder, env }: Place,
  onText?: (text: string) => void,
): Promise<Ending> {
  const { promise, resolve, reject } = Promise.withResolvers<Ending>();
  const child = spawn('/bin/sh', ['-c', 'exec "$@" 2>&1', 'sh', ...words], {
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
    onText?.(text);
  });
  child.on('error', reject).on('exit', () => setTimeout(() => child.stdout.destroy(), LINGER_MS).unref());
  child.on('close', (status, signal) => resolve({ output, status, signal }));
  return promise;
}

/** Becomes another program, which is looked for on `PATH`. */
export function replaceWith(program: string, args: readonly string[], env: NodeJS.ProcessEnv): void {
  const defined = Object.entries(env).filter(([, value]) => value !== undefined);
  process.execve?.('/bin/sh', ['sh', '-c', 'exec "$@"', 'sh', program, ...args], Object.fromEntries(defined));
}
