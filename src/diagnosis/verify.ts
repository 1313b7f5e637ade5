/** Turns the diagnoses of an earlier and a later run into what the verification of a fix needs. */

import { distinct } from '../common/collections.ts';
import { overlap } from '../common/interval.ts';
import { readEvidence } from '../differences/read-evidence.ts';
import type { EarlierFault } from '../differences/verification/faults.ts';
import { EARLIER, type RowTest, RunPair } from '../differences/verification/run-pair.ts';
import type { Sign } from '../differences/verification/sign.ts';
import { type Findings, type Verification, verify } from '../differences/verification/verify.ts';
import { workloadOf } from '../system/names.ts';
import { type Fault as BrokenObject, describeObject, isFirm } from '../system/objects/find-problems.ts';
import { gapsOf } from './answer/coverage.ts';
import { type Change, firstRow, isBackground, isError } from './changes/change.ts';
import { sideOf } from './comparisons.ts';
import { harmOf } from './facts/requests/fault.ts';
import { checkCluster } from './facts/state/faults.ts';
import type { Anomaly } from './facts/work/anomaly.ts';
import type { Observed } from './observed.ts';
import { ERROR, WARNING } from './run/gravity.ts';
import { failedCommands } from './run/recordings.ts';
import { writersOf } from './run/run.ts';
import { isPhase, type Statement } from './run/statement.ts';

/** The most kinds of error, and of warning, of one run that are compared. */
const MAX_KINDS = 20;
/** From this many records on, a complaint shows a rate. The start of an incident is often logged once. */
const MIN_REPEATS = 3;
const CLUSTER_TOPICS: readonly Statement['topic'][] = ['nodes', 'links', 'leaders'];

export async function verifyFix(earlier: Observed, later: Observed): Promise<Verification> {
  const [old, run] = [earlier.run, later.run];
  const gaps: string[] = [];
  const evidence = await readEvidence([sideOf(old, old.rows, run), sideOf(run, run.rows, run)], {
    timezone: later.question.timezone,
    context: run.context,
    gaps,
    warnings: [],
    runOf: (side) => side,
  });
  const doubts = [
    ...failedCommands(run).map((failure) => `the ${failure}`),
    ...gapsOf(later).map((gap) => `this run was read only in part: ${gap}`),
    ...gapsOf(earlier).map((gap) => `the earlier run was read only in part: ${gap}`),
    ...(old.omitted.records + run.omitted.records > 0
      ? ['only the selected records of a reduced capture were compared']
      : []),
    ...gaps,
  ];
  return verify(new RunPair(evidence, later.question.period), { ...findingsOf(earlier, later), doubts });
}

function findingsOf(earlier: Observed, later: Observed): Omit<Findings, 'doubts'> {
  const { failure, episode } = earlier.incident ?? {};
  const ofWork = failuresOf(earlier).find(({ topic }) => topic === 'work');
  // If work went wrong over a lost link, the test of a fix cuts the link again.
  const isTrigger = ({ topic }: Statement): boolean => topic === 'links' && ofWork !== undefined;
  const chief = failure && isTrigger(failure) ? ofWork : failure;
  const [oldFailures = [], newFailures = []] = [earlier, later].map((diagnosis) =>
    failuresOf(diagnosis).filter((statement) => !isTrigger(statement)),
  );
  const ofFact = (statement: Statement): (EarlierFault | Sign)[] => faultsOfFact(statement, earlier, later);
  const failedTest = ({ log }: Change): RowTest | undefined =>
    log.decidedBy && ((row, side) => (side === EARLIER ? earlier : later).run.hasBadValue(row));
  const ofChange = (change: Change): EarlierFault => ({
    type: 'lines',
    row: firstRow(change),
    period: change.period,
    hasFailed: failedTest(change),
    isExcused: (row, side) => (side === EARLIER ? earlier : later).phaseOf(row) !== undefined,
  });

  const errors = complaintsOf(earlier, ERROR);
  const repeated = episode?.changes.find((change) => isError(change) && change.rows.length >= MIN_REPEATS);
  const lead = repeated ?? episode?.lead ?? (failure ? undefined : errors[0]);
  const ofLead = lead && chief === failure ? [ofChange(lead)] : [];
  const [requests, ofChief] = [requestFaults(earlier), chief ? ofFact(chief) : []];
  const main = [...ofChief, ...requests];
  // Failed requests count the work better than the lines of their errors do.
  const isLeadMain = ofChief.length === 0 && !requests.some((own) => own.problem !== 'slow');
  if (isLeadMain) main.push(...ofLead);
  // An error that spans the run is a fault of its own, which the fix was not meant for.
  const isOfIncident = (change: Change): boolean =>
    episode?.changes.includes(change) === true &&
    (change.behavior !== 'failing' || lead?.behavior === 'failing');
  const inIncident = new Set(later.incident?.episode?.changes.filter(isError));
  const [newLead] = later.incident?.failure ? [] : [later.incident?.episode?.lead];
  if (newLead) inIncident.add(newLead);
  return {
    main: main.length > 0 ? main : lastingRise(earlier),
    further: [
      ...oldFailures.filter((statement) => statement !== chief).flatMap(ofFact),
      ...(isLeadMain ? [] : ofLead),
      ...errors.filter((change) => change !== lead && isOfIncident(change)).map(ofChange),
    ],
    nodes: distinct(chief?.nodes ?? [], lead ? writersOf(earlier.run, lead.rows) : []),
    complaints: distinct(
      [...inIncident].slice(0, MAX_KINDS),
      complaintsOf(later, ERROR),
      complaintsOf(later, WARNING),
    ).map((change) => ({
      row: firstRow(change),
      hasFailed: failedTest(change),
      grade: inIncident.has(change) ? 'incident' : isError(change) ? 'error' : 'warning',
    })),
    failures: newFailures
      .filter(({ topic }) => topic !== 'metrics' || earlier.sources.some(({ counts }) => counts?.series))
      .filter((statement) => !oldFailures.some((old) => isSame(old, statement)))
      .map(sentenceOf),
  };
}

function failuresOf({ statements }: Observed): Statement[] {
  return statements.filter(({ failure }) => failure);
}

/** Those of a start or a stop are left out. The ones that are not background come first. */
function complaintsOf({ changes }: Observed, minGravity: number): Change[] {
  return changes
    .filter((change) => change.log.gravity >= minGravity && !isPhase(change.behavior))
    .sort((a, b) => Number(isBackground(a)) - Number(isBackground(b)) || b.rows.length - a.rows.length)
    .slice(0, MAX_KINDS);
}

function sentenceOf({ failure, text }: Statement): string {
  return failure?.sentence ?? text;
}

/** A fault of a cluster may hit another node in each run, and show as a node, a link or a leader that is lost. */
function isSame(old: Statement, now: Statement): boolean {
  if (CLUSTER_TOPICS.includes(old.topic)) return CLUSTER_TOPICS.includes(now.topic);
  if (old.topic === 'objects')
    return (
      now.topic === 'objects' &&
      old.nodes.some((name) => now.nodes.map(workloadOf).includes(workloadOf(name)))
    );
  return old.topic === now.topic && (old.topic !== 'requests' || subjectOf(old) === subjectOf(now));
}

/** A sentence up to its first count: `POST /orders on api failed`. */
function subjectOf(statement: Statement): string {
  return sentenceOf(statement).split(/ \d/)[0] ?? '';
}

/** Those of the incident whose routes are known. One without an onset counts only if it is the incident. */
function requestFaults({
  requestFaults: faults,
  incident,
}: Observed): Extract<EarlierFault, { type: 'requests' }>[] {
  const during = faults.filter(
    (own) => harmOf(own) && (!incident?.period || overlap(own.period, incident.period)),
  );
  return during
    .sort((a, b) => harmOf(b) - harmOf(a))
    .filter(
      ({ routes, before, place }) => routes[0] && (before || place.line === incident?.failure?.place?.line),
    )
    .map(({ problem, writer, routes, period, limitMs, times, before }) => ({
      type: 'requests',
      problem,
      writer,
      routes,
      period: before && period,
      slowMs: limitMs ?? Math.sqrt((times?.before ?? 0) * (times?.during ?? 0)),
    }));
}

/** A run without an incident may still have had a number that only grew, such as the size of a heap. */
function lastingRise({ shifts, incident }: Observed): EarlierFault[] {
  const rise = shifts.find(({ before, during, after }) => during > before && after === undefined);
  return rise && !incident
    ? [{ type: 'number', row: rise.typicalRow, label: rise.label, period: rise.period }]
    : [];
}

function faultsOfFact(statement: Statement, earlier: Observed, later: Observed): (EarlierFault | Sign)[] {
  const { topic, nodes, period, text } = statement;
  const what = sentenceOf(statement);
  if (topic === 'objects') return objectSigns(earlier, later);
  const again = failuresOf(later).find((other) => isSame(statement, other));
  const sign = (outcome: Sign['outcome'], after: string): Sign[] => [
    { what, before: 'found', after, outcome, sentence: again ? after : `${after}. Before: ${what}` },
  ];
  // Requests are counted by their routes, where these are known.
  const isCounted = earlier.requestFaults.some(
    ({ place, routes }) => place.line === statement.place?.line && routes[0],
  );
  if (topic === 'requests' && isCounted) return [];
  if (again) return sign('still there', sentenceOf(again));
  if (CLUSTER_TOPICS.includes(topic)) return [{ type: 'nodes', what, nodes, period }];
  if (topic === 'metrics') return [{ type: 'metric', service: nodes[0] ?? '', text, period }];
  if (topic === 'dumps') {
    if (later.state.blindSpot !== undefined) return sign('not exercised', later.state.blindSpot);
    const names = later.statements.flatMap((other) =>
      other.topic === 'dumps' ? other.nodes.map(workloadOf) : [],
    );
    return nodes.every((name) => names.includes(workloadOf(name)))
      ? sign('gone', 'no hang in the new dump')
      : sign('not exercised', 'this run has no dump under the same name');
  }
  const anomaly = earlier.work.anomalies[earlier.work.statements.indexOf(statement)];
  return anomaly
    ? [{ type: 'work', what, period, ...rowsOfAnomaly(anomaly) }]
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

function brokenObjects({ run, question }: Observed): BrokenObject[] {
  const { cluster } = run.loaded.inputs.system;
  return cluster ? checkCluster(run, cluster, question).faults.map(({ fault }) => fault) : [];
}

/** An object is fine only if the later state lists its workload, and nothing of that workload is broken. */
function objectSigns(earlier: Observed, later: Observed): Sign[] {
  const broken = brokenObjects(later);
  const listed = later.run.loaded.inputs.system.cluster?.objects.filter(({ form }) => form !== 'events');
  const roots = brokenObjects(earlier).filter((fault) => isFirm(fault) && !fault.cause);
  return roots.map((fault): Sign => {
    const { kind, metadata } = fault.object;
    const names = new Set([metadata.name, ...fault.culprits].map(workloadOf));
    const left = broken.find(({ culprits, object }) =>
      [object.metadata.name, ...culprits].some((name) => names.has(workloadOf(name))),
    );
    const isListed = listed?.some(
      (other) =>
        (other.kind === kind || other.kind === 'Pod') &&
        other.metadata.namespace === metadata.namespace &&
        names.has(workloadOf(other.metadata.name)),
    );
    const what = describeObject(fault);
    const row = { what, before: fault.text };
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
