/** One direction of a link, or one step of a call. Its reports are answered in their order, unless a fault holds them. */

import type { Event } from '../events/event.ts';
import type { Gate, Journal } from '../events/journal.ts';
import { ANSWERS, type Answer } from './protocol.ts';

interface Waiting {
  /** Those that have not had their turn, and those that have. */
  readonly coming: Event[];
  readonly passed: Event[];
  answer(answer: Answer): void;
}

export class Lane implements Gate {
  readonly #journal: Journal;
  readonly #queue: Waiting[] = [];
  #holds = 0;
  #isCut = false;

  constructor(journal: Journal) {
    this.#journal = journal;
  }

  /** @param events those that a report completes. They are delivered together, since the program handed them over so. */
  add(events: readonly Event[], answer: Waiting['answer']): void {
    this.#queue.push({ coming: events.toReversed(), passed: [], answer });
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
    for (let [first] = this.#queue; first && this.#holds === 0; [first] = this.#queue) {
      const event = this.#isCut ? undefined : first.coming.pop();
      if (event) {
        first.passed.push(event);
        this.#journal.turn(event, this);
        if (this.#holds > 0) event.fate = 'held';
        continue;
      }
      this.#queue.shift();
      for (const passed of first.passed) {
        if (this.#isCut) passed.fate = 'cut';
        this.#journal.depart(passed);
      }
      first.answer(this.#isCut ? ANSWERS.cut : ANSWERS.go);
    }
  }
}
