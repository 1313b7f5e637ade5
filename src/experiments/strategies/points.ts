/**
 * Finds the points of a search (see point.ts) among the events of two plain runs, and weighs them. Events have the same
 * form if they differ only in their keys. A spare point gets only one fault, at the end of the search.
 */

import { memoize, tally } from '#common/collections';
import { increment } from '#common/counting';
import { conflict, neighborsIn } from '../events/conflicts.ts';
import { awaitsReply, type Event, isInSeries, isUnasked, repliesIn } from '../events/event.ts';
import { lastBeforeIdle } from '../events/idle.ts';
import { KINDS } from '../events/kinds.ts';
import { isOpaque } from '../events/meaning.ts';
import { type Namer, ownLineOf } from '../events/names.ts';
import { News } from '../events/news.ts';
import { isAt, testOf } from '../faults/matcher.ts';
import type { Groups } from '../faults/targets.ts';
import type { Run } from '../run.ts';
import { outsideTestsIn, type Point } from './point.ts';
import { timingPoints } from './timing-points.ts';

/** The first 2,000 messages, lines and steps each get every sort of fault. Further ones are spare. */
export const MAX_POINTS = 2_000;
/** From the ninth on, the events of one form are spare too, since they mostly have the same race as the first eight. */
const MAX_OF_FORM = 8;
/** The leader of a cluster is hit at the first two writes of each form. */
const FIRST_WRITES = 2;
const COMPARED_CHARS = 300;
const MIN_SERIES = 3;
const LAST_OF_SET_UP = 2;
const WEIGHT = { line: 1, chore: -2, staleReply: 1.5, otherReply: -1 };

export interface Points {
  readonly points: Point[];
  /** The messages that would be points if a selector could name them. */
  readonly unnamed: Event[];
}

export interface Cast {
  /** The services that the system starts. */
  readonly services: ReadonlySet<string>;
  /** Whether `--fails-with` names the failure to look for. */
  readonly isNamed: boolean;
  readonly cluster?: Cluster | undefined;
}

export interface Cluster {
  /** All services, by their names in the system file. One without replicas is a group of one. */
  readonly groups: Groups;
  /** The services that have `ports`. */
  readonly replicas: ReadonlySet<string>;
}

/** @param other another plain run */
export function findPoints(
  { events, children }: Run,
  other: Run,
  nameOf: Namer,
  { services, isNamed, cluster }: Cast,
): Points {
  const replies = repliesIn(events);
  const messages = events.filter(
    (event) => isUnasked(event) && !event.isBetweenReplicas && !event.kind.timing,
  );
  const neighborsOf = neighborsIn(messages);
  const having = memoize((on: string) => events.filter(testOf({ on })));
  const havingAt = memoize((on: string) =>
    memoize((at: string | undefined) => having(on).filter((one) => isAt(at, one))),
  );
  const havingInOther = memoize((on: string) => other.events.filter(testOf({ on })));
  const needsSender = memoize(
    // Replicas pass on what they get, in the same words.
    (on: string) => cluster !== undefined || hasOwnSeries(having(on), havingInOther(on)),
  );
  const linesInOther = memoize((on: string) => new Set(havingInOther(on).map(ownLineOf)));
  const setUpEnd = services.size > 0 ? 0 : endOfSetUp(messages, replies);
  const idle = lastBeforeIdle(events);
  const ranks = new Map<string, number>();
  const isOutsideTests = outsideTestsIn(events, services);
  const [unnamed, lone, said]: [Event[], Set<Event>, News] = [[], new Set(), new News()];
  const pointAt = (event: Event): Point | [] => {
    const { from, to = '', kind, isFromServer, meaning } = event;
    const selector = selectorOf(event, nameOf(event), needsSender);
    const [group] =
      cluster?.groups.entries().find(([, replicas]) => replicas.length > 1 && replicas.includes(to)) ?? [];
    const form = `${event.test?.name} ${selector?.from} ${group ?? to} ${meaning.form}`;
    const rank = ranks.get(form) ?? 0;
    const isSpare = rank >= MAX_OF_FORM && selector?.to === undefined;
    // A line that keeps coming with other numbers is like a poll.
    if (!kind.canBeHeld && !said.add(event) && isSpare) return [];
    const neighbors = kind.canBeHeld ? neighborsOf(event) : [];
    const others = neighbors.filter((other) => !isInSeries(event, other) && conflict(event, other));
    if (kind.needsConflict && others.length === 0) {
      lone.add(event);
      return [];
    }
    if (selector === undefined) {
      if (meaning.access !== 'none') unnamed.push(event);
      return [];
    }
    const later = others.filter(({ number }) => number > event.number);
    const rival = later.find((other) => other.from !== from) ?? later[0];
    const lastWrite = later.findLast(
      (other) => other.meaning.access === 'write' && other.actor.number === rival?.actor.number,
    );
    const followsRead = meaning.access === 'read' || wasRead(event, neighbors);
    increment(ranks, form);
    const line = ownLineOf(event);
    const at = linesInOther(selector.on).has(line) ? line : undefined;
    return {
      event,
      selector: { ...selector, ...(at !== undefined && { at }) },
      place: {
        canBeHeld: kind.canBeHeld,
        hasReply: replies.has(event),
        isIdleAfter: idle.has(event),
        isFromService: services.has(from),
        isFromChild: children.has(from) && rank === 0,
        isOpenedByService: services.has(isFromServer ? to : from),
        isNamed,
        receivingService: services.has(to) ? to : undefined,
        leader:
          group !== undefined && rank < FIRST_WRITES && meaning.access === 'write'
            ? `${group}.leader`
            : undefined,
      },
      form,
      rank,
      weight: weightOf(event, neighbors, rival),
      replyWeight:
        meaning.access === 'read' && rival
          ? WEIGHT.staleReply
          : meaning.access === 'none'
            ? WEIGHT.chore
            : WEIGHT.otherReply,
      isSetUp: event.number < setUpEnd,
      isOutsideTests: isOutsideTests(event),
      isSpare,
      isTiming: false,
      rival,
      lastWrite: followsRead && lastWrite !== rival ? lastWrite : undefined,
      matches: () => havingAt(selector.on)(at),
    };
  };
  const lines = events.filter(
    ({ kind, from }) => !kind.canBeHeld && services.has(from) && !cluster?.replicas.has(from),
  );
  const [ofMessages, ofLines] = [withoutPolls(messages, replies).flatMap(pointAt), lines.flatMap(pointAt)];
  const timed = events.filter((event) => event.kind.timing || lone.has(event));
  const ofTiming = timingPoints(timed, events, other.events, { nameOf, replies, setUpEnd, isOutsideTests });
  const points = [ofMessages, ofLines, ofTiming].flatMap((some) => {
    let room = MAX_POINTS;
    return some.map((point) => (point.isSpare || room-- > 0 ? point : { ...point, isSpare: true }));
  });
  return { points, unnamed };
}

/**
 * Drops polls: a repeated read that gets the same answer, or a repeated ping. A repeat is kept if the earlier message
 * is still unanswered, or came from another source line, another thread, or another connection that is still in use.
 */
function withoutPolls(messages: readonly Event[], replies: ReadonlyMap<Event, Event>): Event[] {
  const news = new News();
  const lastUses = new Map(messages.map(({ actor, number }) => [actor.number, number]));
  /** For each text, thread and source line: the last message of each actor, and under '' the last of any actor. */
  const said = new Map<string, Map<string, Event>>();
  return messages.filter((event) => {
    const { from, actor, site, number, meaning, text } = event;
    const isNews =
      meaning.access !== 'none' && (news.add(replies.get(event) ?? event) || meaning.access === 'write');
    const words = `${from} ${meaning.access === 'none' ? meaning.head : text.slice(0, COMPARED_CHARS)}`;
    const senders = said.getOrInsert(`${words} ${actor.thread} ${site}`, new Map());
    const [own, latest] = [senders.get(`${actor.number}`), senders.get('')];
    senders.set(`${actor.number}`, event).set('', event);
    if (isNews || latest === undefined) return true;
    const overlaps = awaitsReply(latest) && (replies.get(latest)?.number ?? 0) > number;
    return overlaps || (own === undefined && (lastUses.get(latest.actor.number) ?? 0) > number);
  });
}

/** The number of the first message that starts a program, comes from a second actor, or overlaps with the next. */
function endOfSetUp(messages: readonly Event[], replies: ReadonlyMap<Event, Event>): number {
  const [first] = messages;
  const end = messages.findIndex(
    (event, i) =>
      event.kind === KINDS.program ||
      event.from !== first?.from ||
      event.actor.thread !== first.actor.thread ||
      (replies.get(event)?.number ?? 0) > (messages[i + 1]?.number ?? Infinity),
  );
  // A thread that has just been started shows only later.
  return messages[end - LAST_OF_SET_UP]?.number ?? 0;
}

/**
 * Whether several senders each send this message at least three times in both runs, as two readers of one stream do.
 * Which sender comes first is then chance, so a fault must name the sender for its count to hit the same message.
 */
function hasOwnSeries(these: readonly Event[], those: readonly Event[]): boolean {
  const [ours, theirs] = [tally(these.map(({ from }) => from)), tally(those.map(({ from }) => from))];
  return (
    ours.size > 1 &&
    ours.entries().every(([from, count]) => Math.min(count, theirs.get(from) ?? 0) >= MIN_SERIES)
  );
}

/**
 * A message without readable words is selected by its sender and receiver. An address is left out, since it may change.
 */
function selectorOf(
  { from, to, text }: Event,
  name: string,
  needsSender: (on: string) => boolean,
): Point['selector'] | undefined {
  if (name !== '') return { on: name, ...(!from.includes(':') && needsSender(name) && { from }) };
  if (to === undefined || !isOpaque(text)) return undefined;
  return { on: 'byte', ...(!from.includes(':') && { from }), ...(!to.includes(':') && { to }) };
}

/**
 * The highest weight, 3, goes to a write whose sender has read the key before, if another process then uses the key
 * too.
 */
function weightOf(event: Event, neighbors: readonly Event[], rival: Event | undefined): number {
  const { access } = event.meaning;
  if (access === 'none') return event.kind.news === 'words' ? WEIGHT.line : WEIGHT.chore;
  const ofRival = rival === undefined ? 0 : rival.from === event.from ? 0.5 : 1;
  return ofRival + (access === 'write' ? 1 + Number(wasRead(event, neighbors)) : 0);
}

/** Whether its sender has read one of its keys before. */
function wasRead(event: Event, neighbors: readonly Event[]): boolean {
  return neighbors.some(
    ({ number, from, meaning }) => number < event.number && from === event.from && meaning.access === 'read',
  );
}
