/** The recorded runs that a verification compares. */

import type { TestResults } from '#catalog/tests/results';
import type { CommandRun, FaultRecord } from '#formats/files/recording-manifest';

/** What logs show to have disturbed a system, the most specific first: a crash or a pause makes others lose a link or a lease. */
export const DISTURBANCES = ['crash', 'pause', 'lost link', 'lost lease or leader'] as const;
export type Disturbance = (typeof DISTURBANCES)[number];

export interface FaultedRun extends Pick<CommandRun, 'messages' | 'roles' | 'crashes'> {
  /** Those that were to be injected, whether they fired or not. */
  readonly faults: readonly FaultRecord[];
}

/** One run of a recorded command. */
export interface Trial extends CommandRun, FaultedRun {
  readonly disturbances: readonly Disturbance[];
  /** What its test runners reported. */
  readonly tests: readonly TestResults[];
}

/** What brought the earlier failures about. */
export interface Trigger<Run = Trial> {
  /** They follow "failed 0 of 6". */
  readonly present: string;
  readonly absent: string;
  isIn(run: Run): boolean;
  /** What some later runs without it lack, and what to do, as clauses. */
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
