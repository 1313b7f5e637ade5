/** Checks that some faults are the cause of a failure, by runs with and without them. */

import type { Fault } from '../faults/actions.ts';
import { repeatable } from '../faults/quiet.ts';
import type { Run, Steps } from '../run.ts';
import { type Comparison, isCertain, isHopeless, isProved, LEAST_PAIRS } from '../verdicts/found.ts';
import { type Inquiry, reproduce, scaled, shows } from './inquiry.ts';
import { findOrders, keepsOrder } from './order.ts';

/** A duration is not shortened below this, which the noise of a busy machine would undo. */
const SHORT_MS = 250;

export interface Confirmation extends Comparison {
  readonly faults: readonly Fault[];
  /** The runs under the faults, and those without them. */
  readonly trials: readonly Run[];
  readonly controls: readonly Run[];
}

/** Confirms a failure as an order of two events. @param failed a run that had it @returns undefined if no order repeats it */
export function* confirmOrder(inquiry: Inquiry, failed: Run): Steps<Confirmation | undefined> {
  const { history, kind } = inquiry;
  // A delay is there to fall back on, so an order must not miss.
  const isMiss = (run: Run): boolean => !keepsOrder(run) || (!shows(run, kind) && !history.isFlaky(kind));
  const hadOrder = failed.firings.some(({ until }) => until !== undefined);
  const asPlanned = hadOrder ? yield* compare(inquiry, failed.firings.map(repeatable), isMiss) : undefined;
  if (asPlanned) return asPlanned;
  for (const ordered of yield* findOrders(inquiry, failed)) {
    const confirmed = yield* compare(inquiry, ordered, isMiss);
    if (confirmed) return confirmed;
  }
  return undefined;
}

/** Confirms a failure with the shortest delays that repeat it. @returns undefined if the faults do not bring it about */
export function* confirmDelays(inquiry: Inquiry, faults: readonly Fault[]): Steps<Confirmation | undefined> {
  const { history, kind } = inquiry;
  // One failed run says nothing about the duration if the command also fails by itself.
  const shortest = history.isFlaky(kind) ? faults : yield* shorten(inquiry, faults);
  const confirmed = yield* compare(inquiry, shortest);
  if (shortest === faults || (confirmed && isCertain(confirmed.under))) return confirmed;
  return (yield* compare(inquiry, faults)) ?? confirmed;
}

/** A duration at its edge repeats badly, so this keeps twice the shortest that failed. */
function* shorten(inquiry: Inquiry, faults: readonly Fault[]): Steps<readonly Fault[]> {
  if (faults.every(({ ms = 0 }) => ms <= SHORT_MS)) return faults;
  const failed = yield* reproduce(inquiry, scaled(faults, 1 / 4));
  return failed ? yield* shorten(inquiry, scaled(faults, 1 / 2)) : faults;
}

/** Makes pairs of runs that start alike, in random order. @param isMiss whether a run under the faults ends the attempt */
export function* compare(
  { history, kind, start, random }: Inquiry,
  faults: readonly Fault[],
  isMiss: (run: Run) => boolean = () => false,
): Steps<Confirmation | undefined> {
  const [trials, controls]: [Run[], Run[]] = [[], []];
  const comparison = (): Comparison => ({
    under: { failed: trials.filter((run) => shows(run, kind)).length, runs: trials.length },
    without: { failed: controls.filter((run) => shows(run, kind)).length, runs: controls.length },
  });
  const newPair = (): (readonly Fault[])[] => (random() < 0.5 ? [[], faults] : [faults, []]);
  const waiting: (readonly Fault[])[] = [];
  for (;;) {
    const pairs = history.slots === 1 ? 1 : trials.length === 0 ? LEAST_PAIRS : Math.ceil(history.slots / 2);
    if (waiting.length === 0) waiting.push(...Array.from({ length: pairs }, newPair).flat());
    const runs =
      history.slots === 1
        ? [yield* history.trial(waiting.shift() ?? [], start)]
        : yield* history.together(waiting.splice(0));
    for (const run of runs) (run.faults.length === 0 ? controls : trials).push(run);
    if (runs.some((run) => run.faults.length > 0 && isMiss(run))) return undefined;
    if (waiting.length === 0 && isProved(comparison(), history.isFlaky(kind)))
      return { faults, ...comparison(), trials, controls };
    if (isHopeless(comparison(), history.isFlaky(kind))) return undefined;
  }
}
