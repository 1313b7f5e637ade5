/**
 * The types for checking a fix. A trial is one recorded run of a command, from before or after the fix. A trigger is
 * what set the earlier failures off, such as an injected fault or a crash that the logs show.
 */

import type { TestResults } from '#catalog/tests/results';
import type { CommandRun, FaultRecord } from '#formats/files/recording-manifest';

/** What logs show to have disturbed a system, the most specific first: a crash or a pause makes others lose a link or a lease. */
export const DISTURBANCES = ['crash', 'pause', 'lost link', 'lost lease or leader'] as const;
export type Disturbance = (typeof DISTURBANCES)[number];

export interface FaultedRun extends Pick<CommandRun, 'messages' | 'roles' | 'crashes'> {
  /** The faults that were to be injected, whether they fired or not. */
  readonly faults: readonly FaultRecord[];
}

/** One run of a recorded command. */
export interface Trial extends CommandRun, FaultedRun {
  readonly disturbances: readonly Disturbance[];
  /** What the run's test runners reported. */
  readonly tests: readonly TestResults[];
}

/** What brought the earlier failures about. */
export interface Trigger<Run = Trial> {
  /** Phrases that follow "failed 0 of 6", such as " under the same hold" and " without the same hold". */
  readonly present: string;
  readonly absent: string;
  isIn(run: Run): boolean;
  /** Says what some later runs without the trigger lack, and what to do, as clauses. */
  lackIn(runs: readonly Run[]): Promise<string>;
}

export function isEvidence({ outcome }: CommandRun): boolean {
  return outcome === 'failed' || outcome === 'passed';
}

export function hasFailed({ outcome }: CommandRun): boolean {
  return outcome === 'failed';
}

export function lackOfEvidence(runs: readonly CommandRun[]): string {
  return runs.some(({ outcome }) => outcome === 'replayed')
    ? 'the command only replayed a cached result; turn its cache off'
    : 'the command did not run to its end';
}
