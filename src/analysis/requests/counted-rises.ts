/**
 * Variants of `findShareRises`, the test for a period with a raised share of bad requests, for series in which one
 * request stands for many: random samples and the examples of a reduced capture (see `weights.ts`). `bad-requests.ts`
 * calls them. `events` holds the positions of the bad requests in the series, one per trace.
 */

import { sumBy } from '#common/counting';
import { findShareRises, findShifts } from '#common/statistics/change-test';
import type { Request } from '#telemetry/requests/request';
import { itemsAt, type RequestSeries } from './series.ts';
import { binsOf, countOf, hasExamples, unitOf, weightOf } from './weights.ts';

/** The number of equal time bins in which examples are counted: 15 s each for an input of one hour. */
const BINS = 240;
/**
 * The bad requests of a sample are thinned to `share` of the good ones, so that their share has room to rise, but not
 * below `least`. Beside 1,000 good requests about 100 bad ones are kept, and beside 200 about 30. Bad requests are
 * never thinned more than good ones.
 */
const MAX_TESTED = { share: 0.1, least: 30 };

/**
 * How many requests count as one observation of a bad share: the larger `unitOf` of the bad requests and of all tested
 * requests. In a random sample only the bad requests matter, since `sampledRises` allows for the others.
 */
export function unitOfShare(bad: readonly Request[], { tested, all }: RequestSeries): number {
  return Math.max(unitOf(bad, all), hasExamples(tested) ? unitOf(tested, all) : 1);
}

/**
 * `findShareRises` for a sample that favors bad requests. The sample is thinned until all bad requests have one weight
 * and all good requests another. As in a case-control study, the ratio of bad to good is then constant in the sample if
 * it is constant among all requests.
 */
export function sampledRises(
  { tested }: RequestSeries,
  events: readonly number[],
  tried: number,
): ReturnType<typeof findShareRises> {
  const heaviest = (some: readonly Request[]): number =>
    some.reduce((most, request) => Math.max(most, weightOf(request)), 1);
  const bad = itemsAt(tested, events);
  const unit = heaviest(tested);
  const room = Math.max(MAX_TESTED.least, (MAX_TESTED.share * (countOf(tested) - countOf(bad))) / unit);
  const badUnit = Math.min(unit, Math.max(heaviest(bad), sumBy(bad, weightOf) / room));
  const kept = new Map<number, number>();
  let [others, due, next] = [0, 0, 0];
  tested.forEach((request, i) => {
    if (i !== events[next]) others += weightOf(request) / unit;
    else {
      next++;
      due += weightOf(request) / badUnit;
      if (due > kept.size) kept.set(Math.floor(others) + kept.size, i);
    }
  });
  return findShareRises([...kept.keys()], Math.floor(others) + kept.size, tried).map((rise) => ({
    ...rise,
    events: rise.events.flatMap((at) => kept.get(at) ?? []),
  }));
}

/** `findShareRises` for examples. Positions are counted in the requests that the examples stand for. */
export function countedRises(
  series: RequestSeries,
  events: readonly number[],
  tried: number,
): ReturnType<typeof findShareRises> {
  const { tested, test } = series;
  const [baseline, run] = [true, false].map((is) => tested.filter(({ trace }) => trace.isBaseline === is));
  if (!baseline || !run) return [];
  const span = { startMs: Math.floor(run[0]?.timeMs ?? 0), endMs: run.at(-1)?.timeMs ?? 0 };
  const bad = tested.filter(test.originOf);
  const unit = (unitOfShare(bad, series) * bad.length) / events.length;
  const badBins = binsOf(bad, span, BINS);
  let length = 0;
  const cells = [
    { all: countOf(baseline), bin: { from: 0, to: 0, count: countOf(baseline.filter(test.originOf)) } },
    ...binsOf(run, span, BINS).map(({ count }, i) => ({ all: count, bin: badBins[i] })),
  ].flatMap(({ all, bin }) => {
    const from = length;
    length += all / unit;
    return bin?.count ? { from, to: length, count: bin.count / unit, bin } : [];
  });
  return findShifts({ cells, length }, 'rise', tried).map(({ first, end, score }) => {
    const [from = 0, to = 0] = [cells[first]?.bin.from, cells[end - 1]?.bin.to];
    const isInside = (timeMs = 0): boolean => timeMs >= span.startMs + from && timeMs < span.startMs + to + 1;
    return { events: events.filter((i) => isInside(tested[i]?.timeMs)), score };
  });
}
