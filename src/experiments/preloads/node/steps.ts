/** Reports the steps that move no data, and keeps a program that makes millions of them fast. */

import timers from 'node:timers';
import { ANSWERS, type Answer, MUTED_MS, type ReportOf } from '../protocol.ts';
import { type Caller, findCaller, findNearestCaller, originOf } from './callers.ts';
import { ask, askOrWait, isOpen } from './gate.ts';
import { isWatching } from './unwatched.ts';

export type Step = Pick<ReportOf<'step'>, 'kind' | 'name' | 'detail'>;
/** Makes a report, and tells `later` the real answer if the first one is `wait`. */
export type Asking = (later: (answer: Answer) => void) => Answer;

/** How often the stack may be read without a report: so many times in a row, and then at this rate. */
const BURST = 1_000;
const READS_PER_MS = 4;

// They are taken before they are wrapped, and before a test can replace them.
const { setImmediate } = timers;
const now = performance.now.bind(performance);
/** Until when, by name and line. */
const muted = new Map<string, number>();

function keyOf(name: string, { project, libraries }: Caller): string {
  const lines = [project, libraries?.[0]].map((frame) => `${frame?.file}:${frame?.callSite.getLineNumber()}`);
  return `${name} ${lines.join(' ')}`;
}

function isMuted(key: string): boolean {
  return (muted.get(key) ?? 0) > now();
}

function send(step: Step, caller: Caller, deliver: (report: ReportOf<'step'>) => Answer): Answer {
  const key = keyOf(step.name, caller);
  if (!isOpen() || isMuted(key)) return ANSWERS.ignore;
  const answer = deliver({ type: 'step', ...step, ...originOf(caller) });
  if (answer === ANSWERS.ignore) muted.set(key, now() + MUTED_MS);
  return answer;
}

/** Blocks the thread for as long as the step is held. @returns whether it was an event */
export function stall(step: Step, caller: Caller): boolean {
  return send(step, caller, ask) !== ANSWERS.ignore;
}

/**
 * Returns a function that stalls at a call which the project or a library has made directly, and gives its caller if it
 * was an event. `entry` is the function through which that call has entered the preload.
 */
export function stallAtCalls(
  kind: Step['kind'],
  name: string,
): (entry: unknown, delay?: unknown) => Caller | undefined {
  /** When the reads so far will have been made up for. */
  let settledMs = 0;
  const report = (entry: unknown, delay: unknown): Caller | undefined => {
    const nearest = isWatching() ? findNearestCaller(entry) : undefined;
    if (nearest === undefined || (nearest.project && isMuted(keyOf(name, nearest)))) return undefined;
    const caller = findCaller();
    return caller && stall({ kind, name, ...detailOf(delay) }, caller) ? caller : undefined;
  };
  return (entry, delay) => {
    const time = now();
    if (settledMs - time > BURST / READS_PER_MS) return undefined;
    const caller = report(entry, delay);
    if (caller === undefined) settledMs = Math.max(settledMs, time) + 1 / READS_PER_MS;
    return caller;
  };
}

/** @param delay that of a timer, as the program gave it */
export function detailOf(delay: unknown): Pick<Step, 'detail'> {
  return typeof delay === 'number' ? { detail: `${Math.round(delay)} ms` } : {};
}

/** For a step that waits alone. @param caller what began its stream or server, which may be long ago */
export function askingFor(step: Step, caller: Caller): Asking {
  const earlier = { ...caller, isLoading: false };
  return (later) =>
    send(step, earlier, (report) => askOrWait(report, later)) === ANSWERS.wait ? ANSWERS.wait : ANSWERS.go;
}

/** Steps that keep their order. The function tells whether a step has to wait, and then calls `resume` in its turn. */
export function newLane(): (asking: Asking, resume: () => void) => boolean {
  const waiting: { isHeld: boolean; resume(): void }[] = [];
  // Each goes on in a callback of its own, so one that throws takes no other with it.
  const advance = (): void => {
    if (waiting[0]?.isHeld !== false) return;
    if (waiting.length > 1) setImmediate(advance);
    waiting.shift()?.resume();
  };
  return (asking, resume) => {
    const step = { isHeld: false, resume };
    const answer = asking(() => {
      step.isHeld = false;
      advance();
    });
    step.isHeld = answer === ANSWERS.wait;
    if (!step.isHeld && waiting.length === 0) return false;
    waiting.push(step);
    return true;
  };
}
