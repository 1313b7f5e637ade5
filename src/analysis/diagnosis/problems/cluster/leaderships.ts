/**
 * The rule for the leaders of a replicated service. From the leadership facts of `facts/cluster`, it gives
 * `judge.ts` a problem for two leaders at once (an overlap), for no leader (a vacancy), for elections in
 * quick succession (churn), and for a lost majority. A tenure is the time for which one node led, and a term
 * is the number of an election.
 */

import { distinct } from '#common/collections';
import { contains, lengthOf, type Period } from '#common/interval';
import type { Leadership, Overlap, Vacancy } from '../../facts/cluster/leadership.ts';
import { hasSignal } from '../../facts/cluster/signal-rows.ts';
import type { Fact, Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import type { Run } from '../../run/run.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';

type LeadershipNaming = Partial<Problem>;

/**
 * The first three keys are the ways in which an overlap shows (`Overlap.shownBy`). Two leaders can lose
 * writes, which is worse than the lost link that lets it happen.
 */
const HARM = { term: 0.9, claim: 0.75, resignation: 0.75, vacancy: 0.6, churn: 0.4 };

/** A group of 2 needs no majority: one member may decide alone, as the primary of a pair does. */
const MIN_MEMBERS = 3;
/** A majority that is missing for less than 5 s only delays an election. */
const MIN_ABSENCE_MS = 5_000;
const ABSENCES = ['node-crash', 'process-pause', 'network-partition'];

/** @param failures the problems of nodes and links, since an absent node may explain a change of leader */
export function leadershipProblems(observed: Observed, failures: readonly Problem[]): Problem[] {
  const { run, cluster } = observed;
  const { map } = run.loaded.inputs;
  const membersWith = (leader = ''): string[] =>
    run.nodes.flatMap(({ name }) => (name && map.serviceOf(name) === map.serviceOf(leader) ? name : []));
  const named = (fact: Fact, name: LeadershipNaming): Problem =>
    problemOf(fact, { ...name, nodes: distinct(fact.nodes, membersWith(fact.nodes[0])) });
  return [
    ...factsOf(observed, 'two-leaders').map((fact) => named(fact, ofOverlap(run, fact.overlap))),
    ...cluster.leaderships.flatMap(({ tenures }) =>
      lostMajorities(membersWith(tenures[0]?.leader), failures),
    ),
    ...factsOf(observed, 'no-leader').map((fact) => named(fact, ofVacancy(run, fact.vacancy))),
    ...factsOf(observed, 'leaders').flatMap((fact) =>
      fact.leadership.isChurn ? named(fact, ofChurn(fact.leadership)) : [],
    ),
  ];
}

/**
 * If the next leader has a higher term, the old leader is only stale, and its peers refuse it. Without terms
 * that tell the two apart, both leaders are obeyed, which is a split brain.
 */
function ofOverlap(run: Run, { shownBy, tenure, next, period }: Overlap): LeadershipNaming {
  const isDeposed = (next.term ?? -Infinity) > (tenure.term ?? Infinity);
  return {
    pattern: isDeposed ? 'stale-leader' : 'split-brain',
    harm: HARM[shownBy],
    severity: isDeposed ? 'high' : 'critical',
    confidence: shownBy === 'resignation' ? CONFIDENCE.stated : CONFIDENCE.agreed,
    culprits: shownBy === 'term' ? [tenure.leader, next.leader] : [tenure.leader],
    isLasting:
      run.isWhole &&
      shownBy !== 'resignation' &&
      !tenure.endMs &&
      !next.endMs &&
      period.endMs >= (run.period?.endMs ?? 0) - MIN_ABSENCE_MS,
    evidence: [next.row, tenure.row],
  };
}

/**
 * An election can fail for other reasons than a missing majority, so a vacancy is only a `lead` unless a line
 * says that the quorum was lost or no leader follows.
 */
function ofVacancy(run: Run, { next, row }: Vacancy): LeadershipNaming {
  return {
    pattern: 'quorum-loss',
    harm: HARM.vacancy,
    confidence: hasSignal(run, row, ['quorum-lost']) || !next ? CONFIDENCE.stated : CONFIDENCE.lead,

    isLasting: next === undefined,
    evidence: [row],
  };
}

function ofChurn({ tenures, electionsMs }: Leadership): LeadershipNaming {
  const elected = tenures.flatMap((tenure, i) =>
    tenure.startMs !== undefined && electionsMs.includes(tenure.startMs)
      ? { tenure, previous: tenures[i - 1] }
      : [],
  );
  return {
    pattern: 'leader-election-churn',
    harm: HARM.churn,
    culprits: distinct(elected.flatMap(({ previous }) => previous?.leader ?? [])),

    evidence: elected.map(({ tenure }) => tenure.row),
  };
}

/**
 * The times at which at least half of the members, such as 2 of 3 or 2 of 4, were down, paused or cut off.
 */
function lostMajorities(members: readonly string[], problems: readonly Problem[]): Problem[] {
  const absences = problems.flatMap((problem) =>
    problem.period &&
    problem.confidence > CONFIDENCE.lead &&
    ABSENCES.includes(problem.pattern ?? '') &&
    problem.culprits.some((node) => members.includes(node))
      ? { ...problem, period: problem.period }
      : [],
  );
  if (members.length < MIN_MEMBERS) return [];
  return absences.flatMap(({ period: { startMs } }) => {
    const concurrent = absences.filter(({ period }) => contains(period, startMs));
    const away = members.filter((node) => concurrent.some(({ culprits }) => culprits.includes(node)));
    const period: Period = { startMs, endMs: Math.min(...concurrent.map((problem) => problem.period.endMs)) };
    // Two nodes that only lost each other may both still reach the rest.
    const isOnePair = concurrent.every(({ nodes }) => nodes.length <= 2) && concurrent.length === 1;
    if (2 * away.length < members.length || lengthOf(period) < MIN_ABSENCE_MS || isOnePair) return [];
    return problemOf(
      { type: 'no-majority', away, place: undefined, period, nodes: members },
      {
        pattern: 'quorum-loss',
        severity: 'critical',
        culprits: away,
        isLasting: concurrent.every(({ isLasting }) => isLasting),
        evidence: concurrent.flatMap((problem) => problem.evidence.slice(0, 1)),
      },
    );
  });
}
