/** Up to this many values are sorted by insertion, in a buffer that is reused. */
const FEW = 64;
const buffer = new Float64Array(FEW);

/** The median, or the lower of the two middle values. NaN for an empty list. */
export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** The quantile by nearest rank, for a `share` from 0 to 1. NaN for an empty list. */
export function quantile(values: readonly number[], share: number): number {
  if (values.length === 0) return Number.NaN;
  const sorted = values.length <= FEW ? sortIntoBuffer(values) : new Float64Array(values).sort();
  return sorted[Math.max(0, Math.ceil(values.length * share) - 1)] ?? Number.NaN;
}

function sortIntoBuffer(values: readonly number[]): Float64Array {
  for (let i = 0; i < values.length; i++) {
    const value = values[i] ?? 0;
    let at = i;
    for (; at > 0 && (buffer[at - 1] ?? 0) > value; at--) buffer[at] = buffer[at - 1] ?? 0;
    buffer[at] = value;
  }
  return buffer;
}
