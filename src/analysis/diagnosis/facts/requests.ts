/**
 * Finds which requests failed or were slow, where and for whom. The sources are spans and request lines,
 * which are log lines such as those of an access log. The results are facts, which the answer shows, and
 * deviations, by which suspects are ranked. Harm, from 0 to 1, says how bad a difference is.
 */

import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import { MIN_FACTOR } from '#common/statistics/change-test';
import type { Trace } from '#telemetry/requests/request';
import { type RequestColumn, serviceOfNode } from '#telemetry/table/requests/request-column';
import type { Difference } from '../../requests/difference.ts';
import { OperationTotals } from '../../requests/operation-totals.ts';
import { linePeerRows } from '../../requests/peers/line-peers.ts';
import { silenceRow } from '../../requests/peers/silence-rows.ts';
import { findLineProblems, measurementOfLines } from '../../requests/problems/line-problems.ts';
import { evenly } from '../../requests/problems/line-sample.ts';
import type { RequestProblem } from '../../requests/problems/problem.ts';
import type { RequestLines } from '../../requests/problems/request-lines.ts';
import { findSpanProblems } from '../../requests/problems/span-problems.ts';
import { surveyRequests } from '../../requests/survey.ts';
import type { Deviation, FactBase, Observations, Phase } from '../run/observations.ts';
import type { Question } from '../run/question.ts';
import { areAcceptedElsewhere } from '../run/replica-rejections.ts';
import { readRequestLines } from '../run/request-lines.ts';
import type { Run } from '../run/run.ts';
import type { Spans } from '../run/spans.ts';
import { tracedLines } from '../run/traced-lines.ts';
import { findEmptyResults } from './empty-results.ts';
import { type FailedSpansFact, observeSpanErrors, type SilentNodeFact } from './spans.ts';

export type RequestFact = FactBase &
  (
    | {
        readonly type: 'requests';
        readonly problem: RequestProblem;
        /**
         * Whether most of the requests belong to a start-up, a teardown or a planned restart, or are a
         * follower's rejections.
         */
        readonly isExpected: boolean;
      }
    /** A difference other than failed or slow requests, such as a missing call. */
    | { readonly type: 'request-change'; readonly difference: Difference }
    /** A node or a group that stands far apart from its peers. */
    | { readonly type: 'peers'; readonly difference: Difference }
    | FailedSpansFact
    | SilentNodeFact
  );

export interface RequestFacts extends Observations<RequestFact> {
  readonly ofSpans: readonly Deviation<RequestFact>[];
  readonly ofLines: readonly Deviation<RequestFact>[];
  /** The services that have spans, which show better than any other source how they are doing. */
  readonly traced: ReadonlySet<string>;
  /** Whether spans of the baseline fail about as often. */
  readonly areFailuresUsual: boolean;
  /** The number of spans with a 4xx status or its gRPC equal. */
  readonly rejectedSpans: number;
  /** The spans of the time in question, and those of the baseline. */
  readonly operations: OperationTotals;
  /** Whether a row logs a request and its route. */
  hasRoute(row: number): boolean;
}

interface Found {
  readonly facts: readonly RequestFact[];
  readonly deviations: readonly Deviation<RequestFact>[];
}

interface RequestContext {
  readonly run: Run;
  readonly question: Question;
  readonly traced: ReadonlySet<string>;
  /** Whether to begin another family of tests. */
  hasTime(): boolean;
  phaseOf(row: number): Phase | undefined;
}

const NOTHING: Found = { facts: [], deviations: [] };
/** The requests that were read are still tested for up to 3 s after the time budget ends. */
const GRACE_MS = 3_000;
/** A difference other than failed or slow requests is reported from this harm on. */
const NOTABLE = 0.2;
/**
 * The phases (such as start-up) of 50 evenly spaced bad requests decide whether the bad requests were to be
 * expected.
 */
const PHASES_CHECKED = 50;
const MAX_PEER_FACTS = 4;

export async function observeRequests(
  run: Run,
  question: Question,
  spans: Spans,
  phaseOf: RequestContext['phaseOf'],
): Promise<RequestFacts> {
  const { signal, deadlineMs = Infinity } = run.context;
  const gaps = new Set(spans.gaps);
  const hasTime = (): boolean => {
    signal?.throwIfAborted();
    const isLate = performance.now() > deadlineMs + GRACE_MS;
    if (isLate) gaps.add('the time budget ran out before all tests of requests were made');
    return !isLate;
  };
  const [traced, currentTraces] = [new Set<string>(), spans.traces.filter(({ isBaseline }) => !isBaseline)];
  for (const { requests } of currentTraces)
    for (const { operation } of requests) traced.add(operation.service);
  const context = { run, question, traced, hasTime, phaseOf };
  const ofSpans = traced.size > 0 ? await observeSpans(context, spans) : NOTHING;
  // The lines of reduced logs favor failed and slow requests, so their shares say nothing.
  const lines = run.omitted.records > 0 ? undefined : await readRequestLines(run, traced);
  if (lines?.isComplete === false) gaps.add('the time budget ran out before all request lines were counted');
  const ofLines = lines ? observeLines(context, lines, problemsIn(ofSpans.facts)) : NOTHING;
  const empty = lines ? findEmptyResults(run, hasTime) : [];
  const usual = spans.traces.filter(({ isBaseline }) => isBaseline);
  const failedSpans = countWith('failed', currentTraces);
  const operations = new OperationTotals();
  for (const trace of spans.traces)
    if (trace.isBaseline || (trace.requests[0]?.timeMs ?? 0) >= question.period.startMs)
      operations.add(trace);
  return {
    facts: [...ofSpans.facts, ...ofLines.facts, ...changesIn(empty, run.period?.endMs ?? 0)],
    ofSpans: ofSpans.deviations,
    ofLines: [...ofLines.deviations, ...empty.filter(({ component }) => component !== '')],
    gaps: [...gaps],
    warnings: spans.warnings,
    counts: { spans: spans.count, failedSpans },
    rejectedSpans: countWith('rejected', currentTraces),
    traced,
    operations,
    hasRoute: (row) => lines?.hasRoute(row) === true,
    areFailuresUsual:
      failedSpans * usual.length <= MIN_FACTOR * countWith('failed', usual) * currentTraces.length &&
      usual.length > 0,
  };
}

function countWith(wanted: 'failed' | 'rejected', traces: readonly Trace[]): number {
  return sumBy(traces, ({ requests }) => sumBy(requests, ({ outcome }) => Number(outcome === wanted)));
}

export function problemsIn(facts: readonly RequestFact[]): RequestProblem[] {
  return facts.flatMap((fact) => (fact.type === 'requests' ? fact.problem : []));
}

async function observeSpans(
  { run, hasTime, phaseOf }: RequestContext,
  { traces, store }: Spans,
): Promise<Found> {
  const survey = surveyRequests(traces, hasTime);
  const [lines, isSample] = [await tracedLines(run), store.sampling > 1];
  const { problems, table, further, steady } = findSpanProblems(survey, lines, isSample);
  const errors = observeSpanErrors({ run, survey, lines, problems, isSample, phaseOf });
  return {
    facts: [
      ...errors,
      ...problems.map((problem) => factOf(problem)),
      ...changesIn(further, survey.span.endMs),
      ...peerFacts(further),
    ],
    deviations: [
      ...table,
      ...Array.from(steady, ([problem, row]) => ({ ...row, fact: factOf(problem) })),
      ...errors.flatMap((fact) =>
        fact.type === 'silent-node' && fact.isFailing ? { ...silenceRow(fact), fact } : [],
      ),
    ],
  };
}

function observeLines(
  { run, question, traced, hasTime, phaseOf }: RequestContext,
  lines: RequestLines & RequestColumn,
  known: readonly RequestProblem[],
): Found {
  const found = findLineProblems(lines, known, hasTime).map((counted) => {
    const { failureMode, writer, called, routes, rows } = counted;
    const service = serviceOfNode(run.loaded, writer);
    const baseline =
      failureMode === 'slow'
        ? undefined
        : question.baselineRequests?.shareOf(failureMode, service, called, routes);
    const checked = evenly(rows, PHASES_CHECKED);
    const isExpected =
      2 * checked.filter((row) => phaseOf(row) !== undefined).length > checked.length ||
      (failureMode === 'rejected' && areAcceptedElsewhere(run, lines, rows));
    return { problem: { ...counted, baseline }, isExpected };
  });
  const told = [...known, ...found.map(({ problem }) => problem)];
  // A service with spans is left out, because its spans show the same differences.
  const apart = (hasTime() ? linePeerRows(lines, told) : []).filter(({ service }) => !traced.has(service));
  const deviations = found.flatMap(({ problem, isExpected }) => {
    const isNews = !traced.has(problem.service) || problem.apart?.role === 'instance';
    return isNews && !isExpected && problem.component !== ''
      ? { ...measurementOfLines(lines, problem), fact: factOf(problem) }
      : [];
  });
  return {
    facts: [...found.map(({ problem, isExpected }) => factOf(problem, isExpected)), ...peerFacts(apart)],
    deviations: [...deviations, ...apart],
  };
}

function factOf(problem: RequestProblem, isExpected = false): RequestFact {
  const { place, period, writer, called = '' } = problem;
  return { type: 'requests', problem, isExpected, place, period, nodes: [writer, called].filter(Boolean) };
}

/**
 * The differences that do harm by themselves.
 * @param endMs the time of the last request
 */
function changesIn(rows: readonly Difference[], endMs: number): RequestFact[] {
  const notable = rows.filter(
    ({ harm, scope, isOfPeers }) =>
      harm >= NOTABLE && !isOfPeers && scope !== 'contributing' && scope !== 'other-end',
  );
  return firstOfEach(notable, ({ why }) => why).map((difference) => {
    const { component, period, file, line } = difference;
    return {
      type: 'request-change',
      difference,
      place: { file, line },
      period: period && { startMs: period.startMs, endMs: period.endMs ?? endMs },
      nodes: [component].filter(Boolean),
    };
  });
}

/** @param rows the most harmful first. Only those that compare peers are taken. */
export function peerFacts(rows: readonly Difference[]): RequestFact[] {
  return rows
    .filter(({ isOfPeers }) => isOfPeers)
    .slice(0, MAX_PEER_FACTS)
    .map((difference) => {
      const { component, file, line } = difference;
      return { type: 'peers', difference, place: { file, line }, period: undefined, nodes: [component] };
    });
}
