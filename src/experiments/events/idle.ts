/** Finds the moments at which a connection is idle between two uses. */

import { awaitsReply, type Event } from './event.ts';
import { KINDS } from './kinds.ts';

/**
 * A connection is idle after a pause of at least 5 ms. In a pause of 2 ms, the client would not learn of a drop before
 * its next request, so the drop would be like a cut of that request.
 */
const MIN_IDLE_MS = 5;

/** The messages after which, or after whose reply, their connection rests and is then used again. */
export function lastBeforeIdle(events: readonly Event[]): Set<Event> {
  const messages = events.filter(({ kind }) => kind === KINDS.message);
  const found = new Set<Event>();
  for (const series of Map.groupBy(messages, ({ actor }) => actor.number).values())
    for (const [i, event] of series.entries()) {
      const pauseMs = (series[i + 1]?.timeMs ?? event.timeMs) - event.timeMs;
      const isAnswered = series[i + 1]?.request !== undefined && awaitsReply(event);
      if (pauseMs >= MIN_IDLE_MS && !isAnswered) found.add(event.request ?? event);
    }
  return found;
}
