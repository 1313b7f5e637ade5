/**
 * The phrases with which a row of the answer names a kind, which is one type of line, span, metric or test
 * from one service (its owner). The quote beside the row's sentence shows what "like this" refers to.
 */

import type { ItemKind } from '../evidence/evidence.ts';

/** `api logs`, `api sends` or `api records`. */
export function actorOf({ store, owner, ownerName = owner, noun }: ItemKind): string {
  if (owner === '') return store.noun === 'line' ? 'the log has' : 'the traces have';
  return `${ownerName} ${noun === 'message' ? 'sends' : store.noun === 'line' ? 'logs' : 'records'}`;
}

/**
 * `a line like this`, `no request GET /orders` or `two spans query`.
 * @param determiner what stands before the noun
 */
export function nounOf(kind: ItemKind, determiner: string = 'a', isPlural: boolean = false): string {
  const { store, name, noun = 'line' } = kind;
  const ending = isPlural ? 's' : '';
  if (name === '') return `${determiner} ${noun}${ending} like this`.replace(/^a e/, 'an e');
  if (noun === 'message') return `${determiner} ${isPlural ? 'replies' : 'reply'} to ${name} like this`;
  return `${determiner} ${store.noun === 'span' ? 'span' : 'request'}${ending} ${name}`;
}

/** That a unit has an item of a kind, or has none: `api logs a line like this` or `test drains fails`. */
export function presenceOf(kind: ItemKind, isThere: boolean = true): string {
  if (kind.store.noun === 'test') return `${kind.name} ${isThere ? 'fails' : 'does not fail'}`;
  return `${actorOf(kind)} ${nounOf(kind, isThere ? 'a' : 'no')}`;
}

/** All items of a kind: `the lines like this from api`, `the spans query from api` or `queue_depth of api`. */
export function subjectOf(kind: ItemKind, determiner: string = 'the', isPlural: boolean = true): string {
  const isMetric = kind.store.noun === 'metric';
  const subject = isMetric ? kind.name : nounOf(kind, determiner, isPlural);
  return kind.owner === ''
    ? subject
    : `${subject} ${isMetric ? 'of' : 'from'} ${kind.ownerName ?? kind.owner}`;
}

/** One of two quoted items: `api logs the first line`. A message has the time of its delivery. */
export function eventOf(kind: ItemKind, position: 'first' | 'second'): string {
  const { name, noun } = kind;
  if (noun === 'message')
    return `${name ? subjectOf(kind, 'the', false) : `the ${position} message`} arrives`;
  return `${actorOf(kind)} ${name ? nounOf(kind, 'the') : `the ${position} line`}`;
}
