/** Tells a failure that a timer of the program causes, whatever its words: a lost leader, or a test that gives up waiting. */

import { maxBy } from '#common/collections';
import { type Event, isInSeries } from '../events/event.ts';
import { GO_KINDS } from '../events/kinds.ts';
import { isSleep } from '../preloads/steps.ts';
import type { Run } from '../run.ts';
import { MARGIN_PRECISION } from './found.ts';

/** A margin is about the length of a timer within these factors. An election may take two or three rounds. */
const LIKE = { least: 0.5, most: 3 };

/** So many rounds of one `time.Sleep` are a loop that waits for something. */
const LEAST_ROUNDS = 3;

type Timeline = Pick<Run, 'events' | 'firings'>;

/** The step that shows a failure of this margin to be a time-out: the start of a timer, or the sleep of a loop that gave up. */
export function waitBehind(run: Timeline, marginMs: number): Event | undefined {
  return timerBehind(run, marginMs) ?? loopBehind(run, marginMs);
}

/** The longest timer that ran out while a delay lasted for its margin, and that is about as long as that. */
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

/** A goroutine has slept in a loop while the delay lasted, and has then failed its test before the delay was over. */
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
