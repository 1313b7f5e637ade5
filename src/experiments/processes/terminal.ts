/** A pseudo-terminal for a service's output. Most runtimes hold back what they print to a pipe, and lose it when stopped. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants, openSync } from 'node:fs';
import type { Readable } from 'node:stream';

/** Keeps the terminal open until its input ends, which happens even if this process is killed. */
const HOLDER = 'stty -opost -echo; tty; read _';
/** The `script` of macOS refuses a socket as its input, which is what Node.js gives. An empty line stands for a failure. */
const THROUGH_PIPE = 'cat | { script "$@" || echo; }';
/** Node.js cannot open a terminal, but `script` can. That of util-linux takes its command as an option. */
const SCRIPT_ARGUMENTS: Partial<Record<NodeJS.Platform, string[]>> = {
  linux: ['-q', '-c', HOLDER, '/dev/null'],
  darwin: ['-q', '/dev/null', '/bin/sh', '-c', HOLDER],
};
const OPEN_MS = 5_000;

/** With these, programs print to a terminal what they would print to a file. */
export const PLAIN_OUTPUT = { TERM: 'dumb', NO_COLOR: '1', PAGER: 'cat' };

export interface PseudoTerminal {
  /** For a child to write to. The caller closes it. */
  readonly fd: number;
  readonly output: Readable;
  /** Ends the output after what was written. */
  close(): void;
}

/** Undefined on a machine without `script` or without terminals. */
export async function openTerminal(): Promise<PseudoTerminal | undefined> {
  const args = SCRIPT_ARGUMENTS[process.platform];
  if (args === undefined) return undefined;
  const env = { PATH: process.env.PATH, SHELL: '/bin/sh' };
  const script = spawn('/bin/sh', ['-c', THROUGH_PIPE, 'sh', ...args], {
    env,
    stdio: ['pipe', 'pipe', 'ignore'],
    detached: true,
  });
  const { stdin, stdout } = script;
  script.on('error', () => {});
  stdin.on('error', () => {});
  try {
    await once(stdout, 'readable', { signal: AbortSignal.timeout(OPEN_MS) });
    const device = String(stdout.read()).trim();
    if (!device.startsWith('/dev/')) throw new Error('script has named no terminal');
    const fd = openSync(device, constants.O_WRONLY | constants.O_NOCTTY);
    return { fd, output: stdout, close: () => stdin.end('\n') };
  } catch {
    stdin.destroy();
    stdout.destroy();
    script.kill('SIGKILL');
    return undefined;
  }
}
