/**
 * Controls a process tree, which is a command and all processes that it starts, on Windows. A process can only be
 * ended by force there. A watcher shell ends the tree if this process dies.
 */

import type { ChildProcess } from 'node:child_process';
import { endTree, endTreeNow, type Lifetime, watchTree } from '../machine/windows-processes.ts';
import { endingOf, type Stop, type TreeControl } from './tree-control.ts';

/** The exit status of a program that Ctrl-C has ended. */
const CONTROL_C_EXIT = 0xc000013a;
/** The clocks of Node.js and of the system may differ by some ticks. */
const CLOCK_MS = 50;

/**
 * @param startMs just before the child was started
 * @param hasConsole whether it shares the console of this process, and so gets Ctrl-C by itself
 */
export function controlDescendants(
  child: ChildProcess,
  pid: number,
  startMs: number,
  hasConsole: boolean,
): TreeControl {
  let root: Lifetime = { pid, fromMs: startMs - CLOCK_MS, bornMs: Date.now() + CLOCK_MS, untilMs: undefined };
  let unwatch: (() => void) | undefined = watchTree(root);
  let endedBy: NodeJS.Signals | undefined;
  let stopped: Promise<Stop> | undefined;
  const end = (signal: NodeJS.Signals): void => {
    endedBy ??= signal;
    endTreeNow(root);
  };
  const stop = async (): Promise<Stop> => {
    endedBy ??= 'SIGKILL';
    const wasRunning = await endTree(root);
    child.kill();
    unwatch?.();
    unwatch = undefined;
    return wasRunning ? 'stopped' : 'had ended';
  };
  return {
    exited: new Promise((resolve) =>
      child.once('exit', (code) => {
        root = { ...root, untilMs: Date.now() + CLOCK_MS };
        // From now on another process may reuse the child's id, and the watcher must spare that process's children.
        if (endedBy === undefined) {
          unwatch?.();
          unwatch = watchTree(root);
        }
        resolve(endingOf(code, code === CONTROL_C_EXIT ? 'SIGINT' : code === 0 ? undefined : endedBy));
      }),
    ),
    signal(signal) {
      if (!hasConsole || (signal !== 'SIGINT' && signal !== 'SIGBREAK')) end(signal);
    },
    signalAll: end,
    has: (owner) => owner.leaders.includes(pid),
    pids: () => [],
    isRunning: () => root.untilMs === undefined || undefined,
    stop: () => (stopped ??= stop()),
  };
}
