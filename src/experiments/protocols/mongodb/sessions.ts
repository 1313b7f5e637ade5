/**
 * Remembers MongoDB's open cursors, and the collections that each transaction has changed. A driver continues both
 * on any connection of its pool, so they are remembered for all connections together. Their ids are random, and do
 * not collide between servers.
 */

import { LRUCache } from 'lru-cache';

export interface Cursor {
  readonly isSecret: boolean;
  /** Whether it waits for data, as a change stream does. */
  readonly isWaiting: boolean;
}

export interface Namespace {
  readonly database: string | undefined;
  readonly collection: string;
}

const MAX_REMEMBERED = 10_000;
const MAX_COLLECTIONS = 50;
const sized = { maxSize: MAX_REMEMBERED, sizeCalculation: (): number => 1 };

/** The cursors by id, and also by session and collection, since a long reply is cut before the id of its cursor. */
export const cursors: LRUCache<string, Cursor> = new LRUCache(sized);
const transactions = new LRUCache<string, Map<string, Namespace>>(sized);

/**
 * Notes a cursor at a place, which is a session and a collection. Cursors there cannot be told apart without their
 * ids, so all are secret once one is.
 */
export function noteOpening(place: string, cursor: Cursor): void {
  cursors.set(place, { ...cursor, isSecret: cursor.isSecret || cursors.get(place)?.isSecret === true });
}

export function noteChanges(transaction: string, namespaces: readonly Namespace[]): void {
  const changed = transactions.get(transaction) ?? new Map<string, Namespace>();
  for (const one of namespaces)
    if (changed.size < MAX_COLLECTIONS) changed.set(`${one.database}.${one.collection}`, one);
  transactions.set(transaction, changed);
}

export function changesOf(transaction: string): Namespace[] {
  return [...(transactions.get(transaction)?.values() ?? [])];
}
