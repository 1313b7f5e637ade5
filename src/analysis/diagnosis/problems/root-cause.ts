/** Decides whether the verdict may call a problem the root cause. */

import { sumBy } from '#common/counting';
import { contains, type Period, spanOf } from '#common/interval';
import { type Change, firstRow, isBackground, isComplaint, isError } from '../changes/change.ts';
import type { Observed } from '../observed.ts';
import { isAboutPeer } from '../run/form-signals.ts';
import { writersOf } from '../run/run.ts';
import { AFTERMATH_MS, ancestorsOf, type Causes, isBasicProblem, NOTICE_MS, reachOf } from './causes.ts';
import { CONFIDENCE, type Problem } from './problem.ts';

/** It is a basic problem on which two sources agree, it explains any other, and most of the new errors follow from it. */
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
  const period = periodOf(chain);
  // That one basic problem can cause another does not show that it did on another node. Objects name what they need.
  const isExplained = (other: Problem): boolean =>
    chain.includes(other) &&
    (other === problem ||
      !isBasicProblem(other) ||
      other.component !== undefined ||
      (causes.get(other) ?? []).some(({ culprits }) =>
        culprits.some((node) => other.culprits.includes(node)),
      ));
  // Clocks differ, so a second basic problem is a rival whenever it began. Of the rest, only what began earlier is.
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
function periodOf(chain: readonly Problem[]): Period {
  return spanOf(
    chain.map(({ period, isLasting }) => ({
      startMs: (period?.startMs ?? -Infinity) - NOTICE_MS,
      endMs: period === undefined || isLasting ? Infinity : period.endMs + AFTERMATH_MS,
    })),
  );
}

/**
 * A complaint follows from a problem if it begins in its time, and is an affected node's or is about a peer.
 * A defect in a program's code has a cause of its own.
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
