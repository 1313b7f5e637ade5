/**
 * Finds the periods in which far more requests than usual failed, were slow or were bad in another way. The input is
 * the requests of each operation, in time order. `survey.ts` keeps the result as `problems`.
 *
 * A *series* (`series.ts`) is a list of requests with a test that marks some of them as bad. A *segment* is the
 * requests with one value of an attribute, such as `region=eu`. A *hit* is a period in which the bad share of a series
 * rose significantly. The *origin* of a bad request is the request of its trace in which the error arose or the time
 * was spent. An origin is *explained* once a result includes it.
 */

import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import {
  findShareRises,
  HICCUP_MS,
  likelihoodRatio,
  limitFor,
  MIN_FACTOR,
} from '#common/statistics/change-test';
import { logLikelihoodRatio } from '#common/statistics/significance';
import { inOrder, type Operation, type Request } from '#telemetry/requests/request';
import { type Selector, type Share, shareOf, splitByAttributes } from '#telemetry/requests/split';
import { contextOf, valueInContext } from './context.ts';
import { countedRises, sampledRises, unitOfShare } from './counted-rises.ts';
import type { Amount } from './series.ts';
import {
  amountTests,
  callTests,
  errorTests,
  type FailureMode,
  isErrorMode,
  kindOf,
  type MarkedSeries,
  MIN_BAD,
  ownTimeTests,
  type RequestSeries,
  segmentSeries,
  type Test,
  type Usual,
  waitingTests,
  wholeSeries,
} from './series.ts';
import {
  countOf,
  hasExamples,
  isSampled,
  largestFirst,
  unitOf,
  weightAmong,
  weightIn,
  weightOf,
} from './weights.ts';

/** A period in which far more requests than usual were bad in one way. */
export interface BadRequests {
  readonly failureMode: FailureMode;
  /** The requests at which the error arose or the time was spent, in time order. */
  readonly origins: readonly [Request, ...Request[]];
  /** All requests of the tested operations, in time order. `bad` holds the bad ones, also outside the period. */
  readonly all: readonly Request[];
  readonly bad: ReadonlySet<Request>;
  /** The times of the first and the last bad request. */
  readonly startMs: number;
  readonly endMs: number;
  /** True if too few good requests follow the period to show a recovery. */
  readonly isOngoing: boolean;
  /** The shares in this period, and in all others. */
  readonly during: Share;
  readonly usual: Share;
  /** Whether earlier requests show that the problem began during the input, and was not there from the start. */
  readonly hasHistory: boolean;
  /** For slow requests: the multiple of the usual duration that each exceeds. */
  readonly factor: number | undefined;
  readonly amount: Amount | undefined;
  readonly selectors: readonly Selector[];
  /** The log-likelihood ratio of the rise. */
  readonly score: number;
}

/** A period of a series that passed the test. */
interface Hit extends RequestSeries {
  readonly startMs: number;
  readonly endMs: number;
  readonly score: number;
}

/** The most results for each failure mode. No answer has room for more. */
const MAX_FOUND = 40;
/**
 * The number of test families, which share one false alarm rate. Five kinds of tests run on operations and three on
 * services, each on whole series and on segments: (5 + 3) × 2.
 */
const TEST_FAMILIES = 16;
/**
 * A problem is over once the requests after it would have included this number of bad ones at the problem's rate. If
 * 10% of requests were bad, that takes 50 later requests.
 */
const MIN_EXPECTED_AFTER = 5;
/** The test may miss either end of a period by this share of its length: 15 s for a period of 60 s. */
const PERIOD_MARGIN = 0.25;
/**
 * Two errors with the same status are one error if this share of the shorter text's words is in both. "connection
 * refused" shares 1 of its 2 words with "connection reset by peer", which is enough.
 */
const MIN_SHARED_WORDS = 0.5;

/**
 * Tests operations before their services, errors before slowness, and own time before calls. A bad request counts for
 * the first series that explains it, so each problem is found once and at its origin.
 * @param byOperation the requests of each operation, in time order
 * @param hasTime whether the time budget allows another family of tests
 */
export function findBadRequests(
  byOperation: ReadonlyMap<Operation, readonly Request[]>,
  usual: Usual,
  hasTime: () => boolean = () => true,
): BadRequests[] {
  const operations = [...byOperation.values()];
  const services = [...Map.groupBy(byOperation, ([{ service }]) => service).values()]
    .filter(({ length }) => length > 1)
    .map((group) => group.flatMap(([, requests]) => requests).sort(inOrder));
  const isReduced = operations.some((operation) => hasExamples(operation) || isSampled(operation));
  const explained = new Set<Request>();
  const found: { hit: Hit; change: BadRequests; duplicates: Hit[] }[] = [];
  const search = (family: readonly MarkedSeries[]): void => {
    const tried = TEST_FAMILIES * family.length;
    const hits = hasTime() ? family.flatMap((series) => hitsOf(series, tried, isReduced)) : [];
    for (const hit of hits.sort(
      (a, b) => Number(a.test.isMixed ?? 0) - Number(b.test.isMixed ?? 0) || b.score - a.score,
    )) {
      const alike = found.filter(({ change }) => change.failureMode === hit.test.failureMode);
      if (alike.length >= MAX_FOUND || !stillHolds(hit, explained, tried)) continue;
      const unexplained = limitToOperations({ ...hit, test: withoutExplained(hit, explained) }, byOperation);
      const change = resultOf(unexplained);
      if (!change) continue;
      const original = alike.find((other) => isSameProblem(other.change, change, hit.test));
      if (original) original.duplicates.push(unexplained);
      else found.push({ hit: unexplained, change, duplicates: [] });
      for (const origin of change.origins) explained.add(origin);
    }
    for (const candidate of found.filter(({ duplicates }) => duplicates.length > 0)) {
      candidate.hit = join(candidate.hit, candidate.duplicates.splice(0));
      candidate.change = resultOf(candidate.hit) ?? candidate.change;
      for (const origin of candidate.change.origins) explained.add(origin);
    }
  };
  for (const testsOf of [errorTests, ownTimeTests, callTests, waitingTests, amountTests])
    for (const groups of testsOf === callTests || testsOf === amountTests
      ? [operations]
      : [operations, services]) {
      const wholes = hasTime() ? groups.map((all) => wholeSeries(all, testsOf(all, usual))) : [];
      search(wholes.flat());
      search(wholes.flatMap(segmentSeries));
    }
  return found.map(({ change }) => change);
}

/**
 * The hits of one series. Failed or rejected requests count however brief their period is; other bad requests must span
 * `HICCUP_MS` (3 s).
 * @param tried the number of series that are tested, which raises the limit of significance
 * @param isReduced whether any request of the input stands for several (see `weights.ts`)
 */
function hitsOf(series: MarkedSeries, tried: number, isReduced: boolean): Hit[] {
  const { tested, test, badAt } = series;
  // The retries and the parallel calls of one trace are one event.
  const traces = new Set<Request['trace'] | undefined>();
  const events = badAt.filter((i) => traces.size < traces.add(tested[i]?.trace).size);
  const rises =
    isReduced && hasExamples(tested)
      ? countedRises(series, events, tried)
      : isReduced && isSampled(tested)
        ? sampledRises(series, events, tried)
        : findShareRises(events, tested.length, tried);
  return rises.flatMap(({ events: run, score }) => {
    const times = run.flatMap((i) => (tested[i]?.trace.isBaseline === false ? tested[i].timeMs : []));
    const [startMs = 0, endMs = 0] = [times[0], times.at(-1)];
    const isBrief = !isErrorMode(test.failureMode) && endMs - startMs < HICCUP_MS;
    return times.length < MIN_BAD || isBrief ? [] : { ...series, startMs, endMs, score };
  });
}

function isIn({ startMs, endMs }: Pick<Hit, 'startMs' | 'endMs'>, { timeMs, trace }: Request): boolean {
  return timeMs >= startMs && timeMs <= endMs && !trace.isBaseline;
}

/**
 * A copy of the hit's test that ignores explained origins. For errors, the copy gains similar error texts that rose in
 * the same period. A test of mixed texts also loses the texts that did not rise.
 */
function withoutExplained(hit: Hit, explained: ReadonlySet<Request>): Test {
  const { test, tested, all } = hit;
  const origins = new Map<Request, Request>();
  for (const request of all) {
    const origin = test.originOf(request);
    if (origin && !explained.has(origin)) origins.set(request, origin);
  }
  if (isErrorMode(test.failureMode)) {
    const [example] = origins.keys();
    const exposure = sumBy(tested, (request) => weightIn(hit, request)) / sumBy(tested, weightOf);
    const members = new Set(tested);
    const failed = all.filter(
      (request) =>
        request.outcome === test.failureMode && request.error !== undefined && !explained.has(request),
    );
    for (const sameKind of Map.groupBy(failed, kindOf).values()) {
      const counted = sameKind.filter((request) => members.has(request));
      const unit = unitOf(counted, all);
      const inside = countOf(counted.filter((request) => isIn(hit, request))) / unit;
      const outside = countOf(counted) / unit - inside;
      const hasRisen =
        inside > 0 &&
        inside * (1 - exposure) >= MIN_FACTOR * outside * exposure &&
        (outside === 0 || likelihoodRatio(inside, outside, exposure) >= limitFor(TEST_FAMILIES));
      const belongs =
        hasRisen && (test.isMixed ? sameKind.some(test.originOf) : areAlike(sameKind[0], example));
      for (const request of sameKind) {
        if (belongs) origins.set(request, request);
        else if (test.isMixed) origins.delete(request);
      }
    }
  }
  return { ...test, originOf: (request) => origins.get(request) };
}

function areAlike(a: Request | undefined, b: Request | undefined): boolean {
  const [ours = [], theirs = []] = [a, b].map((request) =>
    distinct(request?.error?.toLowerCase().match(/\p{L}{3,30}/gu) ?? []),
  );
  const shared = ours.filter((word) => theirs.includes(word)).length;
  return (
    a?.status === b?.status && shared > 0 && shared >= MIN_SHARED_WORDS * Math.min(ours.length, theirs.length)
  );
}

/**
 * The bad shares inside and outside the period of a hit. A bad request counts at its own time. A good request that
 * stands for many is spread over the time that it covers.
 */
function sharesOf(requests: readonly Request[], hit: Hit): { during: Share; usual: Share } {
  const during = { bad: 0, all: 0 };
  const usual = { bad: 0, all: 0 };
  for (const request of requests) {
    const weight = weightOf(request);
    if (hit.test.originOf(request)) {
      const share = isIn(hit, request) ? during : usual;
      share.all += weight;
      share.bad += weight;
    } else {
      const inside = weightIn(hit, request);
      during.all += inside;
      usual.all += weight - inside;
    }
  }
  return { during, usual };
}

/**
 * Whether a hit is still significant without the explained origins. The hit must also have `MIN_FACTOR` (3) times the
 * bad requests that each operation's own usual share predicts, so that more traffic to an operation that always fails
 * is not reported.
 */
function stillHolds(whole: Hit, explained: ReadonlySet<Request>, tried: number): boolean {
  const originOf = (request: Request): Request | undefined => {
    const origin = whole.test.originOf(request);
    return origin && !explained.has(origin) ? origin : undefined;
  };
  // Failures displace rejections, which would then seem high at all other times.
  const tested =
    whole.test.failureMode === 'rejected'
      ? whole.tested.filter(({ outcome }) => outcome !== 'failed')
      : whole.tested;
  const hit = { ...whole, tested, test: { ...whole.test, originOf } };
  const { during, usual } = sharesOf(hit.tested, hit);
  const bad = hit.tested.filter(originOf);
  if (
    bad.filter((request) => isIn(hit, request)).length < MIN_BAD ||
    logLikelihoodRatio(during.bad, during.all, usual.bad, usual.all) / unitOfShare(bad, hit) < limitFor(tried)
  )
    return false;
  const expected = sumBy(Map.groupBy(hit.tested, ({ operation }) => operation).values(), (requests) => {
    const hitShares = sharesOf(requests, hit);
    return hitShares.during.all * shareOf(hitShares.usual.all > 0 ? hitShares.usual : usual);
  });
  return during.bad >= MIN_FACTOR * expected;
}

/**
 * Limits a hit to the operations that have bad requests in its period. If those operations hardly occur outside the
 * period, they have no usual share, so the requests of their callers are counted instead.
 */
function limitToOperations(hit: Hit, byOperation: ReadonlyMap<Operation, readonly Request[]>): Hit {
  const bad = hit.tested.filter((request) => isIn(hit, request) && hit.test.originOf(request));
  const operations = new Set(bad.map(({ operation }) => operation));
  const [all, tested] = [hit.all, hit.tested].map((some) =>
    some.filter(({ operation }) => operations.has(operation)),
  );
  if (!all || !tested) return hit;
  if (all.filter((request) => !isIn(hit, request)).length >= MIN_BAD) return { ...hit, all, tested };
  const origins = new Map(bad.map((request) => [request.parent, hit.test.originOf(request)]));
  if (origins.has(undefined)) return hit;
  const callers = distinct(bad.flatMap(({ parent }) => parent?.operation ?? []))
    .flatMap((operation) => byOperation.get(operation) ?? [])
    .sort(inOrder);
  const startMs = bad[0]?.parent?.timeMs ?? hit.startMs;
  return {
    ...hit,
    startMs,
    all: callers,
    tested: callers,
    test: { ...hit.test, originOf: (caller) => origins.get(caller) },
  };
}

/**
 * Turns a hit into a result: finds the attributes that single out its bad requests, and refines its period. Undefined
 * if the bad share in the refined period is less than `MIN_FACTOR` times the usual share.
 */
function resultOf(hit: Hit): BadRequests | undefined {
  const { test, all, tested } = hit;
  const bad = new Set(all.filter(test.originOf));
  const items = all.filter((request) => isIn(hit, request));
  const shares = sharesOf(all, hit).during;
  // The good examples of the period share the good requests that were counted in it.
  const scale =
    (shares.all - shares.bad) / sumBy(items, (request) => (bad.has(request) ? 0 : weightOf(request)));
  const { selectors, selects, recount } = splitByAttributes({
    items,
    weigh: (request, names) => (bad.has(request) ? weightOf(request) : weightAmong(request, names) * scale),
    usual: all.filter((request) => !isIn(hit, request) && !bad.has(request)),
    isBad: (request) => bad.has(request),
    attributesOf: contextOf,
    readValue: valueInContext,
    segment: hit.segment,
  });
  const segment = selectors.length > 0 ? all.filter(selects) : tested;
  const members = badInLikeliestPeriod(segment, bad, hit);
  const [first, ...later] = members.flatMap((request) => test.originOf(request) ?? []);
  if (first === undefined) return undefined;
  const period = { ...hit, startMs: members[0]?.timeMs ?? 0, endMs: members.at(-1)?.timeMs ?? 0 };
  const segmentShares = sharesOf(segment, period);
  if (shareOf(segmentShares.during) < MIN_FACTOR * shareOf(segmentShares.usual)) return undefined;
  const unit = unitOf([...bad], all);
  const isRiseIn = (requests: readonly Request[]): boolean => {
    const earlier = requests.filter(({ timeMs, trace }) => timeMs < period.startMs || trace.isBaseline);
    const [{ during }, { usual }] = [sharesOf(requests, period), sharesOf(earlier, period)];
    return (
      shareOf(during) > shareOf(usual) &&
      logLikelihoodRatio(during.bad, during.all, usual.bad, usual.all) / unit >= limitFor(1)
    );
  };
  const afterward = countOf(
    segment.filter(({ timeMs, trace }) => timeMs > period.endMs && !trace.isBaseline),
  );
  // The problem is also over if the segment's requests stop early: by more than 10 mean gaps between bad requests.
  const hasEnded =
    (all.at(-1)?.timeMs ?? 0) - (segment.at(-1)?.timeMs ?? 0) >
    10 * ((period.endMs - period.startMs) / members.length);
  return {
    failureMode: test.failureMode,
    origins: [first, ...later],
    all,
    bad,
    startMs: period.startMs,
    endMs: period.endMs,
    isOngoing: !hasEnded && afterward * shareOf(segmentShares.during) < MIN_EXPECTED_AFTER * unitOf(members),
    ...sharesOf(all, period),
    hasHistory: isRiseIn(segment) || isRiseIn(all),
    factor: test.factor,
    amount: test.amount,
    selectors: recount(all.filter((request) => isIn(period, request))),
    score: hit.score,
  };
}

/**
 * The bad requests of a segment from the likeliest start of the problem to its likeliest end (Kadane's maximum
 * subarray). The test works on coarse bins, and an ordinary error just before a problem would make the problem seem to
 * start earlier.
 */
function badInLikeliestPeriod(segment: readonly Request[], bad: ReadonlySet<Request>, hit: Hit): Request[] {
  const { during, usual } = sharesOf(segment, hit);
  const unit = unitOf([...bad]);
  const [high, low] = [during.bad / (during.all + unit), (usual.bad + unit / 2) / (usual.all + unit)];
  const differsOutside =
    logLikelihoodRatio(during.bad, during.all, usual.bad, usual.all) / unitOf(segment) >= limitFor(1);
  // A segment that exists only during the problem, such as a release, has no usual share and is bad throughout.
  if (!differsOutside && existsOnlyDuring(segment, hit)) return segment.filter((request) => bad.has(request));
  // The ends cannot be dated better without a clear rise, or from the few examples of a reduced capture.
  if (high < MIN_FACTOR * low || hasExamples(segment))
    return segment.filter((request) => bad.has(request) && isIn(hit, request));
  const [gain, loss] = [Math.log(high / low), Math.log((1 - high) / (1 - low))];
  let [sum, from] = [0, 0];
  let best = { sum: 0, from: 0, to: 0 };
  for (const [i, request] of segment.entries()) {
    if (request.trace.isBaseline || sum <= 0) [sum, from] = [0, i];
    sum += weightOf(request) * (bad.has(request) && !request.trace.isBaseline ? gain : loss);
    const overlaps = request.timeMs >= hit.startMs && (segment[from]?.timeMs ?? 0) <= hit.endMs;
    if (overlaps && sum > best.sum) best = { sum, from, to: i + 1 };
  }
  return segment.slice(best.from, best.to).filter((request) => bad.has(request));
}

/** Whether all requests of a segment are in the period of a hit, allowing for the error in its dates. */
function existsOnlyDuring(segment: readonly Request[], { startMs, endMs }: Hit): boolean {
  const marginMs = (endMs - startMs) * PERIOD_MARGIN;
  const widened = { startMs: startMs - marginMs, endMs: endMs + marginMs };
  return segment.every((request) => isIn(widened, request));
}

/** The operation with the most origins. */
function mainOperation({ origins }: Pick<BadRequests, 'origins'>): Operation {
  return largestFirst(origins, ({ operation }) => operation)[0]?.[0] ?? origins[0].operation;
}

/** The first of the origins that has their most frequent error text. */
function mainError(origins: BadRequests['origins']): Request {
  return largestFirst(origins, kindOf)[0]?.[1][0] ?? origins[0];
}

/**
 * Whether two results are one problem, which can show in several operations of a service, at several multiples of the
 * usual duration, or in several error texts. The periods must overlap. For slowness in different operations, the
 * overlap must be half of the shorter period and a third of the longer: 30 s for periods of 40 s and 90 s.
 */
function isSameProblem(a: BadRequests, b: BadRequests, test: Test): boolean {
  const [ours, theirs] = [mainOperation(a), mainOperation(b)];
  const sharedMs = Math.min(a.endMs, b.endMs) - Math.max(a.startMs, b.startMs);
  const lengths = [a, b].map(({ startMs, endMs }) => endMs - startMs);
  if (ours.service !== theirs.service || a.amount?.name !== b.amount?.name) return false;
  const [error, other] = [mainError(a.origins), mainError(b.origins)];
  const isReworded = test.isMixed && ours === theirs && error.status === other.status;
  if (isErrorMode(a.failureMode) && !areAlike(error, other) && !isReworded) return false;
  if (a.amount && ours !== theirs) return false;
  // The requests that an operation serves and those that wait for it cannot be counted together.
  if ((a.all[0]?.operation.service === ours.service) !== (b.all[0]?.operation.service === ours.service))
    return false;
  if (ours === theirs || a.failureMode !== 'slow') return sharedMs >= 0;
  const [first = [], second = []] = [a, b].map(({ selectors }) =>
    selectors.flatMap(({ name, values }) =>
      name === 'operation' ? [] : values.map((value) => `${name}=${value}`),
    ),
  );
  // A slow call and slow work of the service itself are one problem only if the same requests have both.
  const isUnselected = (first.length === 0 || second.length === 0) && error.callee === other.callee;
  const isSameSegment = isUnselected || first.some((pair) => second.includes(pair));
  return (
    isSameSegment && 2 * sharedMs >= Math.min(...lengths) && MIN_FACTOR * sharedMs >= Math.max(...lengths)
  );
}

/** Merges the hits of one problem into a hit that covers all their requests and periods. */
function join(first: Hit, others: readonly Hit[]): Hit {
  const hits = [first, ...others];
  const origins = new Map<Request, Request>();
  for (const { all, test } of hits)
    for (const request of all) {
      const origin = test.originOf(request);
      if (origin) origins.set(request, origin);
    }
  const all = distinct(...hits.map((hit) => hit.all)).sort(inOrder);
  const factors = hits.flatMap(({ test }) => test.factor ?? []);
  return {
    all,
    tested: all,
    segment: first.segment,
    test: {
      failureMode: first.test.failureMode,
      ...(first.test.amount && { amount: first.test.amount }),
      ...(factors.length > 0 && { factor: Math.min(...factors) }),
      originOf: (request) => origins.get(request),
    },
    startMs: Math.min(...hits.map(({ startMs }) => startMs)),
    endMs: Math.max(...hits.map(({ endMs }) => endMs)),
    score: Math.max(...hits.map(({ score }) => score)),
  };
}
