/** What the request lines of the table show. */

import { overlap } from '../../../common/interval.ts';
import type { Difference } from '../../../requests/difference.ts';
import { surveyRequests } from '../../../requests/survey.ts';
import { countOf } from '../../../requests/weights.ts';
import { serviceOfNode } from '../../../table/requests/request-column.ts';
import { harmOf, type RequestFault, withoutRepeats } from './fault.ts';
import { differenceOf, type Found, NOTHING, type RequestContext, statementOf } from './found.ts';
import { findLeads } from './leads.ts';
import { countLines, type LineFault } from './line-faults.ts';
import { evenly, sampleLines } from './line-sample.ts';
import { readRequestLines } from './request-lines.ts';

/** Each is counted over all lines of its routes, and no page has room for more. */
const MAX_LEADS = 12;
/** The phases of this many bad requests decide whether they were to be expected. */
const PHASES_CHECKED = 50;
/**
 * What a fault keeps of its harm in the ranking. A line does not tell whether the fault arose in the service that
 * answered, or in one that it calls. With a gateway's status, it says that the fault is elsewhere.
 */
const KEPT = { answered: 0.6, reported: 0.15 };
const GATEWAY_STATUS = /^status 50[234]$/;

/** @param known the faults that spans show. Lines that tell of the same are left out. */
export async function observeLines(context: RequestContext, known: readonly RequestFault[]): Promise<Found> {
  const { run, clock, baselineRequests, gaps, traced, hasTime, phaseOf } = context;
  const lines = await readRequestLines(run);
  if (!lines.isComplete) gaps.add('the time budget ran out before all request lines were counted');
  const sample = sampleLines(run, lines);
  if (sample.length === 0) return NOTHING;
  const survey = surveyRequests(sample, hasTime);
  const leads = findLeads(survey).sort(
    (a, b) =>
      Number(a.problem !== 'failed') - Number(b.problem !== 'failed') || countOf(b.bad) - countOf(a.bad),
  );
  const isKnown = ({ problem, writer, period }: LineFault): boolean =>
    known.some(
      (other) =>
        other.problem === problem &&
        other.writer === serviceOfNode(run.loaded, writer) &&
        overlap(other.period, period),
    );
  const isExpected = ({ rows }: LineFault): boolean => {
    const checked = evenly(rows, PHASES_CHECKED);
    return 2 * checked.filter((row) => phaseOf(row) !== undefined).length > checked.length;
  };
  const counted = leads.slice(0, MAX_LEADS).flatMap((lead) => countLines(run, lines, survey, lead) ?? []);
  const withBaseline = (fault: LineFault): LineFault => {
    const { problem, writer, called, routes } = fault;
    if (problem === 'slow') return fault;
    const service = serviceOfNode(run.loaded, writer);
    return { ...fault, baseline: baselineRequests?.shareOf(problem, service, called, routes) };
  };
  const faults = withoutRepeats(counted.filter((fault) => !isKnown(fault))).map(withBaseline);
  const isEvidence = (fault: LineFault): boolean =>
    harmOf(fault) > 0 &&
    fault.component !== '' &&
    (!traced.has(fault.service) || fault.apart?.role === 'instance') &&
    !isExpected(fault);
  return {
    faults,
    statements: faults.map((fault) => statementOf(fault, clock, isExpected(fault))),
    differences: faults.filter(isEvidence).map((fault) => rowOf(context, fault)),
  };
}

function rowOf({ run, clock }: RequestContext, fault: LineFault): Difference {
  const { component, service, writer, errors } = fault;
  const row = differenceOf(fault, clock);
  const isReport = component === writer && GATEWAY_STATUS.test(errors[0] ?? '');
  return {
    ...row,
    component,
    service,
    harm: row.harm * (isReport ? KEPT.reported : KEPT.answered),
    scope: 'inclusive',
    suffering: writer === '' ? [] : [serviceOfNode(run.loaded, writer)],
  };
}
