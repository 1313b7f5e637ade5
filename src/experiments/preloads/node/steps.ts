/**
 * Reports steps, which here are operations whose data is not reported, such as reading a clock or setting a timer.
 * The core is the part of dsdebug that gets the reports of a watched program and decides on faults. A program may
 * make millions of steps, so a source line is muted for a while once the core answers `ignore`, and reads of the
 * stack are rate-limited.
 */

import timers from 'node:timers';
import { ANSWERS, type Answer, MUTED_MS, type ReportOf } from '../protocol.ts';
import { type Caller, findCaller, findNearestCaller, originOf } from './callers.ts';
import { ask, askOrWait, isOpen } from './gate.ts';
import { isWatching } from './unwatched.ts';

export type Step = Pick<ReportOf<'step'>, 'kind' | 'name' | 'detail'>;
/** Makes a report, and tells `later` the real answer if the first one is `wait`. */
export type Asking = (later: (answer: Answer) => void) => Answer;

/** The limit on reads of the stack that lead to no event: `BURST` in a row, and then `READS_PER_MS`. */
const BURST = 1_000;
const READS_PER_MS = 4;

// They are taken before they are wrapped, and before a test can replace them.
const { setImmediate } = timers;
const now = performance.now.bind(performance);
/** The time until which steps are not reported, by step name and source line. */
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

/**
 * Blocks the thread for as long as a fault holds the step.
 * @returns whether the core recorded the step as an event
 */
export function stall(step: Step, caller: Caller): boolean {
  return send(step, caller, ask) !== ANSWERS.ignore;
}

/**
 * Returns a function that reports a call which the project or a library has made directly, and blocks while the call
 * is held. That function returns the caller if the call became an event. Its `entry` is the wrapper that the program
 * called.
 */
export function stallAtCalls(
  kind: Step['kind'],
  name: string,
): (entry: unknown, delay?: unknown) => Caller | undefined {
  /** The time at which the stack reads so far are paid off, at `READS_PER_MS`. */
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

/** @param delay a timer's delay, as the program gave it */
export function detailOf(delay: unknown): Pick<Step, 'detail'> {
  return typeof delay === 'number' ? { detail: `${Math.round(delay)} ms` } : {};
}

/**
 * For a step that is held while the thread continues.
 * @param caller the code that began the step's stream or server, perhaps long ago
 */
export function askingFor(step: Step, caller: Caller): Asking {
  const earlier = { ...caller, isLoading: false };
  return (later) =>
    send(step, earlier, (report) => askOrWait(report, later)) === ANSWERS.wait ? ANSWERS.wait : ANSWERS.go;
}

/**
 * A lane keeps steps in order. The returned function reports a step and says whether it must wait. If so, `resume` is
 * called in the step's turn.
 */
export function newLane(): (asking: Asking, resume: () => void) => boolean {
  const waiting: { isHeld: boolean; resume(): void }[] = [];
  // Each step resumes in its own callback, so that an exception affects no other step.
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
