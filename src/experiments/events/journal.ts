/** Numbers the events of one system, and tells those who watch it. */

import { type Actor, type Event, type EventFacts, newEvent } from './event.ts';
import { KINDS } from './kinds.ts';
import { meaningOfLine } from './meaning.ts';
import { runSecrets } from './run-secrets.ts';

/** What can be done to a message that is about to be delivered. */
export interface Gate {
  /** Delays it and all that follows in its direction. @returns a function that lets them go on */
  hold(): () => void;
  /** Set if it has waited since the time of its event, and may go on by itself. @param call gets the time at which it did */
  onEnd?(call: (endMs: number) => void): void;
  /** Closes both ends of its connection. @param isAfter whether it is delivered first */
  cut(isAfter?: boolean): void;
  /** Makes the new connections of its client to its server wait. @returns a function that lets them go on */
  beginOutage(): () => void;
}

/** What a fault did to an event, or to one that it waited behind. One that is `last` was delivered before a cut. */
export type Fate = 'held' | 'cut' | 'last';

export interface Watcher {
  onArrival?(event: Event): void;
  /** Called when it is the next to be delivered. One that cannot be held has no gate. */
  onTurn?(event: Event, gate: Gate | undefined): void;
  /** Called when it was delivered or cut. @param timeMs set if that was earlier */
  onDeparture?(event: Event, fate: Fate | undefined, timeMs?: number): void;
}

export class Journal {
  #watchers: readonly Watcher[] = [];
  #count = 0;
  #numbers = 0;

  /** Whether a message may be held or cut. */
  get isGated(): boolean {
    return this.#watchers.some(({ onTurn }) => onTurn !== undefined);
  }

  watch(watcher: Watcher): Disposable {
    this.#watchers = [...this.#watchers, watcher];
    return {
      [Symbol.dispose]: () => {
        this.#watchers = this.#watchers.filter((other) => other !== watcher);
      },
    };
  }

  newActor(process: string, thread?: number): Actor {
    return { process, number: this.newNumber(), thread };
  }

  /** For an actor or a call. */
  newNumber(): number {
    return ++this.#numbers;
  }

  /** @param timeMs for one that was reported after it happened */
  arrive(facts: EventFacts, timeMs?: number): Event {
    runSecrets().spare(facts.from);
    const event = newEvent(++this.#count, facts, timeMs);
    for (const watcher of this.#watchers) watcher.onArrival?.(event);
    return event;
  }

  turn(event: Event, gate: Gate | undefined): void {
    for (const watcher of this.#watchers) watcher.onTurn?.(event, gate);
  }

  depart(event: Event, fate?: Fate, timeMs?: number): void {
    for (const watcher of this.#watchers) watcher.onDeparture?.(event, fate, timeMs);
  }

  /** Adds a line that a process has printed. Which of its threads did is unknown. */
  print(from: string, words: string): void {
    const actor = { process: from, number: 0 };
    const event = this.arrive({ kind: KINDS.line, actor, from, words, decode: meaningOfLine });
    this.turn(event, undefined);
    this.depart(event);
  }
}
