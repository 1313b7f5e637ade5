import type { ActionKind } from './action.ts';

/** Stops the traffic between some services and the others, while the command still reaches all. */
export const partition: ActionKind = {
  hits: 'links',
  keys: ['ms', 'target', 'others', 'direction', 'reset'],
  isHarmful: false,
  needsTap: true,
  words: { done: 'cut off', over: 'heals' },
  // A search has a plan of its own for it.
  search: { level: 1, perRun: 1, variantsAt: () => [] },
  async apply(begin, over) {
    using _partition = begin();
    await over;
  },
};
