/** Keeps the steps of a reported call, and the work of the preload itself, from being reported. */

import { captureStack } from './call-sites.ts';
import { isOpen } from './gate.ts';

const FRAMES = 40;

/** It can be stale, because the timeout of `vm` skips every `finally`. So the stack has the last word. */
let mayBeInside = false;

export function isWatching(): boolean {
  if (!isOpen()) return false;
  mayBeInside &&= captureStack(FRAMES)?.some((site) => site.getFunctionName() === unwatched.name) ?? true;
  return !mayBeInside;
}

export function unwatched<Result>(run: () => Result): Result {
  const before = mayBeInside;
  mayBeInside = true;
  try {
    return run();
  } finally {
    mayBeInside = before;
  }
}
