/** Puts a function in front of another, so that the program can hardly tell. */

export type Callable = (this: unknown, ...args: unknown[]) => unknown;
export type Interceptor = (real: Callable, self: unknown, args: unknown[]) => unknown;

export const { apply } = Reflect;
/** The bundle, as stack frames name it. */
export const PRELOAD_FILE = __filename;

const RealError = Error;
const SPARE_FRAMES = 20;
let spareFrames = 0;

/** A proxy keeps the name, the arity and the properties of the function. A method that is missing stays so. */
export function wrap(owner: unknown, name: PropertyKey, intercept: Interceptor): void {
  const real = field(owner, name);
  if (!isObject(owner) || !isCallable(real)) return;
  const value = new Proxy(real, { apply: intercept });
  const isInherited = !Object.hasOwn(owner, name);
  Reflect.defineProperty(owner, name, { value, writable: true, ...(isInherited && { configurable: true }) });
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

/** Keeps the frames of the preload from pushing the program's out of the stack of an error. */
export function withDeeperStacks<Result>(run: () => Result): Result {
  const limit = RealError.stackTraceLimit;
  if (spareFrames > 0 || !(limit > 0) || !Reflect.set(RealError, 'stackTraceLimit', limit + SPARE_FRAMES))
    return run();
  spareFrames = SPARE_FRAMES;
  try {
    return run();
  } finally {
    spareFrames = 0;
    RealError.stackTraceLimit = limit;
  }
}

/** Throws an error without the frames of the preload in its stack. */
export function rethrow(error: unknown): never {
  const stack = field(error, 'stack');
  if (isObject(error) && typeof stack === 'string' && stack.includes(PRELOAD_FILE)) {
    let room = RealError.stackTraceLimit - spareFrames;
    const lines = stack
      .split('\n')
      .filter((line) => !line.startsWith('    at ') || (!line.includes(PRELOAD_FILE) && room-- > 0));
    Reflect.set(error, 'stack', lines.join('\n'));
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
