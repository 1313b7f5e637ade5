/**
 * Learns the routine of a family: the steps that its ids usually take. A family is all ids of one type, such
 * as orders, and a step is a type of line, such as `order paid`. The other checks report the ids that depart
 * from the routine.
 */

import { maxBy, tally } from '#common/collections';
import { type Family, MIN_IDS, type WorkItem } from './items.ts';
import type { WorkStep } from './lines.ts';

export interface Routine {
  readonly family: Family;
  /** The steps that nearly all of the first ids take, in their usual order. */
  readonly path: readonly WorkStep[];
  /** The last step of the path that an id takes only once, unless that is also the first. */
  readonly closing: WorkStep | undefined;
}

/** A step is usual if this share of the ids takes it. */
export const USUAL = 0.8;
/** Among hundreds of ids that keep to their routine, even one that does not is worth a row. */
export const EXCEPTIONAL = 0.01;
/**
 * The significance level of `isCrowded`: scattered ids would lie this close together in one of 1,000
 * families.
 */
const SIGNIFICANT = 0.001;

export function routineOf(family: Family): Routine {
  const first = family.items.length < MIN_IDS ? [] : earliest(family.items);
  const isUsual = (test: (item: WorkItem) => boolean): boolean =>
    first.filter(test).length >= USUAL * first.length;
  const having = tally(first.flatMap(({ steps }) => [...new Set(steps)]));
  const paths = first.map(({ steps }) =>
    [...new Set(steps)].filter((step) => (having.get(step) ?? 0) >= USUAL * first.length),
  );
  const path = maxBy(paths, ({ length }) => length) ?? [];
  const last = path.findLast((step) =>
    isUsual(({ steps }) => steps.indexOf(step) === steps.lastIndexOf(step)),
  );
  const isEnd = !last?.isSetback && isUsual(({ steps }) => steps[0] !== last);
  return { family, path, closing: isEnd ? last : undefined };
}

/**
 * The first quarter of the ids, and at least four. They show what is usual, since a problem may hit all later
 * ids.
 */
export function earliest<Item>(items: readonly Item[]): readonly Item[] {
  return items.slice(0, Math.max(MIN_IDS / 2, items.length / 4));
}

/**
 * Whether some ids crowd in one period, and are not scattered over all: the chance that as many positions drawn at
 * random lie as close together is negligible. Ids from the very start do not count, since nothing before shows the usual.
 * @param positions ascending, among `total` ids in the order in which they begin
 */
export function isCrowded(positions: readonly number[], total: number): boolean {
  const [first = 0, last = 0] = [positions[0], positions.at(-1)];
  if (first < MIN_IDS / 2) return false;
  const width = last - first + 1;
  let chance = total - width + 1;
  for (let i = 0; i < positions.length && chance > 0; i++) chance *= (width - i) / (total - i);
  // One or two ids are too few to call a crowd, however long the log is.
  return positions.length >= 3 && chance < SIGNIFICANT;
}

/** The positions of the items that pass a test. */
export function positionsOf<Item>(items: readonly Item[], test: (item: Item) => boolean): number[] {
  return items.flatMap((item, position) => (test(item) ? position : []));
}
