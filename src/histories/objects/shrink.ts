import type { Budget } from '../budget.ts';
import { layOut, type Step } from './schedule.ts';
import { Search } from './search.ts';
import type { Transitions } from './transitions.ts';

/** Time limit for testing one subset. */
const TRIAL_MS = 100;

/**
 * Shrinks a non-linearizable set of steps by delta debugging (Zeller and Hildebrandt, 2002): the latest steps are
 * tried first, then halves, quarters and so on are removed. A removed step becomes optional instead of
 * disappearing, so the rest is contradictory whether or not it took effect. Stops early when the budget expires.
 * @param steps not linearizable up to the completion of `stuck`
 */
export async function shrink(
  steps: readonly Step[],
  stuck: Step,
  transitions: Transitions,
  initial: number,
  budget: Budget,
): Promise<Step[]> {
  const relevant = steps
    .filter(({ calledAt }) => calledAt < stuck.endedAt)
    .map((step) => (step.endedAt > stuck.endedAt ? { ...step, endedAt: Infinity } : step));
  let kept = relevant.filter(({ endedAt }) => endedAt !== Infinity).sort((a, b) => a.endedAt - b.endedAt);
  const fails = (some: readonly Step[]): boolean => {
    const needed = new Set(some);
    const trial = relevant.map((step) => (needed.has(step) ? step : { ...step, optional: true }));
    const untilMs = Math.min(budget.endMs, performance.now() + TRIAL_MS);
    const schedule = layOut(trial);
    if (schedule === undefined) return false;
    return new Search(schedule, transitions, initial).run(untilMs, budget.maxBytes) === 'impossible';
  };
  // Drop reads first: acknowledged writes make a clearer counterexample.
  const written = kept.filter((step) => !step.reads || step.operation === stuck.operation);
  if (fails(written)) kept = written;
  for (let last = 2; last < kept.length; last *= 4) {
    if (budget.isDue) await budget.pause();
    const tail = kept.slice(-last);
    if (!fails(tail)) continue;
    kept = tail;
    break;
  }
  for (let size = Math.ceil(kept.length / 2); ; size = Math.ceil(size / 2)) {
    for (let from = 0; from < kept.length && kept.length > 1 && !budget.isSpent; ) {
      if (budget.isDue) await budget.pause();
      const fewer = [...kept.slice(0, from), ...kept.slice(from + size)];
      if (fewer.length > 0 && fails(fewer)) kept = fewer;
      else from += size;
    }
    if (size === 1 || budget.isSpent) return kept.sort((a, b) => a.calledAt - b.calledAt);
  }
}
