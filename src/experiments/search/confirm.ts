/** Shrinks the faults of a failed run, and checks that they are its cause. */

import type { Fault } from '#common/fault';
import { type Failures, failsMoreOften, fisherTest } from '#common/statistics/fisher';
import type { Lab, Trial } from './lab.ts';

/** A duration is not shortened below this, which the noise of a busy machine would undo. */
const SHORT_MS = 250;
/** The pairs of runs that confirm a failure. Three would pass Fisher's test, but say little about its rate.
 * A command that mostly fails by itself needs many. */
const PAIRS = { least: 4, most: 30 };
/** A failure that also comes by itself is put to the test many times in a search, so 5% would be met by chance. */
const FLAKY_LEVEL = 0.01;
/** The share of its runs from which a failure counts as on demand. */
const CERTAIN = 0.8;

/**
 * Yields the smallest sets of faults with which a failure came again: each single one, and then the fewest together.
 * There can be several, since a run may fail by chance.
 * @param faults the likeliest first
 */
export async function* shrink(
  lab: Lab,
  faults: readonly Fault[],
  kind: string,
): AsyncGenerator<readonly Fault[]> {
  const fails = async (some: readonly Fault[]): Promise<boolean> =>
    (await lab.run(some, true)).failure?.kind === kind;
  for (const fault of faults) if (faults.length === 1 || (await fails([fault]))) yield [fault];
  if (faults.length === 1 || !(await fails(faults))) return;
  let needed = faults;
  for (const fault of faults.toReversed()) {
    const others = needed.filter((other) => other !== fault);
    if (others.length > 1 && (await fails(others))) needed = others;
  }
  yield needed;
}

/** A duration at its edge repeats badly, so this keeps twice the shortest that failed. */
async function shorten(lab: Lab, faults: readonly Fault[], kind: string): Promise<readonly Fault[]> {
  if (faults.every(({ ms = 0 }) => ms <= SHORT_MS)) return faults;
  const { failure } = await lab.run(scaled(faults, 1 / 4), true);
  return failure?.kind === kind ? shorten(lab, scaled(faults, 1 / 2), kind) : faults;
}

export function scaled(faults: readonly Fault[], factor: number): Fault[] {
  return faults.map((fault) => (fault.ms ? { ...fault, ms: Math.round(fault.ms * factor) } : fault));
}

export interface Confirmation {
  readonly faults: readonly Fault[];
  readonly under: Failures;
  readonly without: Failures;
  /** The runs under the faults, and those without them. */
  readonly trials: readonly Trial[];
  readonly controls: readonly Trial[];
}

export function isCertain({ failed, runs }: Failures): boolean {
  return failed >= CERTAIN * runs;
}

/** Confirms a failure with the shortest delays that repeat it. Undefined if the faults do not bring it about. */
export async function confirm(
  lab: Lab,
  faults: readonly Fault[],
  kind: string,
): Promise<Confirmation | undefined> {
  // One failed run says nothing about the duration if the command also fails by itself.
  const shortest = lab.flakyKinds.has(kind) ? faults : await shorten(lab, faults, kind);
  const confirmed = await alternate(lab, shortest, kind);
  if (shortest === faults || (confirmed && isCertain(confirmed.under))) return confirmed;
  return (await alternate(lab, faults, kind)) ?? confirmed;
}

/** Alternates runs with and without the faults. Undefined unless they make the failure significantly more frequent. */
async function alternate(
  lab: Lab,
  faults: readonly Fault[],
  kind: string,
): Promise<Confirmation | undefined> {
  const [trials, controls]: [Trial[], Trial[]] = [[], []];
  const count = (own: readonly Trial[]): Failures => ({
    failed: own.filter(({ failure }) => failure?.kind === kind).length,
    runs: own.length,
  });
  while (trials.length < PAIRS.most) {
    trials.push(await lab.run(faults, true));
    const under = count(trials);
    const isFlaky = (): boolean => lab.flakyKinds.has(kind);
    // What fails less than half of the time is not on demand, and what is flaky anyway must become nearly certain.
    if (under.runs - under.failed > Math.max(1, under.failed / (isFlaky() ? 4 : 1))) return undefined;
    controls.push(await lab.run([], true));
    const without = count(controls);
    if (under.runs < PAIRS.least) continue;
    if (isFlaky() ? fisherTest(under, without) <= FLAKY_LEVEL : failsMoreOften(under, without))
      return { faults, under, without, trials, controls };
  }
  return undefined;
}
