/** The operations of two runs: the bad requests of an incident, and the errors, latency and calls of each. */

import type { Severity } from '../../catalog/patterns/categories.ts';
import { distinct, groupBy, soleItem } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { duration } from '../../common/format-numbers.ts';
import type { Period } from '../../common/interval.ts';
import { rankSum } from '../../common/statistics/significance.ts';
import type { BadRequests } from '../../requests/bad-requests.ts';
import { valueInContext } from '../../requests/context.ts';
import { isServed, nameOf, type Operation, type Request, stepsIn } from '../../requests/request.ts';
import { isRefusal, slowFrom } from '../../requests/series.ts';
import { matches } from '../../requests/split.ts';
import { vitalsOf } from '../../requests/status.ts';
import { largestFirst, medianOf, weightIn } from '../../requests/weights.ts';
import { workloadOf } from '../../system/names.ts';
import type { Change } from '../changes/change.ts';
import { OUTAGE_ERRORS } from '../changes/change.ts';
import { NO_ROUTE } from '../records/requests/survey-lines.ts';
import {
  type ComparedRun,
  type ComparisonRow,
  isHigher,
  judge,
  periodOf,
  type Sign,
  type Tally,
  tallyOf,
  WHOLE_RUN,
} from './sign.ts';

/** A fault is followed in this many of its operations. */
const MAX_OPERATIONS = 2;
/** Fewer requests show no latency. */
const MIN_REQUESTS = 10;
/** The z-score from which two latencies differ, and the factors from which latency and calls are worth a row. */
const DIFFERENT = { z: 3.3, latency: 2, calls: 1.5 };

/** The request with which the work came into a service. */
function visitOf(request: Request): Request {
  return request.parent && !isServed(request) ? visitOf(request.parent) : request;
}

/** A visit and all that its service did for it. */
function partsOf(visit: Request): Request[] {
  const parts = [visit];
  for (const { children } of parts) for (const child of children) if (!isServed(child)) parts.push(child);
  return parts;
}

/** The requests that came into an operation. If no service of that name has it, it may have been renamed. */
function visitsTo({ service, name }: Operation, { surveys }: ComparedRun): readonly Request[] {
  const named = surveys.flatMap(({ byOperation }) => [...byOperation].filter(([one]) => one.name === name));
  const own = named.find(([one]) => workloadOf(one.service) === workloadOf(service));
  const isKnown = surveys.some(({ byOperation }) =>
    [...byOperation.keys()].some((one) => one.service === service),
  );
  return ((own ?? (isKnown ? undefined : soleItem(named)))?.[1] ?? []).filter(isServed);
}

function describeOperation(operation: Operation): string {
  return operation.name === NO_ROUTE ? `requests of ${operation.service}` : nameOf(operation);
}

/** Requests that are bad in one way: those of a fault, or those that are bad throughout. */
export type Bad = Pick<BadRequests, 'problem' | 'selectors' | 'amount' | 'startMs'> & {
  readonly origins: readonly Request[];
};

/** The bad requests of a change. Undefined if it is not about requests. */
export function badRequestsOf(
  { requests, requestLines, sample, selectors = [] }: Change,
  { surveys }: ComparedRun,
): Bad | undefined {
  const group = requests ?? requestLines;
  if (group === undefined || group.fault) return group?.fault;
  const all = surveys.flatMap((survey) => survey.requests);
  const quoted = all.find(
    ({ file, line, timeMs }) => file === sample.file && line === sample.line && timeMs === sample.timeMs,
  );
  const operations = requests?.operations ?? (quoted ? [quoted.operation] : []);
  const problem = requests?.problem ?? (quoted?.outcome === 'ok' ? undefined : quoted?.outcome);
  const origins = all.filter(
    (one) =>
      operations.includes(one.operation) &&
      (one.outcome === problem || (problem === 'slow' && requests?.traces.has(one.trace.id ?? ''))),
  );
  return problem && { problem, origins, selectors, amount: undefined, startMs: -Infinity };
}

/** The signs of some bad requests. They are counted where the work came in, since a fix may remove the step that failed. */
export function requestSigns(
  fault: Bad,
  period: Period | undefined,
  earlier: ComparedRun,
  later: ComparedRun,
): Sign[] {
  // A fix changes versions and instances, but the same customers must come back.
  const segment = fault.selectors.filter(({ role }) => role === 'request');
  const isInSegment = (one: Request): boolean =>
    segment.every((selector) =>
      partsOf(one).some((part) => matches(selector, valueInContext(part, selector.name))),
    );
  const where = segment.map(({ name, values }) => ` with ${name}=${values.join('|')}`).join('');
  return largestFirst(fault.origins, (origin) => visitOf(origin).operation)
    .slice(0, MAX_OPERATIONS)
    .flatMap(([operation, origins]): Sign | [] => {
      const { isBad, word } = testOf(fault, origins, visitsTo(operation, earlier));
      const counter = (run: ComparedRun): ((period: Period) => Tally) => {
        const asked = visitsTo(operation, run).filter(isInSegment);
        // If most are turned away, only the others can show the fault.
        const admitted = asked.filter((one) => one.outcome !== 'rejected' || isBad(one));
        const all = 2 * admitted.length < asked.length ? admitted : asked;
        const bad = all.filter(isBad);
        const count = (some: readonly Request[], within: Period): number =>
          Math.round(sumBy(some, (one) => weightIn(within, one)));
        return (within) => ({ bad: count(bad, within), all: count(all, within) });
      };
      const tallies = tallyOf(counter(earlier), counter(later), period, later);
      if (tallies === undefined) return [];
      const describe = ({ bad, all }: Tally): string => `${bad} of ${all} ${word}`;
      const { during, usual, after } = tallies;
      return {
        what: describeOperation(operation) + where,
        before: describe(during) + (usual.bad > 0 ? ` (usually ${usual.bad} of ${usual.all})` : ''),
        after: describe(after),
        ...judge(tallies, 'request', !isRefusal(fault.problem)),
      };
    });
}

/** Whether a visit of any run is bad as those of a fault were, and the words for that. */
function testOf(
  { problem, amount, startMs }: Bad,
  origins: readonly Request[],
  all: readonly Request[],
): { isBad: (visit: Request) => boolean; word: string } {
  const names = new Set(origins.map(({ operation }) => operation.name));
  const originsIn = (visit: Request): Request[] =>
    partsOf(visit).filter(({ operation }) => names.has(operation.name));
  if (isRefusal(problem)) {
    const statuses = new Set(origins.map(({ status }) => status));
    const isAlike = ({ outcome, status }: Request): boolean =>
      outcome === problem && (problem === 'failed' || statuses.has(status));
    return { isBad: (visit) => isAlike(visit) || originsIn(visit).some(isAlike), word: problem };
  }
  const [bad, usual] = [distinct(origins.map(visitOf)), all.filter(({ timeMs }) => timeMs < startMs)];
  const took = ({ durationMs }: Request): number => durationMs;
  const isFelt = medianOf(bad, took) >= DIFFERENT.latency * medianOf(usual, took);
  const measure = (visit: Request): number => {
    if (problem === 'calls')
      return stepsIn(visit).filter(({ operation }) => operation.name === amount?.name).length;
    if (!amount && isFelt) return took(visit);
    return Math.max(...originsIn(visit).map(amount?.of ?? took));
  };
  const during = medianOf(bad, measure);
  // The limit lies between the usual value and that of the fault.
  const limit = amount
    ? (amount.usual + during) / 2
    : Math.sqrt(during * Math.max(1, medianOf(usual, measure) || during / 4));
  if (problem === 'empty')
    return {
      isBad: (visit) => measure(visit) >= 0 && measure(visit) < limit,
      word: 'came back nearly empty',
    };
  const words = {
    calls: `made over ${Math.floor(limit)} calls of ${amount?.name}`,
    queued: `waited over ${duration(limit)}`,
    slow: `${isFelt ? 'took' : `spent in ${[...names][0]}`} over ${duration(limit)}`,
  };
  return { isBad: (visit) => measure(visit) > limit, word: words[problem as keyof typeof words] };
}

interface Figures {
  readonly failures: Tally;
  readonly rejections: Tally;
  readonly durations: number[];
  readonly p50Ms: number;
  readonly p95Ms: number;
  /** The mean number of calls for each request. */
  readonly calls: number;
}

function figuresOf(all: readonly Request[], period: Period): Figures {
  const visits = all.filter((one) => weightIn(period, one) > 0);
  const { requests, failed, rejected, p50Ms, p95Ms } = vitalsOf(visits, period);
  // A request that fails ends early.
  const done = visits.filter(({ outcome }) => outcome === 'ok');
  return {
    failures: { bad: Math.round(failed), all: Math.round(requests) },
    rejections: { bad: Math.round(rejected), all: Math.round(requests) },
    durations: visits.flatMap(({ durationMs }) => (durationMs >= 0 ? durationMs : [])),
    p50Ms,
    p95Ms,
    calls: sumBy(done, (one) => stepsIn(one).length) / done.length,
  };
}

function describeFigures({ failures: { bad, all }, rejections, p50Ms, p95Ms, calls }: Figures): string {
  return [
    `${bad} of ${all} failed`,
    rejections.bad > 0 && `${rejections.bad} rejected`,
    p50Ms >= 0 && `p50 ${duration(p50Ms)}, p95 ${duration(p95Ms)}`,
    calls > 0 && `calls per request ${Number(calls.toFixed(1))}`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** Each tells whether the first figures are worse than the second: by failures, by rejections, by time and by calls. */
const MEASURES: readonly ((a: Figures, b: Figures) => boolean)[] = [
  (a, b) => isHigher(a.failures, b.failures),
  // Work that failed before may rightly be rejected now.
  (a, b) => isHigher(a.rejections, { ...b.rejections, bad: b.rejections.bad + b.failures.bad }),
  (a, b) =>
    areMany(a, b) &&
    (a.p50Ms >= slowFrom(b.p50Ms, DIFFERENT.latency) ||
      a.p95Ms >= slowFrom(b.p95Ms, 2 * DIFFERENT.latency)) &&
    rankSum(b.durations, a.durations).z >= DIFFERENT.z,
  (a, b) => areMany(a, b) && a.calls >= Math.max(b.calls + 1, DIFFERENT.calls * b.calls),
];

function severityOf({ failures }: Figures, earlier: Figures): Severity {
  return isHigher(failures, earlier.failures) && failures.bad >= OUTAGE_ERRORS ? 'high' : 'medium';
}

function areMany(a: Figures, b: Figures): boolean {
  return Math.min(a.durations.length, b.durations.length) >= MIN_REQUESTS;
}

/**
 * The operations that are better than during the incident, and those that are worse than both then and in the whole earlier run.
 * The busiest come first.
 */
export function compareOperations(
  earlier: ComparedRun,
  later: ComparedRun,
  period: Period | undefined,
): Record<'better' | 'worse', ComparisonRow[]> {
  const served = later.surveys.flatMap(({ byOperation }) =>
    [...byOperation].filter(([, all]) => all.some(isServed)),
  );
  // Spans come first, and stand for the request lines of their service.
  const traced = groupBy(served, ([{ service }]) => service);
  const survey = (operation: Operation): unknown =>
    later.surveys.find(({ byOperation }) => byOperation.has(operation));
  const rows = [...traced.values()]
    .flatMap((own) => own.filter(([operation]) => survey(operation) === (own[0] && survey(own[0][0]))))
    .sort(([, a], [, b]) => b.length - a.length)
    .flatMap(([operation, all]) => {
      const old = visitsTo(operation, earlier);
      const [during, whole] = [figuresOf(old, period ?? WHOLE_RUN), figuresOf(old, WHOLE_RUN)];
      const after = figuresOf(all.filter(isServed), WHOLE_RUN);
      // An incident that fills a part of this run too is no improvement.
      const isRecurring = later.episodes.some((one) => {
        const part = figuresOf(all.filter(isServed), periodOf(one, later) ?? WHOLE_RUN);
        return part.failures.all > 0 && !MEASURES.some((isWorse) => isWorse(during, part));
      });
      const row = (figures: Figures): ComparisonRow => ({
        what: describeOperation(operation),
        before: describeFigures(figures),
        after: describeFigures(after),
      });
      if (
        MEASURES.some(
          (isWorse) => isWorse(after, whole) && (!areMany(after, during) || isWorse(after, during)),
        )
      )
        return { isWorse: true, row: { ...row(whole), severity: severityOf(after, whole) } };
      return MEASURES.some((isWorse) => isWorse(during, after)) && !isRecurring
        ? { isWorse: false, row: row(during) }
        : [];
    });
  const rowsIf = (wanted: boolean): ComparisonRow[] =>
    rows.flatMap((one) => (one.isWorse === wanted ? one.row : []));
  return { better: rowsIf(false), worse: rowsIf(true) };
}
