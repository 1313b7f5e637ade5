import { groupBy } from '../../statistics/collections.ts';
import type { Operation } from '../operation.ts';

/** Memory limit on the number of pending steps, summed over all completions. */
const MOST_PENDING = 20_000_000;

/** An operation on one object, encoded for the search. */
export interface Step {
  operation: Operation;
  /** From {@link Transitions}. */
  kind: number;
  reads: boolean;
  calledAt: number;
  /** `Infinity` for an indeterminate step, which may take effect at any later time or never. */
  endedAt: number;
  /** The step completed, but the search may skip it. */
  optional: boolean;
}

/**
 * Steps in completion order. At position k, all steps that completed earlier are linearized. `pending` from
 * `from[k]` to `from[k + 1]` lists the steps in flight when step k completed, in completion order, with the
 * read-only ones from `readsFrom[k]` on. Concurrent steps have distinct lanes, so a set of pending steps is a
 * small bit set.
 */
export interface Schedule {
  steps: readonly Step[];
  lanes: Int32Array;
  laneCount: number;
  from: Int32Array;
  readsFrom: Int32Array;
  pending: Int32Array;
  /** For each action with indeterminate steps: their invocation times, ascending. */
  endless: readonly { kind: number; calls: readonly number[] }[];
}

/** Returns undefined if too many steps are concurrent. */
export function layOut(all: readonly Step[]): Schedule | undefined {
  const needed = all.filter(({ reads, optional, endedAt }) => !(reads && (optional || endedAt === Infinity)));
  const steps = needed.filter(({ endedAt }) => endedAt !== Infinity).sort((a, b) => a.endedAt - b.endedAt);
  const byCall = steps.map((_step, i) => i).sort((a, b) => calledAt(steps, a) - calledAt(steps, b));
  const lanes = new Int32Array(steps.length);
  const from = new Int32Array(steps.length + 1);
  const readsFrom = new Int32Array(steps.length);
  const pending: number[] = [];
  const active: number[] = [];
  const free: number[] = [];
  let laneCount = 0;
  let called = 0;
  for (const [place, step] of steps.entries()) {
    for (; called < byCall.length; called++) {
      const index = byCall[called] ?? 0;
      if (calledAt(steps, index) > step.endedAt) break;
      lanes[index] = free.pop() ?? laneCount++;
      let at = active.length;
      while (at > 0 && (active[at - 1] ?? 0) > index) at -= 1;
      active.splice(at, 0, index);
    }
    from[place] = pending.length;
    if (pending.length + active.length > MOST_PENDING) return undefined;
    for (const index of active) if (steps[index]?.reads === false) pending.push(index);
    readsFrom[place] = pending.length;
    for (const index of active) if (steps[index]?.reads === true) pending.push(index);
    active.shift();
    free.push(lanes[place] ?? 0);
  }
  from[steps.length] = pending.length;
  return {
    steps,
    lanes,
    laneCount,
    from,
    readsFrom,
    pending: Int32Array.from(pending),
    endless: endlessOf(needed),
  };
}

function calledAt(steps: readonly Step[], index: number): number {
  return steps[index]?.calledAt ?? 0;
}

function endlessOf(steps: readonly Step[]): Schedule['endless'] {
  const endless = steps.filter(({ endedAt }) => endedAt === Infinity);
  return [...groupBy(endless, ({ kind }) => kind)].map(([kind, same]) => ({
    kind,
    calls: same.map((step) => step.calledAt).sort((a, b) => a - b),
  }));
}
