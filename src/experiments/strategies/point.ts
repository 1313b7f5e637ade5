/** A place at which a search tries faults: an event of the plain runs, with what finds it again. */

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
  /** Higher for what is likelier to matter: of the event, and of its reply. */
  readonly weight: number;
  readonly replyWeight: number;
  /** Whether it comes before anything else runs, as far as the events show. */
  readonly isSetUp: boolean;
  /** Whether it belongs to an import or to the runner's own work. */
  readonly isOutsideTests: boolean;
  /** Whether it gets only one fault, after all else has been tried. */
  readonly isSpare: boolean;
  /** Whether only its time can matter, as with a timer, or a file that nothing else touches. */
  readonly isTiming: boolean;
  /** The next message of another actor that conflicts with it. */
  readonly rival: Event | undefined;
  /** If it follows a read or is one: the last conflicting write of that actor, unless that is `rival`. For a step, the last that conflicts. */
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
