/**
 * Shrinks a failed run: finds the fewest of its faults that still cause the same failure, by running subsets of them.
 */

import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import { conflict } from '../events/conflicts.ts';
import { type Fault, isDelay } from '../faults/actions.ts';
import { effectOf } from '../faults/effect.ts';
import type { PlannedFault } from '../faults/firing.ts';
import { repeatable } from '../faults/quiet.ts';
import type { Run, Steps } from '../run.ts';
import { type Inquiry, reproduceAll } from './inquiry.ts';

/** Shrinking gives up after 24 sets of faults, so that a failure which repeats badly cannot use up the budget. */
const MOST_SETS = 24;
/**
 * When several delays are replaced by one, this many places are tried: of nine delays, the 1st, 4th and 7th likeliest.
 */
const MOST_STAND_INS = 3;
/**
 * As a last resort, one delay of at least 900 ms replaces the remaining faults. That is just under the default
 * `--margin` of 1,000 ms: a failure that needs a longer delay is not reported as found.
 */
const LONG_MS = 900;

/**
 * Splits the faults of a failed run into chunks, and tries each chunk alone, the likeliest first. If no chunk fails
 * alone, leaves out one chunk at a time, and then splits more finely. Starts over with each smaller set that fails.
 * @returns the failed run with the fewest faults, or undefined if the failure does not come again
 */
export function* shrink(inquiry: Inquiry, failed: Run): Steps<Run | undefined> {
  const { history, kind } = inquiry;
  const tried = new Set<string>();
  function* firstFailing(sets: readonly (readonly PlannedFault[])[]): Steps<Run | undefined> {
    const open = firstOfEach(sets, JSON.stringify).filter((set) => !tried.has(JSON.stringify(set)));
    while (open.length > 0 && tried.size < MOST_SETS) {
      const some = open.splice(0, history.slots);
      for (const set of some) tried.add(JSON.stringify(set));
      const run = (yield* reproduceAll(inquiry, some)).find(Boolean);
      if (run) return run;
    }
    return undefined;
  }
  // A test that also fails without faults may have failed by chance in this run, so the run is repeated first.
  let smallest = history.isFlaky(kind)
    ? yield* firstFailing([failed.firings.map(({ fault }) => fault)])
    : failed;
  let hasRepeated = smallest !== failed;
  for (let parts = 0; smallest && smallest.firings.length > 1;) {
    const { faults, hasFavorite } = likeliestFirst(smallest);
    const isFirstCut = parts === 0;
    parts = Math.min(faults.length, isFirstCut ? Math.max(2, history.slots) : 2 * parts);
    const chunks = chunksOf(faults, parts);
    let run = yield* firstFailing([...(hasFavorite && isFirstCut ? [faults.slice(0, 1)] : []), ...chunks]);
    if (run === undefined && isFirstCut) {
      if (!hasRepeated && !(yield* firstFailing([faults]))) return undefined;
      run = yield* firstFailing(asOneDelay(smallest, faults));
    }
    run ??= yield* firstFailing(
      chunks.toReversed().map((chunk) => faults.filter((fault) => !chunk.includes(fault))),
    );
    hasRepeated = true;
    if (run) [smallest, parts] = [run, 0];
    else if (parts === faults.length || tried.size >= MOST_SETS) {
      // No fault can be left out. One long delay is still simpler than several that must fit together, and repeats
      // better.
      return (yield* firstFailing(asOneDelay(smallest, faults, LONG_MS))) ?? smallest;
    }
  }
  return smallest;
}

function chunksOf<Item>(items: readonly Item[], count: number): Item[][] {
  const startOf = (i: number): number => Math.floor((i * items.length) / count);
  return Array.from({ length: count }, (_, i) => items.slice(startOf(i), startOf(i + 1)));
}

export function timedFaultsOf({ firings }: Run): Fault[] {
  return firings.map((firing) => repeatable({ ...firing, until: undefined }));
}

/**
 * Returns sets of one delay each, to try in place of all delays of a run. Delays may matter only by their sum, as
 * before a timeout: delays of 100, 200 and 300 ms become one of 600 ms, or of `leastMs` if that is longer.
 */
function asOneDelay(run: Run, likeliest: readonly PlannedFault[], leastMs = 0): Fault[][] {
  const delays = timedFaultsOf(run);
  if (!delays.every(({ action }) => isDelay(action))) return [];
  const ms = Math.max(
    leastMs,
    sumBy(delays, (delay) => delay.ms ?? 0),
  );
  const spread = chunksOf(likeliest, MOST_STAND_INS).flatMap((chunk) => chunk.slice(0, 1));
  return spread.map(({ quiet_ms: _quiet, until: _until, ...fault }) => [{ ...fault, ms }]);
}

/**
 * Sorts the faults of a run by how likely each is to have caused the failure. A fault scores highest if a conflicting
 * message overtook the event that it hit, and if the failure's line shares a word with that event. On a tie, the later
 * fault comes first. `hasFavorite` is true if such a message overtook the first fault, which is then tried alone.
 */
function likeliestFirst({ firings, events, failure }: Run): { faults: PlannedFault[]; hasFavorite: boolean } {
  const wordsIn = (text = ''): string[] => text.match(/\w{3,100}/g) ?? [];
  const named = new Set(wordsIn(failure?.line));
  const ranked = firings
    .map((firing) => {
      const { subject, rivals = [], during = [] } = effectOf(firing, events) ?? {};
      const isDirect = subject !== undefined && rivals.some((rival) => conflict(subject, rival));
      const isNamed = wordsIn(subject?.text.slice(0, 200)).some((word) => named.has(word));
      const score =
        2 * Number(isDirect) + Math.min(1, rivals.length) + Math.min(1, during.length) + Number(isNamed);
      return { firing, score, isDirect };
    })
    .sort((a, b) => b.score - a.score || b.firing.event - a.firing.event);
  return { faults: ranked.map(({ firing }) => firing.fault), hasFavorite: ranked[0]?.isDirect === true };
}
