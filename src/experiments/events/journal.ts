/** Numbers the events of one system, and tells those who watch it. */

import { nowMs } from '../clock.ts';
import { Event, type EventFacts } from './event.ts';
import { runSecrets } from './run-secrets.ts';

/** What can be done to a message that is about to be delivered. */
export interface Gate {
  /** Delays it and all that follows in its direction. @returns a function that lets them go on */
  hold(): () => void;
  /** Closes both ends of its connection. */
  cut(): void;
}

export interface Watcher {
  onArrival?(event: Event): void;
  /** Called when it is the next to be delivered. A line of output has no gate. */
  onTurn?(event: Event, gate: Gate | undefined): void;
  /** Called when it was delivered or cut. */
  onDeparture?(event: Event): void;
}

export class Journal {
  #watchers: readonly Watcher[] = [];
  #count = 0;
  #connections = 0;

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

  /** Its number, from 1. */
  newConnection(): number {
    return ++this.#connections;
  }

  arrive(facts: EventFacts): Event {
    runSecrets().spare(facts.from);
    const event = new Event(++this.#count, facts);
    for (const watcher of this.#watchers) watcher.onArrival?.(event);
    return event;
  }

  turn(event: Event, gate: Gate | undefined): void {
    for (const watcher of this.#watchers) watcher.onTurn?.(event, gate);
  }

  depart(event: Event): void {
    event.leftMs = nowMs();
    for (const watcher of this.#watchers) watcher.onDeparture?.(event);
  }

  /** Adds a line that a process has printed. */
  print(writer: string, line: string): void {
    const event = this.arrive({ from: writer, words: line });
    this.turn(event, undefined);
    this.depart(event);
  }
}
