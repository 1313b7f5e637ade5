/**
 * Chooses the incident of a run: the worst problem, its period, and the complaints (warnings and errors) that
 * were logged with it. `judge.ts` passes in the problems of all rules, and the verdict describes the
 * incident.
 *
 * Problems compete by weight, which is their harm, lowered if a problem was always there, is long over, or is
 * not what the user's symptom asks about. A failure is a harmful problem that a fact shows, such as a crash
 * or failed requests. An episode is a group of complaints that begin together. A bucket is one of the 60
 * parts of the run's time axis.
 */

import { isOfCommand } from '#catalog/tests/results';
import { maxBy } from '#common/collections';
import type { Period } from '#common/interval';
import { lengthOf, overlap, spanOf } from '#common/interval';
import type { Rows } from '#common/time-order';
import { timeliness } from '../../requests/suspects.ts';
import { BUCKETS } from '../changes/axis.ts';
import type { ChangeContext } from '../changes/behavior.ts';
import type { Change } from '../changes/change.ts';
import { byStart, isError } from '../changes/change.ts';
import type { Episode } from '../changes/episodes.ts';
import { episodeOf } from '../changes/episodes.ts';
import { isNamedIn } from '../changes/wording.ts';
import { factsOf, type Observed } from '../observed.ts';
import { writersOf } from '../run/run.ts';
import { AFTERMATH_MS } from './causes.ts';
import type { Problem } from './problem.ts';
import { isShownByFact, problemOf } from './problem.ts';
import { isSerious } from './rules/episodes.ts';

export interface Incident {
  /** The worst failure in the period. Undefined if the incident has only complaints. */
  readonly failure: Problem | undefined;
  readonly episode: Episode | undefined;
  readonly period: Period | undefined;
  /** Whether the trouble was there throughout the logs, and so has no onset. */
  readonly isSteady: boolean;
}

/** A problem that was always there keeps this share of its weight: a harm of 0.5 weighs 0.35. */
const STEADY_WEIGHT = 0.7;
/** If the symptom names a route with bad requests, bad requests on other routes keep half of their weight. */
const OTHER_ROUTE_WEIGHT = 0.5;
/** A failure that weighs over twice as much as the failure beside the worst episode wins: 0.5 against 0.2. */
const FAR_WORSE_FACTOR = 2;
/** A complaint accompanies a failure across a gap of up to this many buckets: 20 s in a 10-minute run. */
const MAX_GAP_BUCKETS = 2;
/** The gap is also limited to the length of the failure, or to 30 s for a shorter failure. */
const MIN_SLACK_MS = 30_000;
/** A complaint may begin this many buckets before its failure shows in a fact: 100 s in a 10-minute run. */
const BUCKETS_BEFORE = 10;

/** A failed test or job is nearly as serious as an outage, for the user who ran it. */
const TEST_HARM = 0.7;

/**
 * The incident of a run. Undefined if no problem does harm and no test failed.
 *
 * The first failed test says when to look, but explains nothing, so the test is not among the problems. The
 * incident is placed around the test if serious complaints accompany the test and the worst failure is at
 * another time. Otherwise the worst problem is preferred.
 */
export function incidentOf(observed: Observed, problems: readonly Problem[]): Incident | undefined {
  const [test] = factsOf(observed, 'test-failure');
  const worst = worstIncident(observed, problems);
  if (test === undefined) return worst;
  const ofTest = aroundFailure(observed, problemOf(test, { harm: TEST_HARM }));
  if (worst === undefined) return ofTest;
  if (test.period === undefined || isOfCommand(test.failure)) return worst;
  const isExplained = worst.failure?.period && overlap(worst.failure.period, test.period, AFTERMATH_MS);
  return ofTest.episode && !isExplained ? ofTest : worst;
}

function worstIncident(observed: Observed, problems: readonly Problem[]): Incident | undefined {
  const endMs = observed.run.period?.endMs ?? Infinity;
  const isRouteInSymptom = ({ fact }: Problem): boolean =>
    fact.type === 'requests' && isNamedIn(observed.question.symptom, fact.problem.routes[0] ?? '');
  const symptomNamesRoute = problems.some(isRouteInSymptom);
  // A failure that is long over is less likely what the user asks about, but still outranks a slight failure.
  const weightOf = (problem: Problem): number =>
    problem.harm *
    (problem.isSteady ? STEADY_WEIGHT : 1) *
    (symptomNamesRoute && problem.fact.type === 'requests' && !isRouteInSymptom(problem)
      ? OTHER_ROUTE_WEIGHT
      : 1) *
    (isShownByFact(problem) ? Math.sqrt(timeliness(problem, { endMs })) : 1);
  const candidates = preferMentioned(
    observed,
    problems.filter(({ harm }) => harm > 0),
  );
  const worst = maxBy(candidates, weightOf);
  if (worst === undefined) return undefined;
  const { fact, isSteady = false } = worst;
  if (fact.type !== 'episode') return aroundFailure(observed, worst);
  const { episode } = fact;
  // A failure that was always there accompanies everything, and says nothing about what began at some time.
  const concurrent = problems.filter(
    (problem) =>
      isShownByFact(problem) &&
      (isSteady || !problem.isSteady) &&
      accompanies(observed, episode.lead, problem),
  );
  const failure = maxBy(concurrent, weightOf);
  if (failure === undefined) return { failure, episode, period: episode.period, isSteady };
  // An episode does not make a slight failure the incident if another failure is far worse.
  const worse = candidates.filter(
    (problem) => isShownByFact(problem) && weightOf(problem) > FAR_WORSE_FACTOR * weightOf(failure),
  );
  return aroundFailure(observed, maxBy(worse, weightOf) ?? failure);
}

/**
 * The problems that have a record with an id from the symptom. Failing that, the problems on the nodes that
 * the symptom names. Failing that, all problems.
 */
function preferMentioned({ mentions, run }: Observed, problems: readonly Problem[]): readonly Problem[] {
  const named = new Set(mentions.ids.flatMap(({ rows }) => [...rows]));
  const rowsOf = ({ fact }: Problem): Rows[] =>
    fact.type === 'episode' ? fact.episode.changes.map(({ rows }) => rows) : [];
  const hasId = (problem: Problem): boolean =>
    rowsOf(problem).some((rows) => rows.some((row) => named.has(row)));
  const hasNode = (problem: Problem): boolean =>
    [...problem.nodes, ...rowsOf(problem).flatMap((rows) => writersOf(run, rows))].some((node) =>
      mentions.nodes.includes(node),
    );
  // A service may be named for any reason, so its steady errors do not displace an incident elsewhere.
  const lists = [
    named.size > 0 ? problems.filter(hasId) : [],
    mentions.nodes.length > 0 ? problems.filter((problem) => !problem.isSteady && hasNode(problem)) : [],
  ];
  return lists.find(({ length }) => length > 0) ?? problems;
}

/**
 * The incident made of a failure and the complaints that accompany it, if any of those complaints is serious.
 */
function aroundFailure(observed: Observed, failure: Problem): Incident {
  const concurrent = observed.episodes
    .flatMap(({ changes }) => changes)
    .filter(
      (change) =>
        (failure.isSteady || change.behavior !== 'failing') && accompanies(observed, change, failure),
    );
  const episode = concurrent.some((change) => isSerious(observed, change))
    ? episodeOf(observed, concurrent.sort(byStart))
    : undefined;
  const periods = [failure.fact.period, episode?.period].filter((period) => period !== undefined);
  const period = periods.length > 0 ? spanOf(periods) : undefined;
  return { failure, episode, period, isSteady: failure.isSteady === true };
}

/**
 * Whether a complaint is logged during a failure. Only a new error may have begun long before the failure.
 */
function accompanies({ run, axis }: ChangeContext, change: Change, { fact }: Problem): boolean {
  const { period, behavior } = change;
  if (period === undefined) return !run.isTimed;
  // A failure without a time is a state, which holds at the end of the logs.
  if (fact.period === undefined) return axis.bucketAt(period.endMs) >= BUCKETS - 1 - BUCKETS_BEFORE;
  const lead = axis.bucketAt(fact.period.startMs) - axis.bucketAt(period.startMs);
  const mayLead = lead <= BUCKETS_BEFORE || (behavior === 'new' && isError(change));
  // A few old records can make the buckets far longer than the failure.
  const slackMs = Math.min(MAX_GAP_BUCKETS * axis.widthMs, Math.max(MIN_SLACK_MS, lengthOf(fact.period)));
  return mayLead && overlap(period, fact.period, slackMs);
}

/**
 * The period in which bad requests belong to the incident. If the failure is itself about requests, that is
 * the failure's own period: errors may begin long before, and bad requests of that earlier time are another
 * incident.
 */
export function periodOfRequests({ failure, period }: Incident): Period | undefined {
  return failure?.fact.type === 'requests' ? failure.period : period;
}

/** Whether a problem belongs to the time of an incident. */
export function isPartOf(incident: Incident, problem: Problem): boolean {
  if (problem.role !== undefined || (problem.isSteady && !incident.isSteady)) return false;
  const period = problem.fact.type === 'requests' ? periodOfRequests(incident) : incident.period;
  return !period || !problem.period || overlap(problem.period, period, AFTERMATH_MS);
}
