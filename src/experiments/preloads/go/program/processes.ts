/** Runs a `go` command while test binaries are being built, and collects its output and exit status. */

import { spawn } from 'node:child_process';

export interface Place {
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;
}

export interface Ending {
  /** Standard output and standard error, in the order in which they were written. */
  readonly output: string;
  readonly status: number | null;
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
  child.on('error', reject).on('close', (status) => resolve({ output, status }));
  return promise;
}
