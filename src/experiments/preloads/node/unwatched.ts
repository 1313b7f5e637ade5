/**
 * Suspends the reporting of operations while dsdebug's own code runs in the watched program, and inside a call that
 * was already reported.
 */

import { captureStack } from './call-sites.ts';
import { isOpen } from './gate.ts';

const FRAMES = 40;

/**
 * Whether `unwatched` may be running. A `vm` timeout skips every `finally` and can leave this set, so the stack is
 * checked too.
 */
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
