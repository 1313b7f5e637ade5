/** The follow-up of one failure. */

import type { Fault } from '#common/fault';
import type { Namer } from '../events/names.ts';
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
  faults: readonly Fault[],
): Steps<Run | undefined> {
  const run = yield* history.probe(faults, start);
  return shows(run, kind) ? run : undefined;
}

export function scaled(faults: readonly Fault[], factor: number): Fault[] {
  return faults.map((fault) => (fault.ms ? { ...fault, ms: Math.round(fault.ms * factor) } : fault));
}
