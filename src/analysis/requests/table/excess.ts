/** A share of requests that is higher than it should be: how it is found, weighed and worded. */

import { firstOfEach, maxBy } from '#common/collections';
import { clock } from '#common/format-numbers';
import type { Interval } from '#common/interval';
import { contains } from '#common/interval';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import { findShareRises, HICCUP_MS, limitFor, MIN_FACTOR } from '#common/statistics/change-test';
import { logLikelihoodRatio } from '#common/statistics/significance';
import { nameOf, type Request } from '#telemetry/requests/request';
import { type Selector, type Share, shareOf } from '#telemetry/requests/split';
import type { BadRequests } from '../bad-requests.ts';
import { positionsWhere } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import { countOf } from '../weights.ts';

export interface Excess extends Pick<BadRequests, 'during' | 'usual' | 'selectors'> {
  /** The requests that are counted in `during.bad`, or the origins of their problems. */
  readonly origins: readonly Request[];
  /** What `usual` counts. */
  readonly against: 'before' | 'at other times' | 'in the baseline';
  /** Absent if it fills the input. */
  readonly period?: Interval;
  /** The log-likelihood ratio over its limit. From 1 on it is significant. */
  readonly margin: number;
}

export type IsBad = (request: Request) => boolean;

/** Compares the bad share of some requests with that of others. The spans of one trace are one event. */
function compare(
  [ours, others]: readonly [readonly Request[], readonly Request[]],
  isBad: IsBad,
  against: Excess['against'],
  tried: number,
): Excess | undefined {
  const origins = ours.filter(isBad);
  const during = { bad: origins.length, all: ours.length };
  const usual = { bad: others.filter(isBad).length, all: others.length };
  if (usual.all === 0 || shareOf(during) <= MIN_FACTOR * shareOf(usual)) return undefined;
  const perTrace = origins.length / new Set(origins.map(({ trace }) => trace)).size;
  const score = logLikelihoodRatio(during.bad, during.all, usual.bad, usual.all) / perTrace;
  return { origins, during, usual, against, selectors: [], margin: score / limitFor(tried) };
}

/** Compares the input with the baseline. A small sample proves little, so the result may be short of significance. */
function riseOverBaseline(all: readonly Request[], isBad: IsBad, tried: number): Excess | undefined {
  const first = all.findIndex(({ trace }) => !trace.isBaseline);
  const found =
    first > 0 && compare([all.slice(first), all.slice(0, first)], isBad, 'in the baseline', tried);
  // It must at least pass as if nothing else had been tried.
  return found && found.margin * limitFor(tried) >= limitFor(1) ? found : undefined;
}

/**
 * The clearest rise of a share among requests in order: in a period, or over the baseline. A period may begin in the
 * baseline, which was often taken just before the problem was noticed.
 */
export function findRise(all: readonly Request[], isBad: IsBad, tried: number): Excess | undefined {
  const events = positionsWhere(all, isBad);
  const rises = findShareRises(events, all.length, tried).flatMap(({ events: run }): Excess | [] => {
    const [from = 0, to = 0] = [run[0], run.at(-1)];
    const [startMs = 0, endMs = 0, lastMs = 0] = [from, to, -1].map((i) => all.at(i)?.timeMs);
    if (all[to]?.trace.isBaseline || endMs - startMs < HICCUP_MS) return [];
    // The next bad request would be due within one mean gap, and is missed after several.
    const isOver = lastMs - endMs > (limitFor(1) * (endMs - startMs)) / run.length;
    const sides = [all.slice(from, to + 1), all.toSpliced(from, to + 1 - from)] as const;
    const found = compare(sides, isBad, isOver ? 'at other times' : 'before', tried * events.length);
    const hasHistory = found && from * shareOf(found.during) >= limitFor(1);
    return hasHistory && found.margin >= 1
      ? { ...found, period: { startMs, endMs: isOver ? endMs : undefined } }
      : [];
  });
  return maxBy([...rises, riseOverBaseline(all, isBad, tried) ?? []].flat(), ({ margin }) => margin);
}

/**
 * `since 14:55:00, 8 of 48 payment charge requests fail, against 0 of 546 before; only where region=eu`.
 * @param counted the requests that the shares count
 */
export function describeExcess(excess: Excess, counted: readonly Request[], predicate: string): string {
  const { during, usual, against, period, selectors, margin } = excess;
  const { startMs, endMs } = period ?? {};
  const when =
    startMs === undefined
      ? ''
      : endMs === undefined
        ? `since ${clock(startMs)}, `
        : `from ${clock(startMs)} to ${clock(endMs)}, `;
  const { operation = { service: '', name: '' } } = counted[0] ?? {};
  const name = counted.every((request) => request.operation === operation)
    ? nameOf(operation)
    : operation.service;
  const ratio = ({ bad, all }: Share): string => `${Math.round(bad)} of ${Math.round(all)}`;
  return [
    `${when}${ratio(during)} ${quote(name)} requests ${predicate}`,
    usual.all > 0 ? `, against ${ratio(usual)} ${against}` : '',
    selectors.length > 0 ? `; only where ${selectors.map(describeSelector).join(' and ')}` : '',
    margin < 1 ? ' (not significant)' : '',
  ].join('');
}

const MAX_QUOTE_CHARS = 120;

/** Text from a span or a log, masked and then shortened. */
export function quote(text: string): string {
  return quoteLine(text, MAX_QUOTE_CHARS);
}

/** 0..1: one half at the limit of significance, and far less below it, where only a large share matters. */
export function certaintyOf({ margin, during }: Excess): number {
  return margin >= 1 ? 1 - 0.5 / margin : 0.25 * margin * shareOf(during);
}

function describeSelector({ name, values, range }: Selector): string {
  if (range) return quote(range.to === Infinity ? `${name}>=${range.from}` : `${name}<=${range.to}`);
  // Each value is masked next to its name, which may mark it as a secret.
  return listAndCount(values, 3, (value) => quote(`${name}=${value}`)).replaceAll(`, ${name}=`, '|');
}

export function isDuring({ period }: Excess, { timeMs, trace }: Request): boolean {
  return !trace.isBaseline && (period === undefined || contains(period, timeMs));
}

/** How widely a problem is felt: by its share of its operation and of all traces. A problem in few is still a problem. */
export function extentOf(excess: Excess, { requests }: Pick<RequestSurvey, 'requests'>): number {
  const entries = countOf(requests.filter((request) => !request.parent && isDuring(excess, request)));
  const share = shareOf(excess.selectors.at(-1)?.inside ?? excess.during);
  const reach = Math.min(
    1,
    countOf(firstOfEach(excess.origins, ({ trace }) => trace)) / Math.max(1, entries),
  );
  return (share * reach) ** (1 / 8);
}
