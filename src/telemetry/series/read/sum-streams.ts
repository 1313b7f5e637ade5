/** Adds up the processes that write one OTLP series. Each exports at its own moments, so they are first aligned. */

import { countBelow } from '#common/binary-search';
import { maxBy } from '#common/collections';
import type { Reset } from '../series.ts';
import { usualInterval } from '../signal.ts';
import type { SeriesDraft } from './identity.ts';
import { formatLabels, type Labels } from './labels.ts';
import { STREAM } from './streams.ts';
import { distinctTimes, withoutMissing } from './zeros.ts';

/** A point this close to a time, as a share of the interval, is taken as it is. */
const SNAP = 0.1;

const withoutStream = (labels: Labels): Labels => new Map([...labels].filter(([name]) => name !== STREAM));

/** Where the streams of a series cannot be added, the first gets its number too, so that it is not taken for the total. */
export function sumStreams(drafts: readonly SeriesDraft[]): readonly SeriesDraft[] {
  if (!drafts.some(({ labels }) => labels.has(STREAM))) return drafts;
  const keyOf = ({ metric, node, labels, isAdditive }: SeriesDraft): string =>
    `${node} ${metric}${formatLabels(new Map([...withoutStream(labels)].filter(([name]) => isAdditive || name !== 'le')))}`;
  return [...Map.groupBy(drafts, keyOf).values()].flatMap((streams) => {
    if (!streams.some(({ labels }) => labels.has(STREAM))) return streams;
    if (streams[0]?.isAdditive) return sumOf(streams.map(withoutMissing));
    const numbered = (labels: Labels): Labels => new Map([[STREAM, '1'], ...labels]);
    return streams.map((draft) => ({
      ...draft,
      labels: numbered(draft.labels),
      shown: numbered(draft.shown),
    }));
  });
}

function sumOf(streams: readonly SeriesDraft[]): SeriesDraft | [] {
  const longest = maxBy(streams, ({ times }) => times.length);
  if (longest === undefined) return [];
  const interval = usualInterval(longest.times) || Infinity;
  const aligned = streams.map((stream) => inPhase(stream, longest.times, interval));
  const all = distinctTimes(aligned, interval / 2);
  // An export may begin between the points of two processes, and then has no total for its first moment.
  const times = all.subarray(Number(aligned.some((stream) => nearest(all, stream.times[0] ?? 0) === 1)));
  const values = new Float64Array(times.length);
  const resets: Reset[] = [];
  for (const stream of aligned) {
    if (stream.kind === 'delta' && !stream.thinned) addDeltas(stream, times, values, interval);
    else
      addLevels(stream.kind === 'counter' ? withoutResets(stream, resets) : stream, times, values, interval);
  }
  const isWhole = streams.every((stream) => stream.values.every(Number.isInteger));
  const sums = isWhole ? values.map(Math.round) : values;
  return {
    ...longest,
    labels: withoutStream(longest.labels),
    shown: withoutStream(longest.shown),
    times,
    values: sums,
    thinned: longest.thinned && { min: sums, max: sums },
    points: longest.thinned ? longest.points : times.length,
    resets: resets.sort((a, b) => a.time - b.time),
  };
}

/** The index of the time that is closest to another. */
function nearest(times: Float64Array, time: number): number {
  const next = Math.min(countBelow(times, time), times.length - 1);
  return time - (times[next - 1] ?? -Infinity) < (times[next] ?? 0) - time ? next - 1 : next;
}

/** Moves a stream by at most half an interval, so that it begins at one of some times. */
function inPhase(stream: SeriesDraft, times: Float64Array, interval: number): SeriesDraft {
  const [first = 0] = stream.times;
  const offset = (times[nearest(times, first)] ?? first) - first;
  return Math.abs(offset) > interval / 2
    ? stream
    : { ...stream, times: stream.times.map((time) => time + offset) };
}

/** A process that starts again from zero takes nothing away from the total. */
function withoutResets(stream: SeriesDraft, resets: Reset[]): SeriesDraft {
  let lost = 0;
  const values = stream.values.map((after, i) => {
    const before = stream.values[i - 1] ?? after;
    if (after < before) {
      lost += before;
      resets.push({ time: stream.times[i] ?? 0, before, after });
    }
    return after + lost;
  });
  return { ...stream, values };
}

function addDeltas(stream: SeriesDraft, times: Float64Array, sums: Float64Array, interval: number): void {
  for (const [i, time] of stream.times.entries()) {
    const at = nearest(times, time);
    if (time >= (times[0] ?? 0) - interval / 2) sums[at] = (sums[at] ?? 0) + (stream.values[i] ?? 0);
  }
}

/** Interpolates between the points of a stream. After its last, a counter keeps its value, and a level is gone. */
function addLevels(stream: SeriesDraft, times: Float64Array, sums: Float64Array, interval: number): void {
  const { times: streamTimes, values, kind } = stream;
  const valueAt = (time: number): number => {
    const [near, next] = [nearest(streamTimes, time), countBelow(streamTimes, time)];
    const distance = Math.abs((streamTimes[near] ?? 0) - time);
    const isOutside = next === 0 || next === streamTimes.length;
    if (distance <= interval * (isOutside ? 1 / 2 : SNAP)) return values[near] ?? 0;
    if (isOutside) return kind === 'counter' ? (values[next - 1] ?? 0) : 0;
    const [start = 0, end = 0, from = 0, to = 0] = [
      streamTimes[next - 1],
      streamTimes[next],
      values[next - 1],
      values[next],
    ];
    return from + ((to - from) * (time - start)) / (end - start);
  };
  for (const [i, time] of times.entries()) sums[i] = (sums[i] ?? 0) + valueAt(time);
}
