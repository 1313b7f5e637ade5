/** Keeps the events of a run, in bounded memory. */

import { MIB } from '#common/quantity';
import type { Event } from './event.ts';
import type { Watcher } from './journal.ts';
import type { EventKind } from './kinds.ts';

/**
 * A run keeps up to 20,000 events of each kind for each test. Traffic between replicas is counted separately too, so
 * that one busy source cannot crowd out the others.
 */
export const MAX_EVENTS = 20_000;
const MAX_CHARS = 16 * MIB;
/** All tests of a suite together get twice the room of one test: 40,000 events of each kind. */
const ROOMS_OF_SUITE = 2;

interface Room {
  events: number;
  chars: number;
}

export class EventList implements Watcher {
  readonly events: Event[] = [];
  /** The kinds of which some events were left out. */
  readonly overflowed = new Set<EventKind>();
  readonly #rooms = new Map<string, Room>();

  onArrival(event: Event): void {
    const { test } = event.request ?? event;
    const group = event.isBetweenReplicas ? 'replicas' : event.kind.name;
    const fits = this.#takes(`${group} ${test?.name}`, 1, event) && this.#takes(group, ROOMS_OF_SUITE, event);
    if (fits) this.events.push(event);
    else this.overflowed.add(event.kind);
  }

  #takes(name: string, size: number, { words }: Event): boolean {
    const room = this.#rooms.getOrInsert(name, { events: size * MAX_EVENTS, chars: size * MAX_CHARS });
    room.events--;
    room.chars -= words.length;
    return room.events >= 0 && room.chars >= 0;
  }
}

/** Whether events that can be held were left out. */
export function lacksSteps({ overflowed }: { readonly overflowed: ReadonlySet<EventKind> }): boolean {
  return overflowed.values().some(({ canBeHeld }) => canBeHeld);
}
