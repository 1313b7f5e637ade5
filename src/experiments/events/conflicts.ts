/**
 * Finds the events that can race: two events conflict if they share a key, such as a file or a table, and one writes.
 */

import { partitionPoint } from '#common/binary-search';
import type { Event } from './event.ts';
import { shareKey } from './keys.ts';

/** A message's neighbors are limited to the 40 earlier and about 40 later messages with the same key. */
const REACH = 40;
const MAX_KEYS = 16;
const MAX_DEPTH = 12;

/**
 * Whether two events of one run touch the same thing. Their places decide if both have some, and otherwise their keys.
 * A place is a key together with its folder or database.
 */
export function sharesKey(a: Event, b: Event): boolean {
  const [these, those] = [a.meaning.places, b.meaning.places];
  return these && those ? shareKey(these, those) : shareKey(a.meaning.keys, b.meaning.keys);
}

/** Whether their order can matter: they share a key, and one of them writes. */
export function conflict(a: Event, b: Event): boolean {
  return (a.meaning.access === 'write' || b.meaning.access === 'write') && sharesKey(a, b);
}

/** Returns a function that gives an event's neighbors: the nearby messages that share a key with it, in order. */
export function neighborsIn(messages: readonly Event[]): (event: Event) => Event[] {
  const placed = messages.filter(({ meaning }) => meaning.places);
  const unplaced = messages.filter(({ meaning }) => !meaning.places);
  const [byPlace, placedByName, unplacedByName] = [
    indexOf(placed, 'places'),
    indexOf(placed, 'keys'),
    indexOf(unplaced, 'keys'),
  ];
  return (event) => {
    const lists = [...unplacedByName(event), ...(event.meaning.places ? byPlace : placedByName)(event)];
    const near = lists.flatMap((list) => {
      const at = partitionPoint(list.length, (i) => (list[i]?.number ?? 0) < event.number);
      return list.slice(Math.max(0, at - REACH), at + REACH);
    });
    return [...new Set(near)].filter((other) => other !== event).sort((a, b) => a.number - b.number);
  };
}

/** Returns a function that gives the lists of the messages that have one of an event's keys, or a path above or below it. */
function indexOf(messages: readonly Event[], field: 'keys' | 'places'): (event: Event) => Event[][] {
  const keysOf = ({ meaning }: Event): readonly string[] => meaning[field]?.slice(0, MAX_KEYS) ?? [];
  const [byKey, byParent] = [new Map<string, Event[]>(), new Map<string, Event[]>()];
  for (const event of messages)
    for (const key of keysOf(event)) {
      byKey.getOrInsert(key, []).push(event);
      for (const parent of parentsOf(key)) byParent.getOrInsert(parent, []).push(event);
    }
  return (event) =>
    keysOf(event).flatMap((key) => [
      byParent.get(key) ?? [],
      ...[key, ...parentsOf(key)].map((one) => byKey.get(one) ?? []),
    ]);
}

/** `a` and `a/b` for `a/b/c`. */
function parentsOf(key: string): string[] {
  const parts = key.split('/', MAX_DEPTH);
  return parts.slice(1).flatMap((_, i) => parts.slice(0, i + 1).join('/') || []);
}
