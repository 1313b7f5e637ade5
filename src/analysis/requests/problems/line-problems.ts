/**
 * Finds the problems in request lines (log lines that each report one request), for
 * `diagnosis/facts/requests.ts`. The statistical tests run on a sample (`line-sample.ts`) and yield leads.
 * Each lead is then counted over all lines, and attributed to the component that answered the requests.
 *
 * Terms:
 * - lead: a group of failed, rejected or slow ("bad") requests in the sample that may be a problem
 *   (`leads.ts`)
 * - onset: the period of a lead's bad requests; undefined if they occur throughout the input
 * - selector: the values of one attribute that set the bad requests apart, such as `version=2.1`
 * - writer: the service or node that logged the requests
 * - upstream: the server to which the writer, such as a proxy, sent a request
 */

import { distinct, soleItem } from '#common/collections';
import { highestFirst, increment } from '#common/counting';
import type { Period } from '#common/interval';
import { overlap } from '#common/interval';
import { median } from '#common/statistics/quantile';
import type { Rows, Times } from '#common/time-order';
import { countBefore, mergeRows, rowsWithin } from '#common/time-order';
import type { Operation } from '#telemetry/requests/request';
import type { Measurement } from '../difference.ts';
import { slowFrom } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import { surveyRequests } from '../survey.ts';
import { countOf, isSampled } from '../weights.ts';
import type { Lead } from './leads.ts';
import { findLeads } from './leads.ts';
import { sampleLines } from './line-sample.ts';
import { countRequests, harmOf, measurementOf, type RequestProblem, withoutRepeats } from './problem.ts';
import type { RequestLines } from './request-lines.ts';
import { NODE, UPSTREAM } from './request-lines.ts';

export interface LineProblem extends RequestProblem {
  /** The bad requests in the problem's period. */
  readonly rows: Rows;
  /** The server, replica or service that answered the bad requests. Empty if no line names it. */
  readonly component: string;
  readonly service: string;
}

/**
 * A period from a sample is extended to neighboring bad requests across gaps of up to this number of mean gaps, or 1 s
 * if that is more. With 30 bad requests in 60 s, gaps of up to 10 s are bridged.
 */
const MAX_MEAN_GAPS = 5;

/** The most leads that are counted. Each needs a pass over all lines of its routes, and no page has room for more. */
const MAX_LEADS = 12;
/**
 * Factors on the harm of a problem in the ranking. `answered`: a line does not show whether the problem arose in the
 * service that answered or in a callee. `reported`: the service's own 502, 503 or 504 says that the problem is
 * elsewhere. A harm of 0.8 becomes 0.48 or 0.12.
 */
const HARM_FACTOR = { answered: 0.6, reported: 0.15 };
const GATEWAY_STATUS = /^status 50[234]$/;

/** @param known the problems that spans show. The same problems in the lines are left out. */
export function findLineProblems(
  lines: RequestLines,
  known: readonly RequestProblem[],
  hasTime: () => boolean,
): LineProblem[] {
  const sample = sampleLines(lines);
  if (sample.length === 0) return [];
  const survey = surveyRequests(sample, hasTime);
  const leads = findLeads(survey).sort(
    (a, b) =>
      Number(a.failureMode !== 'failed') - Number(b.failureMode !== 'failed') ||
      countOf(b.bad) - countOf(a.bad),
  );
  const isKnown = ({ failureMode, writer, period }: LineProblem): boolean =>
    known.some(
      (other) =>
        other.failureMode === failureMode &&
        other.writer === lines.serviceOf(writer) &&
        overlap(other.period, period),
    );
  const counted = leads.slice(0, MAX_LEADS).flatMap((lead) => countLines(lines, survey, lead) ?? []);
  return withoutRepeats(counted.filter((problem) => !isKnown(problem)));
}

export function measurementOfLines({ serviceOf }: RequestLines, problem: LineProblem): Measurement {
  const { component, service, writer, errors } = problem;
  const isReport = component === writer && GATEWAY_STATUS.test(errors[0] ?? '');
  return {
    ...measurementOf(problem),
    component,
    service,
    harm: harmOf(problem) * (isReport ? HARM_FACTOR.reported : HARM_FACTOR.answered),
    scope: 'inclusive',
    suffering: writer === '' ? [] : [serviceOf(writer)],
  };
}

/** Counts a lead over all lines. Undefined if no bad request lies in the period of the problem. */
function countLines(lines: RequestLines, { usual }: RequestSurvey, lead: Lead): LineProblem | undefined {
  const { table } = lines;
  const { failureMode, factor = 1, selector } = lead;
  const operations = distinct(lead.all.map(({ operation }) => operation));
  const rowsOf = (operation: Operation): Rows => lines.byOperation.get(operation) ?? new Int32Array();
  // Rejections with other statuses, such as the usual 404s, are no part of the problem.
  const statuses = new Set(lead.bad.map(({ status }) => status));
  const limitOf = (operation: Operation): number => Math.round(slowFrom(usual(operation).ownMs, factor));
  const badOf = (operation: Operation): Rows => {
    const limitMs = limitOf(operation);
    return rowsOf(operation).filter((row) => {
      const { outcome, status = 0 } = lines.kindOf(row);
      if (failureMode === 'slow') return outcome !== 'failed' && lines.durationOf(row) > limitMs;
      return outcome === failureMode && (failureMode === 'failed' || statuses.has(status));
    });
  };
  const byOperation = new Map(operations.map((operation) => [operation, badOf(operation)]));
  const bad = mergeRows(table, [...byOperation.values()]);
  const isBad = new Uint8Array(table.time.length);
  for (const row of bad) isBad[row] = 1;
  const onset = lead.onset && isSampled(lead.bad) ? widen(table, bad, lead.onset) : lead.onset;
  const field = selector && lines.field(selector.name);
  const counts = countRequests(
    {
      items: mergeRows(table, operations.map(rowsOf)),
      timeOf: (row) => table.timeOf(row),
      weightOf: () => 1,
      isBad: (row) => isBad[row] === 1,
      valueOf: (row, name) =>
        name === NODE
          ? lines.kindOf(row).node
          : name === UPSTREAM
            ? lines.kindOf(row).upstream
            : field?.(row),
    },
    onset,
    selector?.name === 'operation' ? undefined : selector,
  );
  const rows = rowsWithin(table, bad, counts.period);
  const ranked = highestFirst(
    [...byOperation].map(([operation, operationRows]) => [
      operation,
      rowsWithin(table, operationRows, counts.period).length,
    ]),
  ).map(([operation]) => operation);
  const [worst] = ranked;
  if (worst === undefined || rows[0] === undefined) return undefined;
  const { writer, called } = lines.kindOf(rowsOf(worst)[0] ?? rows[0]);
  const errors = new Map<number | undefined, number>();
  for (const row of failureMode === 'slow' ? [] : rows) increment(errors, lines.kindOf(row).status);
  const slowMs = (): number =>
    median(Array.from(rowsWithin(table, byOperation.get(worst) ?? rows, counts.period), lines.durationOf));
  const problem: RequestProblem = {
    ...counts,
    writer,
    called,
    failureMode,
    // Set if the counts stand for all routes of the service, but leave out its health probes.
    lacksProbes: lead.lacksProbes,
    routes: ranked.map(({ name }) => name),
    errors: highestFirst(errors).flatMap(([status]) => (status === undefined ? [] : `status ${status}`)),
    times: failureMode === 'slow' ? { before: usual(worst).ownMs, during: slowMs() } : undefined,
    limitMs: failureMode === 'slow' ? soleItem(distinct(operations.map(limitOf))) : undefined,
    isEstimate: false,
    place: lines.placeOf(rows[0]),
  };
  return { ...problem, rows, ...answererOf(lines, problem, rows) };
}

/** Extends a period that was found in a sample to the neighboring bad requests that the sample lacks. */
function widen(table: Times, bad: Rows, period: Period): Period {
  const inside = rowsWithin(table, bad, period).length;
  const gapMs = Math.max(1_000, (MAX_MEAN_GAPS * (period.endMs - period.startMs)) / inside);
  const timeAt = (i: number): number => table.timeOf(bad[i] ?? -1);
  let first = countBefore(table, bad, period.startMs);
  let last = first + inside - 1;
  while (timeAt(first) - timeAt(first - 1) <= gapMs) first--;
  while (timeAt(last + 1) - timeAt(last) <= gapMs) last++;
  return inside > 0 ? { startMs: timeAt(first), endMs: timeAt(last) } : period;
}

/** The component that answered the bad requests. A proxy or a client that logs them only reports that answer. */
function answererOf(
  lines: RequestLines,
  { apart, called, writer }: RequestProblem,
  rows: Rows,
): Pick<LineProblem, 'component' | 'service'> {
  const { map } = lines;
  const upstreams = distinct(Array.from(rows, (row) => lines.kindOf(row).upstream)).flatMap((upstream) =>
    upstream === undefined ? [] : map.nameOf(upstream),
  );
  // The service behind the writer: the service that the writer called, or the service of all the upstreams.
  const backend = called ?? soleItem(distinct(upstreams.map((name) => lines.serviceOf(name))));
  const service = backend ?? lines.serviceOf(writer);
  // `apart` is the selector, if it still holds over all lines. The role `instance` means that its attribute
  // names replicas, so a single value is the replica that has the bad requests.
  const replica = apart?.role === 'instance' ? soleItem(apart.values) : undefined;
  // The attribute `NODE` names the node that logged a request. With a service behind the writer, that node is
  // a replica of the proxy or client, and did not produce the answer.
  if (replica === undefined || (backend !== undefined && apart?.name === NODE))
    return { component: backend ?? writer, service };
  const component = map.nameOf(replica);
  return { component, service: called ?? lines.serviceOf(component) };
}
