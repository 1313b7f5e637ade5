/**
 * Lets a fault stall (block) the thread right after the program has read a clock, so that the reading is stale when
 * used. The reading itself is never changed. This file is part of the preload, which dsdebug loads into a Node.js
 * program to report and delay its operations.
 */

import { builtin } from './builtins.ts';
import { findCaller } from './callers.ts';
import { stallAtCalls } from './steps.ts';
import { replace } from './undo.ts';
import { after, apply, callThrough, type Interceptor, rethrow, wrap } from './wrap.ts';

const { construct, get } = Reflect;
/**
 * The `Date` proxies made so far. A `vm` context can be given the `Date` of another, which must not be wrapped twice.
 */
const watched = new WeakSet<object>();

export function watchClocks(): void {
  watchDate(globalThis);
  wrap(Object.getPrototypeOf(performance), 'now', reading('performance.now'));
  wrap(process.hrtime, 'bigint', reading('process.hrtime'));
  wrap(process, 'hrtime', reading('process.hrtime'));
  // A context in which a runner runs tests has a `Date` of its own.
  const vm = builtin('node:vm');
  const { runInContext } = vm;
  after(vm, 'createContext', (context) => {
    if (findCaller() === undefined) watchDate(runInContext('this', context as object));
  });
}

function reading(name: string): Interceptor {
  const stall = stallAtCalls('clock', name);
  return function intercept(real, self, args) {
    const time = callThrough(real, self, args);
    stall(intercept);
    return time;
  };
}

/** Dates keep their prototype, whose `constructor` is the global `Date` as before. */
function watchDate(global: typeof globalThis): void {
  const real = global.Date;
  if (typeof real !== 'function' || watched.has(real)) return;
  const stall = stallAtCalls('clock', 'new Date');
  const inherited = real.toString;
  // Programs recognize a date by the name in its constructor's source text, and the source text of a proxy has no
  // name.
  const toSource = new Proxy(inherited, {
    apply: (_real, self, args) => apply(inherited, self === proxy ? real : self, args),
  });
  const proxy: DateConstructor = new Proxy(real, {
    get(_real, key, receiver) {
      if (key === 'now' && receiver === proxy) return real.now;
      const value = get(real, key, receiver);
      return value === inherited ? toSource : value;
    },
    construct: function intercept(_real, args, target) {
      try {
        const date = construct(real, args, target === proxy ? real : target);
        if (args.length === 0) stall(intercept);
        return date;
      } catch (error) {
        return rethrow(error);
      }
    },
  });
  watched.add(proxy);
  wrap(real, 'now', reading('Date.now'));
  replace(real.prototype, 'constructor', proxy);
  Reflect.defineProperty(global, 'Date', { value: proxy, writable: true, configurable: true });
}
