/**
 * A point is an event of the plain (fault-free) runs at which a search can try faults, with the selector that finds the
 * event again in a later run. An actor is a thread or a connection of a process. Two events conflict if they share a
 * key and at least one of them is a write.
 */

import type { Selector } from '#common/fault';
import type { Event } from '../events/event.ts';
import type { Place } from '../faults/action.ts';

export interface Point {
  readonly event: Event;
  /** What a fault needs to find it, without the count. */
  readonly selector: Omit<Selector, 'nth'> & { readonly on: string };
  readonly place: Place;
  /** Points of one form differ only in their keys. `rank` counts them from 0. */
  readonly form: string;
  readonly rank: number;
  /** How likely a fault at the event, and at its reply, is to matter. Higher is likelier. */
  readonly weight: number;
  readonly replyWeight: number;
  /** Whether it comes before anything else runs, as far as the events show. */
  readonly isSetUp: boolean;
  /** Whether it belongs to an import or to the runner's own work. */
  readonly isOutsideTests: boolean;
  /** Whether the point gets only one fault, after all else has been tried. */
  readonly isSpare: boolean;
  /** Whether only its time can matter, as with a timer, or a file that nothing else touches. */
  readonly isTiming: boolean;
  /** The next message of another actor that conflicts with it. */
  readonly rival: Event | undefined;
  /**
   * If the event is a read or follows one: the last conflicting write of the rival's actor, unless that is `rival`
   * itself. For a step, the last step that conflicts.
   */
  readonly lastWrite: Event | undefined;
  /** The events that have the words and the source line of its selector. Points with the same ones share the list. */
  matches(): readonly Event[];
}

/** Returns the test for `isOutsideTests`. @param services those that the system starts, which know of no test */
export function outsideTestsIn(
  events: readonly Event[],
  services: ReadonlySet<string>,
): (event: Event) => boolean {
  const ofTests = events.filter(({ test }) => test);
  // A worker thread of a test does not know of it.
  const testing = new Set(ofTests.map(({ actor }) => actor.process));
  const isOfRunner = ({ actor, number }: Event): boolean =>
    ofTests[0] !== undefined &&
    !services.has(actor.process) &&
    (number < ofTests[0].number || !testing.has(actor.process));
  return (event) =>
    event.isLoading === true ||
    (event.site === undefined ? event.kind.timing !== undefined : isOfRunner(event));
}
