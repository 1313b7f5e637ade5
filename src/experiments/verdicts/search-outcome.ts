/**
 * Decides what a `provoke` search has shown. The exit status, the `outcome` and the verdict's first words all come from
 * here.
 */

import type { Unseen } from '../events/unseen.ts';
import { FAILING, isStreak, type Streak } from './streak.ts';

export interface SearchFacts {
  /** The number of proved failures, and of failures that are neither proved nor caused by nearly any delay. */
  readonly proved: number;
  readonly unproved: number;
  readonly isInterrupted: boolean;
  /** Whether the system stopped working, as when a service no longer starts. */
  readonly hasBrokenDown: boolean;
  /** Whether every planned attempt was made. */
  readonly isComplete: boolean;
  /** Whether `--shard` has left the search no test. */
  readonly isEmptyShare: boolean;
  readonly hasFired: boolean;
  /** Whether runs were made, and none passed. */
  readonly hasNeverPassed: boolean;
  readonly streak: Streak;
  /** Whether a fault that the user gave fired in no run. */
  readonly hasIdleFault: boolean;
  /** Whether a test failed under a fault while the command passed. */
  readonly hasHiddenFailure: boolean;
  /** Whether a link of a cluster went around its tap. */
  readonly hasBypass: boolean;
  /**
   * The number of points at which a fault has fired only together with another fault that could mask it, or not at all.
   */
  readonly untried: number;
  /** Whether a run without faults had more events than a run keeps. */
  readonly isTruncated: boolean;
  readonly unseen: readonly Unseen[];
  /** Whether two runs of a program that no preload can watch were under way at once. */
  readonly hasOpaqueRivals: boolean;
  /** Whether a passing run was checked for unseen connections, or no such check is needed. */
  readonly hasLooked: boolean;
}

/** Why a search is void: it could not have shown that there is no failure. */
export type Defect = 'breakdown' | 'failing' | 'bypass' | 'preload' | 'idle fault' | 'nothing to try';
/** Why a search that worked is inconclusive: it has not shown that there is no failure. */
export type Doubt =
  | 'empty'
  | 'unproved'
  | 'hidden'
  | 'unfinished'
  | 'truncated'
  | 'untried'
  | 'connections'
  | 'programs'
  | 'unchecked';

export type Conclusion =
  | { readonly outcome: 'found' | 'nothing found' | 'interrupted' }
  | { readonly outcome: 'void'; readonly defect: Defect }
  | { readonly outcome: 'inconclusive'; readonly doubts: readonly Doubt[] };

export function conclude(facts: SearchFacts): Conclusion {
  const { isComplete, isTruncated, unseen } = facts;
  if (facts.proved > 0) return { outcome: 'found' };
  if (facts.isInterrupted) return { outcome: 'interrupted' };
  if (facts.isEmptyShare) return { outcome: 'inconclusive', doubts: ['empty'] };
  const [defect] = thoseThatHold<Defect>([
    ['breakdown', facts.hasBrokenDown],
    ['failing', facts.hasNeverPassed || isStreak(facts.streak, FAILING)],
    ['bypass', facts.hasBypass],
    ['preload', unseen.some((one) => !('port' in one))],
    ['idle fault', facts.hasIdleFault],
    ['nothing to try', isComplete && !facts.hasFired && !isTruncated],
  ]);
  if (defect !== undefined) return { outcome: 'void', defect };
  const doubts = thoseThatHold<Doubt>([
    ['unproved', facts.unproved > 0],
    ['hidden', facts.hasHiddenFailure],
    ['unfinished', !isComplete],
    ['truncated', isTruncated],
    ['untried', facts.untried > 0],
    ['connections', unseen.length > 0],
    ['programs', facts.hasOpaqueRivals],
    ['unchecked', isComplete && !facts.hasLooked],
  ]);
  return doubts.length > 0 ? { outcome: 'inconclusive', doubts } : { outcome: 'nothing found' };
}

function thoseThatHold<Name>(conditions: readonly (readonly [Name, boolean])[]): Name[] {
  return conditions.filter(([, holds]) => holds).map(([name]) => name);
}
