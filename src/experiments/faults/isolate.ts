import { type ActionKind, sendingService } from './action.ts';

/** Holds all tapped traffic of a service, also that with its clients. The service and its timers keep running. */
export const isolate: ActionKind = {
  hits: 'service',
  keys: ['ms', 'target'],
  isHarmful: false,
  needsTap: true,
  words: { done: 'isolated', over: 'is connected again' },
  search: { level: 1, perRun: 2, ms: 1_000, variantsAt: sendingService },
  async apply(target, over) {
    using _isolation = target.disconnect();
    await over;
  },
};
