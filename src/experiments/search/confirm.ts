/** Shrinks the faults of a failed run, and checks that they are its cause. */

import type { Fault } from '../../common/fault.ts';
import { type Failures, failsMoreOften } from '../../common/statistics/fisher.ts';
import type { Lab, Trial } from './lab.ts';

/** A duration is not shortened below this, which the noise of a busy machine would undo. */
const SHORT_MS = 250;
/** The pairs of runs that confirm a failure. Three would pass Fisher's test, but say little about its rate. */
const PAIRS = { least: 4, most: 12 };

/** The fewest faults with which a failure comes again. Undefined if it does not. */
export async function shrink(
  lab: Lab,
  faults: readonly Fault[],
  kind: string,
): Promise<readonly Fault[] | undefined> {
  const fails = async (some: readonly Fault[]): Promise<boolean> =>
    (await lab.run(some, true)).failure?.kind === kind;
  if (faults.length === 1) return faults;
  for (const fault of faults) if (await fails([fault])) return [fault];
  if (!(await fails(faults))) return undefined;
  let needed = faults;
  for (const fault of faults) {
    const others = needed.filter((other) => other !== fault);
    if (others.length > 1 && (await fails(others))) needed = others;
  }
  return needed;
}

/** A duration at its edge repeats badly, so this keeps twice the shortest that failed. */
export async function shorten(lab: Lab, faults: readonly Fault[], kind: string): Promise<readonly Fault[]> {
  const scaled = (factor: number): Fault[] =>
    faults.map((fault) => (fault.ms === undefined ? fault : { ...fault, ms: Math.round(fault.ms * factor) }));
  if (faults.every(({ ms = 0 }) => ms <= SHORT_MS)) return faults;
  const { failure } = await lab.run(scaled(1 / 4), true);
  return failure?.kind === kind ? shorten(lab, scaled(1 / 2), kind) : faults;
}

export interface Confirmation {
  readonly under: Failures;
  readonly without: Failures;
  /** The runs under the faults. */
  readonly trials: readonly Trial[];
}

/** Alternates runs with and without the faults. Undefined unless they make the failure significantly more frequent. */
export async function confirm(
  lab: Lab,
  faults: readonly Fault[],
  kind: string,
): Promise<Confirmation | undefined> {
  const [trials, plain]: [Trial[], Trial[]] = [[], []];
  const count = (own: readonly Trial[]): Failures => ({
    failed: own.filter(({ failure }) => failure?.kind === kind).length,
    runs: own.length,
  });
  while (trials.length < PAIRS.most) {
    trials.push(await lab.run(faults, true));
    const under = count(trials);
    // What fails less than half of the time is not on demand.
    if (under.runs - under.failed > Math.max(1, under.failed)) return undefined;
    plain.push(await lab.run([], true));
    const without = count(plain);
    if (under.runs >= PAIRS.least && failsMoreOften(under, without)) return { under, without, trials };
    if (under.runs >= PAIRS.least && without.failed >= under.failed) return undefined;
  }
  return undefined;
}
