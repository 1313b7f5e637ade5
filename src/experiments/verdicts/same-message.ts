/** Whether a fault with the same words has met the same message. `PUT /counters/a` also matches `PUT /counters/audit`. */

import type { MessageRecord } from '#formats/files/recording-manifest';
import { kindOf, sharedStart } from './heads.ts';

/**
 * Whether a message has the operation and key of some earlier ones. If their keys differed from run to run, it needs only
 * what they had in common.
 */
export function hasHeadOf(earlier: readonly MessageRecord[], now: MessageRecord): boolean {
  // The recordings of earlier builds have no heads.
  if (earlier.some(({ keys }) => keys.length === 0) && now.keys.length > 0) return true;
  const kinds = [...new Set(earlier.map(kindOf))];
  return kinds.length === 1 ? kindOf(now) === kinds[0] : kindOf(now).startsWith(sharedStart(kinds));
}

/**
 * Whether a new message has taken the fault although the old one is still sent, as when a test gains a first write.
 * @param sent the texts of the earlier runs, and those of the later one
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
