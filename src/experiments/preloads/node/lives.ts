/**
 * Lets a fault delay a child process or a worker when it starts, sends a message or exits, and block the thread that
 * has just started a worker. This file is part of the preload, which dsdebug loads into a Node.js program to report
 * and delay its operations.
 */

import { getEnvironmentData, isMainThread, setEnvironmentData } from 'node:worker_threads';
import type { Origin } from '../protocol.ts';
import { builtin } from './builtins.ts';
import { findCaller, originOf } from './callers.ts';
import { isExiting } from './exit.ts';
import { ask } from './gate.ts';
import { type Step, stall, stallAtCalls } from './steps.ts';
import { isWatching } from './unwatched.ts';
import { apply, type Callable, callThrough, rethrow, wrap } from './wrap.ts';

export const AFTER_SPAWN: Step = { kind: 'thread', name: 'after spawn' };
/**
 * The key under which a worker finds the source line that started it. A worker that a test runner started has no such
 * line.
 */
const STARTED_BY = 'dsdebug started by';

const threads = builtin('node:worker_threads');

/**
 * To be called just before the thread's script runs. A child reports no source line, since dsdebug knows the line
 * that started it.
 */
export function watchOwnLife(): void {
  const what = isMainThread ? 'child' : 'worker';
  const origin = isMainThread ? {} : (getEnvironmentData(STARTED_BY) as Origin | undefined);
  if (origin === undefined) return;
  // The sender waits, since the receiver could not keep a message in order with the state of its child or port.
  const stallSender = stallAtCalls('pipe', `${what} message`);
  const [sender, method] = isMainThread ? [process, 'send'] : [threads.parentPort, 'postMessage'];
  wrap(sender, method, function intercept(real, self, args) {
    stallSender(intercept);
    return callThrough(real, self, args);
  });
  beforeExitListeners(() =>
    ask({ type: 'step', kind: 'life', name: `exit ${what}`, ...origin, isLoading: false }),
  );
  ask({ type: 'step', kind: 'life', name: `start ${what}`, ...origin });
}

/** Wraps `process.emit`, since the program could count or remove an `exit` listener. */
function beforeExitListeners(action: () => void): void {
  const own: object = Object.getPrototypeOf(process);
  const emitter: { emit: Callable } = Object.getPrototypeOf(own);
  let hasRun = false;
  wrap(own, 'emit', (_real, self, args) => {
    if (args[0] === 'exit' && isExiting() && !hasRun) {
      hasRun = true;
      action();
    }
    // `emit` is looked up at each call, because `node:domain` replaces it.
    return apply(emitter.emit, self, args);
  });
}

export function watchWorkers(): void {
  threads.Worker = new Proxy(threads.Worker, {
    construct(real, args, target) {
      const caller = isWatching() ? findCaller() : undefined;
      setEnvironmentData(STARTED_BY, caller && originOf(caller));
      try {
        const worker = Reflect.construct(real, args, target);
        if (caller) stall(AFTER_SPAWN, caller);
        return worker;
      } catch (error) {
        return rethrow(error);
      }
    },
  });
  Reflect.set(threads.Worker.prototype, 'constructor', threads.Worker);
}
