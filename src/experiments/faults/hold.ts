import { type ActionKind, messageAndReply } from './action.ts';

/** Delays a message and what follows it in its direction, as a slow network may. */
export const hold: ActionKind = {
  hits: 'message',
  keys: ['ms', 'until'],
  isHarmful: false,
  needsTap: true,
  words: { done: 'held', over: 'arrives' },
  search: { level: 0, perRun: 4, ms: 500, variantsAt: messageAndReply },
  async apply(gate, over) {
    const release = gate.hold();
    await over;
    release();
  },
};
