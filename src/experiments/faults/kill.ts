import { type ActionKind, sendingService } from './action.ts';

/** Ends a service without warning, and starts it again at once, as a supervisor does. */
export const kill: ActionKind = {
  hits: 'service',
  keys: ['target'],
  isHarmful: true,
  needsTap: false,
  words: { done: 'killed', over: 'is ready again' },
  search: {
    level: 3,
    perRun: 1,
    // A sender dies once its request has had its effect, and a receiver as the request arrives.
    variantsAt(place) {
      const { isMessage, isFromService, hasReply, receivingService } = place;
      if (!isMessage) return sendingService(place);
      return [
        ...(isFromService && hasReply ? [{ reply: true }] : []),
        ...(receivingService === undefined ? [] : [{ target: receivingService }]),
      ];
    },
  },
  async apply(target) {
    await target.crash();
    await target.recover();
  },
};
