/**
 * Queues the reports of one direction of a connection, or the request or reply of one call. Each event gets a turn, in
 * which a fault may hold or cut it. Reports are answered in order, so a held report delays all later reports.
 */

import type { Event } from '../events/event.ts';
import type { Fate, Gate, Journal } from '../events/journal.ts';

interface Waiting {
  readonly events: readonly Event[];
  /** `turns` counts the events that have had their turn. `stalls` is the queue's stall count when the report came. */
  turns: number;
  readonly stalls: number;
  /** Whether a fault held one of these events, as opposed to an event ahead of them. */
  isHit?: boolean;
  leave(fate: Fate | undefined, isHit: boolean): void;
}

/** What the two directions of a link share. */
export interface QueueOwner {
  /** Set once a cut has delivered its last message. */
  isDropped?: boolean;
  beginOutage(): () => void;
}

export class Queue implements Gate {
  readonly #journal: Journal;
  readonly #owner: QueueOwner | undefined;
  readonly #waiting: Waiting[] = [];
  #holds = 0;
  #stalls = 0;
  #isCut = false;
  /** Whether the report that has its turn is the last to be delivered. */
  #isLast = false;

  /** @param owner absent for a call */
  constructor(journal: Journal, owner?: QueueOwner) {
    this.#journal = journal;
    this.#owner = owner;
  }

  /** @param events the events that a report completes. They leave together, as the program handed them over. */
  add(events: readonly Event[], leave: Waiting['leave']): void {
    this.#waiting.push({ events, turns: 0, stalls: this.#stalls, leave });
    this.#pump();
  }

  hold(): () => void {
    const [first] = this.#waiting;
    if (first) first.isHit = true;
    this.#holds++;
    return () => {
      this.#holds--;
      this.#pump();
    };
  }

  cut(isAfter = false): void {
    if (isAfter) this.#isLast = true;
    else this.#isCut = true;
  }

  beginOutage(): () => void {
    return this.#owner?.beginOutage() ?? (() => {});
  }

  #pump(): void {
    for (let [first] = this.#waiting; first && this.#holds === 0; [first] = this.#waiting) {
      this.#isCut ||= this.#owner?.isDropped === true;
      const event = this.#isCut ? undefined : first.events[first.turns++];
      if (event) this.#journal.turn(event, this);
      else {
        if (this.#isLast && this.#owner) this.#owner.isDropped = true;
        const delivered = this.#isLast ? 'last' : first.stalls < this.#stalls ? 'held' : undefined;
        this.#waiting.shift()?.leave(this.#isCut ? 'cut' : delivered, first.isHit === true);
      }
    }
    if (this.#holds > 0) this.#stalls++;
  }
}
