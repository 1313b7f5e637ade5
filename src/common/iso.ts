/** Formats times as ISO 8601. */

/** ISO 8601, UTC, milliseconds. */
export function iso(ms: number): string {
  return new Date(Math.round(ms)).toISOString();
}

/**
 * The last second that was formatted. `Date` is slow to format, and in a busy log most records share their second
 * with the previous record.
 */
let last = { second: Number.NaN, text: '' };

/** ISO 8601, UTC, milliseconds. Undefined for a missing time, or one outside the range of `Date`. */
export function formatTime(timeMs: number | undefined): string | undefined {
  // 8.64e15 ms is the largest time that `Date` can hold.
  if (timeMs === undefined || !(Math.abs(timeMs) <= 8.64e15)) return undefined;
  const wholeMs = Math.trunc(timeMs);
  const second = Math.floor(wholeMs / 1000);
  if (second !== last.second) last = { second, text: new Date(wholeMs).toISOString().slice(0, -4) };
  return `${last.text}${String(wholeMs - second * 1000).padStart(3, '0')}Z`;
}
