/** Does some jobs side by side, as far as the cores allow. */

import { cpus } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { sumBy } from '#common/counting';

/**
 * In a staggered pool, a further job begins once the cores were at least 35% idle for 250 ms, and this process's event
 * loop at most 50% busy. Jobs are staggered because starting is the busiest part of a run.
 */
const ROOM = { idleShare: 0.35, loopShare: 0.5, ms: 250 };

/** Two jobs may run at once even on a busy machine. */
const SURE_SLOTS = 2;

export class Pool {
  readonly #most: number;
  readonly #isStaggered: boolean;
  readonly #running = new Set<Promise<void>>();
  readonly #errors: unknown[] = [];

  /** @param isStaggered whether a job waits until the cores have room for it */
  constructor(most: number, isStaggered: boolean) {
    this.#most = most;
    this.#isStaggered = isStaggered;
  }

  /**
   * Waits until another job may begin.
   * @returns false if a job has failed
   */
  async hasRoom(): Promise<boolean> {
    while (this.#running.size > 0 && this.#errors.length === 0) {
      if (this.#running.size >= this.#most) await Promise.race(this.#running);
      else if (!this.#isStaggered || (await idleShare()) >= ROOM.idleShare || this.#running.size < SURE_SLOTS)
        break;
    }
    return this.#errors.length === 0;
  }

  add(job: Promise<void>): void {
    const running = job
      .catch((error) => void this.#errors.push(error))
      .finally(() => this.#running.delete(running));
    this.#running.add(running);
  }

  /**
   * Waits for all jobs.
   * @throws the first error of any job
   */
  async finish(): Promise<void> {
    await Promise.all(this.#running);
    if (this.#errors.length > 0) throw this.#errors[0];
  }
}

async function idleShare(): Promise<number> {
  const idleMs = (): number => sumBy(cpus(), ({ times }) => times.idle) / cpus().length;
  const [before, startMs, loop] = [idleMs(), performance.now(), performance.eventLoopUtilization()];
  await sleep(ROOM.ms);
  // All taps share this thread. If it is busy, it delays heartbeats, which acts like a fault that nobody asked for.
  const isBusy = performance.eventLoopUtilization(loop).utilization > ROOM.loopShare;
  return isBusy ? 0 : (idleMs() - before) / (performance.now() - startMs);
}
