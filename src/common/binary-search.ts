/** Binary search by index, which works on typed arrays and on computed values. */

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

/**
 * The number of sorted values that are less than `value`. This is also the index of the first value that is at
 * least `value`.
 */
export function countBelow(sorted: ArrayLike<number>, value: number): number {
  return partitionPoint(sorted.length, (i) => (sorted[i] ?? 0) < value);
}
