/** Waits, from the start of a hold, until an operation has completed. */

import { awaitsReply, type Event, isSameDirection } from '../events/event.ts';
import type { Watcher } from '../events/journal.ts';

/**
 * Watches for the event that ends a hold. A request has completed once its reply has come, and any other event once it
 * was delivered. An event that is queued behind the held message can never complete, so it counts as soon as it is
 * sent.
 */
export function watchUntil(
  held: Event,
  isMatch: (event: Event) => boolean,
  nth: number,
  onChosen: (event: Event) => void,
  onCompleted: (event: Event) => void,
): Watcher {
  let matches = 0;
  let awaited: Event | undefined;
  return {
    onArrival(event) {
      if (awaited === undefined) {
        if (!isMatch(event) || ++matches < nth) return;
        awaited = event;
        onChosen(event);
        if (isSameDirection(held, event)) onCompleted(event);
      } else if (event.request === awaited) onCompleted(awaited);
    },
    onDeparture(event) {
      if (event === awaited && !awaitsReply(event)) onCompleted(event);
    },
  };
}
