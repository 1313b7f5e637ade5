/**
 * The gate is where this thread reports an operation and waits for the answer. The core is the part of dsdebug that
 * gets the reports of a watched program and decides on faults. An answer is `go`, a fault such as `cut`, or `wait`,
 * which holds an asynchronous operation until a later answer. Once the gate is closed, every operation continues
 * unreported.
 */

import { AsyncResource } from 'node:async_hooks';
import timers from 'node:timers';
import { threadId } from 'node:worker_threads';
import { ANSWERS, type Answer, type Report } from '../protocol.ts';
import { isExiting } from './exit.ts';
import { followHold } from './stragglers.ts';

/** The connection to the core. `exchange` and `keepAlive` throw if the core has gone. */
export interface Core {
  exchange(report: Report): Answer;
  /** Called when an operation begins to wait, and when no operation waits any more. */
  keepAlive(isWaiting: boolean): void;
  close(): void;
}

/** The most bytes of content in one report. */
export const MAX_REPORTED_BYTES = 2 ** 20;

// It is taken before a test can replace it.
const { setImmediate } = timers;

const waiting = new Map<number, (answer: Answer) => void>();
let core: Core | undefined;
let count = 0;

/** A number that no other thread of this process has. */
export function nextNumber(): number {
  return threadId * 2 ** 32 + ++count;
}

export function isOpen(): boolean {
  return core !== undefined;
}

export function openGate(given: Core): void {
  core = given;
}

/** From now on every answer is `go`, also for what is waiting. */
export function closeGate(): void {
  const closed = core;
  core = undefined;
  closed?.close();
  for (const id of [...waiting.keys()]) release(id, ANSWERS.go);
}

/** Blocks the thread for as long as the operation is held. */
export function ask(report: Report): Answer {
  if (core === undefined) return ANSWERS.go;
  try {
    return core.exchange(report);
  } catch (error) {
    // A `RangeError` means that the program's stack has overflowed. Any other error means that the core has gone.
    if (error instanceof RangeError) throw error;
  }
  closeGate();
  return ANSWERS.go;
}

/**
 * Reports without blocking. If the answer is `wait`, `later` gets the final answer in a later turn of the event loop.
 */
export function askOrWait(report: Report & { id?: number }, later: (answer: Answer) => void): Answer {
  if (isExiting()) return ask(report);
  const id = nextNumber();
  const answer = ask(Object.assign(report, { id }));
  if (answer !== ANSWERS.wait) return answer;
  try {
    core?.keepAlive(true);
  } catch {
    closeGate();
    return ANSWERS.go;
  }
  const goOn = followHold();
  waiting.set(
    id,
    AsyncResource.bind((late: Answer) => {
      goOn();
      later(late);
    }),
  );
  return answer;
}

/**
 * Resumes a held operation. Each resumes in its own callback, as it would have without the hold, so that an exception
 * affects no other.
 */
export function release(id: number, answer: Answer): void {
  const later = waiting.get(id);
  waiting.delete(id);
  if (later) setImmediate(later, answer);
  if (waiting.size === 0) core?.keepAlive(false);
}
