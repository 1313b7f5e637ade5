/**
 * Reduces an anomaly (one change of a series) to about a dozen values, so that a text answer can show its
 * shape without a chart.
 */
import { countBelow } from '#common/binary-search';
import { blockMedians } from '#common/statistics/robust';
import { pointsWithin, type TimeWindow } from '#telemetry/series/signal';
import type { Anomaly } from './anomalies.ts';

const VALUES = 12;

/** A dozen values in time order: a few before an anomaly, its course or its first two cycles, and a few after it. */
export function shapeOf(anomaly: Anomaly, time: TimeWindow): number[] {
  const { signal, change, start, end = Infinity, period = Infinity, before, during = before } = anomaly;
  if (change === 'gap') return [];
  const untilMs = signal.series.clock === 'epoch' ? time.untilMs : undefined;
  const { times, values } = pointsWithin(change === 'reset' ? signal.recorded : signal, { untilMs });
  const from = countBelow(times, start);
  const to = Math.max(from + 1, countBelow(times, Math.min(end + 1e-3, start + 2 * period)));
  const room = period < Infinity ? 2 : Math.max(3, (VALUES - (to - from)) >> 1);
  const reduce = (part: Float64Array, count: number): number[] => [
    ...blockMedians(part, Math.min(count, part.length)),
  ];
  const span = to - from < VALUES ? room : (to - from) >> 1;
  const after = period < Infinity ? [] : reduce(values.subarray(to, to + span), room);
  const lead = reduce(values.subarray(Math.max(0, from - span), from), room);
  const course = reduce(values.subarray(from, to), VALUES - lead.length - after.length);
  // The medians of blocks would hide a spike's extreme, so it is put back.
  if (change === 'spike' && !anomaly.affected)
    course[course.indexOf((during > before ? Math.max : Math.min)(...course))] = during;
  return [...lead, ...course, ...after].map((value) => Number(value.toPrecision(3)));
}
