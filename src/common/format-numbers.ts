/** Shares, rates and durations as answers show them. */

/** A shorter period gives no rate. */
const MIN_PERIOD_MS = 1_000;

function twoDigits(value: number): number {
  return value >= 100 ? Math.round(value) : Number(value.toPrecision(2));
}

export function percent(share: number): string {
  return `${twoDigits(100 * share)}%`;
}

export function perMinute(count: number, ms: number): string {
  return String(Number(((count * 60_000) / Math.max(MIN_PERIOD_MS, ms)).toPrecision(2)));
}

/** `0.4 ms`, `2400 ms`. */
export function formatMs(ms: number): string {
  return `${twoDigits(ms)} ms`;
}

/** `28 ms`, `2.4 s`. */
export function latency(ms: number): string {
  return ms < 1_000 ? formatMs(ms) : `${twoDigits(ms / 1_000)} s`;
}
