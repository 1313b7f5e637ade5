/** Makes a child or a worker late as it starts, sends a message or exits, and stalls the thread that has started a worker. */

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
/** Under this key a worker finds the line that has started it. One that a test runner has started has none. */
const STARTED_BY = 'dsdebug started by';

const threads = builtin('node:worker_threads');

/** To be called just before the thread's script runs. The core knows the line that has started a child. */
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

/** A listener would be counted, and could be removed. */
function beforeExitListeners(action: () => void): void {
  const own: object = Object.getPrototypeOf(process);
  const emitter: { emit: Callable } = Object.getPrototypeOf(own);
  let hasRun = false;
  wrap(own, 'emit', (_real, self, args) => {
    if (args[0] === 'exit' && isExiting() && !hasRun) {
      hasRun = true;
      action();
    }
    // `node:domain` replaces it.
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
