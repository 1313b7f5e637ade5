/** Reduces the faults of a failed run to the fewest. */

import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import { conflict } from '../events/conflicts.ts';
import { type Fault, isDelay } from '../faults/actions.ts';
import { effectOf } from '../faults/effect.ts';
import type { PlannedFault } from '../faults/firing.ts';
import { repeatable } from '../faults/quiet.ts';
import type { Run, Steps } from '../run.ts';
import { type Inquiry, reproduceAll } from './inquiry.ts';

/** The faults of a failure that repeats badly are not worth trying more sets than these. */
const MOST_SETS = 24;
/** Of the delays that only add up, so many are tried in the place of all. */
const MOST_STAND_INS = 3;
/** Just under the usual margin. */
const LONG_MS = 900;

/**
 * Halves the faults of a failed run while it fails, the likelier half first, and then leaves parts out.
 * @returns a run that failed under the fewest, or undefined if the failure does not come again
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
  // A test that fails by itself may have done so in this run.
  let smallest = history.isFlaky(kind)
    ? yield* firstFailing([failed.firings.map(({ fault }) => fault)])
    : failed;
  let hasRepeated = smallest !== failed;
  for (let parts = 0; smallest && smallest.firings.length > 1;) {
    const { faults, isPlain } = likeliestFirst(smallest);
    const isFirstCut = parts === 0;
    parts = Math.min(faults.length, isFirstCut ? Math.max(2, history.slots) : 2 * parts);
    const chunks = chunksOf(faults, parts);
    let run = yield* firstFailing([...(isPlain && isFirstCut ? [faults.slice(0, 1)] : []), ...chunks]);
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
      // One longer delay is simpler than some that must fit together, and repeats better.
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

/** Delays that only add up, as before a time-out, can be replaced by one of them that lasts as long as all. */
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
 * Best is one that a conflicting message passed, and whose words the failure has. Of equals, the nearest to the failure.
 * `isPlain` tells that the first stands out so far that it is worth a run of its own.
 */
function likeliestFirst({ firings, events, failure }: Run): { faults: PlannedFault[]; isPlain: boolean } {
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
  return { faults: ranked.map(({ firing }) => firing.fault), isPlain: ranked[0]?.isDirect === true };
}
