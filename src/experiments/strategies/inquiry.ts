/** An inquiry is the follow-up of one failure. These helpers try to reproduce that failure under given faults. */

import type { Namer } from '../events/names.ts';
import { isDelay } from '../faults/actions.ts';
import type { PlannedFault } from '../faults/firing.ts';
import type { Run, Steps } from '../run.ts';
import type { History, Start } from './history.ts';

/**
 * A failure that also occurs without faults must repeat until the odds of chance are 10% or less, but at most 8 times.
 * If it occurred in 2 of 4 plain runs, its rate is taken as 2/5, and it must repeat 3 times (0.4³ = 0.064).
 */
const CHANCE = { level: 0.1, runs: 8 };

export interface Inquiry {
  readonly history: History;
  /** The kind of the failure. */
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

/** Tries some faults. @returns the run if it had the failure */
export function* reproduce(inquiry: Inquiry, faults: readonly PlannedFault[]): Steps<Run | undefined> {
  const [run] = yield* reproduceAll(inquiry, [faults]);
  return run && shows(run, inquiry.kind) ? run : undefined;
}

/**
 * Tries some sets of faults, side by side if possible.
 * @returns for each set, its run if a fault fired and the run had the failure
 */
export function* reproduceAll(
  { history, kind, start }: Inquiry,
  sets: readonly (readonly PlannedFault[])[],
): Steps<(Run | undefined)[]> {
  const { failed, runs } = history.byItself(kind);
  const repeats =
    failed === 0
      ? 1
      : Math.min(CHANCE.runs, Math.ceil(Math.log(CHANCE.level) / Math.log(failed / (runs + 1))));
  const results: (Run | undefined)[] = sets.map(() => undefined);
  let open = [...sets.keys()];
  for (let i = 0; i < repeats; i++) {
    history.isImpatient = history.isHang(kind);
    const made = yield* history.probeAll(
      open.map((at) => sets[at] ?? []),
      start,
    );
    history.isImpatient = false;
    for (const [j, run] of made.entries())
      results[open[j] ?? 0] = run.failure?.kind === kind && run.firings.length > 0 ? run : undefined;
    open = open.filter((at) => results[at]);
  }
  return results;
}

/** Returns the faults with the duration of each delay multiplied by `factor`. */
export function scaled(faults: readonly PlannedFault[], factor: number): PlannedFault[] {
  const times = (ms: number): number => Math.max(1, Math.round(ms * factor));
  return faults.map((fault) => ({
    ...fault,
    ...(fault.ms && isDelay(fault.action) && { ms: times(fault.ms) }),
    ...(fault.quiet_ms && { quiet_ms: times(fault.quiet_ms) }),
  }));
}

/** The time for which the delays of a run have lasted, added up. */
export function delayOf({ firings }: Run): number {
  return firings.reduce(
    (sum, { fault, startMs, endMs = startMs }) => sum + (isDelay(fault.action) ? endMs - startMs : 0),
    0,
  );
}
