/**
 * Tracks the timers that raced operations set in this thread, to tell an operation that sleeps from one that is
 * blocked. A task is the number that identifies an operation in one run.
 */

import { type AsyncHook, type AsyncLocalStorage, createHook } from 'node:async_hooks';
import { performance } from 'node:perf_hooks';

/** Internal fields of a timer, which Node.js has no public way to read. */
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

  /**
   * When the last of a task's timers that are due within `withinMs` fires, or 0 if there is none. Intervals and
   * unreferenced timers do not count.
   */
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
