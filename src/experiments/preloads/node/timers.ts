/**
 * Lets a fault stall (block) the thread right after the program has set a timer, so that the timer is due earlier
 * relative to other work. No timer is moved, so timers keep their order. This file is part of the preload, which
 * dsdebug loads into a Node.js program to report and delay its operations.
 */

import timers from 'node:timers';
import { whenLoaded } from './builtins.ts';
import type { Caller } from './callers.ts';
import { detailOf, type Step, stall, stallAtCalls } from './steps.ts';
import { replace } from './undo.ts';
import { after, callThrough, field, type Interceptor, wrap } from './wrap.ts';

export function watchTimers(): void {
  for (const name of ['setTimeout', 'setInterval', 'setImmediate'] as const) {
    const isGlobal = globalThis[name] === timers[name];
    wrap(timers, name, arming(name, name === 'setImmediate' ? undefined : 1));
    if (isGlobal) replace(globalThis, name, timers[name]);
  }
  wrap(AbortSignal, 'timeout', arming('AbortSignal.timeout', 0));
  whenLoaded('timers/promises', (exports) => {
    wrap(exports, 'setTimeout', arming('setTimeout', 0));
    wrap(exports, 'setImmediate', arming('setImmediate'));
    wrap(Object.getPrototypeOf(field(exports, 'scheduler')), 'wait', arming('setTimeout', 0));
    watchIterators(exports);
  });
}

/** @param delayAt the place of the delay among the arguments */
function arming(name: string, delayAt?: number): Interceptor {
  const stallAt = stallAtCalls('timer', name);
  return function intercept(real, self, args) {
    const timer = callThrough(real, self, args);
    const delay = delayAt === undefined ? undefined : args[delayAt];
    const caller = stallAt(intercept, delay);
    if (caller && name === 'setInterval') watchTicks(timer, delay, caller);
    return timer;
  };
}

/** An interval is armed anew each time that it fires, and does not catch up after a stall. */
function watchTicks(timer: unknown, delay: unknown, caller: Caller): void {
  const tick: Step = { kind: 'timer', name: 'interval tick', ...detailOf(delay) };
  const earlier = { ...caller, isLoading: false };
  after(timer, '_onTimeout', () => field(timer, '_destroyed') || stall(tick, earlier));
}

/** The interval of `timers/promises` starts when its first value is asked for. */
function watchIterators(exports: unknown): void {
  const stallAt = stallAtCalls('timer', 'setInterval');
  after(exports, 'setInterval', (iterator, _self, [ms]) => {
    let isArmed = false;
    wrap(iterator, 'next', function intercept(real, self, args) {
      const next = callThrough(real, self, args);
      if (!isArmed) stallAt(intercept, ms);
      isArmed = true;
      return next;
    });
  });
}
