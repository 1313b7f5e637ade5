/**
 * Finds the successor of a message: the message that a fix sends in place of the one at which a fault fired, such as
 * `POST /tasks/lint/claim` for `PUT /tasks/lint/owner`.
 */

import { maxBy } from '#common/collections';
import type { MessageRecord } from '#formats/files/recording-manifest';
import { resourceOf, shareKey } from '../events/keys.ts';
import { likeness } from '../faults/likeness.ts';
import { kindOf } from './heads.ts';

/** What is known of the earlier message. A fault that did not fire knows only its `on`. */
export type Predecessor = Pick<MessageRecord, 'text'> &
  Partial<Pick<MessageRecord, 'access' | 'head' | 'keys' | 'site'>>;

/**
 * The scores of a candidate's traits. Each outweighs all later traits together: a new kind of message (64) beats a
 * known kind with every other trait (62). The likeness of the texts, at most 1, breaks ties.
 */
const WEIGHTS = { newKind: 64, sameResource: 32, sameLine: 16, sameKey: 8, sameAccess: 4, newText: 2 };

/**
 * Returns the best candidate among the messages about the same key or resource, and the new messages with the same
 * operation. A race usually holds a write, so an old message of unknown access is taken for a write.
 * @param earlier the other messages of the earlier runs, if they are known
 */
export function successorOf(
  old: Predecessor,
  messages: readonly MessageRecord[],
  earlier: readonly MessageRecord[] = [],
): MessageRecord | undefined {
  const [rankOf, likenessTo] = [ranking(old, earlier), likeness(old.text)];
  return maxBy(
    messages.filter((now) => rankOf(now) > 0),
    (now) => rankOf(now) + likenessTo(now.text),
  );
}

/** Returns a test for the successor, and for the messages that differ from it only in their ids and values. */
export function successorTest(
  old: Predecessor,
  messages: readonly MessageRecord[],
  earlier: readonly MessageRecord[],
): (message: MessageRecord) => boolean {
  const rankOf = ranking(old, earlier);
  const best = successorOf(old, messages, earlier);
  return (now) => best !== undefined && kindOf(now) === kindOf(best) && rankOf(now) === rankOf(best);
}

/** Returns a function that scores a candidate, with 0 for a message that cannot be the successor. */
function ranking(old: Predecessor, earlier: readonly MessageRecord[]): (message: MessageRecord) => number {
  const { text, head = text, access = 'write', keys = [], site } = old;
  const isKey = (key: string): boolean => (keys.length > 0 ? shareKey(keys, [key]) : hasWhole(text, key));
  const isResource = (name: string): boolean =>
    keys.length > 0 ? keys.map(resourceOf).includes(name) : hasWhole(text, name);
  const others = earlier.filter((message) => message.text !== text);
  const [texts, kinds] = [new Set(others.map((message) => message.text)), new Set(others.map(kindOf))];
  kinds.delete(kindOf({ head }));
  return (now) => {
    const [isNew, isSameAccess] = [!kinds.has(kindOf(now)), now.access === access];
    const isSameResource = now.keys.map(resourceOf).some(isResource);
    const isSameLine = site !== undefined && now.site === site;
    // A fix may change only the path or the table. Without the earlier messages, nothing shows that a message is new.
    const isRenamed =
      earlier.length > 0 && isNew && isSameAccess && (isSameLine || verbOf(now.text) === verbOf(text));
    // A read that was always there does not take the place of a write.
    if (!(isRenamed || (isSameResource && (isNew || isSameAccess)))) return 0;
    return (
      WEIGHTS.sameResource * Number(isSameResource) +
      WEIGHTS.sameLine * Number(isSameLine) +
      WEIGHTS.newKind * Number(isNew) +
      WEIGHTS.sameKey * Number(now.keys.some(isKey)) +
      WEIGHTS.sameAccess * Number(isSameAccess) +
      WEIGHTS.newText * Number(!texts.has(now.text))
    );
  };
}

function verbOf(text: string): string {
  return text.split(' ', 1).join().toUpperCase();
}

/** Whether a text has a name that is not a part of a longer word. */
function hasWhole(text: string, name: string): boolean {
  const joins = (outer: string | undefined, inner: string | undefined): boolean =>
    /^\w\w$/.test(`${outer}${inner}`);
  for (let at = text.indexOf(name); at >= 0 && name !== ''; at = text.indexOf(name, at + 1))
    if (!joins(text[at - 1], name[0]) && !joins(text[at + name.length], name.at(-1))) return true;
  return false;
}
