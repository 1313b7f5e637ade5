/** The `isolate` action, which cuts one service off from the network for a time. */

import { type ActionSpec, ms, sendingService, target } from './action.ts';

/** Holds all tapped traffic of a service, also that with its clients. The service and its timers keep running. */
export const isolate = {
  hits: 'service',
  settings: { ms, target },
  isHarmful: false,
  needsTap: true,
  words: { done: 'isolated', over: 'is connected again' },
  search: { level: 1, perRun: 2, ms: 1_000, variantsAt: sendingService },
  async apply(victim, over) {
    using _isolation = victim.disconnect();
    await over;
  },
} satisfies ActionSpec;
