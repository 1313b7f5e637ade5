/** Finds the message that a fix has put in the place of the one at which a fault fired. */

import { maxBy } from '#common/collections';
import type { MessageRecord } from '#formats/files/recording-manifest';
import { resourceOf } from '../events/keys.ts';
import { likeness } from '../faults/likeness.ts';

/** What is known of the earlier message. A fault that did not fire knows only its `on`. */
export type Predecessor = Pick<MessageRecord, 'text'> & Partial<Pick<MessageRecord, 'access'>>;

/**
 * The nearest of the messages that are about the same key or resource. What a race holds is usually a write, so an old
 * message whose access is unknown is taken for one.
 */
export function successorOf(old: Predecessor, messages: readonly MessageRecord[]): MessageRecord | undefined {
  const { text, access = 'write' } = old;
  const isNamed = (key: string): boolean => hasWhole(text, key);
  const likenessTo = likeness(text);
  return maxBy(
    messages.filter(({ keys }) => keys.some((key) => isNamed(resourceOf(key)))),
    (now) => 4 * Number(now.keys.some(isNamed)) + 2 * Number(now.access === access) + likenessTo(now.text),
  );
}

/** Whether a text has a name that is not a part of a longer word. */
function hasWhole(text: string, name: string): boolean {
  const joins = (outer: string | undefined, inner: string | undefined): boolean =>
    /^\w\w$/.test(`${outer}${inner}`);
  for (let at = text.indexOf(name); at >= 0 && name !== ''; at = text.indexOf(name, at + 1))
    if (!joins(text[at - 1], name[0]) && !joins(text[at + name.length], name.at(-1))) return true;
  return false;
}
