/** Compares the words that name messages, across runs. */

import type { MessageRecord } from '#formats/files/recording-manifest';
import { SCRIPT } from '../events/meaning.ts';

/** A head without its ids, which differ from run to run. */
export function kindOf({ head }: Pick<MessageRecord, 'head'>): string {
  if (head.startsWith(SCRIPT)) return head;
  return head.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
}

/** The start that some texts share. It does not end within a word, since that may be an id of which these texts share a part by chance. */
export function sharedStart([first = '', ...others]: readonly string[]): string {
  if (others.every((text) => text === first)) return first;
  let end = 0;
  while (end < first.length && others.every((text) => text[end] === first[end])) end++;
  if ([first, ...others].some((text) => /\w/.test(text[end] ?? '')))
    while (/\w/.test(first[end - 1] ?? '')) end--;
  return first.slice(0, end);
}
