/**
 * Finds the timing points: events that share no data, so that only their time can matter. Examples are timers, starts
 * and operations on files that nothing else touches. The steps of goroutines are also found here.
 */

import { partitionPoint } from '#common/binary-search';
import { memoize } from '#common/collections';
import { conflict, neighborsIn } from '../events/conflicts.ts';
import { type Event, isInSeries, isSharedStep } from '../events/event.ts';
import { TIMING_KINDS } from '../events/kinds.ts';
import type { Namer } from '../events/names.ts';
import type { Place } from '../faults/action.ts';
import { isAt, testOf } from '../faults/matcher.ts';
import type { Point } from './point.ts';

/** If a source line runs 100 times in one test and thread, only steps 1, 2, 3 and 100 are points. */
const FIRST_OF_LINE = 3;
/** If many threads run the same source line, only the first five and the last have points there. */
const FIRST_THREADS = 5;
/**
 * A step inside a library weighs less, since it is further from what a test checks. So does a reading of the clock,
 * which mostly stamps a log. A step that conflicts with another weighs more.
 */
const WEIGHT = { own: 0, shared: 1, library: -1, clock: -1, reply: -1 };
const PLACE: Omit<Place, 'hasReply'> = {
  canBeHeld: true,
  isFromService: false,
  isOpenedByService: false,
  isFromChild: false,
  isIdleAfter: false,
  isNamed: false,
  receivingService: undefined,
  leader: undefined,
};

interface PointContext {
  readonly nameOf: Namer;
  readonly replies: ReadonlyMap<Event, Event>;
  /** The number of the first event after the scenario's set-up. */
  readonly setUpEnd: number;
  isOutsideTests(event: Event): boolean;
}

/** @param timed some of `events` @param others the events of another plain run, which must have each point too */
export function timingPoints(
  timed: readonly Event[],
  events: readonly Event[],
  others: readonly Event[],
  { nameOf, replies, setUpEnd, isOutsideTests }: PointContext,
): Point[] {
  const [here, there] = [matchesIn(events), matchesIn(others)];
  const neighborsOf = neighborsIn(timed.filter(isSharedStep));
  const forms = Map.groupBy(
    timed,
    ({ test, from, meaning, site }) => `${test?.name} ${from} ${meaning.form} ${site}`,
  );
  const pointAt = (event: Event, form: string, rank: number): Point | [] => {
    const { kind, site: at, from, number, isInLibrary } = event;
    const on = nameOf(event);
    if (on === '') return [];
    // If two processes have the same step, either may come first, so the selector names the process.
    const isShared = here({ on, at }).some((other) => other.from !== from);
    const selector = { on, ...(at !== undefined && { at }), ...(isShared && { from }) };
    const same = here(selector);
    const nth = event.nth ?? partitionPoint(same.length, (i) => (same[i]?.number ?? 0) <= number);
    if ((there(selector).at(-1)?.nth ?? there(selector).length) < nth) return [];
    const others = isSharedStep(event)
      ? neighborsOf(event).filter((other) => !isInSeries(event, other) && conflict(event, other))
      : [];
    const later = others.filter((other) => other.number > number);
    const weight =
      (isInLibrary ? WEIGHT.library : WEIGHT.own) +
      (kind === TIMING_KINDS.clock ? WEIGHT.clock : 0) +
      (others.length > 0 ? WEIGHT.shared : 0) +
      (event.nth && event.libraries ? WEIGHT.library : 0);
    return {
      event,
      selector,
      place: { ...PLACE, hasReply: replies.has(event) },
      form,
      rank,
      weight,
      replyWeight: weight + WEIGHT.reply,
      isSetUp: number < setUpEnd,
      isOutsideTests: isOutsideTests(event),
      isSpare: false,
      isTiming: true,
      rival: later[0],
      lastWrite: later.slice(1).findLast((other) => other.kind.timing === 'late'),
      matches: () => same,
    };
  };
  return [...forms]
    .flatMap(([form, same]) =>
      firstAndLast([...Map.groupBy(same, ({ actor }) => actor.thread).values()], FIRST_THREADS).flatMap(
        (own) => firstAndLast(own, FIRST_OF_LINE).flatMap((event, rank) => pointAt(event, form, rank)),
      ),
    )
    .sort((a, b) => a.event.number - b.event.number);
}

/** The first `first` items and the last. The last comes second, since a test often checks the last round of a loop. */
function firstAndLast<Item>(items: readonly Item[], first: number): Item[] {
  return [...items.slice(0, 1), ...items.slice(1).slice(-1), ...items.slice(1, -1).slice(0, first - 1)];
}

/** Returns a function that gives the events which a selector finds. */
function matchesIn(events: readonly Event[]): (selector: Point['selector']) => readonly Event[] {
  const held = events.filter(({ kind }) => kind.canBeHeld);
  const numberOf = (line = ''): string => line.slice(line.lastIndexOf(':'));
  const byNumber = new Map<string, Event[]>();
  for (const event of held)
    for (const number of new Set([event.site, ...(event.libraries ?? [])].map(numberOf)))
      byNumber.getOrInsert(number, []).push(event);
  const atLine = memoize((at: string | undefined) =>
    at === undefined ? held : (byNumber.get(numberOf(at)) ?? []).filter((event) => isAt(at, event)),
  );
  const known = new Map<string, Event[]>();
  return (selector) =>
    known.getOrInsertComputed(JSON.stringify(selector), () => atLine(selector.at).filter(testOf(selector)));
}
