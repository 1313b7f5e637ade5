/** Folds the differences between runs that merely follow from an earlier one, such as each step of a job that never ran. */

import { errorWorth } from './fold.ts';
import type { Separation } from './separation.ts';

/** How many of each sort keep their rows. A step that is skipped or repeated says the same as the next; a new one may not. */
const KEPT = { less: 1, more: 1, new: 3, order: 3, interleaving: 2 };

/** Undefined for a value, a size or an error, which say more than that a run took another path. */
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

/** Whether it is no earlier than another, is in no bad run that lacks the other, and separates the groups no better. */
function follows(later: Separation, earlier: Separation): boolean {
  return (
    later.when >= earlier.when &&
    later.score <= earlier.score + 1e-6 &&
    later.holders.every((unit) => earlier.holders.includes(unit))
  );
}

/** Keeps the order of the rows. */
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
