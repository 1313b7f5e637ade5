/** Reads the call stack as V8 call sites, without changing the settings of the watched program's `Error`. */

import { builtin } from './builtins.ts';

type Capture = (frames: number, above: unknown) => unknown;

/**
 * This code runs in its own realm. Changes to the program's `Error` could not be undone if a `vm` timeout struck
 * meanwhile.
 */
const CAPTURE = `
  Error.prepareStackTrace = (error, callSites) => callSites;
  (frames, above) => {
    const holder = {};
    Error.stackTraceLimit = frames;
    Error.captureStackTrace(holder, above);
    return holder.stack;
  }`;

const { Script } = builtin('node:vm');
let capture: Capture | undefined;

/**
 * The innermost frames. Undefined while another stack is being formatted, as when a formatter reads source maps.
 * @param above the function whose caller is the first frame
 */
export function captureStack(frames: number, above: unknown = captureStack): NodeJS.CallSite[] | undefined {
  capture ??= new Script(CAPTURE).runInNewContext() as Capture;
  const stack = capture(frames, above);
  return Array.isArray(stack) ? stack : undefined;
}
