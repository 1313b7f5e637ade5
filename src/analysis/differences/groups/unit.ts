/**
 * A unit is one member of the bad or the good group: a run, a stretch of time or a request. It holds its
 * items (lines, spans and metric points) by their kind, or type. Side 0 is the bad input, and side 1 the good
 * one.
 */

import { partitionPoint } from '#common/binary-search';
import { sumBy } from '#common/counting';
import type { ItemKind } from '../evidence/evidence.ts';

export class Unit {
  /** The times of its first and last item. Infinite if none has one. */
  startMs = Infinity;
  endMs = -Infinity;
  readonly #items = new Map<ItemKind, number[]>();
  readonly #unsorted = new Set<ItemKind>();

  add(kind: ItemKind, item: number): void {
    const timeMs = kind.store.timeOf(item);
    const last = this.#items.get(kind)?.at(-1);
    if (last !== undefined && timeMs < kind.store.timeOf(last)) this.#unsorted.add(kind);
    this.#items.getOrInsert(kind, []).push(item);
    if (timeMs < this.startMs) this.startMs = timeMs;
    if (timeMs > this.endMs) this.endMs = timeMs;
  }

  get kinds(): Iterable<ItemKind> {
    return this.#items.keys();
  }

  /** The number of its items that are earlier than a time. */
  countBefore(timeMs: number): number {
    return sumBy(this.kinds, (kind) => {
      const items = this.itemsOf(kind);
      return partitionPoint(items.length, (i) => kind.store.timeOf(items[i] ?? 0) < timeMs);
    });
  }

  /** The unit's items of one kind, in time order. */
  itemsOf(kind: ItemKind): readonly number[] {
    const items = this.#items.get(kind) ?? [];
    if (this.#unsorted.delete(kind))
      items.sort((a, b) => kind.store.timeOf(a) - kind.store.timeOf(b) || a - b);
    return items;
  }
}

/** A unit may be made only when it is asked for, since there can be millions of requests. */
export interface Group {
  readonly length: number;
  at(index: number): Unit | undefined;
}

export interface Groups {
  readonly bad: Group;
  readonly good: Group;
}

/**
 * Deals the items of all kinds to the units of two sides. A unit exists if it has an item, or is among `expected`.
 * @param keyOf the unit of an item within its side, or undefined for none
 */
export function dealItems<Key>(
  kinds: readonly ItemKind[],
  keyOf: (kind: ItemKind, item: number, side: number) => Key | undefined,
  expected: readonly (readonly Key[])[] = [],
): { bad: Unit[]; good: Unit[] } {
  const sides = [0, 1].map((side) => new Map(expected[side]?.map((key) => [key, new Unit()])));
  for (const kind of kinds)
    for (const item of kind.items) {
      const { side } = kind.store.fileOf(item);
      const key = keyOf(kind, item, side);
      if (key === undefined) continue;
      if (!sides[side]?.has(key)) sides[side]?.set(key, new Unit());
      sides[side]?.get(key)?.add(kind, item);
    }
  const [bad = [], good = []] = sides.map((units) => [...units.values()]);
  return { bad, good };
}
