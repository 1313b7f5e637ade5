/** Finds the margin of a failure: the shortest delay that brings it about. */

import type { Fault } from '../faults/actions.ts';
import type { Steps } from '../run.ts';
import { LEAST_PAIRS, MARGIN_PRECISION } from '../verdicts/found.ts';
import type { History } from './history.ts';
import { type Inquiry, reproduceAll, scaled } from './inquiry.ts';

/** The lower end of the bisection, assumed to pass. It is under 1 ms so that a margin of 1 ms can be found. */
const NO_DELAY_MS = 0.7;

export interface Margin {
  /** The length of the longest delay. The other delays are shortened in proportion. */
  readonly ms: number;
  /** False if the budget left no room for more than an upper bound. */
  readonly isExact: boolean;
}

export function longestOf(faults: readonly Fault[]): number {
  return Math.max(...faults.map(({ ms = 0 }) => ms));
}

/** Scales the delays so that the longest lasts `ms`. */
export function lasting(faults: readonly Fault[], ms: number): Fault[] {
  return scaled(faults, ms / longestOf(faults));
}

/** The longest shorter delay under which the same faults have already passed, as during shrinking. */
function longestPassed({ entries }: History, faults: readonly Fault[]): number {
  const aimOf = (some: readonly Fault[]): string => JSON.stringify(some.map(({ ms: _ms, ...aim }) => aim));
  const [aim, failsMs] = [aimOf(faults), longestOf(faults)];
  const passed = entries.filter(
    ({ failure, fired }) => !failure && fired.length === faults.length && aimOf(fired) === aim,
  );
  return Math.max(NO_DELAY_MS, ...passed.map(({ fired }) => longestOf(fired)).filter((ms) => ms < failsMs));
}

/**
 * Bisects the delay on a logarithmic scale: between 10 ms (passes) and 1,000 ms (fails), it tries 100 ms. It stops
 * early if the rest of the budget is needed for the proof.
 * @param faults delays that have caused the failure
 * @param limitMs the result tells for certain whether the margin is under this limit
 * @param repeats how many more times the shortest failing delay must fail, if chance plays a part
 */
export function* findMargin(
  inquiry: Inquiry,
  faults: readonly Fault[],
  limitMs: number,
  repeats = 0,
): Steps<Margin> {
  const { history } = inquiry;
  const underLimit = Math.ceil(limitMs) - 1;
  let [passes, fails] = [longestPassed(history, faults), longestOf(faults)];
  for (;;) {
    const isUndecided = passes < underLimit && underLimit < fails;
    const top = isUndecided ? underLimit : fails;
    const needed = top - passes <= 1 ? 0 : Math.ceil(Math.log(top / passes) / Math.log(MARGIN_PRECISION)) - 1;
    const count = Math.min(history.slots - Number(isUndecided), needed);
    const between = Array.from({ length: count }, (_, i) =>
      Math.round(passes * (top / passes) ** ((i + 1) / (count + 1))),
    );
    const probes = [...new Set([...between, top])].filter((ms) => ms > passes && ms < fails);
    if (probes.length === 0) {
      const isSure =
        repeats === 0 || fails === longestOf(faults) || !history.affords(repeats + 2 * LEAST_PAIRS, fails);
      if (
        isSure ||
        (yield* reproduceAll(inquiry, Array(repeats).fill(lasting(faults, fails)))).every(Boolean)
      )
        return { ms: fails, isExact: true };
      [passes, fails] = [fails, longestOf(faults)];
      continue;
    }
    if (!history.affords(probes.length + 2 * LEAST_PAIRS + history.slots, top))
      return { ms: fails, isExact: false };
    const runs = yield* reproduceAll(
      inquiry,
      probes.map((ms) => lasting(faults, ms)),
    );
    // A failure below a delay that has passed came by chance.
    fails = probes[runs.findLastIndex((run) => !run) + 1] ?? fails;
    passes = probes.findLast((ms) => ms < fails) ?? passes;
  }
}
