/**
 * Look-ups in the evidence of two runs, for the verification of a fix: the earlier run, which had the
 * problem, and the later one. Each run is a side. An item is one line, span or metric point, and a kind is
 * all items of one type. A row is a record's number in its side's table, and a form is all lines that differ
 * only in their variable parts.
 */

import { memoize } from '#common/collections';
import { contains, type Period } from '#common/interval';
import { once } from '#common/once';
import { baseName, isPod } from '#telemetry/system/names';
import { commonKindsOf } from '#telemetry/table/kinds';
import { quoteReason } from '#telemetry/table/quote-record';
import type { Evidence } from '../compare.ts';
import type { ItemKind } from '../evidence/evidence.ts';
import { itemOf, type LineStore, rowOf } from '../evidence/line-store.ts';

/** The positions of the two sides. */
export const [EARLIER, LATER] = [0, 1];

const QUOTE_CHARS = 70;

/** For a line that is a problem only with some values, such as `failed=3`: whether a row of a side has one. */
export type RowTest = (row: number, side: number) => boolean;

export class RunPair {
  readonly lines: LineStore;
  readonly kinds: readonly ItemKind[];
  readonly #asked: Period;
  /** For each line's item: the index of its kind plus 1, or 0 if it has no kind. */
  readonly #kindAt: Int32Array;
  /** By side and form: its text without the level, so that an error is found after it was demoted. */
  readonly #wordings: readonly (readonly string[])[];

  /** @param asked the part of the later run that counts */
  constructor({ lines, kinds }: Evidence, asked: Period) {
    [this.lines, this.kinds, this.#asked] = [lines, kinds, asked];
    this.#kindAt = new Int32Array(2 * Math.max(...lines.sides.map(({ table }) => table.rows)));
    for (const [i, { store, items }] of kinds.entries())
      if (store === lines) for (const item of items) this.#kindAt[item] = i + 1;
    this.#wordings = commonKindsOf(lines.sides.map(({ access }) => access.loaded)).map((sideKinds) =>
      sideKinds.map(memoize(({ template, status, exception }) => [template, status, exception].join('\n'))),
    );
  }

  /** Undefined for a row that is no record of a log. */
  kindOf(row: number, side: number): ItemKind | undefined {
    return this.kinds[(this.#kindAt[itemOf(row, side)] ?? 0) - 1];
  }

  itemsOf({ store, items }: Pick<ItemKind, 'store' | 'items'>, side: number): number[] {
    const isAsked = (timeMs: number): boolean => Number.isNaN(timeMs) || contains(this.#asked, timeMs);
    return items.filter(
      (item) => store.fileOf(item).side === side && (side === EARLIER || isAsked(store.timeOf(item))),
    );
  }

  timesOf(kind: Pick<ItemKind, 'store' | 'items'>, side: number): number[] {
    return this.itemsOf(kind, side).map((item) => kind.store.timeOf(item));
  }

  /** The lines of both runs that read like an item, in any service and at any level. */
  linesLike(item: number, hasFailed?: RowTest): Pick<ItemKind, 'store' | 'items'> {
    const items = this.#byWording().get(this.#wordingOf(item)) ?? [];
    return {
      store: this.lines,
      items: hasFailed ? items.filter((item) => hasFailed(rowOf(item), item & 1)) : items,
    };
  }

  readonly #byWording = once(() => {
    const lists = new Map<string, number[]>();
    for (const [side, { rows }] of this.lines.sides.entries())
      for (const row of rows)
        lists.getOrInsert(this.#wordingOf(itemOf(row, side)), []).push(itemOf(row, side));
    return lists;
  });

  #wordingOf(item: number): string {
    return this.#wordings[item & 1]?.[this.lines.sideOf(item).table.form[rowOf(item)] ?? 0] ?? '';
  }

  quote(item: number): string {
    return `"${quoteReason(this.lines.sideOf(item).access.reader.event(rowOf(item)), QUOTE_CHARS)}"`;
  }

  /** A route or an operation, or else a quote of the first line. */
  nameOf({ name, items: [first = 0] }: ItemKind): string {
    return name || `lines like ${this.quote(first)}`;
  }

  /**
   * The `nodes` of the earlier run that the later run lacks. If each run has a single log, the names need not
   * match, unless the records state them.
   * @param isEach whether another replica does not stand in for one, unless it is a pod or there are as many as before
   */
  absent(nodes: readonly string[], isEach: boolean): string[] {
    const [earlier = [], later = []] = this.lines.sides.map((side) => [...new Set(side.nodes)]);
    const areStated = this.lines.sides.every(({ table }) =>
      table.streams.some(({ node, resource }) => resource?.service ?? node),
    );
    if (earlier.length <= 1 && later.length <= 1 && !areStated) return [];
    return nodes.filter((node) => {
      const replicasIn = (names: string[]): number =>
        names.filter((name) => baseName(name) === baseName(node)).length;
      const needed = isEach && !isPod(node) ? replicasIn(earlier) : 1;
      return node !== '' && earlier.includes(node) && !later.includes(node) && replicasIn(later) < needed;
    });
  }
}
