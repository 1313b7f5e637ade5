/** Finds the places at which faults are tried: the messages and lines that plain runs have. */

import { memoize } from '#common/collections';
import { increment } from '#common/counting';
import type { Selector } from '#common/fault';
import { type Event, repliesIn } from '../events/event.ts';
import { isOpaque } from '../events/meaning.ts';
import type { Namer } from '../events/names.ts';
import type { Place } from '../faults/action.ts';

/** Of messages, and of lines. */
const MAX_POINTS = 2_000;
const WEIGHT = { line: 1, chore: -2 };

export interface Point {
  readonly event: Event;
  /** What a fault needs to find it, without the count. */
  readonly selector: Omit<Selector, 'nth'>;
  readonly place: Place;
  /** Points of one kind differ only in their keys. `rank` counts them from 0. */
  readonly kind: string;
  readonly rank: number;
  /** Higher for what is likelier to matter. */
  readonly weight: number;
  /** The events up to its own that have the words of `on`. */
  matches(): readonly Event[];
}

/** @param services those that a fault can hit */
export function findPoints(events: readonly Event[], nameOf: Namer, services: ReadonlySet<string>): Point[] {
  const replies = repliesIn(events);
  const messages = events.filter(({ isUnasked }) => isUnasked).slice(0, MAX_POINTS);
  const lines = events.filter(({ isLine, from }) => isLine && services.has(from)).slice(0, MAX_POINTS);
  const weights = weightsOf(messages);
  const having = memoize((on: string) => events.filter(({ text }) => text.includes(on)));
  const ranks = new Map<string, number>();
  return [...messages, ...lines].flatMap((event): Point | [] => {
    const selector = selectorOf(event, nameOf(event));
    if (selector === undefined) return [];
    const { from, to = '', isLine, isFromServer, meaning } = event;
    const kind = `${selector.from} ${to} ${meaning.kind}`;
    increment(ranks, kind);
    return {
      event,
      selector,
      place: {
        isMessage: !isLine,
        hasReply: replies.has(event),
        isFromService: services.has(from),
        isOpenedByService: services.has(isFromServer ? to : from),
        receivingService: services.has(to) ? to : undefined,
      },
      kind,
      rank: (ranks.get(kind) ?? 1) - 1,
      weight: weights.get(event) ?? WEIGHT.line,
      matches: () => having(selector.on).filter(({ number }) => number <= event.number),
    };
  });
}

/** A message without words of its own is the nth between its sender and its receiver. An address is no lasting name. */
function selectorOf({ from, to, text }: Event, name: string): Point['selector'] | undefined {
  if (name !== '') return { on: name };
  if (to === undefined || !isOpaque(text)) return undefined;
  return { on: 'byte', ...(!from.includes(':') && { from }), ...(!to.includes(':') && { to }) };
}

/** A write matters more than a read, and most after its sender has read a key that another connection uses too. */
function weightsOf(messages: readonly Event[]): Map<Event, number> {
  const users = new Map<string, Set<number | undefined>>();
  for (const { meaning, connection } of messages)
    for (const key of meaning.keys) users.getOrInsertComputed(key, () => new Set()).add(connection);
  const read = new Set<string>();
  return new Map(
    messages.map((event) => {
      const { access, keys } = event.meaning;
      const shared = keys.some((key) => (users.get(key)?.size ?? 0) > 1);
      const uses = keys.map((key) => `${event.from} ${key}`);
      if (access === 'read') for (const use of uses) read.add(use);
      const ofWrite = access === 'write' ? 1 + Number(uses.some((use) => read.has(use))) : 0;
      return [event, access === 'none' ? WEIGHT.chore : ofWrite + Number(shared)];
    }),
  );
}
