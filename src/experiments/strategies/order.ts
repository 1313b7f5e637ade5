/**
 * Turns a hold of a fixed length into an order of two events: "hold A until B has completed". The choices for B are A's
 * rivals, the events that may have raced with A while it was held.
 */

import { distinct, firstOfEach } from '#common/collections';
import { conflict } from '../events/conflicts.ts';
import { type Event, isEndOf, isInSeries, isUnasked } from '../events/event.ts';
import { GO_KINDS } from '../events/kinds.ts';
import { isVague, ownLineOf } from '../events/names.ts';
import { type Fault, isOrdering, UNTIL_MS } from '../faults/actions.ts';
import { type Effect, effectsOf } from '../faults/effect.ts';
import { testOf } from '../faults/matcher.ts';
import { repeatable } from '../faults/quiet.ts';
import type { Run, Steps } from '../run.ts';
import { type Inquiry, reproduceAll, shows } from './inquiry.ts';

/** The first 16 rivals and the last one are tried. */
const MAX_RIVALS = 16;
const READ_BACK_MS = 50;
const STEP_LIMIT_MS = 100;

/**
 * Bisects the rivals of a failed run's only hold, to find the earliest rival that the hold must wait for.
 * @returns the faults that wait for that rival, and then those that wait for the last. Empty unless the run has exactly
 * one hold, and that hold has a rival.
 */
export function* findOrders(inquiry: Inquiry, failed: Run): Steps<(readonly Fault[])[]> {
  const [effect, ...others] = effectsOf(failed).filter(({ firing }) => isOrdering(firing.fault.action));
  if (effect === undefined || others.length > 0) return [];
  const lasting = effect.rivals.filter(
    (rival, i) => !isReadBack(rival, effect.rivals[i + 1]) && !hasEndAmong(effect.rivals, rival),
  );
  const rivals = lasting.slice(0, MAX_RIVALS).concat(lasting.slice(-1));
  const orders = rivals.flatMap((rival) => {
    const until = untilFor(inquiry, failed, effect, rival);
    return until ? { until, ms: limitOf(effect, rival) } : [];
  });
  const all = firstOfEach(orders, ({ until }) => JSON.stringify(until)).map((order) =>
    failed.firings.map((firing) => ({ ...repeatable(firing), ...(firing === effect.firing && order) })),
  );
  let [low, high] = [0, all.length - 1];
  while (low < high) {
    const count = Math.min(inquiry.history.slots, high - low);
    const probes = Array.from(
      { length: count },
      (_, i) => low + Math.floor(((i + 1) * (high - low + 1)) / (count + 1)) - 1,
    );
    const runs = yield* reproduceAll(
      inquiry,
      probes.map((at) => all[at] ?? []),
    );
    const first = runs.findLastIndex((run) => !run || !shows(run, inquiry.kind) || !keepsOrder(run)) + 1;
    [low, high] = [(probes[first - 1] ?? low - 1) + 1, probes[first] ?? high];
  }
  return distinct(all.slice(high, high + 1), all.slice(-1));
}

/**
 * The time limit of a hold that waits for `rival`. A message gets a long limit, since a fix is also tested with the
 * whole hold. A step gets about twice what it needs, since goroutines often have timers: 200 ms for a rival after 60
 * ms.
 */
function limitOf({ firing, event }: Effect, rival: Event): number {
  if (!event.kind.timing) return Math.max(UNTIL_MS, repeatable(firing).ms ?? 0);
  return STEP_LIMIT_MS * Math.ceil((2 * (rival.timeMs - event.timeMs)) / STEP_LIMIT_MS + 0.5);
}

/** Whether each fault that waits for an event was ended by it, and not by its time limit. */
export function keepsOrder({ firings }: Run): boolean {
  return firings.every(({ fault, until }) => fault.until === undefined || until !== undefined);
}

/** A step on a socket or a file takes its time, so only its end shows that it has happened. */
function hasEndAmong(events: readonly Event[], step: Event): boolean {
  return step.kind === GO_KINDS.io && events.some((other) => isEndOf(step, other));
}

/**
 * Whether an event is a write that its sender follows with a read within 50 ms. A hold that ended at that write would
 * race with the read, and repeat only by luck.
 */
function isReadBack({ kind, meaning, from, timeMs }: Event, next: Event | undefined): boolean {
  const isSoon = next?.from === from && next.timeMs - timeMs < READ_BACK_MS;
  return isSoon && !kind.timing && meaning.access === 'write' && next.meaning.access === 'read';
}

/**
 * The `until` of a fault that waits for `rival`. Undefined if the rival has no name, or is a repeat such as a poll,
 * since waiting for the nth poll would only measure time.
 */
function untilFor({ nameOf }: Inquiry, { events }: Run, { event }: Effect, rival: Event): Fault['until'] {
  const { head } = rival.meaning;
  const known = nameOf(rival);
  // A rival that only the failure sets off has no name from the plain runs. Its own head serves, if that has no id.
  const isPlain = /^[^\d/[][^\d[]*$/.test(head) && !isVague(head, rival);
  const [on, at] = [isPlain ? head : known, ownLineOf(rival)];
  if (on === '') return undefined;
  const selector = { on, ...(at !== undefined && { at }) };
  const between = events.filter(({ number }) => number > event.number && number < rival.number);
  const earlier = between.filter(testOf(selector));
  const own = between.filter((other) => other.from === rival.from && isUnasked(other));
  const lastChange = own.findLastIndex((other) => other.text !== rival.text && conflict(other, rival));
  const isRepeat = rival.kind.timing
    ? earlier.some((other) => isInSeries(other, rival))
    : own.slice(lastChange + 1).some(({ text }) => text === rival.text);
  if (isRepeat) return undefined;
  return earlier.length > 0 ? { ...selector, nth: earlier.length + 1 } : at === undefined ? on : selector;
}
