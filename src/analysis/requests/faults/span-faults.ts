/** The faults that spans show, counted where the error arose or the time was spent. */

import { soleItem } from '#common/collections';
import { valueInContext } from '../context.ts';
import type { Difference, Measurement } from '../difference.ts';
import { kindOf } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import { requestTable } from '../table/request-table.ts';
import type { LoggedLine } from '../table/steps.ts';
import { hasExamples, isSampled, largestFirst, medianOf, weightOf } from '../weights.ts';
import {
  countRequests,
  MEASURES,
  measurementOf,
  noticeability,
  type RequestFault,
  withoutRepeats,
} from './fault.ts';
import type { Lead } from './leads.ts';
import { findLeads } from './leads.ts';

export interface SpanFaults {
  readonly faults: readonly RequestFault[];
  /** The rows for the ranking, and those of them that are about none of the faults. */
  readonly table: readonly Difference[];
  readonly further: readonly Difference[];
  /** Steady errors that hit only a part of an operation's work, for which the table has no row. */
  readonly steady: ReadonlyMap<RequestFault, Measurement>;
}

/**
 * @param lines the log records with the ids of their traces
 * @param isEstimate whether the traces are a sample
 */
export function findSpanFaults(
  survey: RequestSurvey,
  lines: readonly LoggedLine[],
  isEstimate: boolean,
): SpanFaults {
  const table = requestTable(survey, lines);
  const found = findLeads(survey).flatMap((lead) => {
    const fault = countSpans(survey, lead, isEstimate);
    return fault ? { fault, tested: lead.tested } : [];
  });
  const isTold = (row: Difference): boolean =>
    found.some(({ fault, tested }) => (row.fault ? tested === row.fault : isAbout(row, fault)));
  const steady = new Map<RequestFault, Measurement>();
  for (const { fault, tested } of found) {
    if (tested !== undefined || table.some((row) => !row.isOfPeers && isAbout(row, fault))) continue;
    const { apart, writer: service } = fault;
    const replica = apart?.role === 'instance' ? soleItem(apart.values) : undefined;
    steady.set(fault, { ...measurementOf(fault), component: replica ?? service, service, scope: 'own' });
  }
  return {
    faults: withoutRepeats(found.map(({ fault }) => fault)),
    table: table.map(fadedIfSlight),
    further: table.filter((row) => row.isOfPeers || !isTold(row)),
    steady,
  };
}

/** The table weighs a delay by its share of a request. One that is over counts only as far as users noticed it. */
function fadedIfSlight(row: Difference): Difference {
  const { measure, period, times, harm } = row;
  const isPast = (measure === 'time' || measure === 'transit') && period?.endMs !== undefined;
  return isPast && times ? { ...row, harm: harm * noticeability(times) } : row;
}

/** A row that counts against a callee names the caller among those that suffer. */
function isAbout(
  { measure, service, suffering = [] }: Difference,
  { problem, writer }: RequestFault,
): boolean {
  return measure === MEASURES[problem] && (service === writer || suffering.includes(writer));
}

function countSpans({ usual }: RequestSurvey, lead: Lead, isEstimate: boolean): RequestFault | undefined {
  const { problem, onset, selector, tested } = lead;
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
    problem,
    writer: operation.service,
    called: undefined,
    routes: [
      ...new Set([
        ...byOperation.map(([operation]) => operation.name),
        ...items.map((request) => request.operation.name),
      ]),
    ],
    errors: largestFirst(problem === 'slow' ? [] : lead.bad, kindOf).flatMap(
      ([, badRequests]) => badRequests[0]?.error || [],
    ),
    times:
      problem === 'slow'
        ? { before: usual(operation).durationMs, during: medianOf(worst, ({ durationMs }) => durationMs) }
        : undefined,
    isEstimate: isEstimate || isSampled(items) || hasExamples(items),
    place: { file: first.file, line: first.line },
  };
}
