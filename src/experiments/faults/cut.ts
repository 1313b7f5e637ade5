/** The `cut` action, which breaks a connection or makes an operation fail. */

import * as z from 'zod';
import { type ActionSpec, messageAndReply, ms, type Place, type Variant } from './action.ts';

const settings = { after: z.boolean().describe('Deliver first').optional(), ms };
/**
 * A search keeps a cut link down for 300 ms. That is longer than the usual pause between two requests of one operation,
 * and shorter than the usual connect time-out.
 */
const OUTAGE_MS = 300;

/**
 * Closes a connection instead of delivering its next message, or `after` that. For `ms`, new connections of its client
 * to its server wait. An operation that a preload reports fails with an I/O error.
 */
export const cut = {
  hits: 'message',
  settings,
  isHarmful: true,
  needsTap: true,
  words: { done: 'cut' },
  search: {
    level: 2,
    perRun: 3,
    // Cutting the test's own connections proves nothing, unless the search looks for a specific failure.
    variantsAt: (place) =>
      place.isOpenedByService || place.isNamed ? [...messageAndReply(place), ...whileIdle(place)] : [],
  },
  async apply(gate, over, { after, ms }: z.infer<z.ZodObject<typeof settings>>) {
    const endOutage = ms === undefined ? undefined : gate.beginOutage();
    gate.cut(after);
    if (endOutage) await over.then(endOutage);
  },
} satisfies ActionSpec;

/**
 * The variant that drops an idle connection. No request fails, so the client may not notice that it has lost the state
 * that the server kept for the connection.
 */
function whileIdle({ isIdleAfter, hasReply }: Place): Variant[] {
  return isIdleAfter ? [{ ...(hasReply && { reply: true }), after: true, ms: OUTAGE_MS }] : [];
}
