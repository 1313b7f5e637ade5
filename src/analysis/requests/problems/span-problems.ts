/**
 * Turns a survey of spans into request problems (`problem.ts`) and rows for the ranking of suspects, for
 * `diagnosis/facts/requests.ts`. A problem is counted at the operation in which the error arose or the time was spent.
 *
 * A lead (`leads.ts`) is a set of failed or slow requests that may be a problem. Its `tested` is the change over time
 * in which it was found, and is absent if the requests were bad throughout. A problem's `apart` is the attribute that
 * its bad requests share, such as one replica. A row that `isOfPeers` compares replicas with each other.
 */

import { soleItem } from '#common/collections';
import { valueInContext } from '../context.ts';
import type { Difference, Measurement } from '../difference.ts';
import { kindOf } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import { requestTable } from '../table/request-table.ts';
import type { LoggedLine } from '../table/steps.ts';
import { hasExamples, isSampled, largestFirst, medianOf, weightOf } from '../weights.ts';
import type { Lead } from './leads.ts';
import { findLeads } from './leads.ts';
import {
  countRequests,
  MEASURES,
  measurementOf,
  noticeability,
  type RequestProblem,
  withoutRepeats,
} from './problem.ts';

export interface SpanProblems {
  readonly problems: readonly RequestProblem[];
  /** All rows for the ranking. */
  readonly table: readonly Difference[];
  /** The rows that say something that `problems` does not. */
  readonly further: readonly Difference[];
  /** Steady errors that hit only a part of an operation's work, for which the table has no row. */
  readonly steady: ReadonlyMap<RequestProblem, Measurement>;
}

/**
 * @param lines the log records with the ids of their traces
 * @param isEstimate whether the traces are a sample
 */
export function findSpanProblems(
  survey: RequestSurvey,
  lines: readonly LoggedLine[],
  isEstimate: boolean,
): SpanProblems {
  const table = requestTable(survey, lines);
  const found = findLeads(survey).flatMap((lead) => {
    const problem = countSpans(survey, lead, isEstimate);
    return problem ? { problem, tested: lead.tested } : [];
  });
  const isReported = (row: Difference): boolean =>
    found.some(({ problem, tested }) => (row.problem ? tested === row.problem : isAbout(row, problem)));
  // One trace has no rate of errors, and the answer lists its failed spans anyway.
  const isRate = ({ measure }: Difference): boolean => measure !== 'errors' || survey.entries.length > 1;
  const steady = new Map<RequestProblem, Measurement>();
  for (const { problem, tested } of found) {
    if (tested !== undefined || table.some((row) => !row.isOfPeers && isAbout(row, problem))) continue;
    const { apart, writer: service } = problem;
    const replica = apart?.role === 'instance' ? soleItem(apart.values) : undefined;
    steady.set(problem, { ...measurementOf(problem), component: replica ?? service, service, scope: 'own' });
  }
  return {
    problems: withoutRepeats(found.map(({ problem }) => problem)),
    table: table.map(discountPastDelay),
    further: table.filter((row) => row.isOfPeers || (isRate(row) && !isReported(row))),
    steady,
  };
}

/**
 * Scales the harm of a delay that is over by how much users noticed it. The table weighs a delay only by its share of
 * the request's duration.
 */
function discountPastDelay(row: Difference): Difference {
  const { measure, period, times, harm } = row;
  const isPast = (measure === 'time' || measure === 'transit') && period?.endMs !== undefined;
  return isPast && times ? { ...row, harm: harm * noticeability(times) } : row;
}

/** Whether a row describes a problem. A row that counts against a callee names the caller in `suffering`. */
function isAbout(
  { measure, service, suffering = [] }: Difference,
  { failureMode, writer }: RequestProblem,
): boolean {
  return measure === MEASURES[failureMode] && (service === writer || suffering.includes(writer));
}

function countSpans({ usual }: RequestSurvey, lead: Lead, isEstimate: boolean): RequestProblem | undefined {
  const { failureMode, onset, selector, tested } = lead;
  const items = lead.all.filter(({ trace }) => !trace.isBaseline);
  const members = tested?.bad ?? new Set(lead.bad);
  const counts = countRequests(
    {
      items,
      timeOf: ({ timeMs }) => timeMs,
      weightOf,
      isBad: (request) => members.has(request),
      valueOf: valueInContext,
    },
    onset,
    selector,
  );
  const bad = items.filter(
    (request) =>
      members.has(request) &&
      request.timeMs >= counts.period.startMs &&
      request.timeMs <= counts.period.endMs,
  );
  const byOperation = largestFirst(bad, ({ operation }) => operation);
  const [operation, worst = []] = byOperation[0] ?? [];
  const [first] = worst;
  if (operation === undefined || first === undefined) return undefined;
  return {
    ...counts,
    failureMode,
    writer: operation.service,
    called: undefined,
    routes: [
      ...new Set([
        ...byOperation.map(([operation]) => operation.name),
        ...items.map((request) => request.operation.name),
      ]),
    ],
    errors: largestFirst(failureMode === 'slow' ? [] : lead.bad, kindOf).flatMap(
      ([, badRequests]) => badRequests[0]?.error || [],
    ),
    times:
      failureMode === 'slow'
        ? { before: usual(operation).durationMs, during: medianOf(worst, ({ durationMs }) => durationMs) }
        : undefined,
    isEstimate: isEstimate || isSampled(items) || hasExamples(items),
    place: { file: first.file, line: first.line },
  };
}
