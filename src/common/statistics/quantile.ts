/**
 * Quantiles by nearest rank, so that each is a value that was measured and can be quoted. Those of simple-statistics
 * interpolate.
 */

/** The median, or the lower of the two middle values. NaN for an empty list. */
export function median(values: ArrayLike<number>): number {
  return quantile(values, 0.5);
}

/** The median for a table that readers check: of an even count, the mean of the two middle values. */
export function interpolatedMedian(values: ArrayLike<number>): number {
  const sorted = sortedCopy(values);
  return (quantileOfSorted(sorted, 0.5) + (sorted[sorted.length >> 1] ?? Number.NaN)) / 2;
}

/** The quantile for a `share` from 0 to 1. NaN for an empty list. */
export function quantile(values: ArrayLike<number>, share: number): number {
  return quantileOfSorted(sortedCopy(values), share);
}

/** Like {@link quantile}, for values that are already sorted. */
export function quantileOfSorted(sorted: ArrayLike<number>, share: number): number {
  // The tolerance absorbs rounding: 100 * 0.07 is more than 7.
  return sorted[Math.max(0, Math.ceil(sorted.length * share - 1e-9) - 1)] ?? Number.NaN;
}

/** The median of items of which each counts as often as its weight says. NaN for an empty list. */
export function weightedMedian<Item>(
  items: readonly Item[],
  read: (item: Item) => number,
  weigh: (item: Item) => number,
): number {
  let left = items.reduce((total, item) => total + weigh(item), 0) / 2;
  for (const item of items.toSorted((a, b) => read(a) - read(b))) {
    left -= weigh(item);
    if (left <= 0) return read(item);
  }
  return Number.NaN;
}

/** A sorted copy. The values must not be NaN. */
export function sortedCopy(values: ArrayLike<number>): Float64Array {
  return new Float64Array(values).sort();
}
