/** Up to this many values are sorted by insertion, in a buffer that is reused. */
const FEW = 64;
const buffer = new Float64Array(FEW);

/** The median, or the lower of the two middle values. NaN for an empty list. */
export function median(values: ArrayLike<number>): number {
  return quantile(values, 0.5);
}

/** The quantile by nearest rank, for a `share` from 0 to 1. NaN for an empty list. */
export function quantile(values: ArrayLike<number>, share: number): number {
  if (values.length === 0) return Number.NaN;
  const sorted = values.length <= FEW ? sortIntoBuffer(values) : sortedCopy(values);
  return sorted[nearestRank(values.length, share)] ?? Number.NaN;
}

/** Like {@link quantile}, for values that are already sorted. */
export function quantileOfSorted(sorted: ArrayLike<number>, share: number): number {
  return sorted[nearestRank(sorted.length, share)] ?? Number.NaN;
}

/** A sorted copy. The values must not be NaN. */
export function sortedCopy(values: ArrayLike<number>): Float64Array {
  return new Float64Array(values).sort();
}

/** The index of a quantile among sorted values. The tolerance absorbs rounding: 100 * 0.07 is more than 7. */
function nearestRank(count: number, share: number): number {
  return Math.max(0, Math.ceil(count * share - 1e-9) - 1);
}

function sortIntoBuffer(values: ArrayLike<number>): Float64Array {
  for (let i = 0; i < values.length; i++) {
    const value = values[i] ?? 0;
    let at = i;
    for (; at > 0 && (buffer[at - 1] ?? 0) > value; at--) buffer[at] = buffer[at - 1] ?? 0;
    buffer[at] = value;
  }
  return buffer;
}
