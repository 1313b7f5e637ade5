/**
 * Decides whether the verdict may call the top-ranked problem the root cause. `judge.ts` passes in that
 * problem and the graph of causes from `causes.ts`.
 *
 * A basic problem is a problem of a node, a link, a disk or the like (`isBasicProblem`). The chain of a
 * problem is the problem with all its direct and indirect effects.
 */

import { sumBy } from '#common/counting';
import { contains, type Period, spanOf } from '#common/interval';
import { type Change, firstRow, isBackground, isComplaint, isError } from '../changes/change.ts';
import type { Observed } from '../observed.ts';
import { isAboutPeer } from '../run/form-signals.ts';
import { writersOf } from '../run/run.ts';
import { AFTERMATH_MS, ancestorsOf, type Causes, isBasicProblem, NOTICE_MS, reachOf } from './causes.ts';
import { CONFIDENCE, type Problem } from './problem.ts';

/**
 * A problem is the root cause if all of these hold:
 * - It is a basic problem without a cause, and two sources agree on it.
 * - It has no rival: no other basic problem that it leaves unexplained, and no earlier problem without a
 *   cause.
 * - The incident begins in the period of its chain.
 * - More than half of the new error records follow from it: 51 of 100. Without errors, all new complaints
 *   count.
 */
export function isRootCause(
  observed: Observed,
  problem: Problem,
  causes: Causes,
  onsetMs: number | undefined,
): boolean {
  const isRoot = (other: Problem): boolean => other.role === undefined && causes.get(other)?.length === 0;
  if (!isRoot(problem) || !isBasicProblem(problem) || problem.confidence < CONFIDENCE.agreed) return false;
  const all = [...causes.keys()].filter(({ pattern }) => pattern !== undefined);
  const chain = all.filter((other) => ancestorsOf(other, causes).has(problem));
  const period = periodOfEffects(chain);
  // A basic problem in the chain counts as explained only if it shares a culprit with its cause: being a
  // possible effect is no proof on another node. Objects are exempt, because they name what they depend on.
  const isExplained = (other: Problem): boolean =>
    chain.includes(other) &&
    (other === problem ||
      !isBasicProblem(other) ||
      other.component !== undefined ||
      (causes.get(other) ?? []).some(({ culprits }) =>
        culprits.some((node) => other.culprits.includes(node)),
      ));
  // Clocks differ, so a second basic problem is a rival whenever it began. Any other problem is a rival only
  // if it began more than 15 s earlier.
  const isRival = (other: Problem): boolean =>
    !isExplained(other) &&
    other.role === undefined &&
    other.confidence >= CONFIDENCE.stated &&
    (isBasicProblem(other) ||
      (isRoot(other) &&
        (other.period?.startMs ?? Infinity) < (problem.period?.startMs ?? -Infinity) - NOTICE_MS));
  if (all.some(isRival) || (onsetMs !== undefined && !contains(period, onsetMs))) return false;

  const fresh = observed.changes.filter((change) => isComplaint(change) && !isBackground(change));
  const errors = fresh.some(isError) ? fresh.filter(isError) : fresh;
  const follows = followsFrom(observed, chain, period);
  const sizeOf = (changes: readonly Change[]): number => sumBy(changes, ({ rows }) => rows.length);
  return errors.length === 0 || 2 * sizeOf(errors.filter(follows)) > sizeOf(errors);
}

/** The time in which the effects of a problem may begin. */
function periodOfEffects(chain: readonly Problem[]): Period {
  return spanOf(
    chain.map(({ period, isLasting }) => ({
      startMs: (period?.startMs ?? -Infinity) - NOTICE_MS,
      endMs: period === undefined || isLasting ? Infinity : period.endMs + AFTERMATH_MS,
    })),
  );
}

/**
 * Returns a test for whether a complaint follows from a chain: the complaint begins in `period`, and is about
 * a peer or comes from an affected node. A defect in a program's code never follows, since it has its own
 * cause.
 */
function followsFrom(
  { run }: Observed,
  chain: readonly Problem[],
  period: Period,
): (change: Change) => boolean {
  const reaches = chain.map((problem) => reachOf(run, problem));
  return (change) =>
    (change.period === undefined || contains(period, change.period.startMs)) &&
    !run.signals.of(firstRow(change)).includes('program-error') &&
    (run.signals.of(firstRow(change)).some(isAboutPeer) ||
      writersOf(run, change.rows).some((node) => reaches.some((reached) => reached(node))));
}
