/**
 * Proves that some faults cause a failure, by comparing runs with the faults (trials) and without them (controls). The
 * margin of a failure is the shortest delay that causes it. An order is a hold that lasts until another event has
 * happened.
 */

import { firstOfEach } from '#common/collections';
import type { Fault } from '../faults/actions.ts';
import { effectsOf } from '../faults/effect.ts';
import { repeatable } from '../faults/quiet.ts';
import type { Run, Steps } from '../run.ts';
import { type Comparison, isCertain, isHopeless, isProved, LEAST_PAIRS } from '../verdicts/found.ts';
import { type Inquiry, shows } from './inquiry.ts';
import { lasting, longestOf } from './margin.ts';
import { findOrders, keepsOrder } from './order.ts';

/**
 * A delay of exactly the margin repeats badly, so a proof uses twice the margin, but at least 100 ms and at most 500 ms
 * more than the margin. Margins of 20, 200 and 800 ms give 100, 400 and 1,300 ms.
 */
const ROOM = { leastMs: 100, mostAddedMs: 500 };
/**
 * A hold at a reading of the clock lasts at least a second, so that a clock which is rounded to seconds has advanced.
 */
const SECOND_MS = 1_000;

export interface Confirmation extends Comparison {
  readonly faults: readonly Fault[];
  /** The runs under the faults, and those without them. */
  readonly trials: readonly Run[];
  readonly controls: readonly Run[];
  /** The shortest delay that brought the failure about. */
  readonly marginMs?: number | undefined;
  /** Whether the margin is that of a delay alone, and no order of two events was needed. */
  readonly isLate?: boolean;
}

/** Confirms a failure as an order of two events. @param failed a run that had it @returns undefined if no order repeats it */
export function* confirmOrder(inquiry: Inquiry, failed: Run): Steps<Confirmation | undefined> {
  const { history, kind } = inquiry;
  // A plain delay can still be proved instead, so an order is given up at the first run that misses.
  const isMiss = (run: Run): boolean => !keepsOrder(run) || (!shows(run, kind) && !history.isFlaky(kind));
  const hadOrder = effectsOf(failed).some(({ awaited, event }) => awaited && !event.kind.timing);
  const asPlanned = hadOrder ? yield* compare(inquiry, failed.firings.map(repeatable), isMiss) : undefined;
  if (asPlanned) return asPlanned;
  for (const ordered of yield* findOrders(inquiry, failed)) {
    const confirmed = yield* compare(inquiry, ordered, isMiss);
    if (confirmed) return confirmed;
  }
  return undefined;
}

/** Returns the delays with which a failure of this margin is proved. See `ROOM`. */
export function withRoom(faults: readonly Fault[], marginMs: number, isOfClock: boolean): Fault[] {
  const ms = Math.max(isOfClock ? SECOND_MS : ROOM.leastMs, marginMs + Math.min(marginMs, ROOM.mostAddedMs));
  const step = 10 ** Math.max(1, Math.floor(Math.log10(ms)) - 1);
  return lasting(faults, step * Math.ceil(ms / step));
}

/**
 * Tries to prove each choice in turn, until one repeats the failure reliably or the budget runs short.
 * @param choices the same faults with different durations, the best first
 * @returns undefined if no choice is proved
 */
export function* confirmFirst(
  inquiry: Inquiry,
  choices: readonly (readonly Fault[])[],
): Steps<Confirmation | undefined> {
  let best: Confirmation | undefined;
  for (const faults of firstOfEach(choices, JSON.stringify)) {
    if (best && !inquiry.history.affords(2 * LEAST_PAIRS, longestOf(faults))) break;
    best = (yield* compare(inquiry, faults)) ?? best;
    if (best && isCertain(best.under)) break;
  }
  return best;
}

/**
 * Makes pairs of a trial and a control, in random order, until the failure is proved or a proof is hopeless.
 * @param isMiss whether a trial ends the attempt at once
 */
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
    // Runs start one round at a time, so that a miss ends the attempt early. A cluster gets all at once, to fill its
    // pool.
    const some = waiting.splice(
      0,
      Math.max(1, Math.min(history.left.maxRuns, history.areRunsApart ? Infinity : history.slots)),
    );
    const runs =
      history.slots === 1 ? [yield* history.trial(some[0] ?? [], start)] : yield* history.together(some);
    for (const run of runs) (run.faults.length === 0 ? controls : trials).push(run);
    if (runs.some((run) => run.faults.length > 0 && isMiss(run))) return undefined;
    if (waiting.length === 0 && isProved(comparison(), history.isFlaky(kind)))
      return { faults, ...comparison(), trials, controls };
    if (isHopeless(comparison(), history.isFlaky(kind))) return undefined;
  }
}
