/** What the spans show about requests. */

import { soleItem } from '../../../common/collections.ts';
import type { Difference } from '../../../requests/difference.ts';
import { surveyRequests } from '../../../requests/survey.ts';
import { requestTable } from '../../../requests/table/request-table.ts';
import { noticeability, type RequestFault, withoutRepeats } from './fault.ts';
import {
  differenceOf,
  type Found,
  MEASURES,
  NOTHING,
  type RequestContext,
  statementOf,
  statementsOfRows,
} from './found.ts';
import { findLeads } from './leads.ts';
import type { Spans } from './read-spans.ts';
import { countSpans } from './span-faults.ts';
import { tracedLines } from './traced-lines.ts';

export async function observeSpans(
  { run, clock, traced, hasTime }: RequestContext,
  { traces, store }: Spans,
): Promise<Found> {
  if (traced.size === 0) return NOTHING;
  const survey = surveyRequests(traces, hasTime);
  const table = requestTable(survey, await tracedLines(run));
  const found = findLeads(survey).flatMap((lead) => {
    const fault = countSpans(survey, lead, store.sampling > 1);
    return fault ? { fault, tested: lead.tested } : [];
  });
  const isTold = (row: Difference): boolean =>
    found.some(({ fault, tested }) => (row.fault ? tested === row.fault : isAbout(row, fault)));
  // The table has no row for steady errors that hit only a part of an operation's work.
  const steady = found.flatMap(({ fault, tested }): Difference | [] => {
    if (tested !== undefined || table.some((row) => isAbout(row, fault))) return [];
    const replica = fault.apart?.role === 'instance' ? soleItem(fault.apart.values) : undefined;
    return {
      ...differenceOf(fault, clock),
      component: replica ?? fault.writer,
      service: fault.writer,
      scope: 'own',
    };
  });
  const faults = withoutRepeats(found.map(({ fault }) => fault));
  const others = statementsOfRows(
    table.filter((row) => !isTold(row)),
    survey.span.endMs,
  );
  return {
    faults,
    statements: [...faults.map((fault) => statementOf(fault, clock)), ...others],
    differences: [...table.map(fadedIfSlight), ...steady],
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
