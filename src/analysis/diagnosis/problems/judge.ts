/**
 * Turns what was observed in a run into ranked problems. `observe.ts` calls `judge`, and the verdict, the
 * suspects and the findings of the answer all follow its ranking. The steps are:
 * 1. Run the rules, which turn facts and log lines into problems (`problem.ts`).
 * 2. Choose the incident: the time of the worst harm (`incident.ts`).
 * 3. Merge duplicate problems (`merge.ts`), and link causes to effects (`causes.ts`).
 * 4. Rank the problems, name the suspects (`suspects.ts`), and test the first problem (`root-cause.ts`).
 */

import { SEVERITIES } from '#catalog/patterns/categories';
import { overlap } from '#common/interval';
import type { Precursor } from '../changes/just-before.ts';
import { findPrecursors, lineBeforeEach } from '../changes/just-before.ts';
import type { Interest } from '../changes/relevance.ts';
import type { Observed } from '../observed.ts';
import type { Causes } from './causes.ts';
import { byStart, findCauses, isBasicProblem, isSymptom } from './causes.ts';
import { downtimeProblems } from './cluster/downtimes.ts';
import { leadershipProblems } from './cluster/leaderships.ts';
import { lossProblems } from './cluster/losses.ts';
import type { Incident } from './incident.ts';
import { incidentOf, isPartOf } from './incident.ts';
import { mergeProblems } from './merge.ts';
import type { Problem, Rule } from './problem.ts';
import { CONFIDENCE } from './problem.ts';
import { isRootCause } from './root-cause.ts';
import { dropouts } from './rules/dropouts.ts';
import { episodeProblems } from './rules/episodes.ts';
import { memoryLeaks, risenNumbers } from './rules/numbers.ts';
import { agentProblems, serviceExits } from './rules/processes.ts';
import { programErrors } from './rules/program-errors.ts';
import { projectProblems } from './rules/project.ts';
import { requestProblems, retryStorms } from './rules/requests.ts';
import { snapshotProblems } from './rules/snapshots.ts';
import { statedProblems } from './rules/stated.ts';
import { workProblems } from './rules/work.ts';
import type { Origin, Suspect } from './suspects.ts';
import { atOrigin, findOrigins, suspectsOf } from './suspects.ts';

export interface Judged extends Observed {
  /** The likeliest root cause first. */
  readonly problems: readonly Problem[];
  readonly causes: Causes;
  /** Undefined for a healthy run. */
  readonly incident: Incident | undefined;
  /** The first problem, if it passes `isRootCause`. */
  readonly rootCause: Problem | undefined;
  readonly suspects: readonly Suspect[];
  readonly origins: readonly Origin[];
  readonly interest: Interest;
  readonly precursors: readonly Precursor[];
}

/**
 * The order matters. Each rule gets the harmful problems of the earlier rules, and many rules set their
 * severity by those problems, so the rules that find harm come first.
 */
const RULES: readonly Rule[] = [
  serviceExits,
  downtimeProblems,
  lossProblems,
  leadershipProblems,
  snapshotProblems,
  agentProblems,
  workProblems,
  requestProblems,
  memoryLeaks,
  episodeProblems,
  projectProblems,
  statedProblems,
  retryStorms,
  risenNumbers,
  dropouts,
  programErrors,
];
/** All pairs of problems are compared, so only the 200 most severe problems are kept. */
const MAX_PROBLEMS = 200;

export function judge(observed: Observed): Judged {
  const { run, changes, episodes, fit } = observed;
  const found = findProblems(observed);
  const incident = incidentOf(observed, found);
  const origins = incident ? findOrigins(observed, incident) : [];
  const settled = found.map((problem) => (incident ? atOrigin(problem, origins) : withoutIncident(problem)));
  // If a file was not read to its end, the unread part may contradict a problem, so no problem stays
  // `agreed`.
  const capConfidenceIfPartial = (problem: Problem): Problem =>
    run.isWhole || problem.confidence < CONFIDENCE.agreed
      ? problem
      : { ...problem, confidence: CONFIDENCE.stated };
  const causes = findCauses(run, mergeProblems(run, settled).map(capConfidenceIfPartial));
  const problems = inOrder(causes, incident);
  const roots = problems.filter(
    (problem) => incident && isPartOf(incident, problem) && !causes.get(problem)?.length,
  );
  const suspects = suspectsOf(observed, roots, origins);
  const [first, onsetMs] = [problems[0], incident?.period?.startMs];
  const lead = incident?.episode?.lead;
  const suspected = new Set(suspects[0] && run.loaded.nodes.named(suspects[0].service));
  return {
    ...observed,
    problems,
    causes,
    incident,
    rootCause: first && isRootCause(observed, first, causes, onsetMs) ? first : undefined,
    suspects,
    origins,
    interest: { lead, onsetMs: onsetMs ?? episodes[0]?.period?.startMs, suspected, fit },
    precursors: [
      lead && lineBeforeEach(run, lead),
      ...(onsetMs === undefined ? [] : findPrecursors(observed, changes, onsetMs)),
    ].filter((precursor) => precursor !== undefined),
  };
}

function findProblems(observed: Observed): Problem[] {
  const isAsked = ({ period, isLasting }: Problem): boolean =>
    !period || overlap({ ...period, ...(isLasting && { endMs: undefined }) }, observed.question.period);
  const worstFirst = (a: Problem, b: Problem): number =>
    SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity);
  let problems: Problem[] = [];
  for (const rule of RULES) {
    const found = rule(
      observed,
      problems.filter(({ harm }) => harm > 0),
    );
    problems = [...problems, ...found.filter(isAsked)].sort(worstFirst).slice(0, MAX_PROBLEMS);
  }
  return problems;
}

/** In a run without an incident, a problem is only a risk or background. Only a risk can stay `medium`. */
function withoutIncident(problem: Problem): Problem {
  const severity = problem.severity === 'info' ? 'info' : 'low';
  return problem.role === 'risk' && problem.severity === 'medium'
    ? problem
    : { ...problem, severity, role: problem.role ?? 'background' };
}

/**
 * Ranks the problems by the criteria in turn: true or a higher number wins, and a tie goes to the next
 * criterion.
 */
function inOrder(causes: Causes, incident: Incident | undefined): Problem[] {
  const criteria: ((problem: Problem) => boolean | number)[] = [
    ({ role }) => role === undefined,
    (problem) => causes.get(problem)?.length === 0,
    (problem) => !incident || isPartOf(incident, problem),
    ({ confidence }) => confidence > CONFIDENCE.lead,
    ({ severity }) => severity === 'critical' || severity === 'high',
    ({ severity }) => severity !== 'low',
    ({ component }) => component !== undefined,
    (problem) => !isSymptom(problem) && problem.pattern !== 'program-error',
    isBasicProblem,
    ({ deeper = 0 }) => -deeper,
    ({ confidence }) => confidence,
    ({ culprits }) => culprits.length > 0,
    ({ severity }) => -SEVERITIES.indexOf(severity),
  ];
  return [...causes.keys()].sort(
    (a, b) =>
      criteria.reduce((order, criterion) => order || Number(criterion(b)) - Number(criterion(a)), 0) ||
      byStart(a, b),
  );
}
