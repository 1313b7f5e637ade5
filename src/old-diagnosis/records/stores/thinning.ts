import type { Signal } from '../../../catalog/patterns/names.ts';
import { groupBy } from '../../../common/collections.ts';

/** The parts of an excerpt that thinning reads. */
interface Weighted {
  signal: Signal;
  templateId: number;
  placedMs: number | undefined;
  weight: number;
  isThinned?: boolean | undefined;
}

/** The first and the last excerpt of a series are always kept. */
const ENDS = 2;
/** If a signal has too many templates to keep the ends of each, its rarest ones get up to this share. */
const RARE_SHARE = 0.5;
const SEARCH_STEPS = 16;

/**
 * Reduces several lists of excerpts, one for each node or stream, to `limit` excerpts in all. The limit is shared
 * equally among the lists, within a list among its signals, and within a signal among its templates. Whatever needs
 * less than its share stays complete and leaves the rest to the others.
 *
 * The first and the last excerpt of each signal in each list are kept even if that exceeds the limit. A kept excerpt
 * takes over the weights of those dropped before it, so counts and rates stay correct.
 */
export function thinFairly<T extends Weighted>(lists: readonly T[][], limit: number): T[][] {
  return shareOut(lists, limit, (list, share) =>
    shareOut([...groupBy(list, ({ signal }) => signal).values()], share, thinSignal).flat(),
  );
}

/** Thins the lists that exceed their max-min fair share of a limit. The smallest go first, so none of it is wasted. */
function shareOut<T>(lists: readonly T[][], limit: number, thin: (list: T[], share: number) => T[]): T[][] {
  const thinned = [...lists];
  let [left, waiting] = [limit, lists.length];
  for (const [i, list] of [...lists.entries()].sort(([, a], [, b]) => a.length - b.length)) {
    const share = Math.floor(left / waiting--);
    const kept = list.length <= Math.max(share, ENDS) ? list : thin(list, share);
    thinned[i] = kept;
    left -= kept.length;
  }
  return thinned;
}

function thinSignal<T extends Weighted>(excerpts: T[], limit: number): T[] {
  const series = [...groupBy(excerpts, ({ templateId }) => templateId).values()];
  if (series.length * ENDS <= limit) return shareOut(series, limit, thinSeries).flat();
  series.sort((a, b) => a.length - b.length);
  const rare = Math.max(0, Math.floor((limit * RARE_SHARE) / ENDS));
  return shareOut([...series.slice(0, rare), series.slice(rare).flat()], limit, thinSeries).flat();
}

/**
 * Keeps up to `limit` excerpts that are evenly spaced on an axis which is half time and half count. Both a short surge
 * and a long trickle then stay visible, and so do the records on either side of a long gap.
 */
function thinSeries<T extends Weighted>(excerpts: T[], limit: number): T[] {
  const sorted = excerpts.toSorted((a, b) => (a.placedMs ?? 0) - (b.placedMs ?? 0));
  const firstMs = sorted.find(({ placedMs }) => placedMs !== undefined)?.placedMs ?? 0;
  const spanMs = (sorted.at(-1)?.placedMs ?? 0) - firstMs || 1;
  const places = sorted.map(({ placedMs = firstMs }, i) => (placedMs - firstMs) / spanMs + i / sorted.length);
  const chosen = new Set(spacedIndexes(places, limit));
  const kept: T[] = [];
  let dropped = 0;
  for (const [i, excerpt] of sorted.entries()) {
    if (chosen.has(i))
      kept.push(dropped === 0 ? excerpt : { ...excerpt, weight: excerpt.weight + dropped, isThinned: true });
    dropped = chosen.has(i) ? 0 : dropped + excerpt.weight;
  }
  return kept;
}

/** The indexes of up to `limit` ascending places, including both ends, that leave about the smallest distances. */
function spacedIndexes(places: readonly number[], limit: number): number[] {
  let best = [0, places.length - 1];
  if (limit <= ENDS) return best;
  // Any two steps cover more than the distance, so the upper bound yields few enough.
  let [low, high] = [0, (2 * ((places.at(-1) ?? 0) - (places[0] ?? 0))) / (limit - ENDS)];
  for (let step = 0; step < SEARCH_STEPS && best.length < limit; step++) {
    const distance = step === 0 ? high : (low + high) / 2;
    const indexes = indexesWithin(places, distance);
    if (indexes.length > limit) low = distance;
    else [best, high] = [indexes, distance];
  }
  return best;
}

/** The indexes that remain after skipping each place whose neighbors are then at most `distance` apart. */
function indexesWithin(places: readonly number[], distance: number): number[] {
  const indexes = [0];
  let kept = places[0] ?? 0;
  for (let i = 1; i < places.length; i++) {
    if ((places[i + 1] ?? Infinity) - kept <= distance) continue;
    indexes.push(i);
    kept = places[i] ?? 0;
  }
  return indexes;
}
