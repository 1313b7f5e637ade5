/** Tells a race from a command that tolerates hardly any delay, as with a tight time-out. */

import { firstOfEach } from '#common/collections';
import type { Action, Fault } from '#common/fault';
import { conflictsOf } from './explain.ts';
import type { Lab } from './lab.ts';
import type { Candidate } from './plan.ts';

/** The runs in which the delays are moved to other kinds of point. A flaky command fails a few in a row by chance. */
const CONTROLS = { usual: 3, flaky: 7 };

/**
 * Moves the delays of a failure to other points, spread over the run.
 * @returns the number of such runs if all failed alike, and otherwise 0. It is 0 too if a message about the same keys
 * overtook a delay in each: a race with a wide window fails at many points as well.
 */
export async function failuresElsewhere(
  lab: Lab,
  faults: readonly Fault[],
  kind: string,
  candidates: readonly Candidate[],
): Promise<number> {
  const [{ action } = {}] = faults;
  if (faults.some((fault) => fault.ms === undefined)) return 0;
  const isOwn = ({ fault }: Candidate): boolean =>
    faults.some(({ on, reply }) => on === fault.on && reply === fault.reply);
  const othersOf = (wanted: Action | undefined): Candidate[] =>
    firstOfEach(
      candidates.filter((other) => other.fault.action === wanted && other.point.weight >= 0 && !isOwn(other)),
      ({ point, fault }) => `${point.kind} ${fault.reply}`,
    ).sort((a, b) => a.point.timeMs - b.point.timeMs);
  // A process may have no other point, but a hold delays its messages as well.
  const others = othersOf(othersOf(action).length < faults.length ? 'hold' : action);
  if (others.length < faults.length) return 0;
  const runs = lab.flakyKinds.has(kind) ? CONTROLS.flaky : CONTROLS.usual;
  let isOrder = true;
  for (let run = 0; run < runs; run++) {
    const start = Math.floor(((run + 0.5) * (others.length - faults.length + 1)) / runs);
    const moved = others
      .slice(start, start + faults.length)
      .map(({ fault }, i) => ({ ...fault, ms: faults[i]?.ms }));
    const trial = await lab.run(moved, true);
    if (trial.failure?.kind !== kind) return 0;
    isOrder &&= [...conflictsOf(trial).values()].some((count) => count > 0);
  }
  return isOrder ? 0 : runs;
}
