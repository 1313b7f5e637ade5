/** Keeps the events of a run, in bounded memory. */

import { MIB } from '#common/quantity';
import type { Event } from './event.ts';
import type { Watcher } from './journal.ts';
import type { EventKind } from './kinds.ts';

/** Each kind, and what replicas tell each other, is counted apart, so that a chatty service crowds nothing else out. */
export const MAX_EVENTS = 20_000;
const MAX_CHARS = 16 * MIB;

export class EventList implements Watcher {
  readonly events: Event[] = [];
  /** The kinds of which some were left out. */
  readonly overflowed = new Set<EventKind>();
  readonly #room = new Map<EventKind | 'replicas', { events: number; chars: number }>();

  onArrival(event: Event): void {
    const whole = { events: MAX_EVENTS, chars: MAX_CHARS };
    const room = this.#room.getOrInsert(event.isBetweenReplicas ? 'replicas' : event.kind, whole);
    room.events--;
    room.chars -= event.words.length;
    if (room.events >= 0 && room.chars >= 0) this.events.push(event);
    else this.overflowed.add(event.kind);
  }
}

/** Whether events that can be held were left out. */
export function lacksSteps({ overflowed }: { readonly overflowed: ReadonlySet<EventKind> }): boolean {
  return overflowed.values().some(({ canBeHeld }) => canBeHeld);
}
