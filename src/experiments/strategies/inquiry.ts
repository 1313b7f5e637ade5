/** The follow-up of one failure. */

import type { Namer } from '../events/names.ts';
import type { PlannedFault } from '../faults/firing.ts';
import type { Run, Steps } from '../run.ts';
import type { History, Start } from './history.ts';

export interface Inquiry {
  readonly history: History;
  /** That of the failure. */
  readonly kind: string;
  readonly start: Start;
  readonly nameOf: Namer;
  /** From 0 to 1. */
  random(): number;
}

/** Whether a run had the failure, and all its faults fired. */
export function shows(run: Run, kind: string): boolean {
  return run.failure?.kind === kind && run.firings.length === run.faults.length;
}

/** Tries some faults once. @returns the run if it had the failure */
export function* reproduce(
  { history, kind, start }: Inquiry,
  faults: readonly PlannedFault[],
): Steps<Run | undefined> {
  const run = yield* history.probe(faults, start);
  return shows(run, kind) ? run : undefined;
}

/** With all their times multiplied. */
export function scaled(faults: readonly PlannedFault[], factor: number): PlannedFault[] {
  return faults.map((fault) => ({
    ...fault,
    ...(fault.ms && { ms: Math.round(fault.ms * factor) }),
    ...(fault.quiet_ms && { quiet_ms: Math.round(fault.quiet_ms * factor) }),
  }));
}
