/** Chooses the events that a sequence shows: all that are about the keys of a race. */

import { distinct } from '#common/collections';
import { sharesKey } from '../events/conflicts.ts';
import { type Event, isUnasked } from '../events/event.ts';
import type { Splits } from './actor-names.ts';
import { abridge, type Scene, type Step } from './steps.ts';

/**
 * A sequence shows the last 12 events before a fault, the first 12 and last 12 during it, and the first 20 after it.
 */
const SHOWN = { before: 12, during: 12, after: 20 };
const MAX_WORDS = 200;

/**
 * The events that share a key with one of `topics`, and the events of streams that mention such a key. Between two
 * writes, a repeated read is kept once for each different answer.
 */
export function eventsAbout(
  topics: readonly Event[],
  events: readonly Event[],
  { replies }: Scene,
  splits: Splits,
): Event[] {
  const keys = distinct(topics.flatMap(({ meaning }) => meaning.keys));
  // An event of a stream has `lint` where the request has `/tasks/lint`.
  const names = new Set(keys.flatMap((key) => [key, key.split(/[/:]/).at(-1) || key]));
  const [streams, polls] = [new Set<number>(), new Set<string>()];
  return events.filter((event) => {
    if (!isUnasked(event)) return false;
    const { actor, text, meaning, isFromServer, operation } = event;
    const words = text.split(/[\s"',]/, MAX_WORDS);
    // A query of a database's catalog has the table's name as a value, and not among its keys.
    const isCheck =
      meaning.access === 'read' &&
      !keys.some((key) => meaning.keys.includes(key)) &&
      keys.some((key) => words.includes(key));
    const isAbout = isCheck || topics.some((topic) => sharesKey(topic, event));
    if (isAbout && meaning.access === 'write') polls.clear();
    if (isFromServer) return isAbout || streams.has(actor.number) || words.some((word) => names.has(word));
    if (operation !== undefined) streams[isAbout ? 'add' : 'delete'](actor.number);
    if (!isAbout || meaning.access !== 'read') return isAbout;
    const poll = `${actor[splits.get(actor.process) ?? 'process']} ${text} ${replies.get(event)?.text}`;
    return polls.size < polls.add(poll).size;
  });
}

/**
 * Abridges the events before, during and after a fault. Which event does the harm is unknown, so those after the fault
 * go on to the last write, and one event further for the read that sees it.
 */
export function around(subject: Event, endMs: number, events: readonly Event[]): [Event[], Step[]] {
  const later = events.filter(({ number }) => number > subject.number);
  const after = later.filter(({ timeMs }) => timeMs > endMs);
  const parts = [
    abridge(
      events.filter(({ number }) => number < subject.number),
      0,
      SHOWN.before,
    ),
    abridge(
      later.filter(({ timeMs }) => timeMs <= endMs),
      SHOWN.during,
      SHOWN.during,
    ),
    abridge(
      after.slice(0, after.findLastIndex(({ meaning }) => meaning.access === 'write') + 2),
      SHOWN.after,
      0,
    ),
  ];
  return [parts.flatMap(([kept]) => kept), parts.flatMap(([, gaps]) => gaps)];
}
