/**
 * Controls a process tree, which is a command and all processes that it starts, on Linux and macOS. The processes are
 * found by their process group and by a mark, a random id that they inherit. A watcher shell ends them if this
 * process dies.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { findDescendants, isMarked, MARK, MARK_FD, WITH_ENVIRONMENT } from '../machine/marked-processes.ts';
import { orUndefined } from '../machine/or-undefined.ts';
import { endingOf, type Stop, type TreeControl } from './tree-control.ts';

/** How long a process may take to go after SIGKILL. */
const KILL_MS = 5_000;
const POLL_MS = 10;
/**
 * Ends the process group `$1` and the processes with the mark `$2` once its standard input closes, which happens even if
 * this process is killed. The processes get `$3` seconds between SIGTERM and SIGKILL. SIGCONT lets a process that a
 * fault has paused receive its signal. The last line of the input is the number of seconds to wait before SIGTERM.
 */
const WATCHER = `group=$1 mark=$2 pause=0
while read line; do pause=$line; done
marked() {
  if [ -r /proc/self/environ ]
  then { grep -ls "$mark" /proc/[0-9]*/environ; find /proc/[0-9]*/fd/${MARK_FD} -lname "*$mark*"; } | cut -d/ -f3
  else ps ax${WITH_ENVIRONMENT} -o pid= -o command= | awk "/${MARK}[=]$mark/"' { print $1 }'
  fi
}
send() { kill -s $1 -- -$group $(marked); }
[ $pause = 0 ] || { send CONT; sleep $pause; }
send TERM; send CONT; sleep $3; send KILL`;
/** The seconds in which operations that a fault has delayed may complete, after this process has died. */
const CATCH_UP_S = 2;

const watchers = new Set<ChildProcess>();
let postponements = 0;

/**
 * Until the result is disposed of, the watchers wait `CATCH_UP_S` after the death of this process before they end
 * anything.
 */
export function postponeWatchers(): Disposable {
  const change = (by: number): void => {
    postponements += by;
    for (const watcher of watchers) instruct(watcher);
  };
  change(1);
  return { [Symbol.dispose]: () => change(-1) };
}

function instruct(watcher: ChildProcess): void {
  watcher.stdin?.write(`${postponements > 0 ? CATCH_UP_S : 0}\n`);
}

/** @param child leads a process group, and has the mark @param graceMs its time to shut down */
export function controlGroup(child: ChildProcess, pid: number, mark: string, graceMs: number): TreeControl {
  const watcher = spawn('/bin/sh', ['-c', WATCHER, 'sh', `${pid}`, mark, `${Math.ceil(graceMs / 1_000)}`], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  // Without a shell there is no watcher, and the recording works all the same.
  watcher.on('error', () => {});
  watcher.stdin.on('error', () => {});
  watchers.add(watcher);
  if (postponements > 0) instruct(watcher);
  const running = (among?: readonly number[]): number[] =>
    findDescendants(pid, mark, among) ?? [-pid].filter((id) => send(id, 0));
  return {
    exited: new Promise((resolve) => child.once('exit', (code, signal) => resolve(endingOf(code, signal)))),
    signal: (signal) => void send(-pid, signal),
    signalAll(signal) {
      // The group first, since finding the others takes a moment.
      send(-pid, signal);
      for (const id of running()) send(id, signal);
    },
    has: (owner) =>
      owner.leaders.includes(pid) ||
      (owner.environment?.includes(`${MARK}=${mark}`) ?? isMarked(String(owner.pid), mark)),
    pids: () => running(),
    isRunning: () => (child.exitCode ?? child.signalCode) === null || running().length > 0,
    async stop() {
      let left = running();
      let stop: Stop = 'had ended';
      for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
        const untilMs = performance.now() + (signal === 'SIGTERM' ? graceMs : KILL_MS);
        if (left.length > 0) stop = signal === 'SIGTERM' ? 'stopped' : 'killed';
        for (const id of left) {
          send(id, signal);
          send(id, 'SIGCONT');
        }
        while (left.length > 0 && performance.now() < untilMs) {
          await sleep(POLL_MS);
          left = running(left);
          if (left.length === 0 || performance.now() >= untilMs) left = running();
        }
      }
      watchers.delete(watcher);
      watcher.kill('SIGKILL');
      return stop;
    },
  };
}

/** False if there is no such process, or it belongs to another user. */
function send(id: number, signal: NodeJS.Signals | 0): boolean {
  return orUndefined(() => process.kill(id, signal)) ?? false;
}
