/**
 * Decides whether a fix worked, from the diagnoses of an earlier run that had the problem and of a later run.
 * Recorded experiments are compared by their trials (runs of the command). Otherwise this file chooses the
 * signs of the earlier problem, which `verify` seeks in the later logs. A disturbance is an event such as a
 * restart. A trigger is the disturbance or injected fault that provoked the problem, and a test of the fix
 * must repeat it. A change says how one kind of log line behaves, and a complaint is a warning or worse.
 */

import { distinct } from '#common/collections';
import { ALL_TIME, contains, overlap } from '#common/interval';
import { lackOfDisturbance, recurs } from '#experiments/verdicts/disturbance';
import { verifyByExperiment } from '#experiments/verdicts/gone';
import { injectedTrigger } from '#experiments/verdicts/injected-trigger';
import type { Verification } from '#experiments/verdicts/outcome';
import {
  DISTURBANCES,
  type FaultedRun,
  hasFailed,
  isEvidence,
  lackOfEvidence,
  type Trial,
} from '#experiments/verdicts/trial';
import { workloadOf } from '#telemetry/system/names';
import { itemOf } from '../differences/evidence/line-store.ts';
import { readEvidence } from '../differences/read-evidence.ts';
import type { EarlierProblem } from '../differences/verification/problems.ts';
import { EARLIER, LATER, type RowTest, RunPair } from '../differences/verification/run-pair.ts';
import type { Sign } from '../differences/verification/sign.ts';
import { type Findings, MIN_REPEATS, verify } from '../differences/verification/verify.ts';
import { describeObject, isFirm } from '../objects/find-problems.ts';
import { flawOf } from '../objects/hangs.ts';
import { harmOf } from '../requests/problems/problem.ts';
import { gapsOf } from './answer/coverage.ts';
import type { Topic } from './answer/sentences/describe-fact.ts';
import { describeFact, topicOf } from './answer/sentences/describe-fact.ts';
import { type Change, firstRow, isBackground, isError } from './changes/change.ts';
import { sideOf } from './comparisons.ts';
import { problemsIn } from './facts/requests.ts';
import type { Anomaly } from './facts/work/anomaly.ts';
import { factsOf } from './observed.ts';
import { AFTERMATH_MS } from './problems/causes.ts';
import { disturbanceAt, disturbanceOf, findDisturbances } from './problems/disturbances.ts';
import type { Judged } from './problems/judge.ts';
import type { Problem } from './problems/problem.ts';
import { isShownByFact, partsOf } from './problems/problem.ts';
import { trialsOf } from './problems/trials.ts';
import { ERROR, WARNING } from './run/error-score.ts';
import { isPhase } from './run/observations.ts';
import { failedCommands } from './run/recordings.ts';
import { writersOf } from './run/run.ts';

/** A fact that makes an incident. */
type Failure = Problem['fact'];

/** The most kinds of error, and of warning, of one run that are compared. */
const MAX_KINDS = 20;
const CLUSTER_TOPICS: readonly (Topic | undefined)[] = ['nodes', 'links', 'leaders'];

export async function verifyFix(earlier: Judged, later: Judged): Promise<Verification> {
  const [before, after] = [trialsOf(earlier), trialsOf(later)];
  if (!before.some(hasFailed) || after.length === 0) return verifyByLogs(earlier, later, after);
  const unreadable = later.run.loaded.inputs.recordings.find(({ isUnreadable }) => isUnreadable);
  return verifyByExperiment(before, after, unreadable?.gap);
}

async function verifyByLogs(earlier: Judged, later: Judged, after: readonly Trial[]): Promise<Verification> {
  const [old, run] = [earlier.run, later.run];
  const gaps: string[] = [];
  const evidence = await readEvidence(
    [sideOf(old, old.rows, run), sideOf(run, run.rows, run)],
    [old.telemetry, run.telemetry],
    { context: run.context, gaps, warnings: [] },
  );
  const injected = await injectedTrigger(faultedRunsOf(earlier));
  const faulted = faultedRunsOf(later);
  // Alone, a disturbance is the problem. Beside work that went wrong it is the trigger, which the test of a fix repeats.
  const [shown = [], shownNow = []] = [earlier, later].map((side) =>
    failuresOf(earlier).some(({ type }) => type === 'work')
      ? findDisturbances(side).map(({ name }) => name)
      : [],
  );
  const logged = DISTURBANCES.find((name) => shown.includes(name));
  const isTriggerKnown = (injected ?? logged) !== undefined;
  const further = injected?.furtherIn(faulted.filter(injected.isIn));
  const doubts = [
    ...failedCommands(run).map((failure) => `the ${failure}`),
    ...gapsOf(later).map((gap) => `this run was read only in part: ${gap}`),
    ...gapsOf(earlier).map((gap) => `the earlier run was read only in part: ${gap}`),
    ...(old.omitted.records + run.omitted.records > 0
      ? ['only the selected records of a reduced capture were compared']
      : []),
    ...gaps,
    ...(after.some(({ outcome }) => outcome === 'replayed') && !after.some(isEvidence)
      ? [lackOfEvidence(after)]
      : []),
    ...(injected && !faulted.some(injected.isIn) ? [await injected.lackIn(faulted)] : []),
    ...(further ? [further] : []),
    ...(!injected && logged && !recurs(logged, shownNow) ? [lackOfDisturbance(logged)] : []),
  ];
  const pair = new RunPair(evidence, later.question.period);
  return verify(pair, {
    ...signsOf(earlier, later, pair, isTriggerKnown),
    doubts,
    isTriggerKnown,
  });
}

/** A system that a test starts has faults too, though it has no command. */
function faultedRunsOf({ run }: Judged): FaultedRun[] {
  return run.loaded.inputs.recordings.flatMap(({ faults = [], commandRun }) =>
    faults.length > 0 ? { ...commandRun, faults } : [],
  );
}

/** @param isTriggered whether disturbances are the trigger, and so no problem */
function signsOf(
  earlier: Judged,
  later: Judged,
  pair: RunPair,
  isTriggered: boolean,
): Omit<Findings, 'doubts' | 'isTriggerKnown'> {
  const { episode } = earlier.incident ?? {};
  const failure = earlier.incident?.failure?.fact;
  const ofWork = failuresOf(earlier).find(({ type }) => type === 'work');
  const isTrigger = (fact: Failure): boolean => isTriggered && disturbanceOf(fact) !== undefined;
  const isProblemIn =
    ({ run }: Judged) =>
    (change: Change): boolean =>
      !(isTriggered && disturbanceAt(run, firstRow(change)));
  const chief = failure && isTrigger(failure) ? ofWork : failure;
  const [oldFailures = [], newFailures = []] = [earlier, later].map((diagnosis) =>
    failuresOf(diagnosis).filter((fact) => !isTrigger(fact)),
  );
  const isAgain = (old: Failure, now: Failure): boolean =>
    isSame(old, now) && hasLinesOf(old, now, later, pair);
  const ofFact = (fact: Failure): (EarlierProblem | Sign)[] =>
    problemsOfFact(
      fact,
      failuresOf(later).find((other) => isAgain(fact, other)),
      earlier,
      later,
    );
  const failedTest = ({ log }: Change): RowTest | undefined =>
    log.decidedBy && ((row, side) => (side === EARLIER ? earlier : later).run.hasBadValue(row));
  const ofChange = (change: Change): EarlierProblem => ({
    type: 'lines',
    row: firstRow(change),
    period: change.period,
    hasFailed: failedTest(change),
    isExcused: (row, side) => (side === EARLIER ? earlier : later).phaseOf(row) !== undefined,
  });

  const errors = complaintsOf(earlier, ERROR).filter(isProblemIn(earlier));
  // The start of an incident is often logged once.
  const repeated = episode?.changes.find((change) => isError(change) && change.rows.length >= MIN_REPEATS);
  const lead = repeated ?? episode?.lead ?? (failure ? undefined : errors[0]);
  const ofLead = lead && (!chief || chief === failure) && isProblemIn(earlier)(lead) ? [ofChange(lead)] : [];
  const [requests, ofChief] = [requestProblems(earlier), chief ? ofFact(chief) : []];
  const main = [...ofChief, ...requests];
  // Failed requests count the work better than the lines of their errors do.
  const isLeadMain = ofChief.length === 0 && !requests.some((candidate) => candidate.failureMode !== 'slow');
  if (isLeadMain) main.push(...ofLead);
  // An error that spans the run is a problem of its own, which the fix was not meant for.
  const isOfIncident = (change: Change): boolean =>
    episode?.changes.includes(change) === true &&
    (change.behavior !== 'failing' || lead?.behavior === 'failing');
  const inIncident = new Set(later.incident?.episode?.changes.filter(isError));
  const [newLead] = later.incident?.failure ? [] : [later.incident?.episode?.lead];
  if (newLead) inIncident.add(newLead);
  const gradeOf = (change: Change): Findings['complaints'][number]['grade'] => {
    if (inIncident.has(change)) return change.log.kind.level === 'fatal' ? 'fatal' : 'incident';
    return isError(change) ? 'error' : 'warning';
  };
  return {
    main: main.length > 0 ? main : lastingRise(earlier),
    further: [
      ...oldFailures.filter((fact) => fact !== chief).flatMap(ofFact),
      ...(isLeadMain ? [] : ofLead),
      ...errors.filter((change) => change !== lead && isOfIncident(change)).map(ofChange),
    ],
    nodes: distinct(chief?.nodes ?? [], lead ? writersOf(earlier.run, lead.rows) : []),
    complaints: distinct(
      [...inIncident].slice(0, MAX_KINDS),
      complaintsOf(later, ERROR),
      complaintsOf(later, WARNING),
    )
      .filter(isProblemIn(later))
      .map((change) => ({
        row: firstRow(change),
        hasFailed: failedTest(change),
        grade: gradeOf(change),
      })),
    failures: newFailures
      .filter((fact) => topicOf(fact) !== 'metrics' || earlier.sources.some(({ counts }) => counts?.series))
      .filter((fact) => !oldFailures.some((old) => isAgain(old, fact)))
      .map((fact) => describeFact(later.run, fact).sentence),
  };
}

function failuresOf({ problems }: Judged): Failure[] {
  return partsOf(problems).flatMap((problem) => (isShownByFact(problem) ? problem.fact : []));
}

/**
 * The most important complaints from an error score on, apart from those of a start or a stop. Background
 * noise comes last.
 */
function complaintsOf({ changes }: Judged, minErrorScore: number): Change[] {
  return changes
    .filter((change) => change.log.errorScore >= minErrorScore && !isPhase(change.behavior))
    .sort((a, b) => Number(isBackground(a)) - Number(isBackground(b)) || b.rows.length - a.rows.length)
    .slice(0, MAX_KINDS);
}

/** A problem of a cluster may hit another node in each run, and show as a node, a link or a leader that is lost. */
function isSame(old: Failure, now: Failure): boolean {
  if (CLUSTER_TOPICS.includes(topicOf(old))) return CLUSTER_TOPICS.includes(topicOf(now));
  if (old.type === 'object')
    return (
      now.type === 'object' && old.nodes.some((name) => now.nodes.map(workloadOf).includes(workloadOf(name)))
    );
  return topicOf(old) === topicOf(now) && subjectOf(old) === subjectOf(now);
}

/** Whether a later failure of a cluster has a line that the earlier one had too. A reset connection is no partition again. */
function hasLinesOf({ period = ALL_TIME }: Failure, now: Failure, later: Judged, pair: RunPair): boolean {
  const rows = partsOf(later.problems)
    .flatMap(({ fact, evidence }) => (fact === now && CLUSTER_TOPICS.includes(topicOf(now)) ? evidence : []))
    .filter((row) => typeof row === 'number');
  const times = rows.flatMap((row) => pair.timesOf(pair.linesLike(itemOf(row, LATER)), EARLIER));
  return (
    rows.length === 0 ||
    times.some((timeMs) => Number.isNaN(timeMs) || contains(period, timeMs, AFTERMATH_MS))
  );
}

/** Which requests went wrong, and how. */
function subjectOf(fact: Failure): string | undefined {
  if (fact.type === 'request-change') return [fact.difference.service, fact.difference.measure].join('\n');
  if (fact.type !== 'requests') return undefined;
  const { failureMode, writer, called, routes } = fact.problem;
  return [failureMode, writer, called, routes[0]].join('\n');
}

/**
 * The incident's problems of requests whose routes are known. A problem without an onset counts only if it is
 * the incident itself.
 */
function requestProblems({ requests, incident }: Judged): Extract<EarlierProblem, { type: 'requests' }>[] {
  const during = problemsIn(requests.facts).filter(
    (candidate) => harmOf(candidate) && (!incident?.period || overlap(candidate.period, incident.period)),
  );
  return during
    .sort((a, b) => harmOf(b) - harmOf(a))
    .filter(
      ({ routes, before, place }) =>
        routes[0] && (before || place.line === incident?.failure?.fact.place?.line),
    )
    .map(({ failureMode, writer, called, routes, period, limitMs, times, before }) => ({
      type: 'requests',
      failureMode,
      writer,
      called,
      routes,
      period: before && period,
      slowMs: limitMs ?? Math.sqrt((times?.before ?? 0) * (times?.during ?? 0)),
    }));
}

/** A run without an incident may still have had a number that only grew, such as the size of a heap. */
function lastingRise({ shifts, incident }: Judged): EarlierProblem[] {
  const rise = shifts.find(({ before, during, after }) => during > before && after === undefined);
  return rise && !incident
    ? [{ type: 'number', row: rise.typicalRow, label: rise.label, period: rise.period }]
    : [];
}

/** @param again the same failure in the later run */
function problemsOfFact(
  fact: Failure,
  again: Failure | undefined,
  earlier: Judged,
  later: Judged,
): (EarlierProblem | Sign)[] {
  const { type, nodes, period } = fact;
  const { sentence: what, row: text } = describeFact(earlier.run, fact);
  if (type === 'object') return objectSigns(earlier, later);
  const sign = (outcome: Sign['outcome'], after: string): Sign[] => [
    { what, before: 'found', after, outcome, sentence: again ? after : `${after}. Before: ${what}` },
  ];
  // Requests are counted by their routes, where these are known.
  if (type === 'requests' && fact.problem.routes[0]) return [];
  if (again) return sign('still there', describeFact(later.run, again).sentence);
  if (CLUSTER_TOPICS.includes(topicOf(fact))) return [{ type: 'nodes', what, nodes, period }];
  if (topicOf(fact) === 'metrics') return [{ type: 'metric', service: nodes[0] ?? '', text, period }];
  if (type === 'hang') {
    const isFlawed = factsOf(later, 'threads').some(({ process }) => flawOf(process.dump));
    if (isFlawed && later.state.blindSpot) return sign('not exercised', later.state.blindSpot);
    const names = factsOf(later, 'threads').flatMap((other) => other.nodes.map(workloadOf));
    return nodes.every((name) => names.includes(workloadOf(name)))
      ? sign('gone', 'no hang in the new dump')
      : sign('not exercised', 'this run has no dump under the same name');
  }
  return type === 'work'
    ? [{ type: 'work', what, period, ...rowsOfAnomaly(fact.anomaly) }]
    : sign('not exercised', 'not found, but nothing shows that the same work ran again');
}

function rowsOfAnomaly(anomaly: Anomaly): { rows: readonly number[]; steps: readonly number[] } {
  if (anomaly.type === 'diverged') return { rows: anomaly.rows, steps: anomaly.reports };
  const rows = anomaly.cases.map(({ row }) => row);
  const deviating = new Set(anomaly.cases.map(({ item }) => item));
  // The first and the last ids may be cut off by the ends of the logs.
  const ordinary = anomaly.family.items.filter((item) => !deviating.has(item));
  return { rows, steps: [...(ordinary[ordinary.length >> 1]?.rows ?? rows.slice(0, 1))] };
}

/** An object is fine only if the later state lists its workload, and nothing of that workload is broken. */
function objectSigns(earlier: Judged, later: Judged): Sign[] {
  const broken = factsOf(later, 'object').map(({ problem }) => problem);
  const listed = later.run.loaded.inputs.system.cluster?.objects.filter(({ form }) => form !== 'events');
  const roots = factsOf(earlier, 'object')
    .map(({ problem }) => problem)
    .filter((problem) => isFirm(problem) && !problem.cause);
  return roots.map((problem): Sign => {
    const { kind, metadata } = problem.object;
    const names = new Set([metadata.name, ...problem.culprits].map(workloadOf));
    const left = broken.find(({ culprits, object }) =>
      [object.metadata.name, ...culprits].some((name) => names.has(workloadOf(name))),
    );
    const isListed = listed?.some(
      (other) =>
        (other.kind === kind || other.kind === 'Pod') &&
        other.metadata.namespace === metadata.namespace &&
        names.has(workloadOf(other.metadata.name)),
    );
    const what = describeObject(problem);
    const row = { what, before: problem.text };
    if (left)
      return {
        ...row,
        after: left.text,
        outcome: 'still there',
        sentence: `${describeObject(left)} ${left.text}`,
      };
    return isListed
      ? {
          ...row,
          after: 'no problem',
          outcome: 'gone',
          sentence: `the workload of ${what} is listed without a problem`,
        }
      : { ...row, after: 'not listed', outcome: 'not exercised', sentence: `this run does not list ${what}` };
  });
}
