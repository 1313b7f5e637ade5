/**
 * Decides whether a fault with an unchanged `on` hit the same message as in the earlier runs. That is not certain,
 * because `PUT /counters/a` also matches `PUT /counters/audit`.
 */

import type { MessageRecord } from '#formats/files/recording-manifest';
import { kindOf, sharedStart } from './heads.ts';

/**
 * Whether a message has the operation and key of some earlier messages. If the earlier keys differed from run to run,
 * their common prefix is enough.
 */
export function hasHeadOf(earlier: readonly MessageRecord[], now: MessageRecord): boolean {
  // The recordings of earlier builds have no heads.
  if (earlier.some(({ keys }) => keys.length === 0) && now.keys.length > 0) return true;
  const kinds = [...new Set(earlier.map(kindOf))];
  return kinds.length === 1 ? kindOf(now) === kinds[0] : kindOf(now).startsWith(sharedStart(kinds));
}

/**
 * Whether the fault hit a new message although the old message is still sent, as when a test gains a first write.
 * @param sent the messages of the earlier runs, and of the later run
 */
export function isNewcomer(
  earlier: readonly MessageRecord[],
  now: MessageRecord,
  sent: { readonly before: readonly MessageRecord[]; readonly after: readonly MessageRecord[] },
): boolean {
  const hasText = (messages: readonly MessageRecord[], { text }: MessageRecord): boolean =>
    messages.some((message) => message.text === text);
  return !hasText([...earlier, ...sent.before], now) && earlier.some((old) => hasText(sent.after, old));
}
