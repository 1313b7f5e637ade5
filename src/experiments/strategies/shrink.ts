/** Reduces the faults of a failed run to the fewest. */

import type { Fault } from '#common/fault';
import { conflict, effectOf } from '../faults/effect.ts';
import type { Run, Steps } from '../run.ts';
import { type Inquiry, reproduce } from './inquiry.ts';

/** Gets a set of faults and a run that failed under them alone. Undefined if they are not the cause. */
type Examine<Result> = (faults: readonly Fault[], run: Run) => Steps<Result | undefined>;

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
  if (faults.length === 1) return yield* examine(faults, failed);
  for (const fault of faults) {
    const alone = yield* reproduce(inquiry, [fault]);
    const result = alone && (yield* examine([fault], alone));
    if (result !== undefined) return result;
  }
  let smallest = yield* reproduce(inquiry, faults);
  if (smallest === undefined) return undefined;
  for (const fault of faults.toReversed()) {
    const others: Fault[] = smallest.faults.filter((other) => other !== fault);
    if (others.length > 1) smallest = (yield* reproduce(inquiry, others)) ?? smallest;
  }
  return yield* examine(smallest.faults, smallest);
}

/** A conflict with the delayed message itself counts twice. */
function likeliestFirst({ firings, events }: Run): Fault[] {
  return firings
    .map((firing) => {
      const effect = effectOf(firing, events);
      const direct = effect?.rivals.some((rival) => conflict(effect.subject, rival)) ?? false;
      return { fault: firing.fault, score: Number(direct) + Math.min(1, effect?.rivals.length ?? 0) };
    })
    .sort((a, b) => b.score - a.score)
    .map(({ fault }) => fault);
}
