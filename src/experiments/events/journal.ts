/**
 * The journal numbers the events of one system and passes them to watchers, such as faults and `wire.log`. An event
 * arrives when a source sees it, has its turn when it is next to be delivered, and departs when it is delivered or cut.
 */

import { type Actor, type Event, type EventFacts, newEvent } from './event.ts';
import { KINDS } from './kinds.ts';
import { meaningOfLine } from './meaning.ts';
import { runSecrets } from './run-secrets.ts';

/** What can be done to a message that is about to be delivered. */
export interface Gate {
  /** Delays the message and all that follows in its direction. @returns a function that releases them */
  hold(): () => void;
  /**
   * Set if the operation has waited since the event's time, and may continue without a release.
   * @param call gets the time at which the operation continued
   */
  onEnd?(call: (endMs: number) => void): void;
  /** Closes both ends of the message's connection. @param isAfter whether the message is delivered first */
  cut(isAfter?: boolean): void;
  /** Makes new connections from the message's client to its server wait. @returns a function that releases them */
  beginOutage(): () => void;
}

/** What a fault did to an event, or to an event ahead of it. `last` means that it was delivered just before a cut. */
export type Fate = 'held' | 'cut' | 'last';

export interface Watcher {
  onArrival?(event: Event): void;
  /** Called when an event is next to be delivered. An event that cannot be held has no gate. */
  onTurn?(event: Event, gate: Gate | undefined): void;
  /** Called when an event was delivered or cut. @param timeMs set if that happened before this call */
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

  /** Returns a new number for an actor or a call. */
  newNumber(): number {
    return ++this.#numbers;
  }

  /** @param timeMs the time of an event that was reported after it happened */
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

  /** Adds a line that a process has printed. The thread that printed the line is unknown. */
  print(from: string, words: string): void {
    const actor = { process: from, number: 0 };
    const event = this.arrive({ kind: KINDS.line, actor, from, words, decode: meaningOfLine });
    this.turn(event, undefined);
    this.depart(event);
  }
}
