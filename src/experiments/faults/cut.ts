import { type ActionKind, messageAndReply } from './action.ts';

/** Closes a connection instead of delivering its next message. */
export const cut: ActionKind = {
  hits: 'message',
  keys: [],
  isHarmful: true,
  needsTap: true,
  words: { done: 'cut' },
  search: {
    level: 2,
    perRun: 3,
    // To cut the test's own connections proves nothing.
    variantsAt: (place) => (place.isOpenedByService ? messageAndReply(place) : []),
  },
  apply: async (gate) => gate.cut(),
};
