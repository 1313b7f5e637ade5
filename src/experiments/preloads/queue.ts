/** One direction of a link, or one step of a call. Its reports are answered in their order, unless a fault holds them. */

import type { Event } from '../events/event.ts';
import type { Fate, Gate, Journal } from '../events/journal.ts';

interface Waiting {
  readonly events: readonly Event[];
  /** How many of them have had their turn, and how often the queue had waited when they came. */
  turns: number;
  readonly stalls: number;
  leave(fate: Fate | undefined): void;
}

export class Queue implements Gate {
  readonly #journal: Journal;
  readonly #waiting: Waiting[] = [];
  #holds = 0;
  #stalls = 0;
  #isCut = false;

  constructor(journal: Journal) {
    this.#journal = journal;
  }

  /** @param events those that a report completes. They leave together, since the program handed them over so. */
  add(events: readonly Event[], leave: Waiting['leave']): void {
    this.#waiting.push({ events, turns: 0, stalls: this.#stalls, leave });
    this.#pump();
  }

  hold(): () => void {
    this.#holds++;
    return () => {
      this.#holds--;
      this.#pump();
    };
  }

  cut(): void {
    this.#isCut = true;
  }

  #pump(): void {
    for (let [first] = this.#waiting; first && this.#holds === 0; [first] = this.#waiting) {
      const event = this.#isCut ? undefined : first.events[first.turns++];
      if (event) this.#journal.turn(event, this);
      else
        this.#waiting.shift()?.leave(this.#isCut ? 'cut' : first.stalls < this.#stalls ? 'held' : undefined);
    }
    if (this.#holds > 0) this.#stalls++;
  }
}
