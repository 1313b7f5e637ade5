/** Reads the stack without touching the program's `Error`. */

import { builtin } from './builtins.ts';

type Capture = (frames: number, above: unknown) => unknown;

/** It runs in a realm of its own. Settings of the program's `Error` would stay changed if `vm` timed out meanwhile. */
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
 * Undefined while another stack is being formatted, which reads source maps.
 * @param above the function whose caller is the first frame
 */
export function captureStack(frames: number, above: unknown = captureStack): NodeJS.CallSite[] | undefined {
  capture ??= new Script(CAPTURE).runInNewContext() as Capture;
  const stack = capture(frames, above);
  return Array.isArray(stack) ? stack : undefined;
}
