/**
 * Finds, weighs and describes an *excess*: a share of bad requests that is higher than at other times or in the
 * baseline. The input is requests in time order, with the positions of the bad ones. `problem-rows.ts` and `steps.ts`
 * turn each excess into a row. `tried` is the number of series tested, which raises the limit of significance.
 */

import { countBelow, partitionPoint } from '#common/binary-search';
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
import { itemsAt, type MarkedSeries } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import { countOf } from '../weights.ts';

export interface Excess extends Pick<BadRequests, 'during' | 'usual' | 'selectors'> {
  /** The requests that are counted in `during.bad`, or the origins of their problems. */
  readonly origins: readonly Request[];
  /** What `usual` counts. */
  readonly against: 'before' | 'at other times' | 'in the baseline';
  /** Absent if the excess lasts for the whole input. */
  readonly period?: Interval;
  /** The log-likelihood ratio divided by its limit. A margin of 1 or more is significant. */
  readonly margin: number;
}

/** Some requests in order, and the positions of the bad ones among them. */
export type Marked = Pick<MarkedSeries, 'all' | 'badAt'>;

/** Compares the bad share from one position up to another with that of the rest. The spans of one trace are one event. */
function compare(
  { all, badAt }: Marked,
  [from, end]: readonly [number, number],
  against: Excess['against'],
  tried: number,
): Excess | undefined {
  const inside = badAt.slice(countBelow(badAt, from), countBelow(badAt, end));
  const during = { bad: inside.length, all: end - from };
  const usual = { bad: badAt.length - during.bad, all: all.length - during.all };
  if (usual.all === 0 || shareOf(during) <= MIN_FACTOR * shareOf(usual)) return undefined;
  const origins = itemsAt(all, inside);
  const perTrace = origins.length / new Set(origins.map(({ trace }) => trace)).size;
  const score = logLikelihoodRatio(during.bad, during.all, usual.bad, usual.all) / perTrace;
  return { origins, during, usual, against, selectors: [], margin: score / limitFor(tried) };
}

/** Compares the input with the baseline. A small sample proves little, so the result may be short of significance. */
function riseOverBaseline(series: Marked, tried: number): Excess | undefined {
  const { all } = series;
  const first = partitionPoint(all.length, (i) => all[i]?.trace.isBaseline === true);
  const found = compare(series, [first, all.length], 'in the baseline', tried);
  // The rise must at least be significant as a single test, without the correction for `tried`.
  return found && found.margin * limitFor(tried) >= limitFor(1) ? found : undefined;
}

/**
 * The clearest rise of a share among requests in order: in a period, or over the baseline. A period may begin in the
 * baseline, which was often taken just before the problem was noticed.
 */
export function findRise(series: Marked, tried: number): Excess | undefined {
  const { all, badAt } = series;
  const rises = findShareRises(badAt, all.length, tried).flatMap(({ events: run }): Excess | [] => {
    const [from = 0, to = 0] = [run[0], run.at(-1)];
    const [startMs = 0, endMs = 0, lastMs = 0] = [from, to, -1].map((i) => all.at(i)?.timeMs);
    if (all[to]?.trace.isBaseline || endMs - startMs < HICCUP_MS) return [];
    // The rise is over if the input goes on for 4.6 (`limitFor(1)`) mean gaps between bad requests after the last.
    const isOver = lastMs - endMs > (limitFor(1) * (endMs - startMs)) / run.length;
    const found = compare(series, [from, to + 1], isOver ? 'at other times' : 'before', tried * badAt.length);
    const hasHistory = found && from * shareOf(found.during) >= limitFor(1);
    return hasHistory && found.margin >= 1
      ? { ...found, period: { startMs, endMs: isOver ? endMs : undefined } }
      : [];
  });
  return maxBy([...rises, riseOverBaseline(series, tried) ?? []].flat(), ({ margin }) => margin);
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
    margin < 1 && usual.all > 0 ? ' (not significant)' : '',
  ].join('');
}

const MAX_QUOTE_CHARS = 120;

/** Text from a span or a log, masked and then shortened. */
export function quote(text: string): string {
  return quoteLine(text, MAX_QUOTE_CHARS);
}

/**
 * How certain an excess is, from 0 to 1: 0.5 at a margin of 1, and 0.9 at a margin of 5. Below significance only a
 * large share matters: a margin of 0.5 with 40% bad requests gives 0.05.
 */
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

/**
 * How widespread a problem is, from 0 to 1, by its share of its operation and of all traces. The eighth root keeps a
 * narrow problem in the ranking: 10% of an operation and 1% of the traces give 0.42.
 */
export function extentOf(excess: Excess, { countEntries }: RequestSurvey): number {
  const traces = countEntries(excess.period);
  const share = shareOf(excess.selectors.at(-1)?.inside ?? excess.during);
  const reach = Math.min(1, countOf(firstOfEach(excess.origins, ({ trace }) => trace)) / Math.max(1, traces));
  return (share * reach) ** (1 / 8);
}
