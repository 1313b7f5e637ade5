import { type ActionKind, sendingService } from './action.ts';

/** Holds all tapped traffic of a service, as a partition that heals does. The service and its timers keep running. */
export const isolate: ActionKind = {
  hits: 'service',
  keys: ['ms', 'target'],
  isHarmful: false,
  needsTap: true,
  words: { done: 'isolated', over: 'is connected again' },
  search: { level: 1, perRun: 2, ms: 1_000, variantsAt: sendingService },
  async apply(target, over) {
    const reconnect = target.disconnect();
    await over;
    reconnect();
  },
};
