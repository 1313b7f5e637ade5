/** Chooses the rows that fit into a part of an answer. A row takes its size as JSON and a comma. */

import { sum, sumBy } from '../counting.ts';
import { jsonBytes } from '../safety/safe-output.ts';

function rowBytes(row: unknown): number {
  return jsonBytes(row) + 1;
}

/** The rows of the leading items that fit into `maxBytes`. Stops making rows at the first that does not. */
export function leadingRows<Item, Row>(
  items: readonly Item[],
  maxBytes: number,
  toRow: (item: Item) => Row,
): Row[] {
  const rows: Row[] = [];
  let left = maxBytes;
  for (const item of items) {
    const row = toRow(item);
    left -= rowBytes(row);
    if (left < 0) break;
    rows.push(row);
  }
  return rows;
}

/** A list that competes with others for space. */
export interface WeightedList {
  name: string;
  items: readonly unknown[];
  /** Item indexes, most important first. Defaults to list order. */
  priority?: readonly number[];
  /** Its relative share of the space. */
  weight: number;
}

/** With less space than this, a list does not look further for a row that is small enough. */
const MIN_ROW_BYTES = 80;

/**
 * Chooses the items that fit into `maxBytes`, as ascending indexes per list. Space is divided by weight, and what
 * a list does not need goes to the others. Every list keeps at least one item.
 */
export function shareSpace(lists: readonly WeightedList[], maxBytes: number): Map<string, number[]> {
  const chosen = new Map<string, number[]>();
  let open = lists.map((list) => {
    const sizes = list.items.map(rowBytes);
    return { ...list, sizes, need: sum(sizes) };
  });
  let left = maxBytes;
  while (open.length > 0) {
    const total = sumBy(open, ({ weight }) => weight);
    const shareOf = ({ weight }: WeightedList): number => (left * weight) / total;
    const satisfied = open.filter((list) => list.need <= shareOf(list));
    if (satisfied.length === 0) break;
    for (const { name, items, need } of satisfied) {
      chosen.set(name, [...items.keys()]);
      left -= need;
    }
    open = open.filter(({ name }) => !chosen.has(name));
  }
  const total = sumBy(open, ({ weight }) => weight);
  for (const { name, sizes, priority, weight } of open)
    chosen.set(name, chooseItems(sizes, priority ?? sizes.keys(), (left * weight) / total));
  return chosen;
}

function chooseItems(sizes: readonly number[], priority: Iterable<number>, room: number): number[] {
  const chosen: number[] = [];
  let left = room;
  for (const i of priority) {
    const bytes = sizes[i] ?? 0;
    if (bytes > left && chosen.length > 0) {
      if (left < MIN_ROW_BYTES) break;
      continue;
    }
    chosen.push(i);
    left -= bytes;
  }
  return chosen.sort((a, b) => a - b);
}
