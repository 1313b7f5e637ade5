/** Formats the numbers on the axes and in the tooltips of the metrics charts. */

const COMPACT = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 6 });

/** A number that is short enough for an axis: `0.25`, `1500`, `2.5M`, `3G`, `1e-7`. */
export function formatNumber(value: number): string {
  const size = Math.abs(value);
  if (size >= 1e15 || (size > 0 && size < 1e-4)) return Number(value.toPrecision(3)).toExponential();
  return size >= 10_000 ? COMPACT.format(value).replace('B', 'G') : String(Number(value.toPrecision(5)));
}
