import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, openSync, readdirSync, readFileSync, readlinkSync, unlinkSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorCode, errorReason } from '../../common/problems.ts';
import { UserError } from '../../common/user-error.ts';
import type { Ending } from '../../input/files/recording-manifest.ts';

/** Descendants inherit this variable, which identifies those that leave the process group. */
const MARK = 'DSDEBUG_RECORDING';
/**
 * A daemon that sets its title overwrites its environment, so descendants also inherit an open file that has the mark as
 * its name. Shell scripts use the descriptors up to 9.
 */
const MARK_FD = 19;
const GRACE_SECONDS = 5;
const POLL_MS = 25;
/** Ends the process group `$1` once its standard input closes, which happens even if this process is killed. */
const WATCHER = `read _; kill -TERM -$1 && sleep ${GRACE_SECONDS} && kill -KILL -$1`;
/** With this, a shell that is stopped waits for its running program, and exits with that program's status. */
const WAIT_FOR_CHILD = 'trap exit TERM; ';
const HAS_GROUPS = process.platform !== 'win32';

/** A command and all processes that it starts. */
export interface ProcessTree {
  stdout: Readable;
  stderr: Readable;
  exited: Promise<Ending>;
  /** Signals the command's process group, as a terminal does. */
  signal(signal: NodeJS.Signals): void;
  /** Ends what is still running, by force after a few seconds. @returns whether anything was */
  stop(): Promise<boolean>;
}

/**
 * Starts a command in a process group of its own.
 * @param command a program and its arguments, or a line for the shell
 * @param stdin `pipe` is an input that stays open and empty
 * @throws UserError if it cannot be started
 */
export async function startTree(
  command: readonly string[] | string,
  env: NodeJS.ProcessEnv,
  stdin: 'inherit' | 'ignore' | 'pipe',
): Promise<ProcessTree> {
  const shell = typeof command === 'string';
  const [program = '', ...args] = shell ? [HAS_GROUPS ? WAIT_FOR_CHILD + command : command] : command;
  const mark = randomUUID();
  const startTicks = readStat('self')?.startTicks;
  const marker = startTicks === undefined ? undefined : openMarker(mark);
  let child: ChildProcess;
  try {
    child = spawn(program, args, {
      env: { ...env, [MARK]: mark },
      stdio: [stdin, 'pipe', 'pipe', ...Array<'ignore'>(MARK_FD - 3).fill('ignore'), marker ?? 'ignore'],
      shell,
      detached: HAS_GROUPS,
    });
    await once(child, 'spawn');
  } catch (error) {
    const reason = errorCode(error) === 'ENOENT' ? 'no such program' : errorReason(error);
    throw new UserError(
      `cannot run "${program}": ${reason}. Pass a program and its arguments after --, or sh -c '...' for shell syntax.`,
    );
  } finally {
    if (marker !== undefined) closeSync(marker);
  }
  const { pid, stdout, stderr } = child;
  if (pid === undefined || !stdout || !stderr) throw new Error('the command has no process id or no output');
  const group = HAS_GROUPS ? -pid : pid;
  const watcher = HAS_GROUPS
    ? spawn('/bin/sh', ['-c', WATCHER, 'sh', `${pid}`], {
        stdio: ['pipe', 'ignore', 'ignore'],
        detached: true,
      })
    : undefined;
  // Without a shell there is no watcher, and the recording works all the same.
  watcher?.on('error', () => {});
  const running = (): number[] =>
    startTicks === undefined ? [group].filter((id) => send(id, 0)) : findDescendants(pid, mark, startTicks);
  return {
    stdout,
    stderr,
    exited: new Promise((resolve) =>
      child.once('exit', (code, signal) =>
        resolve(
          signal ? { exit_status: 128 + constants.signals[signal], signal } : { exit_status: code ?? 0 },
        ),
      ),
    ),
    signal: (signal) => void send(group, signal),
    async stop() {
      const found = running();
      for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
        const untilMs = performance.now() + GRACE_SECONDS * 1_000;
        for (const id of running()) send(id, signal);
        while (running().length > 0 && performance.now() < untilMs) await sleep(POLL_MS);
      }
      watcher?.kill('SIGKILL');
      child.stdin?.destroy();
      return found.length > 0;
    },
  };
}

/** Opens a new file that is deleted at once. Undefined if there is no folder for it, and only the variable marks. */
function openMarker(mark: string): number | undefined {
  const path = join(tmpdir(), mark);
  try {
    const fd = openSync(path, 'wx', 0o600);
    unlinkSync(path);
    return fd;
  } catch {
    return undefined;
  }
}

function hasMarker(pid: string, mark: string): boolean {
  try {
    return readlinkSync(`/proc/${pid}/fd/${MARK_FD}`).includes(mark);
  } catch {
    return false;
  }
}

/** False if there is no such process, or it belongs to another user. */
function send(id: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(id, signal);
  } catch {
    return false;
  }
}

/** The live processes that are in a group or carry a mark, among those started since a time. Needs Linux's `/proc`. */
function findDescendants(group: number, mark: string, sinceTicks: number): number[] {
  return readdirSync('/proc')
    .filter((name) => {
      const stat = /^\d+$/.test(name) ? readStat(name) : undefined;
      if (stat === undefined || stat.isZombie || stat.startTicks < sinceTicks) return false;
      return (
        stat.group === group ||
        hasMarker(name, mark) ||
        readProcess(name, 'environ').includes(`${MARK}=${mark}`)
      );
    })
    .map(Number);
}

function readStat(pid: string): { isZombie: boolean; group: number; startTicks: number } | undefined {
  const text = readProcess(pid, 'stat');
  // The fields follow the program's name, which is in parentheses and may hold anything.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  if (text === '') return undefined;
  return { isZombie: fields[0] === 'Z', group: Number(fields[2]), startTicks: Number(fields[19]) };
}

function readProcess(pid: string, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'latin1');
  } catch {
    return '';
  }
}
