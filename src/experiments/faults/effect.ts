/**
 * Works out how a fault that fired changed the order of a run's events. The subject is the event that matched the
 * fault's `on`. An overtaker passed the delayed subject, and a rival may have raced with the subject.
 */

import { tally } from '#common/collections';
import type { FaultRecord } from '#formats/files/recording-manifest';
import { conflict, sharesKey } from '../events/conflicts.ts';
import { awaitsReply, type Event, isSameDirection, repliesIn } from '../events/event.ts';
import { durationOf, hitsProcess, isDelay } from './actions.ts';
import type { Firing } from './firing.ts';

/** The next 3 operations of the delayed process are taken to have waited for the delay. */
const MAX_FOLLOWERS = 3;
/** A timer may end up to 10 ms early by the wall clock, so a 500 ms hold that lasted 492 ms counts as complete. */
export const TIMER_SLACK_MS = 10;

export interface Effect {
  readonly firing: Firing;
  /** The event at which the fault fired, and the event that matched `on`. They differ only with `reply`. */
  readonly event: Event;
  readonly subject: Event;
  readonly endMs: number;
  /** The messages and lines that came during the fault, except replies and the traffic of a process that was hit. */
  readonly during: readonly Event[];
  /** The events that passed the delayed message and share a key with it. */
  readonly overtakers: readonly Event[];
  /**
   * The events that may have raced with the subject: the overtakers, and the events that conflict with an operation
   * that had to wait. A race is proved only if the test fails under a hold that has a rival as its `until`.
   */
  readonly rivals: readonly Event[];
  /** The event that the fault's `until` waited for. */
  readonly awaited: Event | undefined;
}

/** Returns undefined if the run had so many events that the triggering event was not kept. */
export function effectOf(firing: Firing, events: readonly Event[]): Effect | undefined {
  const { fault, hit, startMs, endMs = startMs } = firing;
  const event = events.find(({ number }) => number === firing.event);
  if (event === undefined) return undefined;
  const subject = (fault.reply && event.request) || event;
  const isOfProcess = hitsProcess(fault.action);
  const isHit = ({ from, to = from }: Event): boolean =>
    isOfProcess && (hit.includes(from) || hit.includes(to));
  const later = events.filter(({ number, request }) => number > event.number && request === undefined);
  const during = later.filter((other) => other.timeMs <= endMs && !isHit(other));
  const awaited = events.find(({ number }) => number === firing.until);
  const effect = { firing, event, subject, endMs, during, awaited };
  if (!isDelay(fault.action)) return { ...effect, overtakers: [], rivals: [] };

  const replies = repliesIn(events);
  const isQueued = (other: Event): boolean => isSameDirection(event, other);
  const isDone = (other: Event): boolean =>
    !awaitsReply(other) || isQueued(other) || (replies.get(other)?.timeMs ?? Infinity) <= endMs;
  const passed = during.filter((other) => other.meaning.access !== 'none' && isDone(other));
  const waiter = isOfProcess ? hit[0] : (event.request ?? event).from;
  const isDelayed = (other: Event): boolean => isOfProcess || other.timeMs > endMs;
  // An operation that the process sent twice or more during the delay, such as a poll, has not waited for the delay.
  const repeats = tally(during.filter(({ from }) => from === waiter).map(nameOf));
  const followers = later
    .filter((other) => other.from === waiter && other.meaning.access !== 'none' && isDelayed(other))
    .filter((other) => (repeats.get(nameOf(other)) ?? 0) < 2)
    .slice(0, MAX_FOLLOWERS);
  const followsUp = (other: Event): boolean =>
    followers.some((follower) => conflict(follower, other) && !isRepeatOf(follower, other));
  const overtakers = passed.filter(
    (other) => (sharesKey(subject, other) && !isQueued(other)) || (isOfProcess && followsUp(other)),
  );
  const overtaking = new Set(overtakers);
  const isRival = (other: Event): boolean =>
    overtaking.has(other) || conflict(subject, other) || followsUp(other);
  return { ...effect, overtakers, rivals: passed.filter(isRival) };
}

export function effectsOf(run: { firings: readonly Firing[]; events: readonly Event[] }): Effect[] {
  return run.firings.flatMap((firing) => effectOf(firing, run.events) ?? []);
}

/** Whether the end of the command ended a delay before its time. */
export function isCutShort({ firing: { fault, startMs }, endMs, awaited }: Effect): boolean {
  return !awaited && endMs - startMs < (durationOf(fault) ?? 0) - TIMER_SLACK_MS;
}

/** Whether the `until` event ended a hold before the hold's `ms` had passed. */
export function endedEarly(record: FaultRecord): boolean {
  const { until_message: awaited, fired_at: start = '', ended_at: end = '' } = record;
  const lastedMs = Date.parse(end) - Date.parse(start);
  return awaited !== undefined && !record.whole && lastedMs < (durationOf(record) ?? 0) - TIMER_SLACK_MS;
}

function isRepeatOf(a: Event, b: Event): boolean {
  return a.from === b.from && nameOf(a) === nameOf(b);
}

/** Names an event. Steps such as `setTimeout` have few names, so their source line is added. */
function nameOf({ kind, meaning, site }: Event): string {
  return kind.timing ? `${meaning.head} ${site}` : meaning.head;
}
