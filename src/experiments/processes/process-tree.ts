/**
 * Starts a command so that all its processes can be found and ended. They inherit a mark, a random id, which
 * identifies even those that leave the command's process group.
 */

import type { ChildProcess, IOType, SpawnOptions } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, statSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { spawn } from 'cross-spawn';
import { errorCode, errorReason } from '#common/errors';
import { UserError } from '#common/user-error';
import { MARK, MARK_FD, openMarker } from '../machine/marked-processes.ts';
import { forShell } from '../machine/shell.ts';
import { controlGroup } from './posix-tree.ts';
import { openTerminal, PLAIN_OUTPUT } from './terminal.ts';
import type { TreeControl } from './tree-control.ts';
import { controlDescendants } from './windows-tree.ts';

/** A command and all processes that it starts. */
export interface ProcessTree extends TreeControl {
  stdout: Readable;
  stderr: Readable;
}

interface StartOptions {
  readonly env: NodeJS.ProcessEnv;
  /** The working directory, if not that of this process. */
  readonly folder: string | undefined;
  /** `pipe` is an input that stays open and empty. */
  readonly stdin: 'inherit' | 'ignore' | 'pipe';
  /** Whether its standard output is to be a terminal, where the machine can make one. */
  readonly hasTerminal?: boolean;
  /** Its time to shut down, after which it is killed. */
  readonly graceMs: number;
}

/**
 * Starts a command in a process group of its own. On Windows it gets a hidden console of its own instead, unless it reads
 * this process's input.
 * @param command a program and its arguments, or a line for the shell
 * @throws UserError if it cannot be started
 */
export async function startTree(
  command: readonly string[] | string,
  { env, folder, stdin, hasTerminal, graceMs }: StartOptions,
): Promise<ProcessTree> {
  if (folder !== undefined && !statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new UserError(`cannot run a command in ${folder}, which is no folder. Check "cwd".`);
  const isWindows = process.platform === 'win32';
  const shell = typeof command === 'string';
  const [program = '', ...args] = shell ? [forShell(command, env)] : command;
  const mark = randomUUID();
  const marker = isWindows ? undefined : openMarker(mark);
  const inherited = marker === undefined ? [] : [...Array<IOType>(MARK_FD - 3).fill('ignore'), marker];
  const terminal = hasTerminal ? await openTerminal() : undefined;
  const startMs = Date.now();
  let child: ChildProcess;
  try {
    const options: SpawnOptions = {
      env: { ...env, ...(terminal && PLAIN_OUTPUT), [MARK]: mark },
      cwd: folder,
      stdio: [stdin, terminal?.fd ?? 'pipe', 'pipe', ...inherited],
      shell,
      detached: !isWindows,
      windowsHide: stdin !== 'inherit',
    };
    child = spawn(program, args, options);
    await once(child, 'spawn');
  } catch (error) {
    terminal?.close();
    const reason = errorCode(error) === 'ENOENT' ? 'no such program' : errorReason(error);
    throw new UserError(
      `cannot run "${program}": ${reason}. Pass a program and its arguments after --, or ${isWindows ? 'cmd /c "..."' : "sh -c '...'"} for shell syntax.`,
    );
  } finally {
    for (const fd of [marker, terminal?.fd]) if (fd !== undefined) closeSync(fd);
  }
  const { pid, stderr } = child;
  const stdout = terminal?.output ?? child.stdout;
  if (pid === undefined || !stdout || !stderr) throw new Error('the command has no process id or no output');
  const control = isWindows
    ? controlDescendants(child, pid, startMs, stdin === 'inherit')
    : controlGroup(child, pid, mark, graceMs);
  return {
    ...control,
    stdout,
    stderr,
    async stop() {
      const stop = await control.stop();
      child.stdin?.destroy();
      terminal?.close();
      return stop;
    },
  };
}
