/** Compares heads across runs. A message's head is the part that names it, usually its operation and key. */

import type { MessageRecord } from '#formats/files/recording-manifest';
import { SCRIPT } from '../events/meaning.ts';

/** Returns a head with `#` for its ids, which differ from run to run: `PUT /tasks/17` becomes `PUT /tasks/#`. */
export function kindOf({ head }: Pick<MessageRecord, 'head'>): string {
  if (head.startsWith(SCRIPT)) return head;
  return head.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
}

/**
 * Returns the common prefix of some texts. The prefix never ends inside a word, since two ids may share their first
 * digits by chance: `job:12` and `job:15` give `job:`.
 */
export function sharedStart([first = '', ...others]: readonly string[]): string {
  if (others.every((text) => text === first)) return first;
  let end = 0;
  while (end < first.length && others.every((text) => text[end] === first[end])) end++;
  if ([first, ...others].some((text) => /\w/.test(text[end] ?? '')))
    while (/\w/.test(first[end - 1] ?? '')) end--;
  return first.slice(0, end);
}
