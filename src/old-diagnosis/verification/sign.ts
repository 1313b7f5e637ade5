/** One sign of an incident, counted in the run that had it and in a later one, and what the counts show. */

import type { Severity } from '../../catalog/patterns/categories.ts';
import { maxBy } from '../../common/collections.ts';
import type { Period } from '../../common/interval.ts';
import { counted } from '../../common/plural.ts';
import { logLikelihoodRatio } from '../../common/statistics/significance.ts';
import type { RequestSurvey } from '../../requests/survey.ts';
import { before } from '../../requests/weights.ts';
import type { StateDiagnosis } from '../causes/ranking/faults.ts';
import type { Ranking } from '../causes/ranking/rank.ts';
import type { ClusterTimeline } from '../causes/timeline/timeline.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import type { Episode } from '../episodes/episode.ts';

export const OUTCOMES = ['gone', 'reduced', 'still there', 'not exercised'] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** A run as it is compared with another. */
export interface ComparedRun {
  readonly changeList: ChangeList;
  /** Those that its answer lists. */
  readonly episodes: readonly Episode[];
  readonly ranking: Ranking;
  readonly timelines: readonly ClusterTimeline[];
  readonly state: StateDiagnosis | undefined;
  /** Its spans, then its request lines. */
  readonly surveys: readonly RequestSurvey[];
}

/** How often something went wrong, out of all the times that it could have. */
export interface Tally {
  readonly bad: number;
  readonly all: number;
}

/** Something in both runs, in words. Text from the input is masked but not shortened. */
export interface ComparisonRow {
  readonly what: string;
  readonly before: string;
  readonly after: string;
  /** For something that got worse: the harm that it shows. */
  readonly severity?: Severity;
}

export interface Sign extends ComparisonRow {
  readonly outcome: Outcome;
  /** If it was not exercised: what would tell, such as `12 requests`. */
  readonly needed?: string | undefined;
  /** It was too rare to tell, although its work ran about as often as before. */
  readonly isRare?: boolean;
}

/** The tallies of a sign: in the incident, in the time before it, and in the later run. */
export type Tallies = Record<'during' | 'usual' | 'after', Tally>;

/** With this many expected occurrences, none at all has a chance of 5%. */
const MIN_EXPECTED = 3;
/** The log-likelihood ratio of a difference with a chance of 1%. */
const SIGNIFICANT = 3.3;
/** A rate is reduced if it fell by this factor. Two runs of one fault differ by less. */
const REDUCTION = 2.5;

function rateOf({ bad, all }: Tally): number {
  return all > 0 ? bad / all : 0;
}

/** The evidence that the first rate is higher than the second. 0 if it is not. */
function excessOf(a: Tally, b: Tally): number {
  return rateOf(a) > rateOf(b) && b.all > 0 ? logLikelihoodRatio(a.bad, a.all, b.bad, b.all) : 0;
}

export function isHigher(a: Tally, b: Tally): boolean {
  return excessOf(a, b) >= SIGNIFICANT;
}

/**
 * @param unit the noun for what `all` counts
 * @param isTail whether any run has a few, as it has slow requests
 */
export function judge(
  { during, usual, after }: Tallies,
  unit: string,
  isTail: boolean = false,
): Pick<Sign, 'outcome' | 'needed' | 'isRare'> {
  const needed = Math.ceil(MIN_EXPECTED / (rateOf(during) - rateOf(usual)));
  const isBack = after.bad === 0 || ((usual.bad > 0 || (isTail && usual.all > 0)) && !isHigher(after, usual));
  if (isBack && after.all >= needed && (after.bad === 0 || isHigher(during, after)))
    return { outcome: 'gone' };
  if (isBack && 2 * rateOf(after) < rateOf(during) + rateOf(usual))
    return {
      outcome: 'not exercised',
      needed: counted(after.all < needed ? needed : 2 * after.all, unit),
      isRare: 2 * after.all >= during.all,
    };
  const isLower = REDUCTION * rateOf(after) <= rateOf(during) && isHigher(during, after);
  return { outcome: isLower ? 'reduced' : 'still there' };
}

/**
 * Counts a sign in both runs. Of the later run it takes the whole, or an episode if the sign crowds there, because a
 * fault that fills a part of a long run is not reduced.
 * @param period that of the incident; undefined if it is too short or has no time, so that the whole run stands for it
 * @returns undefined if the sign is no more frequent in the incident than before it
 */
export function tallyOf(
  countEarlier: (period: Period) => Tally,
  countLater: (period: Period) => Tally,
  period: Period | undefined,
  later: ComparedRun,
): Tallies | undefined {
  const during = countEarlier(period ?? WHOLE_RUN);
  const usual = period ? countEarlier(before(period.startMs)) : { bad: 0, all: 0 };
  if (rateOf(during) <= rateOf(usual)) return undefined;
  const whole = countLater(WHOLE_RUN);
  const parts = period ? later.episodes.flatMap((one) => periodOf(one, later) ?? []).map(countLater) : [];
  const excess = (part: Tally): number =>
    excessOf(part, { bad: whole.bad - part.bad, all: whole.all - part.all });
  const crowded = maxBy(
    parts.filter(({ bad }) => bad >= MIN_EXPECTED),
    excess,
  );
  return { during, usual, after: crowded && excess(crowded) >= SIGNIFICANT ? crowded : whole };
}

export const WHOLE_RUN: Period = { startMs: -Infinity, endMs: Infinity };

/** The time of an episode. Undefined if it has none, or is not an event of its run. */
export function periodOf(
  { startMs, endMs, isOngoing, background, changes }: Episode,
  run: ComparedRun,
): Period | undefined {
  if (startMs === undefined || background !== undefined) return undefined;
  // A request began before its line was written.
  const starts = changes.flatMap(({ requestLines }) => requestLines?.fault?.startMs ?? []);
  return {
    startMs: Math.min(startMs, ...starts),
    endMs: isOngoing ? run.changeList.span.endMs : (endMs ?? startMs),
  };
}
