/** ISO 8601, UTC, milliseconds. */
export function iso(ms: number): string {
  return new Date(Math.round(ms)).toISOString();
}

/** ISO 8601, UTC, milliseconds. Undefined for a missing time, or one outside the range of `Date`. */
export function formatTime(timeMs: number | undefined): string | undefined {
  if (timeMs === undefined || !(Math.abs(timeMs) <= 8.64e15)) return undefined;
  return new Date(timeMs).toISOString();
}
