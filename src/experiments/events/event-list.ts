/** Keeps the events of a run, in bounded memory. */

import { MIB } from '#common/quantity';
import type { Event } from './event.ts';
import type { Watcher } from './journal.ts';

/** Lines, messages and what replicas tell each other are counted apart, so that a chatty service crowds nothing else out. */
const MAX_EVENTS = 20_000;
const MAX_CHARS = 16 * MIB;

export class EventList implements Watcher {
  readonly events: Event[] = [];
  /** Whether some messages were left out. */
  hasMoreMessages = false;
  readonly #room = { lines: newRoom(), messages: newRoom(), replicas: newRoom() };

  onArrival(event: Event): void {
    const room = this.#room[event.isLine ? 'lines' : event.isBetweenReplicas ? 'replicas' : 'messages'];
    room.events--;
    room.chars -= event.words.length;
    if (room.events >= 0 && room.chars >= 0) this.events.push(event);
    else this.hasMoreMessages ||= !event.isLine;
  }
}

function newRoom(): { events: number; chars: number } {
  return { events: MAX_EVENTS, chars: MAX_CHARS };
}
