/** Tells whose work is running, where several operations share one thread. Each is reported as a thread of its own. */

import type { AsyncLocalStorage } from 'node:async_hooks';

let strands: AsyncLocalStorage<number | undefined> | undefined;

export function setStrands(given: typeof strands): void {
  strands = given;
}

/** Undefined in a preload, and for work that belongs to no operation. */
export function currentStrand(): number | undefined {
  return strands?.getStore();
}

export function inStrand<Result>(strand: number | undefined, run: () => Result): Result {
  return strands ? strands.run(strand, run) : run();
}
