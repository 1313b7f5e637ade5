/** Tells a failure that a timer of the program causes, whatever its words: a lost leader, or a test that gives up waiting. */

import { maxBy } from '#common/collections';
import type { Event } from '../events/event.ts';
import type { Run } from '../run.ts';
import { MARGIN_PRECISION } from './found.ts';

/** A margin is about the length of a timer within these factors. An election may take two or three rounds. */
const LIKE = { least: 0.5, most: 3 };

/**
 * The start of the longest timer that ran out while a delay lasted for its margin, and that is about as long as that. It
 * counts as the limit of a time-out.
 */
export function timerBehind(
  { events, firings }: Pick<Run, 'events' | 'firings'>,
  marginMs: number,
): Event | undefined {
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
