/**
 * Folds the differences between runs that merely follow from an earlier difference, such as each step of a
 * job that never ran. A folded difference becomes a follower of the earlier one, and gets no row of its own.
 *
 * A separation is one difference between the bad and the good runs. Its `gap` is negative if the bad runs
 * have less of it, and its `holders` are the bad runs that show it.
 */

import { errorWorth } from './fold.ts';
import type { Separation } from './separation.ts';

/**
 * How many differences of each sort keep their rows before later ones are folded. `less` is a missing step,
 * `more` a repeated step, and `new` a step that only bad runs have. One skipped or repeated step says the
 * same as the next, while a second new step may add something.
 */
const KEPT = { less: 1, more: 1, new: 3, order: 3, interleaving: 2 };

/**
 * The sort of a difference. A value, a size or an error has none and is never folded: it says more than that
 * a run took another path.
 */
function sortOf({
  feature: { type, kinds },
  gap,
  shown: [first],
}: Separation): keyof typeof KEPT | undefined {
  if (kinds.length > 1) return type === 'order' || type === 'interleaving' ? type : 'less';
  if (type !== 'presence' && type !== 'count' && type !== 'repeat') return undefined;
  if (gap < 0) return 'less';
  if (first && (first[0].isProblem || errorWorth(first[0].store.quote(first[1])) > 0)) return undefined;
  return type === 'presence' ? 'new' : 'more';
}

/**
 * Whether `later` may follow from `earlier`: it does not come first, is only in bad runs that have `earlier`,
 * and separates the groups no better. The 1e-6 allows for rounding.
 */
function follows(later: Separation, earlier: Separation): boolean {
  return (
    later.when >= earlier.when &&
    later.score <= earlier.score + 1e-6 &&
    later.holders.every((unit) => earlier.holders.includes(unit))
  );
}

/** Returns the separations that keep a row, in their given order, each with its followers. */
export function foldConsequences(separations: readonly Separation[]): Separation[] {
  const kept = new Map<Separation, { sort: string | undefined; followers: Separation[] }>();
  for (const separation of separations.toSorted((a, b) => a.when - b.when)) {
    const sort = sortOf(separation);
    const earlier = [...kept].filter(
      ([other, row]) => sort && row.sort === sort && follows(separation, other),
    );
    if (sort && earlier.length >= KEPT[sort]) earlier[0]?.[1].followers.push(separation);
    else kept.set(separation, { sort, followers: [] });
  }
  return separations.flatMap((separation) => {
    const followers = kept.get(separation)?.followers;
    return followers ? { ...separation, followers } : [];
  });
}
