/** Suspects from requests that fail or are slow. */

import { groupBy, maxBy } from '../../common/collections.ts';
import { duration } from '../../common/format-numbers.ts';
import { likelihoodRatio, limitFor, MIN_FACTOR } from '../../common/statistics/change-test.ts';
import { median } from '../../common/statistics/quantile.ts';
import { type BadRequests, findBadRequests } from '../../requests/bad-requests.ts';
import { contextOf, valueInContext } from '../../requests/context.ts';
import { entryOf, inOrder, type Request } from '../../requests/request.ts';
import {
  errorTests,
  FACTORS,
  kindOf,
  ownTimeTests,
  type Problem,
  slowFrom,
  type Usual,
  usualDurations,
  wholeSeries,
} from '../../requests/series.ts';
import { shareOf, splitByAttributes } from '../../requests/split.ts';
import { blameFor } from './blame.ts';
import { compare, describeExcess, type Excess, findRise, quote, type Reason, weightOf } from './excess.ts';
import type { Observations } from './observations.ts';

interface Fault {
  readonly problem: Problem;
  readonly excess: Excess;
  readonly counted: readonly Request[];
  readonly weight: number;
}

/** What was there from the start may be a cold start, or the way in which the system works. */
const NO_HISTORY = 0.3;

/** Each bad request counts once: in a period that passed the test, else against the baseline, else as a steady state. */
export function faultReasons(seen: Observations): Reason[] {
  const usual = usualDurations(seen.byOperation);
  const periods = findBadRequests(seen.byOperation, usual);
  const withHistory = (wanted: boolean): Fault[] =>
    periods.flatMap((found) => (found.hasHistory === wanted ? faultOf(found, seen.byOperation.size) : []));
  const faults = withHistory(true);
  const told = new Set(faults.flatMap(({ excess }) => excess.origins));
  const others = [
    withHistory(false),
    againstBaseline(seen, usual),
    steadyErrors(seen, told),
    steadyTransit(seen),
  ];
  for (const fault of others.flat().sort((a, b) => b.weight - a.weight)) {
    const { origins } = fault.excess;
    if (2 * origins.filter((origin) => told.has(origin)).length >= origins.length) continue;
    faults.push(fault);
    for (const origin of origins) told.add(origin);
  }
  return faults.flatMap((fault) => reasonsOf(fault, seen, usual));
}

function faultOf(found: BadRequests, operations: number): Fault {
  const { problem, all, startMs, endMs, isOngoing, hasHistory, score } = found;
  const excess: Excess = {
    ...found,
    against: isOngoing && hasHistory ? 'before' : 'at other times',
    period: { startMs, endMs, agoMs: isOngoing ? 0 : (all.at(-1)?.timeMs ?? endMs) - endMs },
    margin: Math.max(1, score / limitFor(operations, found.bad.size)),
  };
  return { problem, excess, counted: all, weight: weightOf(excess) * (hasHistory ? 1 : NO_HISTORY) };
}

/** The baseline fixes the time of a change, so this needs fewer requests than a search for it. */
function againstBaseline({ requests, byOperation }: Observations, usual: Usual): Fault[] {
  if (!requests[0]?.trace.isBaseline) return [];
  const services = [...groupBy(requests, ({ operation }) => operation.service).values()];
  const groups = [...byOperation.values(), ...services.map((own) => own.sort(inOrder))];
  const series = groups.flatMap((all) =>
    [errorTests(all), ownTimeTests(all, usual)].flatMap((tests) => wholeSeries(all, tests)),
  );
  return series.flatMap(({ all, test }): Fault | [] => {
    const excess = findRise(all, (one) => test.originOf(one) !== undefined, series.length);
    if (!excess) return [];
    // Any two runs differ significantly in some of their rare events.
    const isOverall = !excess.period && excess.margin >= 1;
    const weight = weightOf(excess) * (isOverall ? Math.sqrt(shareOf(excess.during)) : 1);
    return { problem: test.problem, excess, counted: all, weight };
  });
}

/** The share of failures that a healthy operation may have, unless a baseline shows more. */
const ERROR_BUDGET = 0.01;

/** Errors that fill the input, or are too few to have a beginning. Some are normal, so their share is their weight. */
function steadyErrors({ byOperation }: Observations, told: ReadonlySet<Request>): Fault[] {
  const isBad = (one: Request): boolean =>
    one.outcome === 'failed' && one.error !== undefined && !told.has(one);
  return [...byOperation.values()].flatMap((all): Fault | [] => {
    const items = all.filter(({ trace }) => !trace.isBaseline);
    const before = all.slice(0, all.length - items.length);
    const origins = items.filter(isBad);
    const during = { bad: origins.length, all: items.length };
    const usual = { bad: before.filter(isBad).length, all: before.length };
    const normal = Math.max(ERROR_BUDGET, shareOf(usual));
    if (shareOf(during) < MIN_FACTOR * normal) return [];
    const margin = likelihoodRatio(during.bad, during.all - during.bad, normal) / limitFor(byOperation.size);
    const { selectors } = splitByAttributes({
      items,
      usual: before,
      isBad,
      attributesOf: contextOf,
      readValue: valueInContext,
    });
    const excess: Excess = { origins, during, usual, against: 'in the baseline', selectors, margin };
    const share = Math.max(shareOf(during), NO_HISTORY * shareOf(selectors.at(-1)?.inside ?? during));
    return { problem: 'failed', excess, counted: items, weight: share * Math.max(0.5, weightOf(excess)) };
  });
}

/** Each comparison with other calls reads them all, and no answer has room for more. */
const MAX_FAR = 20;

/** Calls that mostly spend far longer in transit than other calls. The baseline is left out, as the fault may predate it. */
function steadyTransit(seen: Observations): Fault[] {
  const calls = seen.calls.filter((one) => !one.isUnanswered && !one.trace.isBaseline);
  const byCallee = [...groupBy(calls, ({ callee }) => callee).values()];
  const medianOf = (some: readonly Request[]): number => median(some.map(({ ownMs }) => ownMs));
  const limitMs = slowFrom(median(byCallee.map(medianOf)), FACTORS[2]);
  const far = byCallee.filter((own) => medianOf(own) > limitMs).slice(0, MAX_FAR);
  const isFar = ({ ownMs }: Request): boolean => ownMs > limitMs;
  return far.flatMap((counted): Fault | [] => {
    const others = calls.filter(({ callee }) => callee !== counted[0]?.callee);
    const excess = compare([counted, others], isFar, 'other calls', byCallee.length);
    // A distant callee looks the same.
    return excess ? { problem: 'slow', excess, counted, weight: weightOf(excess) / 2 } : [];
  });
}

/** A client error and the mildest slowdown weigh half as much as a failure. */
const MILD = 0.5;

function reasonsOf(fault: Fault, seen: Observations, usual: Usual): Reason[] {
  const { problem, excess, counted, weight } = fault;
  const groups = groupBy(excess.origins, (one) => `${one.operation.name}\n${one.callee}\n${kindOf(one)}`);
  const [example, ...alike] = maxBy(groups.values(), ({ length }) => length) ?? [];
  if (example === undefined) return [];
  const { operation, error } = example;
  const { own, callee, note } = blameFor([example, ...alike], seen, usual);
  const place =
    (counted.every((one) => one.operation === operation) ? '' : ` in ${quote(operation.name)}`) + note;
  const text = error ? ` (${groups.size > 1 ? 'such as ' : ''}"${quote(error)}")` : '';
  const { verb, severity } =
    problem === 'slow'
      ? slowness([example, ...alike], fault, usual)
      : problem === 'failed'
        ? { verb: 'fail', severity: 1 }
        : { verb: 'are rejected', severity: MILD };
  const why = describeExcess(excess, counted, `${verb}${place}${text}`);
  return [{ service: operation.service, part: own }, callee ?? []]
    .flat()
    .map(({ service, part }) => ({ service, weight: weight * severity * part, why }));
}

function slowness(
  slow: readonly [Request, ...Request[]],
  { excess, counted }: Fault,
  usual: Usual,
): { verb: string; severity: number } {
  const ownMs = median(slow.map((one) => one.ownMs));
  if (excess.against === 'other calls') return { verb: `spend ${duration(ownMs)}`, severity: 1 };
  // If entry requests are counted, the one that they wait for may be new, or as fast as ever and more frequent.
  const isWaiting = !counted.includes(slow[0]);
  const [ms, usualMs] = isWaiting
    ? [median(slow.map((one) => entryOf(one).durationMs)), usual(entryOf(slow[0]).operation).durationMs]
    : [ownMs, usual(slow[0].operation).ownMs];
  const size = Math.log(Math.max(1, ms / slowFrom(usualMs, 1))) / Math.log(Math.max(...FACTORS));
  return {
    verb: `${isWaiting ? 'take' : 'spend'} ${duration(ms)} (usually ${duration(usualMs)})${isWaiting ? ', most of it' : ''}`,
    severity: MILD + (1 - MILD) * Math.min(1, size || 0),
  };
}
