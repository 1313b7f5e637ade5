/** The numbers of changes, with their units. */

import { SAME_MOMENT_MS } from '../evidence/time.ts';

function twoDigits(value: number): number {
  return value >= 100 ? Math.round(value) : Number(value.toPrecision(2));
}

export function percent(share: number): string {
  return `${twoDigits(100 * share)}%`;
}

export function perMinute(count: number, ms: number): string {
  return String(Number(((count * 60_000) / Math.max(SAME_MOMENT_MS, ms)).toPrecision(2)));
}

/** `28 ms`, `2.4 s`. */
export function latency(ms: number): string {
  return ms < 1_000 ? `${twoDigits(ms)} ms` : `${twoDigits(ms / 1_000)} s`;
}
