/** The time of a recording. Lines of output and messages share it, so that their order within a millisecond is kept. */

/** The system's clock was set if it differs by more than its own rounding. */
const MAX_DRIFT_MS = 2;

let originMs = performance.timeOrigin;

/** Like `Date.now()`, with a fraction. */
export function nowMs(): number {
  const elapsedMs = performance.now();
  if (Math.abs(originMs + elapsedMs - Date.now()) > MAX_DRIFT_MS) originMs = Date.now() - elapsedMs;
  return originMs + elapsedMs;
}

/** ISO 8601 with microseconds. */
export function stamp(timeMs: number): string {
  const micros = String(Math.floor((timeMs % 1) * 1_000)).padStart(3, '0');
  return `${new Date(Math.floor(timeMs)).toISOString().slice(0, -1)}${micros}Z`;
}
