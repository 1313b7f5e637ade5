/** Turns a hold of some milliseconds into an order of two events: hold this until that has completed. */

import { distinct, firstOfEach } from '#common/collections';
import { conflict } from '../events/conflicts.ts';
import { type Event, isUnasked } from '../events/event.ts';
import { isVague, ownLineOf } from '../events/names.ts';
import { type Fault, isOrdering, UNTIL_MS } from '../faults/actions.ts';
import { type Effect, effectsOf } from '../faults/effect.ts';
import { testOf } from '../faults/matcher.ts';
import { repeatable } from '../faults/quiet.ts';
import type { Run, Steps } from '../run.ts';
import { type Inquiry, reproduce } from './inquiry.ts';

/** Of the events that may have raced with the held one, the first ones and the last are tried. */
const MAX_RIVALS = 16;
const READ_BACK_MS = 50;

/**
 * Bisects the rivals of the one hold of a failed run, for the earliest that it must wait for.
 * @returns the faults with that order, and then with the latest. Empty if there is no such hold, or it has no rival.
 */
export function* findOrders(inquiry: Inquiry, failed: Run): Steps<(readonly Fault[])[]> {
  const [effect, ...others] = effectsOf(failed).filter(({ firing }) => isOrdering(firing.fault.action));
  if (effect === undefined || others.length > 0) return [];
  const lasting = effect.rivals.filter((rival, i) => !isReadBack(rival, effect.rivals[i + 1]));
  const rivals = lasting.slice(0, MAX_RIVALS).concat(lasting.slice(-1));
  const untils = rivals.flatMap((rival) => untilFor(inquiry, failed, effect, rival) ?? []);
  const all = firstOfEach(untils, JSON.stringify).map((until) =>
    failed.firings.map((firing) => {
      const fault = repeatable(firing);
      return firing === effect.firing ? { ...fault, ms: Math.max(UNTIL_MS, fault.ms ?? 0), until } : fault;
    }),
  );
  let [low, high] = [0, all.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    const run = yield* reproduce(inquiry, all[middle] ?? []);
    if (run && keepsOrder(run)) high = middle;
    else low = middle + 1;
  }
  return distinct(all.slice(high, high + 1), all.slice(-1));
}

/** Whether each fault that waits for an event was ended by it, and not by its time limit. */
export function keepsOrder({ firings }: Run): boolean {
  return firings.every(({ fault, until }) => fault.until === undefined || until !== undefined);
}

/** A hold that ended at such a write would race with the read, so that its order would repeat only by luck. */
function isReadBack({ meaning, from, timeMs }: Event, next: Event | undefined): boolean {
  const isSoon = next?.from === from && next.timeMs - timeMs < READ_BACK_MS;
  return isSoon && meaning.access === 'write' && next.meaning.access === 'read';
}

/** Undefined for a repeat, such as a poll. To count those would only measure time. */
function untilFor({ nameOf }: Inquiry, { events }: Run, { event }: Effect, rival: Event): Fault['until'] {
  const { head } = rival.meaning;
  const known = nameOf(rival);
  // What only the failure sets off is in no plain run, and a head without digits has no id.
  const isPlain = /^[^\d/[][^\d[]*$/.test(head) && !isVague(head, rival);
  const [on, at] = [isPlain ? head : known, ownLineOf(rival)];
  if (on === '') return undefined;
  const selector = { on, ...(at !== undefined && { at }) };
  const between = events.filter(({ number }) => number > event.number && number < rival.number);
  const earlier = between.filter(testOf(selector));
  const own = between.filter((other) => other.from === rival.from && isUnasked(other));
  const lastChange = own.findLastIndex((other) => other.text !== rival.text && conflict(other, rival));
  if (own.slice(lastChange + 1).some(({ text }) => text === rival.text)) return undefined;
  return earlier.length > 0 ? { ...selector, nth: earlier.length + 1 } : at === undefined ? on : selector;
}
