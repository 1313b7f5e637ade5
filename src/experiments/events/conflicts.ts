/** Finds the messages whose order with another can matter. */

import { partitionPoint } from '#common/binary-search';
import type { Event } from './event.ts';
import { shareKey } from './keys.ts';

/** Of the messages about one key, this many on each side of one are looked at. */
const REACH = 40;
const MAX_KEYS = 16;
const MAX_DEPTH = 12;

export function sharesKey(a: Event, b: Event): boolean {
  return shareKey(a.meaning.keys, b.meaning.keys);
}

/** Whether their order can matter: they share a key, and one of them writes. */
export function conflict(a: Event, b: Event): boolean {
  return (a.meaning.access === 'write' || b.meaning.access === 'write') && sharesKey(a, b);
}

/** Returns a function that gives the messages near one that share a key with it, in their order. */
export function neighborsIn(messages: readonly Event[]): (event: Event) => Event[] {
  const [byKey, byParent] = [new Map<string, Event[]>(), new Map<string, Event[]>()];
  for (const event of messages)
    for (const key of keysOf(event)) {
      byKey.getOrInsert(key, []).push(event);
      for (const parent of parentsOf(key)) byParent.getOrInsert(parent, []).push(event);
    }
  return (event) => {
    const lists = keysOf(event).flatMap((key) => [
      byParent.get(key),
      ...[key, ...parentsOf(key)].map((one) => byKey.get(one)),
    ]);
    const near = lists.flatMap((list = []) => {
      const at = partitionPoint(list.length, (i) => (list[i]?.number ?? 0) < event.number);
      return list.slice(Math.max(0, at - REACH), at + REACH);
    });
    return [...new Set(near)].filter((other) => other !== event).sort((a, b) => a.number - b.number);
  };
}

function keysOf({ meaning }: Event): readonly string[] {
  return meaning.keys.slice(0, MAX_KEYS);
}

/** `a` and `a/b` for `a/b/c`. */
function parentsOf(key: string): string[] {
  const parts = key.split('/', MAX_DEPTH);
  return parts.slice(1).flatMap((_, i) => parts.slice(0, i + 1).join('/') || []);
}
