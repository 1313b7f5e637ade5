/** Typed arrays sort several times faster than arrays, but allocating one costs more than sorting a few values. */
const FEW = 64;

/** The median, or the lower of the two middle values. NaN for an empty list. */
export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** The quantile by nearest rank, for a `share` from 0 to 1. NaN for an empty list. */
export function quantile(values: readonly number[], share: number): number {
  if (values.length === 0) return Number.NaN;
  const sorted = values.length < FEW ? [...values].sort((a, b) => a - b) : new Float64Array(values).sort();
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? Number.NaN;
}
