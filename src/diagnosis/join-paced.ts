import type { Observation } from './case.ts';

/** What one try writes is written within so long. */
const MOMENT_MS = 5_000;
/** Back-off is seldom capped later. */
const SLOWEST_MS = 660_000;
/** A wait is about as long as the one before it, or twice as long, give or take its jitter. */
const FACTORS = [1, 2];
const JITTER = 0.25;
const LEAST_TRIES = 4;

/**
 * Joins episodes that are the tries of one slow loop: moments of the same words at an even or doubling pace. Software that backs
 * off, or limits what it logs, tells a lasting trouble once a minute. The episode before them, in which it still tried often,
 * is theirs too. `episodes` and their items are in order of time.
 */
export function joinPaced<T extends { timeMs: number }>(
  episodes: readonly T[][],
  kindOf: (item: T) => string,
): T[][] {
  const joined: T[][] = [];
  for (let first = 0; first < episodes.length; ) {
    let last = first;
    while (goesOn(episodes, first, last, kindOf)) last++;
    if (last - first + 1 < LEAST_TRIES) last = first;
    joined.push(episodes.slice(first, last + 1).flat());
    first = last + 1;
  }
  return joined;
}

/** Whether the episode after `last` is the next try of those from `first` on. */
function goesOn<T extends { timeMs: number }>(
  episodes: readonly T[][],
  first: number,
  last: number,
  kindOf: (item: T) => string,
): boolean {
  const [one = [], next = []] = [episodes[last], episodes[last + 1]];
  const waitMs = startOf(next) - endOf(one);
  const beforeMs = last > first ? startOf(one) - endOf(episodes[last - 1] ?? []) : waitMs;
  const kinds = new Set(one.map(kindOf));
  return (
    endOf(next) - startOf(next) <= MOMENT_MS &&
    waitMs <= SLOWEST_MS &&
    FACTORS.some((factor) => Math.abs(waitMs / (beforeMs * factor) - 1) <= JITTER) &&
    next.some((item) => kinds.has(kindOf(item)))
  );
}

/** Who says what of whom. */
export function sayingOf({ observer, templateId, subjects }: Observation): string {
  return `${observer.name} ${templateId} ${subjects[0]?.name}`;
}

const startOf = (episode: readonly { timeMs: number }[]): number => episode[0]?.timeMs ?? Number.NaN;
const endOf = (episode: readonly { timeMs: number }[]): number => episode.at(-1)?.timeMs ?? Number.NaN;
