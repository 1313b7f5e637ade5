/** The `pause` action, which freezes a process for a time with SIGSTOP and SIGCONT. */

import { type ActionSpec, ms, sendingService, target } from './action.ts';

/** Stops a service or a child of the command and continues it, as a long garbage collection does. Its host still accepts connections. */
export const pause = {
  hits: 'process',
  settings: { ms, target },
  isHarmful: false,
  needsTap: false,
  obstacle: () =>
    process.platform === 'win32'
      ? 'pause is not possible on Windows, which has no signal that stops a process. Try isolate'
      : undefined,
  words: { done: 'paused', over: 'continues' },
  search: {
    level: 1,
    perRun: 2,
    ms: 1_000,
    variantsAt: (place) => (place.isFromChild ? [{}] : sendingService(place)),
  },
  async apply(victim, over) {
    const resume = victim.suspend();
    await over;
    resume();
  },
} satisfies ActionSpec;
