/** The `hold` action, which delays one message or operation for `ms`, or `until` another event has completed. */

import * as z from 'zod';
import { selectorSchema, text } from '#common/fault';
import { type ActionSpec, messageAndReply, ms } from './action.ts';

const until = z
  .union([text, selectorSchema], { error: 'expected a text, or a mapping of on, at, nth, from and to' })
  .describe('Ends a hold')
  .optional();

/** Delays a message and what follows it in its direction, as a slow network may. */
export const hold = {
  hits: 'message',
  settings: { ms, until },
  isHarmful: false,
  needsTap: true,
  words: { done: 'held', over: 'arrives' },
  search: { level: 0, perRun: 4, ms: 500, variantsAt: messageAndReply },
  async apply(gate, over) {
    const release = gate.hold();
    await over;
    release();
  },
} satisfies ActionSpec;
