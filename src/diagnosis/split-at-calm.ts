import type { Observation } from './case.ts';

/** Thinning doubles the time between those that are kept, and records do not come evenly. */
const THINNED = 3;

/**
 * Splits what is in order of time wherever a calm lies between two. Of a long trouble ever fewer records are kept, each
 * standing for several: the time between those is no calm.
 */
export function splitAtCalm<T>(items: readonly T[], calmMs: number, seenOf: (item: T) => Observation): T[][] {
  const episodes: T[][] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  let longestMs = 0;
  for (const item of items) {
    const { timeMs, weight } = seenOf(item);
    const gapMs = timeMs - lastMs;
    const goesOn = gapMs <= calmMs || gapMs <= Math.min(calmMs * weight, longestMs * THINNED);
    if (goesOn) episodes.at(-1)?.push(item);
    else episodes.push([item]);
    longestMs = goesOn ? Math.max(longestMs, gapMs) : 0;
    lastMs = timeMs;
  }
  return episodes;
}
