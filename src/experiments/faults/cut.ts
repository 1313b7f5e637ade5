import { type ActionSpec, messageAndReply } from './action.ts';

/** Closes a connection instead of delivering its next message. An operation that a preload reports fails with an I/O error. */
export const cut = {
  hits: 'message',
  settings: {},
  isHarmful: true,
  needsTap: true,
  words: { done: 'cut' },
  search: {
    level: 2,
    perRun: 3,
    // To cut the test's own connections proves nothing, unless a certain failure is looked for.
    variantsAt: (place) => (place.isOpenedByService || place.isNamed ? messageAndReply(place) : []),
  },
  apply: async (gate) => gate.cut(),
} satisfies ActionSpec;
