/**
 * A *section* of the text answer of `reconstruct_trace`. Each section can be printed with any number of its rows, so
 * that the answer can be fitted to a size.
 */

import { memoize } from '#common/collections';

/** A part of the page. It can be written with any number of its rows. */
export interface Section {
  readonly title: string;
  /** How many rows this section gets for each row of a section of weight 1, if the page cannot hold all rows. */
  readonly weight: number;
  readonly rows: number;
  /** The most rows that are worth showing unless the caller sets a size. */
  readonly usualRows?: number | undefined;
  /** Whether its rows may name parameters and tools. */
  readonly isAdvice?: boolean;
  /** The lines with its `count` most important rows. */
  lines(count: number): string[];
  /** Describes what is left out if only `count` rows are shown, such as `3 spans`. */
  leftOut(count: number): string | undefined;
}

interface ListOptions<Item> extends Pick<Section, 'title' | 'weight' | 'usualRows' | 'isAdvice'> {
  /** Formats a number of items, such as `3 spans`. */
  count(items: number): string;
  describe(item: Item): string;
  /** Indexes of the items, the most important first. By default they are in that order. */
  priority?: readonly number[];
  /** The full number, if some items are already missing. */
  total?: number;
}

/** A section with a line for each item. An item is formatted only when it may be shown. */
export function listSection<Item>(
  items: readonly Item[],
  { count, describe, priority = [...items.keys()], total = items.length, ...options }: ListOptions<Item>,
): Section {
  const lineOf = memoize(describe);
  return {
    ...options,
    rows: items.length,
    lines: (shown) =>
      priority
        .slice(0, shown)
        .sort((a, b) => a - b)
        .flatMap((i) => items.slice(i, i + 1).map((item) => lineOf(item))),
    leftOut: (shown) => (shown < total ? count(total - shown) : undefined),
  };
}
