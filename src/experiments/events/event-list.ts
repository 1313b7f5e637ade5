/** Keeps the events of a run, in bounded memory. */

import { MIB } from '#common/quantity';
import type { Event } from './event.ts';
import type { Watcher } from './journal.ts';
import type { EventKind } from './kinds.ts';

/** Each kind, each test of a suite, and what replicas tell each other are counted apart, so that a chatty one crowds nothing else out. */
export const MAX_EVENTS = 20_000;
const MAX_CHARS = 16 * MIB;
/** All tests of a suite together get this many times the room of one. */
const ROOMS_OF_SUITE = 2;

interface Room {
  events: number;
  chars: number;
}

export class EventList implements Watcher {
  readonly events: Event[] = [];
  /** The kinds of which some were left out. */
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
