/** Tells a race from a command that tolerates hardly any delay, as with a tight time-out. */

import { firstOfEach } from '#common/collections';
import type { Action } from '#common/fault';
import { conflict } from '../events/conflicts.ts';
import type { Fault } from '../faults/actions.ts';
import { effectsOf } from '../faults/effect.ts';
import type { Steps } from '../run.ts';
import { isIntolerance } from '../verdicts/found.ts';
import type { Candidate } from './candidates.ts';
import type { Inquiry } from './inquiry.ts';

/** The runs in which the delays are moved to points of other forms. A flaky command fails a few in a row by chance. */
const MOVED_RUNS = { usual: 3, flaky: 7 };

/**
 * Moves the delays of a failure to other points, spread over the run, and then leaves them out.
 * @returns the number of moved runs if all failed alike and the plain ones passed, and otherwise 0. It is 0 too if a message
 * about the same keys overtook a delay in each: a race with a wide window fails at many points as well.
 */
export function* failuresElsewhere(
  { history, kind, start }: Inquiry,
  faults: readonly Fault[],
  candidates: readonly Candidate[],
): Steps<number> {
  const [{ action } = {}] = faults;
  if (faults.some((fault) => fault.ms === undefined)) return 0;
  const isSame = ({ fault }: Candidate): boolean =>
    faults.some(({ on, at, reply }) => on === fault.on && at === fault.at && reply === fault.reply);
  const othersOf = (wanted: Action | undefined): Candidate[] =>
    firstOfEach(
      candidates.filter(
        (other) => other.fault.action === wanted && other.point.weight >= 0 && !isSame(other),
      ),
      ({ point, fault }) => `${point.form} ${fault.reply}`,
    ).sort((a, b) => a.point.event.number - b.point.event.number);
  // A process may have no other point, but a hold delays its messages as well.
  const others = othersOf(othersOf(action).length < faults.length ? 'hold' : action);
  if (others.length < faults.length) return 0;
  const runs = history.isFlaky(kind) ? MOVED_RUNS.flaky : MOVED_RUNS.usual;
  let isOrder = true;
  for (let i = 0; i < runs; i++) {
    const first = Math.floor(((i + 0.5) * (others.length - faults.length + 1)) / runs);
    const moved = others
      .slice(first, first + faults.length)
      .map(({ fault }, at) => ({ ...fault, ms: faults[at]?.ms }));
    const run = yield* history.probe(moved, start);
    if (run.failure?.kind !== kind) return 0;
    isOrder &&= effectsOf(run).some(({ subject, rivals }) =>
      rivals.some((rival) => conflict(subject, rival)),
    );
  }
  if (isOrder) return 0;
  const plain = history.isFlaky(kind) ? 1 : runs;
  for (let i = 0; i < plain; i++) if ((yield* history.trial([], start)).failure !== undefined) return 0;
  return isIntolerance({ failed: runs, runs }, history.byItself(kind)) ? runs : 0;
}
