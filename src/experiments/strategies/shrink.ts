/** Reduces the faults of a failed run to the fewest. */

import { sumBy } from '#common/counting';
import { conflict } from '../events/conflicts.ts';
import type { Fault } from '../faults/actions.ts';
import { effectOf } from '../faults/effect.ts';
import type { PlannedFault } from '../faults/firing.ts';
import { repeatable } from '../faults/quiet.ts';
import type { Run, Steps } from '../run.ts';
import { type Inquiry, reproduce } from './inquiry.ts';

/** Gets a run that failed under a smallest set of faults. Undefined if they are not the cause. */
type Examine<Result> = (run: Run) => Steps<Result | undefined>;

/**
 * Examines the smallest sets of faults with which the failure comes again: each single one, the likeliest first, and then
 * the fewest together. It may take several, since a run may fail by chance.
 */
export function* shrink<Result>(
  inquiry: Inquiry,
  failed: Run,
  examine: Examine<Result>,
): Steps<Result | undefined> {
  const faults = likeliestFirst(failed);
  if (faults.length === 1) return yield* examine(failed);
  for (const fault of faults) {
    const alone = yield* reproduce(inquiry, [fault]);
    const result = alone && (yield* examine(alone));
    if (result !== undefined) return result;
  }
  let smallest = yield* reproduce(
    inquiry,
    failed.firings.map(({ fault }) => fault),
  );
  if (smallest === undefined) return undefined;
  for (const fault of faults.toReversed()) {
    const others: PlannedFault[] = smallest.faults.filter((other) => other !== fault);
    if (others.length > 1) smallest = (yield* reproduce(inquiry, others)) ?? smallest;
  }
  return yield* examine((yield* asOneDelay(inquiry, smallest)) ?? smallest);
}

export function timedFaultsOf({ firings }: Run): Fault[] {
  return firings.map((firing) => repeatable({ ...firing, until: undefined }));
}

/** Delays that only add up, as before a time-out, can be replaced by one of them that lasts as long as all. */
function* asOneDelay(inquiry: Inquiry, run: Run): Steps<Run | undefined> {
  const delays = timedFaultsOf(run);
  if (delays.some(({ ms }) => ms === undefined)) return undefined;
  for (const delay of delays) {
    const failed = yield* reproduce(inquiry, [{ ...delay, ms: sumBy(delays, ({ ms = 0 }) => ms) }]);
    if (failed) return failed;
  }
  return undefined;
}

/** Best is one that a conflicting message passed, and whose words the failure has. Of equals, the nearest to the failure. */
function likeliestFirst({ firings, events, failure }: Run): PlannedFault[] {
  const wordsIn = (text = ''): string[] => text.match(/\w{3,100}/g) ?? [];
  const named = new Set(wordsIn(failure?.line));
  return firings
    .map((firing) => {
      const { subject, rivals = [], during = [] } = effectOf(firing, events) ?? {};
      const isDirect = subject !== undefined && rivals.some((rival) => conflict(subject, rival));
      const isNamed = wordsIn(subject?.text.slice(0, 200)).some((word) => named.has(word));
      const score =
        2 * Number(isDirect) + Math.min(1, rivals.length) + Math.min(1, during.length) + Number(isNamed);
      return { firing, score };
    })
    .sort((a, b) => b.score - a.score || b.firing.event - a.firing.event)
    .map(({ firing }) => firing.fault);
}
