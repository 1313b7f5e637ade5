/** Requests that failed, were rejected or were slow, with their counts and how much they hurt. */

import { firstOfEach } from '#common/collections';
import type { Period } from '#common/interval';
import { MIN_FACTOR } from '#common/statistics/change-test';
import type { Selector, Share } from '#telemetry/requests/split';
import { matches, shareOf } from '#telemetry/requests/split';
import type { Measurement } from '../difference.ts';
import type { Lead } from './leads.ts';

interface Counts {
  /** From the first to the last bad request, or to the last of all if no recovery shows. Without an onset, all requests. */
  readonly period: Period;
  /** Without an onset, all requests of the run. */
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
  /** Set if they are its calls to another service. */
  readonly called: string | undefined;
  /** The routes or operations that are counted, the worst first. An empty name stands for unknown routes. */
  readonly routes: readonly string[];
  /** Set if health probes are left out of requests that no route names. */
  readonly lacksProbes?: boolean | undefined;
  /** The statuses or the texts of the bad requests, the most frequent first. Not masked. */
  readonly errors: readonly string[];
  /** For slow requests: the usual duration and their median one, in milliseconds. */
  readonly times: { readonly before: number; readonly during: number } | undefined;
  /** Set if the slow requests are exactly those that took longer than this. */
  readonly limitMs?: number | undefined;
  /** For request lines that failed or were rejected: those of the same routes in a healthy run. */
  readonly baseline?: Share | undefined;
  /** Whether the counts come from a sample. */
  readonly isEstimate: boolean;
  /** The first bad request. */
  readonly place: { readonly file: string; readonly line: number };
}

/** Requests in time order, whatever holds them. */
interface Population<Item> {
  readonly items: Iterable<Item>;
  timeOf(item: Item): number;
  weightOf(item: Item): number;
  isBad(item: Item): boolean;
  valueOf(item: Item, attribute: string): string | undefined;
}

/** A problem is over only if this many more bad requests were to be expected after it, and most of them did not come. */
const MISSED_AT_RECOVERY = 3;

export function countRequests<Item>(
  population: Population<Item>,
  onset: Period | undefined,
  selector: Selector | undefined,
): Counts {
  const counts = countIn(population, onset, selector);
  const { during, after } = counts;
  if (onset === undefined || after === undefined || after.all === 0) return counts;
  const expected = after.all * shareOf(during);
  const isOver = expected >= MISSED_AT_RECOVERY && 2 * after.bad < expected;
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

/** A problem is a failure from this many bad requests. */
const MIN_BAD = { failed: 3, rejected: 10, slow: 10 };
/** Rejections are a failure only from this share, of all requests or of those that an attribute sets apart. */
const MIN_REJECTED_SHARE = 0.25;
/** A share that is too high in the baseline to multiply must exceed it by this much. */
const MIN_RISE = 0.25;
/** A share has not risen unless it is this many times the earlier one. */
const MIN_GROWTH = 1.5;
/** The smallest delay that is a failure, and one that users notice. */
const [MIN_DELAY_MS, NOTICEABLE_MS] = [100, 1_000];
/** Half that delay is enough if the requests take this many times as long. */
const STEEP_FACTOR = 10;
/** The harm if hardly any request is bad, and if all are. Slowness stays below any errors unless users notice it. */
const HARM = { failed: [0.4, 0.9], rejected: [0.3, 0.7], slow: [0.2, 0.6] } as const;

/** What has no onset may be how the system works, unless it sets some requests apart. It keeps this much of its harm. */
const STEADY = 0.6;

/** From 0 to 1. It is 0 if the problem is too small to be one, or about as frequent earlier or in the baseline. */
export function harmOf({ failureMode, before, during, apart, times, baseline }: RequestProblem): number {
  const [least, most] = HARM[failureMode];
  // Two good requests are added, so that a few bad ones weigh less than many.
  const share = during.bad / (during.all + 2);
  const harm = (least + (most - least) * share) * (before?.all || apart || baseline ? 1 : STEADY);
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
  return isFelt(times) ? harm * noticeability(times) : 0;
}

/** Whether a delay is long enough to be a failure. */
export function isFelt({ before, during }: NonNullable<RequestProblem['times']>): boolean {
  return during - before >= (during >= STEEP_FACTOR * before ? MIN_DELAY_MS / 2 : MIN_DELAY_MS);
}

/** From 0 to 1: how much users notice that a request takes longer. */
export function noticeability({ before, during }: NonNullable<RequestProblem['times']>): number {
  const delayMs = Math.max(0, during - before);
  return Math.sqrt(delayMs / (delayMs + NOTICEABLE_MS));
}

/** Keeps the largest of the problems of one operation. Its counts of other times show that there were more. */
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
