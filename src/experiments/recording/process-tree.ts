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
import type { Owner } from '../taps/socket-owner.ts';
import { openTerminal, PLAIN_OUTPUT } from './terminal.ts';

/** Descendants inherit this variable, which identifies those that leave the process group. */
const MARK = 'DSDEBUG_RECORDING';
/**
 * A daemon that sets its title overwrites its environment, so descendants also inherit an open file that has the mark as
 * its name. Shell scripts use the descriptors up to 9.
 */
const MARK_FD = 19;
const GRACE_SECONDS = 5;
const POLL_MS = 10;
/**
 * Ends the process group `$1` and the processes with the mark `$2` once its standard input closes, which happens even if
 * this process is killed. One that a fault has stopped must be continued to get its signal.
 */
const WATCHER = `read _; group=$1 mark=$2
send() {
  marked=$({ grep -ls "$mark" /proc/[0-9]*/environ; find /proc/[0-9]*/fd/${MARK_FD} -lname "*$mark*"; } | cut -d/ -f3)
  kill -s $1 -- -$group $marked
}
send TERM; send CONT; sleep ${GRACE_SECONDS}; send KILL`;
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
  /** Also signals those that have left the group. */
  signalAll(signal: NodeJS.Signals): void;
  /** Whether a process is one of them. */
  has(owner: Owner): boolean;
  /** Ends what is still running, by force after a few seconds. @returns whether anything was */
  stop(): Promise<boolean>;
}

interface StartOptions {
  readonly env: NodeJS.ProcessEnv;
  /** The working directory, if not that of this process. */
  readonly folder: string | undefined;
  /** `pipe` is an input that stays open and empty. */
  readonly stdin: 'inherit' | 'ignore' | 'pipe';
  /** Whether its standard output is to be a terminal, where the machine can make one. */
  readonly hasTerminal?: boolean;
}

/**
 * Starts a command in a process group of its own.
 * @param command a program and its arguments, or a line for the shell
 * @throws UserError if it cannot be started
 */
export async function startTree(
  command: readonly string[] | string,
  { env, folder, stdin, hasTerminal }: StartOptions,
): Promise<ProcessTree> {
  const shell = typeof command === 'string';
  const [program = '', ...args] = shell ? [forShell(command, env)] : command;
  const mark = randomUUID();
  const startTicks = readStat('self')?.startTicks;
  const marker = startTicks === undefined ? undefined : openMarker(mark);
  const terminal = hasTerminal ? await openTerminal() : undefined;
  let child: ChildProcess;
  try {
    child = spawn(program, args, {
      env: { ...env, ...(terminal && PLAIN_OUTPUT), [MARK]: mark },
      cwd: folder,
      stdio: [
        stdin,
        terminal?.fd ?? 'pipe',
        'pipe',
        ...Array<'ignore'>(MARK_FD - 3).fill('ignore'),
        marker ?? 'ignore',
      ],
      shell,
      detached: HAS_GROUPS,
    });
    await once(child, 'spawn');
  } catch (error) {
    terminal?.close();
    const reason = errorCode(error) === 'ENOENT' ? 'no such program' : errorReason(error);
    throw new UserError(
      `cannot run "${program}": ${reason}. Pass a program and its arguments after --, or sh -c '...' for shell syntax.`,
    );
  } finally {
    for (const fd of [marker, terminal?.fd]) if (fd !== undefined) closeSync(fd);
  }
  const { pid, stderr } = child;
  const stdout = terminal?.output ?? child.stdout;
  if (pid === undefined || !stdout || !stderr) throw new Error('the command has no process id or no output');
  const group = HAS_GROUPS ? -pid : pid;
  const watcher = HAS_GROUPS
    ? spawn('/bin/sh', ['-c', WATCHER, 'sh', `${pid}`, mark], {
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
    signalAll(signal) {
      // The group first, since finding the others takes a moment.
      send(group, signal);
      for (const id of running()) send(id, signal);
    },
    has: (owner) => owner.leaders.includes(pid) || isMarked(String(owner.pid), mark),
    async stop() {
      const found = running();
      for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
        const untilMs = performance.now() + GRACE_SECONDS * 1_000;
        for (const id of running()) {
          send(id, signal);
          if (HAS_GROUPS) send(id, 'SIGCONT');
        }
        while (running().length > 0 && performance.now() < untilMs) await sleep(POLL_MS);
      }
      watcher?.kill('SIGKILL');
      child.stdin?.destroy();
      terminal?.close();
      return found.length > 0;
    },
  };
}

/** `cmd.exe` does not know `$PORT`. */
function forShell(line: string, { PORT }: NodeJS.ProcessEnv): string {
  if (HAS_GROUPS) return WAIT_FOR_CHILD + line;
  return PORT === undefined ? line : line.replace(/\$PORT\b|\$\{PORT\}/g, PORT);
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

function isMarked(pid: string, mark: string): boolean {
  return hasMarker(pid, mark) || readProcess(pid, 'environ').includes(`${MARK}=${mark}`);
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
      return stat.group === group || isMarked(name, mark);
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
