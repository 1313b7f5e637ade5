/** The other side of a race, as a manifest has it: what passed a delay, and what waited for it. */

import { firstOfEach } from '#common/collections';
import type { FaultRecord, MessageRecord } from '#formats/files/recording-manifest';
import { conflict } from '../events/conflicts.ts';
import { type Event, repliesIn } from '../events/event.ts';
import { messageRecordOf } from '../events/records.ts';
import { isDelay } from './actions.ts';
import { effectOf } from './effect.ts';
import type { Firing } from './firing.ts';

const MAX_LISTED = 8;

export function recordOfRivals(
  firing: Firing,
  events: readonly Event[],
): Pick<FaultRecord, 'rivals' | 'waiting'> {
  const effect = isDelay(firing.fault.action) && !firing.apart ? effectOf(firing, events) : undefined;
  if (effect === undefined) return {};
  const { subject, rivals, overtakers, during, endMs } = effect;
  const replies = repliesIn(events);
  // Two reads of one key do not race.
  const racing = rivals.filter((rival) => conflict(subject, rival) || !overtakers.includes(rival));
  const waiting = during.filter(
    (request) =>
      request.wait === undefined &&
      request.operation !== 'run' &&
      (replies.get(request)?.timeMs ?? 0) > endMs,
  );
  return {
    ...(racing.length > 0 && { rivals: listed(racing) }),
    ...(waiting.length > 0 && { waiting: listed(waiting) }),
  };
}

function listed(events: readonly Event[]): MessageRecord[] {
  return firstOfEach(events, ({ from, meaning }) => `${from} ${meaning.head}`)
    .slice(0, MAX_LISTED)
    .map(messageRecordOf);
}
