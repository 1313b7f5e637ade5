/** The results of the tests on requests, as changes. */

import { distinct, groupBy, soleItem, tally } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { duration, percent, perMinute } from '../../common/format-numbers.ts';
import type { Period } from '../../common/interval.ts';
import { contains, type Interval, overlap } from '../../common/interval.ts';
import { counted } from '../../common/plural.ts';
import { behaviorOf } from '../../common/statistics/usual-rate.ts';
import { createEvent } from '../../logs/formats/format.ts';
import type { Attribute } from '../../requests/attributes.ts';
import { type BadRequests, mainError } from '../../requests/bad-requests.ts';
import { contextOf, hostOf, instanceOf, valueInContext } from '../../requests/context.ts';
import { entryOf, type Request } from '../../requests/request.ts';
import type { Rollout } from '../../requests/rollouts.ts';
import type { Amount } from '../../requests/series.ts';
import { FACTORS, isRefusal, slowFrom } from '../../requests/series.ts';
import { evenSample, type Selector, shareOf, splitByAttributes } from '../../requests/split.ts';
import type { Laggards, RequestSurvey } from '../../requests/survey.ts';
import type { TrafficShift } from '../../requests/traffic.ts';
import { before, countOf, largestFirst, medianOf, weightAmong, weightIn } from '../../requests/weights.ts';
import { makeExcerpt } from '../read/excerpt.ts';
import { TIMEOUT_MS } from '../read/time-scales.ts';
import { type RecordSample, sampleOf } from '../records/stores/record-sample.ts';
import type { Change, Reach, RequestGroup } from './change.ts';

/** An attribute is typical of some requests if this share of them has it. */
const TYPICAL_SHARE = 0.8;
/** Slowness that is over within this share of the time is a cold start, even if the first requests were fast. */
const WARM_UP_SHARE = 1 / 30;
const MAX_TRAITS = 4;
const MAX_TRAIT_CHARS = 120;
const MAX_SAMPLED = 200;
/** The most frequent steady errors are split by attribute, if they are this many. */
const STEADY_SPLITS = { kinds: 8, errors: 10 };
const MAX_OTHER_ERRORS = 300;

/** The changes in the requested time, and the errors that occur all the time (`untested: 'steady'`). */
export function requestChanges(survey: RequestSurvey, requested: Interval): Change[] {
  const lengthMs = survey.span.endMs - survey.span.startMs;
  // Where most of the time is worse than its end, things have improved.
  const faults = survey.faults.filter(
    ({ hasHistory, isOngoing, problem, startMs, endMs }) =>
      hasHistory || isOngoing || isRefusal(problem) || 2 * (endMs - startMs) < lengthMs,
  );
  const origins = new Set(faults.flatMap((fault) => fault.origins));
  const others = survey.otherErrors.toSorted((a, b) => countOf(b) - countOf(a)).slice(0, MAX_OTHER_ERRORS);
  return [
    ...faults.map((fault) => faultChange(fault, survey)),
    ...others.flatMap((errors, rank) => otherErrorChange(errors, rank, survey, requested)),
    ...survey.laggards.flatMap((laggards) => laggardChange(laggards, survey)),
    ...survey.traffic
      .filter(
        ({ requests, direction }) =>
          direction === 'fall' || 2 * countOf(requests.filter((one) => origins.has(one))) < countOf(requests),
      )
      .flatMap((shift) => trafficChange(shift, survey.span)),
    ...survey.rollouts.map(rolloutChange),
  ].filter(({ startMs = 0, endMs }) => overlap(requested, { startMs, endMs }));
}

/** A value that some requests share. */
type Trait = Pick<Attribute, 'name' | 'value'>;

/** A request as a record. `quoted` is the part of the message that stands in its file. */
function sampleOfRequest(
  { file, line, timeMs, operation, outcome }: Request,
  message: string,
  traits: readonly Trait[] = [],
  quoted = operation.name,
): RecordSample {
  const fields = Object.fromEntries(traits.map(({ name, value }) => [name, value]));
  const level = outcome === 'failed' && message.includes(' failed') ? 'error' : undefined;
  const event = { ...createEvent('unknown', message, {}), message, fields, line, timeMs, level } as const;
  return { ...sampleOf(file, event), quote: makeExcerpt(file, line, timeMs, quoted) };
}

type Origins = BadRequests['origins'];

function slowSample(
  origins: Origins,
  { operations, tookMs, usualMs }: RequestGroup,
  traits: readonly Trait[],
): RecordSample {
  const example =
    origins.find(({ operation, ownMs }) => operation === operations[0] && ownMs >= tookMs) ?? origins[0];
  const { operation, callee, children } = example;
  const way = callee !== undefined && children.length > 0 ? ` on the way to ${callee}` : '';
  const usual = usualMs === undefined ? ', a new call' : `, usually ${duration(usualMs)}`;
  return sampleOfRequest(example, `${operation.name} is slow (${duration(tookMs)}${way}${usual})`, traits);
}

function describeAmount({ problem, origins }: BadRequests, { name, usual, of }: Amount): string {
  const during = medianOf(origins, of);
  if (problem === 'queued') return `waits ${duration(during)} in its queue (usually ${duration(usual)})`;
  if (problem === 'empty') return `succeeds with ${name}=${during} (usually ${usual})`;
  return `makes ${counted(during, 'call')} per request (usually ${usual}) of ${name}`;
}

function errorSample(origins: Origins, traits: readonly Trait[]): RecordSample {
  const example = mainError(origins);
  const { operation, error = '', outcome } = example;
  const message = `${operation.name} ${outcome === 'rejected' ? 'was rejected' : 'failed'}${error && ` (${error})`}`;
  const isStated = error !== '' && !error.startsWith('status ') && !/["\\\n]/.test(error);
  return sampleOfRequest(example, message, traits, isStated ? error : operation.name);
}

function faultChange(fault: BadRequests, survey: RequestSurvey): Change {
  const { problem, origins, during, usual, selectors, startMs, endMs, isOngoing, hasHistory, amount } = fault;
  const group = groupOf(problem, origins, survey, fault);
  const traits = traitsOf(origins, selectors, survey);
  const { span } = survey;
  const isWarmUp = !isRefusal(problem) && endMs - span.startMs < (span.endMs - span.startMs) * WARM_UP_SHARE;
  return {
    change: usual.bad === 0 && isRefusal(problem) ? 'new' : 'surge',
    sample: amount
      ? sampleOfRequest(origins[0], `${origins[0].operation.name} ${describeAmount(fault, amount)}`, traits)
      : problem === 'slow'
        ? slowSample(origins, group, traits)
        : errorSample(origins, traits),
    startMs,
    endMs,
    isOngoing,
    ...common(origins),
    severity: problem === 'failed' ? 'error' : 'warning',
    untested: (hasHistory && !isWarmUp) || isOngoing ? undefined : 'startup',
    value: {
      field: amount
        ? `requests with ${problem === 'empty' ? 'low' : 'high'} ${problem === 'calls' ? 'call count' : amount.name}`
        : `${problem} requests`,
      before: percent(shareOf(usual)),
      during: percent(shareOf(during)),
    },
    selectors,
    requests: group,
  };
}

function common(
  origins: readonly Request[],
): Pick<Change, 'nodes' | 'service' | 'count' | 'templateId' | 'detail'> {
  const nodes = distinct(origins.map(({ operation }) => operation.service));
  return { nodes, service: nodes[0], count: countOf(origins), templateId: undefined, detail: '' };
}

/** The change for errors whose share did not rise. They are steady, rare, or new with the operation that has them. */
function otherErrorChange(
  all: readonly Request[],
  rank: number,
  survey: RequestSurvey,
  requested: Interval,
): Change[] {
  const errors = all.filter(({ trace, timeMs }) => !trace.isBaseline && contains(requested, timeMs));
  const [first, ...later] = errors;
  if (first === undefined) return [];
  const [startMs, endMs] = [first.timeMs, (errors.at(-1) ?? first).timeMs];
  const own = all.filter(({ trace }) => !trace.isBaseline);
  const times = own.map(({ timeMs }) => ({ startMs: timeMs, endMs: timeMs, count: 1 }));
  const tried = distinct(all.map(({ operation }) => operation)).flatMap(
    (one) => survey.byOperation.get(one) ?? [],
  );
  const failed = new Set(all);
  const isUsual = own.length < all.length;
  const behavior = behaviorOf(times, survey.span, survey.otherErrors.length).kind;
  // Their share passed no test, so their times count only if their operations have little else.
  const share = shareOf({ bad: countOf(all), all: countOf(tried) });
  const kind = isUsual ? 'steady' : behavior === 'new' && share < 0.5 ? 'rare' : behavior;
  const isSplit = kind === 'steady' && rank < STEADY_SPLITS.kinds && all.length >= STEADY_SPLITS.errors;
  const { selectors } = splitByAttributes({
    items: isSplit ? tried : [],
    usual: undefined,
    weigh: weightAmong,
    isBad: (request) => failed.has(request),
    attributesOf: contextOf,
    readValue: valueInContext,
  });
  const sample = errorSample([first, ...later], traitsOf(errors, selectors, survey));
  const selected = selectors.at(-1)?.inside;
  const pauseMs = (endMs - startMs) / errors.length;
  return [
    {
      change: 'new',
      sample,
      startMs,
      endMs,
      isOngoing: survey.span.endMs - endMs <= 3 * pauseMs,
      ...common(errors),
      severity: 'error',
      untested: kind === 'new' ? undefined : kind,
      share: selected ? shareOf(selected) : share,
      ...(isUsual && { versusBaseline: 'same' }),
      selectors,
      requests: groupOf('failed', errors, survey),
    },
  ];
}

function laggardChange({ slow, selector }: Laggards, survey: RequestSurvey): Change[] {
  const [first, ...later] = slow;
  if (first === undefined) return [];
  const requests = groupOf('slow', slow, survey);
  return [
    {
      change: 'surge',
      sample: slowSample([first, ...later], requests, []),
      startMs: first.timeMs,
      endMs: slow.at(-1)?.timeMs,
      isOngoing: true,
      ...common(slow),
      severity: 'warning',
      untested: 'steady',
      share: shareOf(selector.inside),
      selectors: [selector],
      requests,
    },
  ];
}

function groupOf(
  problem: RequestGroup['problem'],
  origins: readonly Request[],
  survey: RequestSurvey,
  fault?: BadRequests,
): RequestGroup {
  const operations = largestFirst(origins, ({ operation }) => operation).map(([operation]) => operation);
  const main = origins.filter(({ operation }) => operation === operations[0]);
  const tookMs = medianOf(main, ({ ownMs }) => ownMs);
  const usualMs = operations[0] && survey.usual(operations[0]).ownMs;
  const [callee, calls = []] = largestFirst(main, (one) => one.callee)[0] ?? [];
  const sampled = evenSample(origins, MAX_SAMPLED);
  const callers = new Set<string>();

  for (const origin of sampled)
    for (let above = origin.parent; above; above = above.parent) {
      if (problem !== 'failed' || above.outcome === 'failed') callers.add(above.operation.service);
    }
  const instancesOf = (some: readonly Request[]): string[] =>
    distinct(some.flatMap((one) => instanceOf(one) ?? []));
  const period = { startMs: origins[0]?.timeMs ?? 0, endMs: origins.at(-1)?.timeMs };
  const served = operations.flatMap((one) => survey.byOperation.get(one) ?? []);
  return {
    problem,
    fault,
    operations,
    traces: new Set(origins.flatMap(({ trace }) => trace.id ?? [])),
    example: (main.find(({ ownMs }) => ownMs >= tookMs) ?? main[0])?.trace.writtenId,
    reaches: problem === 'empty' || problem === 'queued' ? [] : reachOf(origins, problem, survey),
    callers: [...callers],
    callee: 2 * countOf(calls) > countOf(main) ? callee : undefined,

    tookMs,
    usualMs:
      usualMs !== undefined && (FACTORS[0] * usualMs < tookMs || (served[0]?.timeMs ?? 0) < period.startMs)
        ? usualMs
        : undefined,
    instances: instancesOf(origins),
    host: distinct(served.map(hostOf)).length > 1 ? soleItem(distinct(origins.map(hostOf))) : undefined,
    allInstances: fault ? instancesOf(served.filter(({ timeMs }) => contains(period, timeMs))).length : 0,
  };
}

/** The entry points of the traces of some requests, those that suffered most first. */
function reachOf(
  origins: readonly Request[],
  problem: RequestGroup['problem'],
  { usual }: RequestSurvey,
): Reach[] {
  // An entry stands for as many as its origin does, so that the two counts agree.
  const reached = new Map(origins.map((origin) => [entryOf(origin), origin.standsFor]));
  const all = Array.from(reached, ([entry, standsFor]) => (standsFor ? { ...entry, standsFor } : entry));
  return [...groupBy(all, ({ operation }) => operation)]
    .map(([operation, entries]): Reach => {
      const usualMs = usual(operation).durationMs;
      const suffered = entries.filter(({ outcome, durationMs }) =>
        isRefusal(problem) ? outcome !== 'ok' : durationMs > slowFrom(usualMs, FACTORS[0]),
      );
      const tookMs = medianOf(suffered.length > 0 ? suffered : entries, ({ durationMs }) => durationMs);
      return { operation, count: countOf(entries), suffered: countOf(suffered), tookMs, usualMs };
    })
    .sort((a, b) => b.suffered - a.suffered || b.count - a.count);
}

/** The attributes that describe some bad requests: what nearly all of them have, and few of their service's others. */
function traitsOf(
  origins: readonly Request[],
  selectors: readonly Selector[],
  { requests, byOperation }: RequestSurvey,
): Trait[] {
  const sampled = evenSample(origins, MAX_SAMPLED);
  const [{ operation, error = '' } = { operation: undefined }] = sampled;
  const bad = new Set(origins);
  const peers = evenSample((operation && byOperation.get(operation)) ?? requests, MAX_SAMPLED).filter(
    (one) => !bad.has(one),
  );
  const usual = tally(peers.flatMap(({ attributes }) => attributes));
  const isCall = sampled[0]?.callee !== undefined;
  const callee = soleItem(sampled.map((one) => one.callee));
  const traits = [...tally(sampled.flatMap(({ attributes }) => attributes))]
    .flatMap(([attribute, count]) => {
      const { name, value, role } = attribute;
      const isTold =
        error.includes(value) ||
        operation?.name.includes(value) ||
        selectors.some((one) => one.name === name);
      if ((callee !== undefined && PEER.test(name)) || NAMING.test(name)) return [];
      if (count < sampled.length * TYPICAL_SHARE || isTold || value.length > MAX_TRAIT_CHARS) return [];
      const isRare = 2 * (usual.get(attribute) ?? 0) <= peers.length;
      if (
        role === 'size' ||
        (role === 'outcome' && (!isRare || value === '200') && sampled[0]?.outcome === 'ok')
      )
        return [];
      // Too few requests share values by chance.
      if (role !== 'outcome' && (sampled.length < 3 || !(isRare || (isCall && TARGET.test(name))))) return [];
      return {
        attribute,
        rank: role === 'outcome' ? 0 : !isRare ? 2 : STANDARD.test(name) ? (TARGET.test(name) ? 2 : 3) : 1,
      };
    })
    .sort((a, b) => a.rank - b.rank)
    .slice(0, MAX_TRAITS)
    .map(({ attribute }) => attribute);
  // The callee has its name in the map, whatever address the attributes give.
  const isAddressed = callee !== undefined && sampled[0]?.attributes.some(({ name }) => PEER.test(name));
  const isTold = error.includes(callee ?? '') || operation?.name.includes(callee ?? '');
  return isAddressed && !isTold ? [{ name: 'peer', value: callee }, ...traits] : traits;
}

/** OpenTelemetry's namespaces for what any request of a protocol has, and its names for what a call addresses. */
const STANDARD = /^(?:db|net|network|http|url|rpc|server|client|messaging|peer|user_agent)\./;
const TARGET = /^messaging\.destination\.name$/;
/** What operations are named after. */
const NAMING = /^(?:db\.(?:statement|query\.text)|url\.path|http\.target)$/;
const PEER =
  /^(?:net\.peer\.(?:name|ip|port)|server\.(?:address|port)|peer\.service|service\.peer\.name|url\.full|http\.url)$/;

/** The test finds the period, and counts the calls of a trace as one. The row has all calls. */
function trafficChange(shift: TrafficShift, span: Period): Change[] {
  const { direction, requests, segment, operations, startMs } = shift;
  const isRise = direction === 'rise';
  const example = isRise
    ? requests.find(({ timeMs }) => timeMs >= startMs)
    : requests.findLast(({ timeMs }) => timeMs <= startMs);
  if (example === undefined) return [];
  const { service, name } = example.operation;
  const isNew = isRise && requests[0] === example;
  const endMs = isNew ? Math.max(shift.endMs, requests.at(-1)?.timeMs ?? 0) : shift.endMs;
  const isOngoing = shift.isOngoing || (isNew && span.endMs - endMs <= TIMEOUT_MS);
  const countIn = (period: Period): number => Math.round(sumBy(requests, (one) => weightIn(period, one)));
  // The period of a fall lies between two requests.
  const count = countIn(isRise ? { startMs, endMs } : { startMs: startMs + 1, endMs: endMs - 1 });
  const earlier = countIn(before(isRise ? startMs : startMs + 1));
  const what = isNew ? 'is new' : `has ${isRise ? 'more' : count === 0 ? 'no' : 'less'} traffic`;
  const [usual, during] = [perMinute(earlier, startMs - span.startMs), perMinute(count, endMs - startMs)];
  if (Number(during) > Number(usual) !== isRise) return [];
  return [
    {
      change: isNew ? 'new' : isRise ? 'surge' : 'stopped',
      sample: sampleOfRequest(example, `${name} ${what}`, segment ? [segment] : []),
      startMs,
      endMs: isOngoing && !isRise ? undefined : endMs,
      isOngoing,
      ...common([example]),
      nodes: distinct(
        [service],
        operations.map((one) => one.service),
      ),
      count: isRise ? count : earlier,
      severity: 'plain',
      value: { field: 'requests/min', before: usual, during },
      traffic: shift,
    },
  ];
}

function rolloutChange(rollout: Rollout): Change {
  const { first, version, previous, count, instances, among, withdrawnMs } = rollout;
  const where = instances.length > 0 ? ` on ${instances.length} of ${among} instances` : '';
  return {
    change: 'value',
    sample: sampleOfRequest(first, `version ${version.value} rolled out${where}`, [], version.value),
    startMs: first.timeMs,
    endMs: withdrawnMs ?? first.timeMs,
    ...common([first]),
    count,
    severity: 'plain',
    value: {
      field: version.name,
      before: previous,
      during: version.value,
      after: withdrawnMs === undefined ? undefined : 'withdrawn',
    },
    isDeployment: true,
  };
}
