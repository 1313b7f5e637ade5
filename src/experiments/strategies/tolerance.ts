/**
 * Tells a flaky test from an intolerant one, which is no finding: a test that only a long stall breaks, or that a delay
 * at nearly any point breaks, as with a tight timeout.
 */

import { firstOfEach } from '#common/collections';
import type { Action } from '#common/fault';
import { conflict } from '../events/conflicts.ts';
import type { Fault } from '../faults/actions.ts';
import { effectsOf } from '../faults/effect.ts';
import type { Steps } from '../run.ts';
import { isIntolerance } from '../verdicts/found.ts';
import type { Candidate } from './candidates.ts';
import { type Inquiry, shows } from './inquiry.ts';

/**
 * The delays are moved to other points in 3 runs, or in 7 if the command also fails without faults and so may fail by
 * chance.
 */
const MOVED_RUNS = { usual: 3, flaky: 7 };

/** Whether some long delays bring a failure about each time, and it does not come without them. */
export function* failsWhenLong({ history, kind, start }: Inquiry, faults: readonly Fault[]): Steps<boolean> {
  const sets = [faults, [], faults];
  while (sets.length > 0 && !history.isFlaky(kind)) {
    const some = sets.splice(0, history.slots);
    const runs =
      some.length > 1 ? yield* history.together(some) : [yield* history.trial(some[0] ?? [], start)];
    if (runs.some((run) => (run.faults.length === 0 ? run.failure : !shows(run, kind)))) return false;
  }
  return !history.isFlaky(kind);
}

/**
 * Checks whether the same delays cause the failure anywhere, by moving them to other points spread over the run.
 * @param leastLines the check is skipped if the run has fewer other source lines or forms than this
 * @returns the number of moved runs if all had the failure and the runs without faults passed, and otherwise 0. It is
 * also 0 if a conflicting message overtook a delay in each run, since a race with a wide window fails at many points
 * too.
 */
export function* failuresElsewhere(
  { history, kind, start }: Inquiry,
  faults: readonly Fault[],
  candidates: readonly Candidate[],
  leastLines: number,
): Steps<number> {
  const [{ action } = {}] = faults;
  if (faults.some((fault) => fault.ms === undefined)) return 0;
  const isSame = ({ fault }: Candidate): boolean =>
    faults.some(({ on, at, reply }) => on === fault.on && at === fault.at && reply === fault.reply);
  const othersOf = (wanted: Action | undefined): Candidate[] =>
    firstOfEach(
      candidates.filter(
        (other) =>
          other.fault.action === wanted &&
          other.point.weight >= 0 &&
          !other.point.isOutsideTests &&
          !isSame(other),
      ),
      ({ point, fault }) => `${point.form} ${fault.reply}`,
    ).sort((a, b) => a.point.event.number - b.point.event.number);
  // A process may have no other point, but a hold delays its messages as well.
  const others = othersOf(othersOf(action).length < faults.length ? 'hold' : action);
  const lines = new Set(others.map(({ point }) => point.event.site ?? point.form)).size;
  if (others.length < faults.length || lines < leastLines) return 0;
  const runs = history.isFlaky(kind) ? MOVED_RUNS.flaky : MOVED_RUNS.usual;
  let isOrder = true;
  for (let i = 0; i < runs; i++) {
    const first = Math.floor(((i + 0.5) * (others.length - faults.length + 1)) / runs);
    const moved = others
      .slice(first, first + faults.length)
      .map(({ fault }, at) => ({ ...fault, ms: faults[at]?.ms }));
    const run = yield* history.probe(moved, start);
    if (run.failure?.kind !== kind) return 0;
    isOrder &&= effectsOf(run).some(
      ({ subject, rivals }) => !subject.kind.timing && rivals.some((rival) => conflict(subject, rival)),
    );
  }
  if (isOrder) return 0;
  const plain = history.isFlaky(kind) ? 1 : runs;
  for (let i = 0; i < plain; i++) if ((yield* history.trial([], start)).failure !== undefined) return 0;
  return isIntolerance({ failed: runs, runs }, history.byItself(kind)) ? runs : 0;
}
