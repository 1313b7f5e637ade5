/** The `kill` action, which simulates the crash of a service. */

import { type ActionSpec, sendingService, target } from './action.ts';

/** Ends a service without warning, and starts it again at once, as a supervisor does. */
export const kill = {
  hits: 'service',
  settings: { target },
  isHarmful: true,
  needsTap: false,
  words: { done: 'killed', over: 'is ready again' },
  search: {
    level: 3,
    perRun: 1,
    // A sender dies once its request has had its effect, and a receiver as the request arrives.
    variantsAt(place) {
      const { canBeHeld, isFromService, hasReply, receivingService } = place;
      if (!canBeHeld) return sendingService(place);
      return [
        ...(isFromService && hasReply ? [{ reply: true }] : []),
        ...(receivingService === undefined ? [] : [{ target: receivingService }]),
      ];
    },
  },
  async apply(victim) {
    await victim.crash();
    await victim.recover();
  },
} satisfies ActionSpec;
