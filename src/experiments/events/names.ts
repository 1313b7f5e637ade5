/** Names an event by the words that stay the same from run to run, so that a fault finds it again. */

import { distinct, tally } from '#common/collections';
import { isRegex } from '#formats/logs/text-search';
import type { Event } from './event.ts';

const MAX_NAME_CHARS = 100;
/** A hash, a time or a masked value names nothing for a reader, even if it is the same in each run. */
const OPAQUE = /[\da-f]{20}|\d{10}|\[REDACTED\]/;
const TWO_WORDS = /\w\W{1,9}\w/;

/** Gives a text that is a part of an event's words. It is empty if the event has no such part. */
export type Namer = (event: Event) => string;

/** @param others the events of another run */
export function namerFrom(others: readonly Event[]): Namer {
  const uses = tally(others.flatMap((event) => (event.request ? [] : distinct(startsOf(event)))));
  return (event) => {
    const known = startsOf(event).filter((start) => uses.has(start));
    const longest = known.at(-1) ?? '';
    // What follows the operation and the key is likely to be a value, which a fix may change.
    const isEnough = (start: string): boolean =>
      TWO_WORDS.test(start) && uses.get(start) === uses.get(longest);
    const name = ((event.meaning.isGuessed && known.find(isEnough)) || longest).trimEnd();
    // Between slashes, it would be taken for a regular expression.
    return isRegex(name) ? name.slice(1) : name;
  };
}

/** The first word, and then `PUT /`, `PUT /tasks/` and `PUT /tasks/7`: the starts of its head up to each separator. */
function startsOf({ meaning: { head, isGuessed }, text, isLine }: Event): string[] {
  const parts = head.slice(0, MAX_NAME_CHARS).split(/(?<=[ /:?="])/);
  const opaque = parts.findIndex((part) => OPAQUE.test(part));
  const starts = parts
    .slice(0, opaque < 0 ? undefined : opaque)
    .map((_, i) => parts.slice(0, i + 1).join(''));
  const first = isLine || isGuessed ? [] : text.slice(0, MAX_NAME_CHARS).split(' ', 1);
  return [...first, ...starts].filter((start) => /\p{L}/u.test(start) && !OPAQUE.test(start));
}
