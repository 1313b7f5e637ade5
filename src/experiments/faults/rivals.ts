/**
 * Records the other side of a race for the manifest: the messages that passed a delay (`rivals`), the requests that
 * waited for the delay (`waiting`), and the sender's operations around the read before a held write (`lead_up`).
 */

import { firstOfEach } from '#common/collections';
import type { FaultRecord, MessageRecord } from '#formats/files/recording-manifest';
import { conflict, sharesKey } from '../events/conflicts.ts';
import { type Event, isUnasked, repliesIn } from '../events/event.ts';
import { KINDS } from '../events/kinds.ts';
import { messageRecordOf } from '../events/records.ts';
import { isDelay } from './actions.ts';
import { effectOf } from './effect.ts';
import type { Firing } from './firing.ts';

const MAX_LISTED = 8;

export function recordOfRivals(
  firing: Firing,
  events: readonly Event[],
): Pick<FaultRecord, 'rivals' | 'waiting' | 'lead_up'> {
  const effect = isDelay(firing.fault.action) && !firing.apart ? effectOf(firing, events) : undefined;
  if (effect === undefined) return {};
  const { subject, rivals, overtakers, during, endMs } = effect;
  const replies = repliesIn(events);
  // Two reads of one key do not race.
  const racing = rivals.filter((rival) => conflict(subject, rival) || !overtakers.includes(rival));
  const waiting = during.filter((request) => {
    const { wait = request.wait, timeMs = 0 } = replies.get(request) ?? {};
    return wait === undefined && request.kind !== KINDS.program && timeMs > endMs;
  });
  return {
    ...(racing.length > 0 && { rivals: listed(racing) }),
    ...(waiting.length > 0 && { waiting: listed(waiting) }),
    ...leadUpTo(subject, events),
  };
}

function leadUpTo(subject: Event, events: readonly Event[]): Pick<FaultRecord, 'lead_up'> {
  if (subject.meaning.access !== 'write') return {};
  const own = events.filter(
    (event) => isUnasked(event) && event.from === subject.from && event.number < subject.number,
  );
  const at = own.findLastIndex((event) => event.meaning.access === 'read' && sharesKey(subject, event));
  const read = own[at];
  if (read === undefined) return {};
  const [before, since] = [own.slice(0, at).slice(-MAX_LISTED), own.slice(at + 1)];
  return { lead_up: { before: listed(before), read: messageRecordOf(read), since: listed(since) } };
}

function listed(events: readonly Event[]): MessageRecord[] {
  return firstOfEach(events, ({ from, meaning }) => `${from} ${meaning.head}`)
    .slice(0, MAX_LISTED)
    .map(messageRecordOf);
}
