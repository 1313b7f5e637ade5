/**
 * Schedules the holds with which a search looks for a failing order. One hold is active at a time, and lasts until the
 * run is quiet, which means that nothing new has happened for `quietMs`.
 */

import type { Journal } from '../events/journal.ts';
import { News } from '../events/news.ts';
import type { Fault } from './actions.ts';
import type { Firing } from './firing.ts';

/** To repeat a hold, its duration is rounded up to 250, 500, 1,000 ms and so on. A hold of 300 ms becomes 500 ms. */
const STEP_MS = 125;

export class QuietHolds implements Disposable {
  readonly #news = new News();
  readonly #watching: Disposable;
  #active: { readonly rank: number; readonly timer: NodeJS.Timeout; giveWay(): void } | undefined;

  constructor(journal: Journal) {
    this.#watching = journal.watch({
      onArrival: (event) => this.#news.add(event) && this.#active?.timer.refresh(),
    });
  }

  /**
   * Lets a hold begin, unless a hold that is likelier to cause a failure is active. Any other active hold is ended.
   * @param rank lower for a likelier hold
   * @returns what to dispose of when the hold has ended
   */
  begin(rank: number, quietMs: number, end: (hasGivenWay: boolean) => void): Disposable | undefined {
    if (this.#active && this.#active.rank < rank) return undefined;
    this.#active?.giveWay();
    this.#news.beginPeriod();
    const active = { rank, timer: setTimeout(end, quietMs, false), giveWay: () => end(true) };
    this.#active = active;
    return {
      [Symbol.dispose]: () => {
        clearTimeout(active.timer);
        if (this.#active === active) this.#active = undefined;
      },
    };
  }

  [Symbol.dispose](): void {
    this.#watching[Symbol.dispose]();
  }
}

/** Returns the fault in a form that a user can give. A hold that ended because the run was quiet gets a fixed `ms`. */
export function repeatable({ fault, startMs, endMs = startMs, until }: Firing): Fault {
  const { quiet_ms: quietMs, ...given } = fault;
  if (quietMs === undefined || until !== undefined) return given;
  const { until: _until, ...timed } = given;
  return { ...timed, ms: STEP_MS * 2 ** Math.max(1, Math.ceil(Math.log2((endMs - startMs) / STEP_MS))) };
}
