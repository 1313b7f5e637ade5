/** The test for a rise in a share, on examples that stand for many requests. */

import { type findShareRises, findShifts } from '../common/statistics/change-test.ts';
import type { Request } from './request.ts';
import type { Series } from './series.ts';
import { binsOf, countOf, unitOf } from './weights.ts';

const BINS = 240;

/** A share is as uncertain as the less certain of its two counts. */
export function unitOfShare(bad: readonly Request[], { tested, all }: Series): number {
  return Math.max(unitOf(bad, all), unitOf(tested, all));
}

/** `findShareRises` for examples, on an axis of all the requests that they stand for. */
export function countedRises(
  series: Series,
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
