import type { Onset } from './hypothesis.ts';

/** A duration as a person writes it: `8 ms`, `0.4 s`, `25 s`, `3 min`. */
export function duration(ms: number): string {
  if (ms > 0 && ms < 95) return `${Math.max(1, Math.round(ms))} ms`;
  if (ms < 90_000) return `${(ms / 1000).toFixed(ms < 10_000 ? 1 : 0)} s`;
  return ms < 5_400_000 ? `${Math.round(ms / 60_000)} min` : `${(ms / 3_600_000).toFixed(1)} h`;
}

/** The time of day, UTC, to the second. */
export function clock(ms: number): string {
  return new Date(ms).toISOString().slice(11, 19);
}

/** `from 10:00:01 to 10:00:30`, or `at 10:00:01` where both lie in one second. */
export function during(fromMs: number, toMs: number): string {
  return clock(fromMs) === clock(toMs) ? `at ${clock(fromMs)}` : `from ${clock(fromMs)} to ${clock(toMs)}`;
}

/** Words as they stand at the beginning of a sentence. */
export function opening(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** When something began, no more exactly than is known: `at 10:00:30`, `between 10:00:01 and 10:00:30`, `shortly before 10:00:30`. */
export function when(startMs: number, onset: Onset | undefined): string {
  if (onset === undefined) return `at ${clock(startMs)}`;
  return onset.earliestMs === undefined
    ? `shortly before ${clock(onset.latestMs)}`
    : `between ${clock(onset.earliestMs)} and ${clock(onset.latestMs)}`;
}
