/**
 * Defines `RequestProblem`, a group of failed, rejected or slow requests with its counts before, during and after its
 * period, and rates its *harm* from 0 to 1. `span-problems.ts` and `line-problems.ts` build the problems from leads
 * (`leads.ts`), and the diagnosis ranks and describes them. The *onset* is the period in which the bad requests were
 * found; a problem that lasts throughout the input has none.
 */

import { firstOfEach } from '#common/collections';
import type { Period } from '#common/interval';
import { MIN_FACTOR } from '#common/statistics/change-test';
import type { Selector, Share } from '#telemetry/requests/split';
import { matches, shareOf } from '#telemetry/requests/split';
import type { Measurement } from '../difference.ts';
import type { Lead } from './leads.ts';

interface Counts {
  /**
   * From the first to the last bad request, or to the last of all requests if no recovery shows. Without an onset, the
   * time of all requests.
   */
  readonly period: Period;
  /** The requests in the period. Without an onset, all requests of the run. */
  readonly during: Share;
  /** Undefined without an onset. */
  readonly before: Share | undefined;
  readonly after: Share | undefined;
  /** The part of `during` that an attribute sets apart, and the rest. */
  readonly apart: Selector | undefined;
}

export interface RequestProblem extends Counts {
  readonly failureMode: Lead['failureMode'];
  /** The service or node that logged or traced the requests. Empty if nothing names it. Not masked. */
  readonly writer: string;
  /** The service that was called, if the requests are the writer's outgoing calls. */
  readonly called: string | undefined;
  /** The routes or operations that are counted, the worst first. An empty name stands for unknown routes. */
  readonly routes: readonly string[];
  /** Set if health probes are left out of requests that no route names. */
  readonly lacksProbes?: boolean | undefined;
  /** The statuses or the texts of the bad requests, the most frequent first. Not masked. */
  readonly errors: readonly string[];
  /** For slow requests: the usual duration and the median of the slow requests, in milliseconds. */
  readonly times: { readonly before: number; readonly during: number } | undefined;
  /** Set if the slow requests are exactly those that took longer than this limit. */
  readonly limitMs?: number | undefined;
  /** For request lines that failed or were rejected: the bad share of the same routes in a healthy run. */
  readonly baseline?: Share | undefined;
  /** Whether the counts come from a sample. */
  readonly isEstimate: boolean;
  /** The first bad request. */
  readonly place: { readonly file: string; readonly line: number };
}

/** Requests in time order, as objects or as row numbers. */
interface Population<Item> {
  readonly items: Iterable<Item>;
  timeOf(item: Item): number;
  weightOf(item: Item): number;
  isBad(item: Item): boolean;
  valueOf(item: Item, attribute: string): string | undefined;
}

/**
 * A problem is over if the requests after it would have included this number of bad ones at the problem's rate, and
 * fewer than half as many were bad. If 10% were bad, 30 later requests with at most 1 bad one show a recovery.
 */
const MIN_EXPECTED_AFTER = 3;

export function countRequests<Item>(
  population: Population<Item>,
  onset: Period | undefined,
  selector: Selector | undefined,
): Counts {
  const counts = countIn(population, onset, selector);
  const { during, after } = counts;
  if (onset === undefined || after === undefined || after.all === 0) return counts;
  const expected = after.all * shareOf(during);
  const isOver = expected >= MIN_EXPECTED_AFTER && 2 * after.bad < expected;
  return isOver ? counts : countIn(population, { ...onset, endMs: Infinity }, selector);
}

function countIn<Item>(
  population: Population<Item>,
  onset: Period | undefined,
  selector: Selector | undefined,
): Counts {
  const none = (): { bad: number; all: number } => ({ bad: 0, all: 0 });
  const [before, during, after, inside, outside] = [none(), none(), none(), none(), none()];
  const period = { startMs: Infinity, endMs: -Infinity };
  for (const item of population.items) {
    const [timeMs, weight, isBad] = [
      population.timeOf(item),
      population.weightOf(item),
      population.isBad(item),
    ];
    const add = (share: { bad: number; all: number }): void => {
      share.all += weight;
      if (isBad) share.bad += weight;
    };
    const part = onset && timeMs < onset.startMs ? before : onset && timeMs > onset.endMs ? after : during;
    add(part);
    if (part !== during) continue;
    if (selector) add(matches(selector, population.valueOf(item, selector.name)) ? inside : outside);
    if (isBad || onset === undefined) period.startMs = Math.min(period.startMs, timeMs);
    if (isBad || (onset?.endMs ?? Infinity) === Infinity) period.endMs = timeMs;
  }
  const isApart = selector && outside.all > 0 && inside.bad > 0 && shareOf(inside) > shareOf(outside);
  return {
    period,
    during,
    before: onset && before,
    after: onset && after,
    apart: isApart ? { ...selector, inside, outside } : undefined,
  };
}

/** The number of bad requests below which a problem has no harm. If every request is rejected, 3 are enough. */
const MIN_BAD = { failed: 3, rejected: 10, slow: 10 };
/** Rejections do harm only from this share of all requests, or of those that an attribute sets apart: 25 of 100. */
const MIN_REJECTED_SHARE = 0.25;
/**
 * A rise by 25 percentage points is always enough, since a high share cannot multiply. Over a baseline of 5% the share
 * must triple to 15%, but over a baseline of 40% it need only reach 65%.
 */
const MIN_RISE = 0.25;
/** The factor by which the share must exceed that before the onset: from 10% to 15%. */
const MIN_GROWTH = 1.5;
/**
 * `MIN_DELAY_MS` is the smallest delay that does harm: from 200 ms to 300 ms. `NOTICEABLE_MS` is the scale of
 * `noticeability`.
 */
const [MIN_DELAY_MS, NOTICEABLE_MS] = [100, 1_000];
/** Half of `MIN_DELAY_MS` is enough if the duration grows by this factor: from 5 ms to 55 ms. */
const STEEP_FACTOR = 10;
/**
 * The harm if hardly any request is bad, and if all are. Failures in half of many requests give 0.65. The harm of
 * slowness is also multiplied by `noticeability`, so that a slight delay stays below any errors.
 */
const HARM = { failed: [0.4, 0.9], rejected: [0.3, 0.7], slow: [0.2, 0.6] } as const;

/**
 * The factor on the harm of a problem with no earlier requests, no baseline and no attribute that sets it apart. Such a
 * problem may be how the system always works. A harm of 0.65 becomes 0.39.
 */
const STEADY_FACTOR = 0.6;

/**
 * The harm of a problem, from 0 to 1. It is 0 if the problem is too small, or about as frequent earlier or in the
 * baseline.
 */
export function harmOf({ failureMode, before, during, apart, times, baseline }: RequestProblem): number {
  const [least, most] = HARM[failureMode];
  // Two good requests are added, so that a few bad ones weigh less than many.
  const share = during.bad / (during.all + 2);
  const harm = (least + (most - least) * share) * (before?.all || apart || baseline ? 1 : STEADY_FACTOR);
  const isAllRejected = failureMode === 'rejected' && before === undefined && during.bad === during.all;
  if (during.bad < MIN_BAD[isAllRejected ? 'failed' : failureMode]) return 0;
  if (baseline && shareOf(during) < Math.min(MIN_FACTOR * shareOf(baseline), shareOf(baseline) + MIN_RISE))
    return 0;
  // A sample can show a rise that the full counts do not.
  if (
    before?.all &&
    shareOf(during) < MIN_GROWTH * shareOf(before) &&
    shareOf(during) < shareOf(before) + MIN_RISE
  )
    return 0;
  if (failureMode === 'rejected') return shareOf(apart?.inside ?? during) >= MIN_REJECTED_SHARE ? harm : 0;
  if (times === undefined) return harm;
  return isHarmfulDelay(times) ? harm * noticeability(times) : 0;
}

/** Whether a delay is long enough to do harm. */
export function isHarmfulDelay({ before, during }: NonNullable<RequestProblem['times']>): boolean {
  return during - before >= (during >= STEEP_FACTOR * before ? MIN_DELAY_MS / 2 : MIN_DELAY_MS);
}

/** How much users notice a delay, from 0 to 1: 0.30 for 100 ms more, and 0.71 for 1 s more. */
export function noticeability({ before, during }: NonNullable<RequestProblem['times']>): number {
  const delayMs = Math.max(0, during - before);
  return Math.sqrt(delayMs / (delayMs + NOTICEABLE_MS));
}

/**
 * Keeps the largest of the problems with the same failure mode, writer, callee, main route and main error. The other
 * periods still show in that problem's `before` and `after`.
 */
export function withoutRepeats<Problem extends RequestProblem>(problems: readonly Problem[]): Problem[] {
  return firstOfEach(
    problems.toSorted((a, b) => b.during.bad - a.during.bad),
    ({ failureMode, writer, called, routes, errors }) =>
      [failureMode, writer, called, routes[0], errors[0]].join('\n'),
  );
}

export const MEASURES = { failed: 'errors', rejected: 'rejections', slow: 'time' } as const;

/** A problem as a row for the ranking, which still lacks the component that it counts against. */
export function measurementOf(problem: RequestProblem): Omit<Measurement, 'component' | 'service' | 'scope'> {
  const { failureMode, period, before, times, place } = problem;
  return { measure: MEASURES[failureMode], harm: harmOf(problem), period: before && period, times, ...place };
}
