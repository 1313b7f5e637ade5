/**
 * The number of leading indexes, of `length` in all, that pass a test. This is also the first index that fails it.
 * No index may pass after one that fails. Takes logarithmic time.
 */
export function partitionPoint(length: number, passes: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The number of sorted values that are less than `value`, which is the index of the first that is not. */
export function countBelow(sorted: ArrayLike<number>, value: number): number {
  return partitionPoint(sorted.length, (i) => (sorted[i] ?? 0) < value);
}

/** Halves an interval of real numbers until it is at most `width` long. `isAbove` says which half has the target. */
export function narrowInterval(
  [low, high]: readonly [number, number],
  width: number,
  isAbove: (low: number, middle: number, high: number) => boolean,
): { low: number; high: number } {
  while (high - low > width) {
    const middle = (low + high) / 2;
    if (isAbove(low, middle, high)) low = middle;
    else high = middle;
  }
  return { low, high };
}
