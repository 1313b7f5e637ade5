/** Lets a long computation share its thread with other work. */

import { setImmediate } from 'node:timers/promises';

const TURN_MS = 50;
let turnStartMs = 0;

/**
 * Yields to the event loop if that has not been done for a while. Reading from memory or from a decoder never waits,
 * so it would hold up other calls and the abort signal.
 */
export async function takeTurns(): Promise<void> {
  if (performance.now() - turnStartMs < TURN_MS) return;
  await setImmediate();
  turnStartMs = performance.now();
}
