/**
 * Runs helper programs of the operating system, such as `ps` and `lsof` where there is no `/proc`, and shells that
 * clean up after this process.
 */

import { execFile, execFileSync, spawn } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { orUndefined } from './or-undefined.ts';

const LIMITS = { timeout: 10_000, maxBuffer: 64 * 2 ** 20, windowsHide: true, encoding: 'utf8' } as const;

/** The path of a program of Windows, which would otherwise be looked for in the working directory first. */
export function inSystem32(name: string): string {
  const { SystemRoot } = process.env;
  return SystemRoot ? join(SystemRoot, 'System32', name) : name;
}

/** Undefined if the program is missing or fails. */
export async function outputOf(program: string, args: readonly string[]): Promise<string | undefined> {
  try {
    return (await promisify(execFile)(program, args, LIMITS)).stdout;
  } catch {
    return undefined;
  }
}

/** Like `outputOf`, for what must be done before a message is delivered. */
export function outputNow(program: string, args: readonly string[]): string | undefined {
  return orUndefined(() => execFileSync(program, args, { ...LIMITS, stdio: ['ignore', 'pipe', 'ignore'] }));
}

/**
 * Runs a shell script once this process has ended, even by SIGKILL. Without `/bin/sh`, as on Windows, nothing runs.
 * @returns a function that cancels the script
 */
export function runAfterExit(script: string, ...args: string[]): () => void {
  // The shell's input closes with this process. In a session of its own, it gets no Ctrl-C.
  const watcher = spawn('/bin/sh', ['-c', `read _; ${script}`, 'sh', ...args], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  watcher.on('error', () => {}).unref();
  return () => void (watcher.pid !== undefined && watcher.kill('SIGKILL'));
}

/**
 * Wraps a slow read so that concurrent calls share it. Each call gets the result of a read that began after the call.
 */
export function sharedReading<Result>(read: () => Promise<Result>): () => Promise<Result> {
  let last: Promise<unknown> = Promise.resolve();
  let next: Promise<Result> | undefined;
  return () => {
    next ??= last.then(() => {
      next = undefined;
      return read();
    });
    last = next.catch(() => {});
    return next;
  };
}
