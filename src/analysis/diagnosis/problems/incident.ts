/** Finds the time of the worst problem, and the complaints that go with it. */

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
  /** The problem with the most harm that a fact shows in this time. Undefined if there are only complaints. */
  readonly failure: Problem | undefined;
  readonly episode: Episode | undefined;
  readonly period: Period | undefined;
  /** Whether it was there all the time. */
  readonly isSteady: boolean;
}

/** What a problem without an onset keeps of its weight. */
const STEADY = 0.7;
/** What bad requests keep of their weight if the symptom names others. */
const UNASKED = 0.5;
const FAR_WORSE = 2;
/** A fact and a complaint are of one time if they are at most this many buckets apart. */
const NEAR = 2;
const MIN_SLACK_MS = 30_000;
/** The complaints of a failure may begin this many buckets before it shows in a fact. */
const BUCKETS_BEFORE = 10;

/** A failed test or job is as serious as an outage, for those who ran it. */
const TEST_HARM = 0.7;

/**
 * Undefined if no problem does harm and no test failed. The first failed test says when to look. It explains nothing, so
 * it is not among the problems, and the worst of those is taken if nothing else went wrong in its time.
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
  const isAsked = ({ fact }: Problem): boolean =>
    fact.type === 'requests' && isNamedIn(observed.question.symptom, fact.problem.routes[0] ?? '');
  const hasAsked = problems.some(isAsked);
  // A failure that is long over is less likely the one in question, but still comes before a slight one.
  const weightOf = (problem: Problem): number =>
    problem.harm *
    (problem.isSteady ? STEADY : 1) *
    (hasAsked && problem.fact.type === 'requests' && !isAsked(problem) ? UNASKED : 1) *
    (isShownByFact(problem) ? Math.sqrt(timeliness(problem, { endMs })) : 1);
  const candidates = namedFirst(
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
  // Complaints do not lend their weight to a failure that is far slighter than another.
  const worse = candidates.filter(
    (problem) => isShownByFact(problem) && weightOf(problem) > FAR_WORSE * weightOf(failure),
  );
  return aroundFailure(observed, maxBy(worse, weightOf) ?? failure);
}

/** Those that have a record with an id of the symptom; else those of the nodes that it names; else all. */
function namedFirst({ mentions, run }: Observed, problems: readonly Problem[]): readonly Problem[] {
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

/** Whether a complaint is there during a failure. Only a new error may have begun long before it. */
function accompanies({ run, axis }: ChangeContext, change: Change, { fact }: Problem): boolean {
  const { period, behavior } = change;
  if (period === undefined) return !run.isTimed;
  // A failure without a time is a state, which holds at the end of the logs.
  if (fact.period === undefined) return axis.bucketAt(period.endMs) >= BUCKETS - 1 - BUCKETS_BEFORE;
  const lead = axis.bucketAt(fact.period.startMs) - axis.bucketAt(period.startMs);
  const mayLead = lead <= BUCKETS_BEFORE || (behavior === 'new' && isError(change));
  // A few old records can make the buckets far longer than the failure.
  const slackMs = Math.min(NEAR * axis.widthMs, Math.max(MIN_SLACK_MS, lengthOf(fact.period)));
  return mayLead && overlap(period, fact.period, slackMs);
}

/** Errors may begin long before requests go wrong. Other bad requests of that earlier time are another incident. */
export function periodOfRequests({ failure, period }: Incident): Period | undefined {
  return failure?.fact.type === 'requests' ? failure.period : period;
}

/** Whether a problem belongs to the time of an incident. */
export function isPartOf(incident: Incident, problem: Problem): boolean {
  if (problem.role !== undefined || (problem.isSteady && !incident.isSteady)) return false;
  const period = problem.fact.type === 'requests' ? periodOfRequests(incident) : incident.period;
  return !period || !problem.period || overlap(problem.period, period, AFTERMATH_MS);
}
