/**
 * Recognizes a failure that one of the program's own timers causes, whatever the failure's message says, as when a
 * leader is lost or a test gives up waiting. A failure's margin is the shortest delay that causes the failure.
 */

import { maxBy } from '#common/collections';
import { type Event, isInSeries } from '../events/event.ts';
import { GO_KINDS } from '../events/kinds.ts';
import { isSleep } from '../preloads/steps.ts';
import type { Run } from '../run.ts';
import { MARGIN_PRECISION } from './found.ts';

/**
 * A margin matches a timer if it is 0.5 to 3 times as long, since an election may take two or three rounds. A timer of
 * 200 ms matches margins from 100 to 600 ms.
 */
const LIKE = { least: 0.5, most: 3 };

/** At least 3 sleeps at one source line during a delay are taken for a loop that waits for something. */
const LEAST_ROUNDS = 3;

type Timeline = Pick<Run, 'events' | 'firings'>;

/**
 * Returns the step that shows a failure to be a time-out: the start of a timer, or the sleep of a loop that gave up.
 */
export function waitBehind(run: Timeline, marginMs: number): Event | undefined {
  return timerBehind(run, marginMs) ?? loopBehind(run, marginMs);
}

/** Returns the longest timer that matches the margin, and ran out during a delay, within 1.5 margins of its start. */
function timerBehind({ events, firings }: Timeline, marginMs: number): Event | undefined {
  const hasRunOut = ({ timeMs, timerMs = 0 }: Event): boolean =>
    marginMs >= LIKE.least * timerMs &&
    marginMs <= LIKE.most * timerMs &&
    firings.some(
      ({ startMs, endMs = startMs }) =>
        timeMs + timerMs > startMs &&
        timeMs + timerMs <= Math.min(endMs, startMs + MARGIN_PRECISION * marginMs),
    );
  return maxBy(events.filter(hasRunOut), ({ timerMs = 0 }) => timerMs);
}

/** Returns the sleep of a goroutine that looped during the delay, and failed its test before the delay was over. */
function loopBehind({ events, firings }: Timeline, marginMs: number): Event | undefined {
  const failure = events.find(({ kind }) => kind === GO_KINDS.failure);
  if (failure === undefined) return undefined;
  const sleeps = events.filter(
    (event) => isSleep(event) && isInSeries(event, failure) && event.number < failure.number,
  );
  const rounds = sleeps.filter(({ site }) => site === sleeps.at(-1)?.site);
  const hold = firings.find(
    ({ startMs, endMs = startMs }) => startMs < failure.timeMs && failure.timeMs <= endMs,
  );
  const during = rounds.filter(({ timeMs }) => timeMs > (hold?.startMs ?? Infinity));
  const count = (during.at(-1)?.nth ?? 0) - (during[0]?.nth ?? 0) + 1;
  const limitMs = failure.timeMs - (rounds[0]?.timeMs ?? 0);
  return count >= LEAST_ROUNDS && marginMs >= LIKE.least * limitMs ? during[0] : undefined;
}
