/** What a fault that fired did to the order of a run's events. */

import { tally } from '#common/collections';
import type { FaultRecord } from '#formats/files/recording-manifest';
import { conflict, sharesKey } from '../events/conflicts.ts';
import { awaitsReply, type Event, isSameDirection, repliesIn } from '../events/event.ts';
import { durationOf, hitsProcess, isDelay } from './actions.ts';
import type { Firing } from './firing.ts';

/** What a process does this soon after a delay is taken to have waited for it. */
const MAX_FOLLOWERS = 3;
/** A timer may end this much early by the wall clock. */
export const TIMER_SLACK_MS = 10;

export interface Effect {
  readonly firing: Firing;
  /** The event at which it fired, and the one that matched `on`. They differ only with `reply`. */
  readonly event: Event;
  readonly subject: Event;
  readonly endMs: number;
  /** The messages and lines that came while it lasted, without replies and what a process that it hit did. */
  readonly during: readonly Event[];
  /** Those that passed a delayed message and share a key with it. */
  readonly overtakers: readonly Event[];
  /**
   * Those that may have raced with it: the overtakers, and those that conflict with what had to wait for it. Only a
   * hold that fails with one of them as its `until` shows that it did.
   */
  readonly rivals: readonly Event[];
  /** The event that its `until` waited for. */
  readonly awaited: Event | undefined;
}

/** Undefined if the run had too many events to keep that of the firing. */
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
  // What a process sends again and again in spite of the delay has not waited for it.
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

/** Whether its `until` ended a hold before its time. */
export function endedEarly(record: FaultRecord): boolean {
  const { until_message: awaited, fired_at: start = '', ended_at: end = '' } = record;
  const lastedMs = Date.parse(end) - Date.parse(start);
  return awaited !== undefined && !record.whole && lastedMs < (durationOf(record) ?? 0) - TIMER_SLACK_MS;
}

function isRepeatOf(a: Event, b: Event): boolean {
  return a.from === b.from && nameOf(a) === nameOf(b);
}

/** Steps have few names, and differ in their lines. */
function nameOf({ kind, meaning, site }: Event): string {
  return kind.timing ? `${meaning.head} ${site}` : meaning.head;
}
