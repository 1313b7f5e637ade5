import { FIRST_LINES_AGAIN, NEW_PROCESS } from '../../scan/unworded-excerpt.ts';
import { isAfter, type Observation, observationsOf } from '../case.ts';
import { CLOSED, UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { deathCryIn } from './death-cry.ts';
import { DIES_WITHIN_MS } from './failed-starts.ts';
import { OVERTAKEN_MS } from './last-record-before.ts';
import type { Life } from './lives.ts';
import { recoversAt } from './recovers-at.ts';

/** A process has ended so soon after it began to stop. */
export const STOP_BEFORE_END_MS = 30_000;

/** How a life ended, by its last records. `own`: what its node states; `next`: the start after it; `complaints`: what others say ill of it. */
export function endingOf(
  own: readonly Observation[],
  startMs: number,
  endMs: number,
  next: Observation | undefined,
  complaints: readonly Observation[],
): Pick<Life, 'ending' | 'endBy'> {
  const restarted = next !== undefined;
  const within = { fromMs: Math.max(startMs, endMs - STOP_BEFORE_END_MS), toMs: endMs + 1 };
  const panic = deathCryIn(own, within);
  const stop = lastStop(own, within, next) ?? stopBeside(own, endMs, next);
  const failed = observationsOf({ observations: own }, ['startup-failed'], within).find(
    ({ timeMs, subjects, untimed }) =>
      (subjects.length === 0 || endMs - timeMs <= DIES_WITHIN_MS) &&
      // One that listens on its first port may still give up, and says so last.
      (!wasReady(own, startMs, timeMs) || (restarted && !untimed && timeMs >= endMs)) &&
      !getsReady(own, timeMs, endMs),
  );
  // One of its processes or threads may die and the node live on.
  const isFatal =
    panic !== undefined && (restarted || (endMs - panic.timeMs < 2_000 && !isReadyAfter(own, panic)));
  if (isFatal && !(stop && followsGoodbye(own, panic, stop))) return { ending: 'panic', endBy: panic };
  const stillborn = failed ?? fatalFirstWord(own, startMs, endMs);
  if (stillborn && endMs - startMs < 15_000) return { ending: 'failed-start', endBy: stillborn };
  if (stop) return { ending: 'orderly', endBy: stop };
  // What one that has long run and is never started again says of another is not its end.
  if (failed && (restarted || failed.subjects.length === 0)) return { ending: 'failed-start', endBy: failed };
  const reload = next && reloadBefore(own, next);
  if (reload) return { ending: 'orderly', endBy: reload };
  if (next !== undefined && isFarewell(own, next, endMs) && !servedOn(complaints, endMs, next))
    return { ending: 'orderly', endBy: undefined };
  return { ending: restarted ? 'unclean' : 'running', endBy: panic };
}

/** A goodbye may stand in two logs at one time: the one in the log of the last words tells which came first. */
function followsGoodbye(own: readonly Observation[], cry: Observation, first: Observation): boolean {
  const since = { fromMs: first.timeMs, toMs: cry.timeMs };
  return observationsOf({ observations: own }, ['process-stopping'], since).some((stop) =>
    isAfter(cry, stop),
  );
}

function isReadyAfter(own: readonly Observation[], cry: Observation): boolean {
  return observationsOf({ observations: own }, ['process-ready'], { fromMs: cry.timeMs }).some(
    (ready) => ready.file === cry.file && isAfter(ready, cry),
  );
}

/** The fatal error with which a new process breaks a silence, where it is about its last word too: it ends before its banner. */
function fatalFirstWord(
  own: readonly Observation[],
  startMs: number,
  endMs: number,
): Observation | undefined {
  return observationsOf({ observations: own }, [NEW_PROCESS], { fromMs: startMs, toMs: startMs }).find(
    ({ level, previous }) =>
      level === 'fatal' &&
      endMs - startMs < OVERTAKEN_MS &&
      startMs - (previous?.timeMs ?? startMs) >= OVERTAKEN_MS,
  );
}

/**
 * A goodbye after what seems the last record: a supervisor that is stopped says nothing and its server does, in another log;
 * or times to the second, or lines without one, have put the end too early.
 */
function stopBeside(
  own: readonly Observation[],
  endMs: number,
  next: Observation | undefined,
): Observation | undefined {
  if (next === undefined) return undefined;
  const after = { fromMs: endMs, toMs: next.timeMs };
  const latestMs = Math.min(endMs + UNMISSED_MS, next.timeMs - OVERTAKEN_MS);
  return observationsOf({ observations: own }, ['process-stopping'], after).find(
    ({ timeMs, file, position }) => timeMs <= latestMs || (file === next.file && position < next.position),
  );
}

/** A process that reads its settings again may say all that it says at a start. */
function reloadBefore(own: readonly Observation[], { timeMs }: Observation): Observation | undefined {
  return observationsOf({ observations: own }, ['config-reloaded'], {
    fromMs: timeMs - BACK_AT_ONCE_MS,
    toMs: timeMs,
  })[0];
}

const UNMISSED_MS = 15_000;

/** Whether others found its connections closed only long after its last record: that was no goodbye, however rare its words. */
function servedOn(complaints: readonly Observation[], lastMs: number, next: Observation): boolean {
  const lost = complaints.find(
    ({ signal, timeMs }) => UNREACHABLE.includes(signal) && timeMs >= lastMs - OVERTAKEN_MS,
  );
  return (
    lost !== undefined &&
    CLOSED.includes(lost.signal) &&
    lost.timeMs >= lastMs + UNMISSED_MS &&
    lost.timeMs < next.timeMs
  );
}

const BACK_AT_ONCE_MS = 3_000;

/**
 * Whether a process said goodbye before the next began, in words of its own; or most likely did, where its words for a
 * start are not known either and it was back at once.
 */
function isFarewell(own: readonly Observation[], next: Observation, endMs: number): boolean {
  const { before, signal, observer, timeMs } = next;
  if (recoversAt({ observations: own }, observer, timeMs)) return false;
  if (before === 'farewell') return true;
  return before === 'rare' && signal === FIRST_LINES_AGAIN && timeMs - endMs < BACK_AT_ONCE_MS;
}

/** Where a process begins to stop for the last time: one that says later that it serves has only handed over to its own successor. */
function lastStop(
  own: readonly Observation[],
  within: Span,
  next: Observation | undefined,
): Observation | undefined {
  const stops = observationsOf({ observations: own }, ['process-stopping'], within);
  const [first] = stops;
  if (first === undefined) return undefined;
  const served = observationsOf({ observations: own }, ['process-ready'], within).findLast(
    (ready) => isAfter(ready, first) && (next === undefined || isAfter(next, ready)),
  );
  return served === undefined ? first : stops.find((stop) => isAfter(stop, served));
}

const READY_FOR_MS = 5_000;

/** Whether a process had been ready for some time: what it fails to start then is a part of it. */
function wasReady(own: readonly Observation[], startMs: number, timeMs: number): boolean {
  const span = { fromMs: startMs, toMs: timeMs - READY_FOR_MS };
  return observationsOf({ observations: own }, ['process-ready'], span).length > 0;
}

/** Whether a process is ready after a failure all the same: what failed was a part of it. */
function getsReady(own: readonly Observation[], timeMs: number, endMs: number): boolean {
  const later = observationsOf({ observations: own }, ['process-ready', 'startup-failed'], {
    fromMs: timeMs,
    toMs: endMs,
  });
  return later.at(-1)?.signal === 'process-ready';
}
