/** Keeps the events of a run, in bounded memory. */

import { sumBy } from '#common/counting';
import { MIB } from '#common/quantity';
import type { Event } from './event.ts';
import type { Watcher } from './journal.ts';

/** Lines, messages and what replicas tell each other are counted apart, so that a chatty service crowds nothing else out. */
export const MAX_EVENTS = 20_000;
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

/** Whether a list may have left out lines. */
export function isFullOfLines(events: readonly Event[]): boolean {
  const lines = events.filter(({ isLine }) => isLine);
  // The line that no longer fitted may have been a long one.
  return lines.length >= MAX_EVENTS || sumBy(lines, ({ words }) => words.length) > MAX_CHARS - MIB;
}

function newRoom(): { events: number; chars: number } {
  return { events: MAX_EVENTS, chars: MAX_CHARS };
}
