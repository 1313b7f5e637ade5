/** Follows a failure up, from the run that had it to a proof. */

import { aboveDriver } from '../events/libraries.ts';
import type { Fault } from '../faults/actions.ts';
import { effectsOf } from '../faults/effect.ts';
import { repeatable } from '../faults/quiet.ts';
import type { Run, Steps } from '../run.ts';
import type { Candidate } from './candidates.ts';
import { type Confirmation, confirmDelays, confirmOrder } from './confirm.ts';
import { type Inquiry, shows } from './inquiry.ts';
import { shrink, timedFaultsOf } from './shrink.ts';
import { failuresElsewhere } from './tolerance.ts';

export type Result =
  /** `traced` is a further run under the faults, which has the source lines that the others lack. */
  | { readonly confirmed: Confirmation; readonly traced: Run | undefined }
  /** The faults, and the number of other runs in which such delays caused it too. */
  | { readonly faults: readonly Fault[]; readonly elsewhere: number };

/** @param others where a delay is tried to learn whether nearly any causes the failure; undefined if that is not asked */
export function* followUp(
  inquiry: Inquiry,
  failed: Run,
  others: readonly Candidate[] | undefined,
): Steps<Result | undefined> {
  function* examine(run: Run): Steps<Result | undefined> {
    const faults = run.firings.map(repeatable);
    let confirmed = yield* confirmOrder(inquiry, run);
    if (confirmed === undefined) {
      const timed = timedFaultsOf(run);
      const elsewhere = others ? yield* failuresElsewhere(inquiry, timed, others) : 0;
      if (elsewhere > 0) return { faults, elsewhere };
      confirmed = yield* confirmDelays(inquiry, timed);
    }
    return confirmed && { confirmed, traced: yield* trace(inquiry, confirmed) };
  }
  return yield* shrink(inquiry, failed, examine);
}

/** For a failure that is not the one looked for, and so needs no proof. @returns undefined unless nearly any delay causes it */
export function* findIntolerance(
  inquiry: Inquiry,
  failed: Run,
  others: readonly Candidate[],
): Steps<Result | undefined> {
  return yield* shrink(inquiry, failed, function* (run): Steps<Result | undefined> {
    const faults = timedFaultsOf(run);
    const elsewhere = yield* failuresElsewhere(inquiry, faults, others);
    return elsewhere > 0 ? { faults, elsewhere } : undefined;
  });
}

/** Finding the lines behind a library's callbacks slows a program down, so only this last run does it. */
function* trace({ history, kind, start }: Inquiry, { faults, trials }: Confirmation): Steps<Run | undefined> {
  const events = trials
    .slice(0, 1)
    .flatMap(effectsOf)
    .flatMap(({ subject, awaited }) => [subject, awaited]);
  const isHidden = events.some(
    (event) => event?.isInLibrary || aboveDriver(event?.libraries ?? []).length > 0,
  );
  if (!isHidden || history.left.maxRuns < 2) return undefined;
  const run = yield* history.trial(faults, start, 'traced');
  return shows(run, kind) ? run : undefined;
}
