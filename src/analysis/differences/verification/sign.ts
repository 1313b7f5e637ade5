/**
 * Judges one sign (a countable symptom of a problem) from its counts in the earlier run, which had the
 * problem, and in a later run. The outcome is `gone`, `reduced`, `still there`, or `not exercised` if the
 * later run did too little work to tell.
 */

import { duration } from '#common/format-numbers';
import { contains, type Period } from '#common/interval';
import { counted } from '#common/plural';
import { logLikelihoodRatio } from '#common/statistics/significance';
import type { BeforeAndAfter, Outcome } from '#experiments/verdicts/outcome';

export interface Sign extends BeforeAndAfter {
  readonly outcome: Outcome;
  /** For the verdict, without the outcome and a full stop. */
  readonly sentence: string;
  /** For a kind of error: how often the earlier run had it. */
  readonly count?: number;
}

/** The times at which an operation ran in one run. NaN stands for a record without a time. */
export interface Trials {
  readonly bad: readonly number[];
  /** The bad ones, and those that could have been bad. */
  readonly all: readonly number[];
}

interface Share {
  readonly bad: number;
  readonly all: number;
}

/** With this many expected failures, none at all has a chance of 5%. */
const MIN_EXPECTED = 3;
/** The log-likelihood ratio of a difference with a chance of 1%. */
const SIGNIFICANT = 3.3;
/** Two runs of one problem differ by less than this factor. */
export const MIN_FACTOR = 2.5;
/** A fix may speed the work up, so a run that did all the work of the earlier one may end this much sooner. */
const FASTER_MS = 5_000;

/**
 * @param period that of the problem. What is bad before it is the normal rate.
 * @param isTail whether any run has a few bad ones, as it has slow requests
 * @returns `lack` says what the later run would have needed
 */
export function judge(
  earlier: Trials,
  later: Trials,
  period: Period | undefined,
  isTail: boolean = false,
): { outcome: Outcome; lack?: string } {
  const onsetMs = period?.startMs ?? -Infinity;
  const [whole, after] = [shareOf(earlier), shareOf(later)];
  const usual = shareOf(earlier, (timeMs) => timeMs < onsetMs);
  const since = shareOf(earlier, (timeMs) => !(timeMs < onsetMs));
  const during = period ? shareOf(earlier, (timeMs) => contains(period, timeMs)) : whole;
  // The later run is back at the normal rate if it is nearer to the rate before the problem than to that of
  // the whole earlier run, not significantly above the former, and significantly below the rate during the
  // problem.
  const isNormal =
    (usual.bad > 0 || (isTail && usual.all > 0)) &&
    rateOf(usual) < rateOf(whole) &&
    2 * rateOf(after) < rateOf(usual) + rateOf(whole) &&
    !isHigher(after, usual) &&
    isHigher(during, after);
  if (after.bad > 0 && !isNormal) {
    // A problem that fills the same part of a longer run is not reduced, and neither is one whose run ends as it begins.
    const isLower =
      after.bad < whole.bad &&
      MIN_FACTOR * rateOf(after) <= rateOf(whole) &&
      isHigher(since, { bad: after.bad, all: Math.max(after.bad, after.all - usual.all) });
    return { outcome: isLower ? 'reduced' : 'still there' };
  }
  if (since.bad === 0) return { outcome: 'not exercised', lack: 'its failures could not be counted' };
  const needed = Math.ceil(Math.max(usual.all + MIN_EXPECTED / rateOf(since), MIN_EXPECTED / rateOf(whole)));
  const lack =
    after.all < needed
      ? `the work ran ${counted(after.all, 'time')}, and it takes ${needed} to tell`
      : lackOfTime(
          onsetMs - periodOf(earlier.all).startMs,
          periodOf(later.all),
          after.all >= whole.all ? FASTER_MS : 0,
        );
  return lack === undefined ? { outcome: 'gone' } : { outcome: 'not exercised', lack };
}

/** @param leadMs how long the earlier run went on before its problem */
export function lackOfTime(
  leadMs: number,
  { startMs, endMs }: Period,
  slackMs: number = 0,
): string | undefined {
  const ranMs = Math.max(0, endMs - startMs);
  return leadMs > ranMs + slackMs
    ? `the work ran for ${duration(ranMs)}, and the fault began only after ${duration(leadMs)}`
    : undefined;
}

/** The period from the first to the last known time. Without any, it runs from Infinity to -Infinity. */
export function periodOf(times: readonly number[]): Period {
  const known = times.filter((timeMs) => !Number.isNaN(timeMs));
  return {
    startMs: known.reduce((first, timeMs) => Math.min(first, timeMs), Infinity),
    endMs: known.reduce((last, timeMs) => Math.max(last, timeMs), -Infinity),
  };
}

function shareOf({ bad, all }: Trials, isIn: (timeMs: number) => boolean = () => true): Share {
  const count = bad.filter(isIn).length;
  return { bad: count, all: Math.max(count, all.filter(isIn).length) };
}

function rateOf({ bad, all }: Share): number {
  return all > 0 ? bad / all : 0;
}

export function isHigher(a: Share, b: Share): boolean {
  return rateOf(a) > rateOf(b) && b.all > 0 && logLikelihoodRatio(a.bad, a.all, b.bad, b.all) >= SIGNIFICANT;
}
