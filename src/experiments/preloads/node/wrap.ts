/**
 * Helpers that intercept a function so that the program can hardly tell, and that read values of unknown type. This
 * file is part of the preload, which dsdebug loads into a Node.js program to report and delay its operations.
 */

import { replace } from './undo.ts';

export type Callable = (this: unknown, ...args: unknown[]) => unknown;
export type Interceptor = (real: Callable, self: unknown, args: unknown[]) => unknown;

export const { apply } = Reflect;
/** The path of the preload's bundle, as stack frames name it. */
export const PRELOAD_FILE = __filename;

const RealError = Error;
const FRAME = '    at ';

/** Replaces a method with a proxy, which keeps its name, arity and properties. A missing method stays missing. */
export function wrap(owner: unknown, name: PropertyKey, intercept: Interceptor): void {
  const real = field(owner, name);
  if (isObject(owner) && isCallable(real)) replace(owner, name, new Proxy(real, { apply: intercept }));
}

/** Tells `observe` the result of each call that returns. */
export function after(
  owner: unknown,
  name: PropertyKey,
  observe: (result: unknown, self: unknown, args: unknown[]) => void,
): void {
  wrap(owner, name, (real, self, args) => {
    const result = callThrough(real, self, args);
    observe(result, self, args);
    return result;
  });
}

export function callThrough(real: Callable, self: unknown, args: unknown[]): unknown {
  try {
    return apply(real, self, args);
  } catch (error) {
    return rethrow(error);
  }
}

/**
 * Throws an error without the frames of the preload in its stack.
 * @param entry the function through which the program has entered the preload. The frames of its callers, which those
 * of the preload have pushed out of the stack, are put back.
 */
export function rethrow(error: unknown, entry?: Interceptor): never {
  const stack = field(error, 'stack');
  if (isObject(error) && typeof stack === 'string' && stack.includes(PRELOAD_FILE)) {
    const isOurs = (line: string): boolean => line.startsWith(FRAME) && line.includes(PRELOAD_FILE);
    const all = stack.split('\n');
    const first = all.findIndex(isOurs);
    const holder: { stack?: unknown } = {};
    if (entry) RealError.captureStackTrace(holder, entry);
    const callers = typeof holder.stack === 'string' && first >= 0 && holder.stack.split('\n').slice(1);
    const lines = callers ? [...all.slice(0, first), ...callers] : all.filter((line) => !isOurs(line));
    let room = RealError.stackTraceLimit;
    Reflect.set(error, 'stack', lines.filter((line) => !line.startsWith(FRAME) || room-- > 0).join('\n'));
  }
  // Node.js prints the line that threw an uncaught error, unless it has these words.
  throw [error, 'node-do-not-add-exception-line'].at(0);
}

export function field(value: unknown, name: PropertyKey): unknown {
  return isObject(value) ? (value as Record<PropertyKey, unknown>)[name] : undefined;
}

/** The key of a property that Node.js keeps under a symbol of its own. */
export function symbolOf(owner: object, description: string): symbol | undefined {
  return Object.getOwnPropertySymbols(owner).find((symbol) => symbol.description === description);
}

export function isObject(value: unknown): value is object {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}

export function isCallable(value: unknown): value is Callable {
  return typeof value === 'function';
}
