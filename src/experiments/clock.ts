/** The time of a recording. Lines of output and messages share it, so that their order within a millisecond is kept. */

/**
 * A drift of up to 2 ms from `Date.now()` is rounding. More means that the system's clock was set, and this clock
 * follows.
 */
const MAX_DRIFT_MS = 2;

let originMs = performance.timeOrigin;

/** Like `Date.now()`, with a fraction. */
export function nowMs(): number {
  const elapsedMs = performance.now();
  if (Math.abs(originMs + elapsedMs - Date.now()) > MAX_DRIFT_MS) originMs = Date.now() - elapsedMs;
  return originMs + elapsedMs;
}

/**
 * ISO 8601 with microseconds.
 * @param digits the digits of the fraction; those after the sixth are zeros
 */
export function stamp(timeMs: number, digits: 6 | 9): string {
  const micros = String(Math.floor((timeMs % 1) * 1_000)).padStart(3, '0');
  return `${new Date(Math.floor(timeMs)).toISOString().slice(0, -1)}${micros.padEnd(digits - 3, '0')}Z`;
}
