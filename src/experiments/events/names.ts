/** Names an event by the words that stay the same from run to run, so that a fault finds it again. */

import { distinct, tally } from '#common/collections';
import { isRegex } from '#formats/logs/text-search';
import type { Event } from './event.ts';

const MAX_NAME_CHARS = 100;
/** A hash, a time or a masked value names nothing for a reader, even if it is the same in each run. */
export const OPAQUE = /[\da-f]{20}|\d{10}|\[REDACTED\]/;
const TWO_WORDS = /\w\W{1,9}\w/;

/** In `COMMIT ... stock`, what stands between a message's first word and one of its keys. */
export const BEFORE_KEY = ' ... ';
const KEY_SEPARATOR = /(?<=[/:._-])/;

/** Gives the `on` that finds an event. It is empty if no part of the event's words stays the same. */
export type Namer = (event: Event) => string;

/** Whether a key has this name, or begins with it if it ends in a separator, as `job:` does. */
export function isKeyNamed(key: string, name: string): boolean {
  return key === name || (key.startsWith(name) && '/:._-'.includes(name.at(-1) ?? ' '));
}

/** Returns a namer that uses only names which also occur in another run. @param others the events of that run */
export function namerFrom(others: readonly Event[]): Namer {
  const uses = tally(
    others.flatMap((event) =>
      event.request || event.kind.timing
        ? []
        : distinct(startsOf(event), keyedNamesOf(event), event.meaning.aliases ?? []),
    ),
  );
  return (event) => {
    if (event.kind.timing) return event.meaning.head;
    const known = startsOf(event).filter((start) => uses.has(start));
    const longest = known.at(-1) ?? '';
    // What follows the operation and the key is likely to be a value, which a fix may change.
    const isEnough = (start: string): boolean =>
      TWO_WORDS.test(start) && uses.get(start) === uses.get(longest);
    const name = ((event.meaning.isGuessed && known.find(isEnough)) || longest).trimEnd();
    if (!isVague(name, event))
      // A name between slashes would be taken for a regular expression.
      return isRegex(name) ? name.slice(1) : name;
    const [verb = ''] = event.text.split(' ', 1);
    return (
      keyedNamesOf(event).findLast((keyed) => uses.has(keyed)) ??
      (event.text.startsWith(name) || !uses.has(verb) ? name : verb)
    );
  };
}

/**
 * Whether a name lacks the operation or the key of a decoded message, and so fits unrelated ones: `FROM "users"` for a long
 * SELECT, or `exec` for any transaction.
 */
export function isVague(name: string, { text, meaning }: Event): boolean {
  const { keys } = meaning;
  if (!isDecoded(meaning) || keys.length === 0 || name === '') return false;
  const [first = '', second] = name.split(' ', 2);
  if (text.startsWith(name)) return second === undefined;
  return /^\p{L}+$/u.test(first) && !keys.includes(first);
}

/** `exec ... job:` and `exec ... job:7`: the first word, with each start of the first key. */
function keyedNamesOf({ text, meaning }: Event): string[] {
  const [[verb = ''], [key]] = [text.slice(0, MAX_NAME_CHARS).split(' ', 1), meaning.keys];
  if (!isDecoded(meaning) || key === undefined) return [];
  const parts = key.slice(0, MAX_NAME_CHARS).split(KEY_SEPARATOR);
  return parts
    .map((_, i) => parts.slice(0, i + 1).join(''))
    .filter((start) => /\p{L}/u.test(start) && !OPAQUE.test(start) && isKeyNamed(key, start))
    .map((start) => verb + BEFORE_KEY + start);
}

/** Whether a decoder has found the event's operation, and the data that the event is about. */
function isDecoded({ access, isGuessed }: Event['meaning']): boolean {
  return access !== 'none' && !isGuessed;
}

/**
 * The line of the project's own code that caused an event. A library's line is not used, as it changes with the
 * version.
 */
export function ownLineOf({ site, isInLibrary }: Event): string | undefined {
  return isInLibrary ? undefined : site;
}

/**
 * The candidate names of an event: its first word, and its head up to each separator, as in `PUT /`, `PUT /tasks/` and
 * `PUT /tasks/7`.
 */
function startsOf({ meaning, text }: Event): string[] {
  const parts = meaning.head.slice(0, MAX_NAME_CHARS).split(/(?<=[ /:?=".])/);
  const opaque = parts.findIndex((part) => OPAQUE.test(part));
  const starts = parts
    .slice(0, opaque < 0 ? undefined : opaque)
    .map((_, i) => parts.slice(0, i + 1).join(''));
  const first = isDecoded(meaning) ? text.slice(0, MAX_NAME_CHARS).split(' ', 1) : [];
  return [...first, ...starts].filter((start) => /\p{L}/u.test(start) && !OPAQUE.test(start));
}
