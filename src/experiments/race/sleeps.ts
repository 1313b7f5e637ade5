/** Knows the timers that the operations of this thread have set, since one that sleeps is not blocked. */

import { type AsyncHook, type AsyncLocalStorage, createHook } from 'node:async_hooks';
import { performance } from 'node:perf_hooks';

/** Node.js has no public way to read these. */
interface Timer extends NodeJS.Timeout {
  readonly _idleTimeout: number;
  readonly _repeat: number | null;
  readonly _destroyed: boolean;
}

export class Sleeps implements Disposable {
  readonly #timers = new Map<Timer, { task: number; dueMs: number }>();
  readonly #hook: AsyncHook;

  constructor(tasks: AsyncLocalStorage<number | undefined>) {
    this.#hook = createHook({
      trackPromises: false,
      init: (_id, type, _trigger, resource) => {
        const task = type === 'Timeout' && tasks.getStore();
        const timer = resource as Timer;
        if (task) this.#timers.set(timer, { task, dueMs: performance.now() + timer._idleTimeout });
      },
    }).enable();
  }

  /** When the last of an operation's timers is due, of those that are within some time. 0 if it has none. */
  wakingMs(task: number | undefined, withinMs: number): number {
    const limitMs = performance.now() + withinMs;
    let lastMs = 0;
    for (const [timer, known] of this.#timers) {
      if (timer._destroyed) this.#timers.delete(timer);
      else if (known.task === task && known.dueMs <= limitMs && timer.hasRef() && !timer._repeat)
        lastMs = Math.max(lastMs, known.dueMs);
    }
    return lastMs;
  }

  [Symbol.dispose](): void {
    this.#hook.disable();
  }
}
