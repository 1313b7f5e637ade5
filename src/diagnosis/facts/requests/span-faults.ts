/** The faults that spans show, counted where the error arose or the time was spent. */

import { valueInContext } from '../../../requests/context.ts';
import { kindOf } from '../../../requests/series.ts';
import type { RequestSurvey } from '../../../requests/survey.ts';
import { hasExamples, isSampled, largestFirst, medianOf, weightOf } from '../../../requests/weights.ts';
import { countRequests, type RequestFault } from './fault.ts';
import type { Lead } from './leads.ts';

/** @param isEstimate whether the traces are a sample */
export function countSpans(
  { usual }: RequestSurvey,
  lead: Lead,
  isEstimate: boolean,
): RequestFault | undefined {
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
        ...byOperation.map(([own]) => own.name),
        ...items.map((request) => request.operation.name),
      ]),
    ],
    errors: largestFirst(problem === 'slow' ? [] : lead.bad, kindOf).flatMap(
      ([, own]) => own[0]?.error || [],
    ),
    times:
      problem === 'slow'
        ? { before: usual(operation).durationMs, during: medianOf(worst, ({ durationMs }) => durationMs) }
        : undefined,
    isEstimate: isEstimate || isSampled(items) || hasExamples(items),
    place: { file: first.file, line: first.line },
  };
}
