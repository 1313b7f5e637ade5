/** The holds with which a search looks for an order: one at a time, each until nothing new happens. */

import type { Journal } from '../events/journal.ts';
import { News } from '../events/news.ts';
import type { Fault } from './actions.ts';
import type { Firing } from './firing.ts';

/** A hold is repeated for a power of two times this long. */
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
   * Lets a hold begin, unless a likelier one lasts. One that is less likely gives way to it.
   * @param rank lower for a likelier one
   * @returns what to dispose of when it has ended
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

/** The fault as a user can give it. A hold that quiet has ended gets at least the time that it lasted. */
export function repeatable({ fault, startMs, endMs = startMs, until }: Firing): Fault {
  const { quiet_ms: quietMs, ...given } = fault;
  if (quietMs === undefined || until !== undefined) return given;
  const { until: _until, ...timed } = given;
  return { ...timed, ms: STEP_MS * 2 ** Math.max(1, Math.ceil(Math.log2((endMs - startMs) / STEP_MS))) };
}
