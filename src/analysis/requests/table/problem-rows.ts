/**
 * Makes the rows (`difference.ts`) for the requests of a survey that fail, are slow, make more calls, wait in a queue
 * or come back empty. `request-table.ts` collects them for the ranking. The harm of a row is the product of three
 * factors from 0 to 1: the *certainty* that the problem is not normal, its *severity* for each bad request, and its
 * *extent* (`excess.ts`).
 */

import { duration } from '#common/format-numbers';
import { plural } from '#common/plural';
import { likelihoodRatio, limitFor, MIN_FACTOR } from '#common/statistics/change-test';
import { entryOf, inOrder, type Request, stepsIn } from '#telemetry/requests/request';
import { evenSample, shareOf, splitByAttributes } from '#telemetry/requests/split';
import type { BadRequests } from '../bad-requests.ts';
import { contextOf, valueInContext } from '../context.ts';
import type { Difference, Measure } from '../difference.ts';
import type { Amount, FailureMode } from '../series.ts';
import { errorTests, isErrorMode, kindOf, MIN_BAD, ownTimeTests, wholeSeries } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import { countOf, largestFirst, medianOf } from '../weights.ts';
import { blameFor, blameForSeveral, findFaultyPlace, UNDIVIDED } from './blame.ts';
import { certaintyOf, describeExcess, type Excess, extentOf, findRise, isDuring, quote } from './excess.ts';

/** A group of bad requests, with the certainty that they are not normal for the system. */
interface CountedProblem {
  readonly failureMode: FailureMode;
  readonly excess: Excess;
  readonly counted: readonly Request[];
  readonly certainty: number;
  readonly tested?: BadRequests;
}

/**
 * The factor on the certainty of a problem that was there from the start, which may be a cold start or how the system
 * always works. A certainty of 0.9 becomes 0.27.
 */
const NO_HISTORY_FACTOR = 0.3;

/**
 * Periods that began during the input come first. Problems without a beginning, rises over the baseline and steady
 * errors follow by certainty, each only if most of its bad requests are not counted yet.
 */
export function problemRows(survey: RequestSurvey): Difference[] {
  const withHistory = (wanted: boolean): CountedProblem[] =>
    survey.problems.flatMap((found) =>
      found.hasHistory === wanted && !isWarmUp(found) ? problemOf(found, survey) : [],
    );
  const problems = withHistory(true);
  const explained = new Set(problems.flatMap(({ excess }) => excess.origins));
  const others = [withHistory(false), againstBaseline(survey), steadyErrors(survey, explained)];
  for (const problem of others.flat().sort((a, b) => b.certainty - a.certainty)) {
    const { origins } = problem.excess;
    if (2 * origins.filter((origin) => explained.has(origin)).length >= origins.length) continue;
    problems.push(problem);
    for (const origin of origins) explained.add(origin);
  }
  return problems.flatMap((problem) => rowsOf(problem, survey));
}

function isWarmUp({ failureMode, hasHistory, isOngoing }: BadRequests): boolean {
  return !isErrorMode(failureMode) && !hasHistory && !isOngoing;
}

function problemOf(tested: BadRequests, { byOperation }: RequestSurvey): CountedProblem {
  const { failureMode, all, startMs, endMs, isOngoing, hasHistory, score } = tested;
  const excess: Excess = {
    ...tested,
    against: isOngoing && hasHistory ? 'before' : 'at other times',
    period: { startMs, endMs: isOngoing ? undefined : endMs },
    margin: Math.max(1, score / limitFor(byOperation.size, tested.bad.size)),
  };
  return {
    failureMode,
    excess,
    counted: all,
    tested,
    certainty: certaintyOf(excess) * (hasHistory ? 1 : NO_HISTORY_FACTOR),
  };
}

/**
 * The errors and slowness that rose over the baseline. The baseline fixes the time of the change, so this needs fewer
 * requests than a search for that time.
 */
function againstBaseline({ requests, byOperation, usual }: RequestSurvey): CountedProblem[] {
  if (!requests.some(({ trace }) => trace.isBaseline)) return [];
  const services = [...Map.groupBy(requests, ({ operation }) => operation.service).values()];
  const groups = [
    ...byOperation.values(),
    ...services.map((serviceRequests) => serviceRequests.sort(inOrder)),
  ];
  const series = groups.flatMap((all) =>
    [errorTests(all), ownTimeTests(all, usual)].flatMap((tests) => wholeSeries(all, tests)),
  );
  return series.flatMap(({ all, badAt, test }): CountedProblem | [] => {
    const excess = findRise({ all, badAt }, series.length);
    if (!excess) return [];
    // Any two runs differ significantly in some of their rare events.
    const isOverall = !excess.period && excess.margin >= 1;
    const certainty = certaintyOf(excess) * (isOverall ? Math.sqrt(shareOf(excess.during)) : 1);
    return { failureMode: test.failureMode, excess, counted: all, certainty };
  });
}

/**
 * The share of failures that a healthy operation may have, unless a baseline shows more. Steady errors must reach 3
 * times (`MIN_FACTOR`) the normal share: 3%, or 6% if the baseline has 2%.
 */
const ERROR_BUDGET = 0.01;
/** An input with fewer traces is too short to show when errors began, so even 1 failure in 19 requests gives a row. */
const MIN_TRACES = 20;

/**
 * Errors without a beginning. They count if they hit at least half of an operation's requests, if they exceed a
 * baseline, or if the input is too short to show a beginning.
 */
function steadyErrors(
  { byOperation, entries }: RequestSurvey,
  explained: ReadonlySet<Request>,
): CountedProblem[] {
  const isBad = (request: Request): boolean =>
    request.outcome === 'failed' && request.error !== undefined && !explained.has(request);
  const isFew = countOf(entries) < MIN_TRACES;
  return [...byOperation.values()].flatMap((all): CountedProblem | [] => {
    if (!all.some(isBad)) return [];
    const items = all.filter(({ trace }) => !trace.isBaseline);
    const before = all.slice(0, all.length - items.length);
    const origins = items.filter(isBad);
    const during = { bad: countOf(origins), all: countOf(items) };
    const usual = { bad: before.filter(isBad).length, all: before.length };
    const normal = Math.max(ERROR_BUDGET, shareOf(usual));
    const isMost = origins.length >= MIN_BAD && shareOf(during) >= 0.5;
    if (shareOf(during) < MIN_FACTOR * normal || !(isMost || isFew || usual.all > 0)) return [];
    const margin = likelihoodRatio(during.bad, during.all - during.bad, normal) / limitFor(byOperation.size);
    const { selectors } = splitByAttributes({
      items,
      usual: before,
      isBad,
      attributesOf: contextOf,
      readValue: valueInContext,
    });
    const excess: Excess = { origins, during, usual, against: 'in the baseline', selectors, margin };
    return {
      failureMode: 'failed',
      excess,
      counted: items,
      certainty: shareOf(during) * Math.max(0.5, certaintyOf(excess)),
    };
  });
}

/** What the bad requests of a problem do, and the severity for each of them, from 0 to 1. */
interface ProblemEffect {
  readonly measure: Measure;
  readonly verb: string;
  readonly severity: number;
  readonly scope?: Difference['scope'];
  readonly times?: Difference['times'];
}

type Origins = readonly [Request, ...Request[]];

const MAX_SAMPLED = 200;

/** What all bad requests of a problem have in common. */
const PREDICATES: Readonly<Record<FailureMode, string>> = {
  failed: 'fail',
  rejected: 'are rejected',
  slow: 'are slow',
  calls: 'make more calls',
  queued: 'wait longer in their queue',
  empty: 'come back empty',
};

function rowsOf(problem: CountedProblem, survey: RequestSurvey): Difference[] {
  const { failureMode, excess, counted, certainty, tested } = problem;
  const groups = largestFirst(
    excess.origins,
    (request) => `${request.operation.name}\n${request.callee}\n${kindOf(request)}`,
  );
  const [example, ...alike] = groups[0]?.[1] ?? [];
  if (example === undefined) return [];
  const origins: Origins = [example, ...alike];
  const { operation, error, file, line } = example;
  const ofOperation = excess.origins.filter((request) => request.operation === operation);
  const ofSeveral = tested?.amount ? UNDIVIDED : blameForSeveral(ofOperation);
  const { own, callee, note } = ofSeveral ?? blameFor(origins, failureMode, survey);
  const {
    measure,
    verb,
    severity,
    scope = 'own',
    times,
  } = tested?.amount
    ? readAmount(failureMode, origins, tested.amount, survey)
    : failureMode === 'slow'
      ? readSlowness(origins, excess, survey)
      : readErrors(origins);
  const place = counted.every((request) => request.operation === operation)
    ? ''
    : ` in ${quote(operation.name)}`;
  const text = error && !tested?.amount ? ` (${groups.length > 1 ? 'such as ' : ''}"${quote(error)}")` : '';
  const during = counted.filter((request) => isDuring(excess, request));
  const members = new Set(excess.origins);
  const isBad = (request: Request): boolean => tested?.bad.has(request) ?? members.has(request);
  const bad = counted.includes(example) ? during.filter(isBad) : excess.origins;
  // The details are those of one operation and callee, so they get a count of their own unless all bad requests share them.
  const named = bad.filter(
    (request) =>
      request.operation === operation &&
      (ofSeveral !== undefined || note === '' || (request.callee ?? example.callee) === example.callee),
  );
  const details = `${verb}${place}${note}${text}`;
  const why =
    named.length < bad.length
      ? `${describeExcess(excess, counted, PREDICATES[failureMode])}; ${countOf(named)} of them ${details}`
      : describeExcess(excess, counted, details);
  const apart = findFaultyPlace(during, isBad);
  const harm = certainty * severity * extentOf(excess, survey);
  const common = { measure, period: excess.period, times, why, file, line, problem: tested };
  const suffering = sufferersOf(excess.origins, failureMode);
  const ends = [{ service: operation.service, part: own }, callee ?? []].flat();
  if (apart) {
    const { service, component, inside, outside } = apart;
    const shares = `${inside.bad} of ${inside.all} through ${quote(component)}, ${outside.bad} of ${outside.all} through its peers`;
    const isNamed = excess.selectors.some(({ values }) => values.includes(component));
    return [
      {
        ...common,
        component,
        service,
        harm,
        scope,
        suffering,
        why: isNamed ? why : `${why}; ${shares}`,
      },
    ];
  }
  return ends.map(({ service, part }) => ({
    ...common,
    component: service,
    service,
    harm: harm * part,
    scope: part < 1 ? 'other-end' : scope,
    suffering: part < 1 ? [] : suffering,
  }));
}

/** The services that fail with the origins or wait for them: their own services and those of their ancestors. */
function sufferersOf(origins: readonly Request[], failureMode: FailureMode): string[] {
  const services = new Set<string>();
  for (const origin of evenSample(origins, MAX_SAMPLED))
    for (let at: Request | undefined = origin; at; at = at.queueMs === undefined ? at.parent : undefined)
      if (!isErrorMode(failureMode) || (at.outcome !== 'ok' && at.isSurvived === origin.isSurvived))
        services.add(at.operation.service);
  return [...services];
}

/**
 * The severity of each kind of bad request, where a failure that reaches the user has 1. `absorbed` is a failure that a
 * caller recovers from: if callers recover from half of the failures, the severity is 0.9. The values are chosen, not
 * fitted.
 */
const SEVERITY = { absorbed: 0.8, empty: 0.7, queued: 0.7, rejected: 0.5, retried: 0.5 };

function readErrors(origins: Origins): ProblemEffect {
  const [{ outcome, isPoolWait }] = origins;
  if (outcome === 'rejected')
    return { measure: 'rejections', verb: 'are rejected', severity: SEVERITY.rejected };
  const shareReachingUser =
    origins.filter((request) => !request.isSurvived && entryOf(request).outcome !== 'ok').length /
    origins.length;
  const severity = SEVERITY.absorbed + (1 - SEVERITY.absorbed) * shareReachingUser;
  return isPoolWait
    ? { measure: 'pool', verb: 'get no connection from its own pool', severity }
    : { measure: 'errors', verb: 'fail', severity };
}

/**
 * The severity of a delay grows with its share of the entry request's duration. This time is added to that duration,
 * since a shorter request feels instant. 10 ms of 30 ms give 0.5, and 1 s of 1.2 s gives 0.93.
 */
const INSTANT_MS = 50;

function severityOfDelay(origins: Origins, addedMs: number): number {
  const wholeMs = medianOf(origins, (request) => entryOf(request).durationMs);
  return Math.cbrt(Math.max(0, addedMs) / (Math.max(wholeMs || 0, addedMs) + INSTANT_MS));
}

function readSlowness(
  origins: Origins,
  { period }: Excess,
  { usual, byOperation }: RequestSurvey,
): ProblemEffect {
  const [{ operation, isPoolWait, callee, isUnanswered, children }] = origins;
  const during = medianOf(origins, ({ ownMs }) => ownMs);
  const isNew =
    period !== undefined &&
    (byOperation.get(operation)?.[0]?.timeMs ?? 0) >= period.startMs &&
    2 * usual(operation).ownMs > during;
  const before = isNew ? 0 : usual(operation).ownMs;
  const repeats = origins.length / new Set(origins.map(({ trace }) => trace)).size;
  const amounts = `${duration(during)}${isNew ? ' (a new call)' : ` (usually ${duration(before)})`}`;
  const common = {
    severity: severityOfDelay(origins, (during - before) * repeats),
    times: { before, during },
  };
  if (isPoolWait) return { ...common, measure: 'pool', verb: `wait ${amounts} for its own pool` };
  if (callee !== undefined && !isUnanswered && children.length > 0)
    return { ...common, measure: 'transit', verb: `spend ${amounts}` };
  return { ...common, measure: 'time', verb: `spend ${amounts}` };
}

function readAmount(
  failureMode: FailureMode,
  origins: Origins,
  amount: Amount,
  { usual }: RequestSurvey,
): ProblemEffect {
  const during = medianOf(origins, amount.of);
  const name = quote(amount.name);
  if (failureMode === 'empty')
    return {
      measure: 'result',
      verb: `succeed with ${name}=${during} (usually ${amount.usual})`,
      severity: SEVERITY.empty,
    };
  if (failureMode === 'queued') {
    const verb = `wait ${duration(during)} in their queue (usually ${duration(amount.usual)})`;
    return {
      measure: 'queue',
      verb,
      severity: SEVERITY.queued * (1 - amount.usual / during),
      scope: 'inclusive',
    };
  }
  const calls = evenSample(origins, MAX_SAMPLED)
    .flatMap(stepsIn)
    .filter(({ operation }) => operation.name === amount.name);
  const isRetry = 2 * calls.filter(({ outcome }) => outcome !== 'ok').length >= calls.length;
  const addedMs = medianOf(origins, ({ durationMs }) => durationMs) - usual(origins[0].operation).durationMs;
  return {
    measure: 'calls',
    verb: `${isRetry ? 'retry: they make' : 'make'} ${during} ${plural(during, 'call', 'calls')} per request (usually ${amount.usual}) of ${name}`,
    // Retries are a reaction to a problem of the callee, although they add to that problem.
    ...(isRetry
      ? { severity: SEVERITY.retried, scope: 'inclusive' }
      : { severity: severityOfDelay(origins, addedMs) }),
  };
}
