/** Keeps the steps of a reported call, and the work of the preload itself, from being reported. */

import { isOpen } from './gate.ts';

let depth = 0;

export function isWatching(): boolean {
  return depth === 0 && isOpen();
}

export function unwatched<Result>(run: () => Result): Result {
  depth++;
  try {
    return run();
  } finally {
    depth--;
  }
}
