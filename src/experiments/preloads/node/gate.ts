/** Where this thread reports, and where its operations wait for their answers. */

import { AsyncResource } from 'node:async_hooks';
import timers from 'node:timers';
import { threadId } from 'node:worker_threads';
import { ANSWERS, type Answer, type Report } from '../protocol.ts';
import { isExiting } from './exit.ts';
import { followHold } from './stragglers.ts';

/** The way to the core. Its first two methods throw if the core has gone. */
export interface Core {
  exchange(report: Report): Answer;
  /** Told when an operation begins to wait, and when none does any more. */
  keepAlive(isWaiting: boolean): void;
  close(): void;
}

/** The most content in one report. */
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
    // The program's stack has overflowed. Otherwise the core has gone.
    if (error instanceof RangeError) throw error;
  }
  closeGate();
  return ANSWERS.go;
}

/** If the answer is `wait`, then `later` gets the real one, in a later turn of the event loop. */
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

/** Each operation goes on in a callback of its own, as it would have, so one that throws takes no other with it. */
export function release(id: number, answer: Answer): void {
  const later = waiting.get(id);
  waiting.delete(id);
  if (later) setImmediate(later, answer);
  if (waiting.size === 0) core?.keepAlive(false);
}
