/** One direction of a link, or one step of a call. Its reports are answered in their order, unless a fault holds them. */

import type { Event } from '../events/event.ts';
import type { Fate, Gate, Journal } from '../events/journal.ts';

interface Waiting {
  readonly events: readonly Event[];
  /** How many of them have had their turn, and how often the queue had waited when they came. */
  turns: number;
  readonly stalls: number;
  /** Whether a fault has held one of them, as opposed to an event before them. */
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

  /** @param events those that a report completes. They leave together, since the program handed them over so. */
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
