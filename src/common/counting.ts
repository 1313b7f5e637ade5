/** Totals, and counts by key. */

export function sum(values: readonly number[]): number {
  let total = 0;
  for (const value of values) total += value;
  return total;
}

export function sumBy<Item>(items: Iterable<Item>, valueOfItem: (item: Item) => number): number {
  let total = 0;
  for (const item of items) total += valueOfItem(item);
  return total;
}

/** Adds to the count under a key. */
export function increment<Key>(counts: Map<Key, number>, key: Key, by = 1): void {
  counts.set(key, (counts.get(key) ?? 0) + by);
}

/** The entries of a map of counts, the highest first. Equal counts keep their order. */
export function highestFirst<Key>(counts: Iterable<[Key, number]>): [Key, number][] {
  return [...counts].sort(([, a], [, b]) => b - a);
}
