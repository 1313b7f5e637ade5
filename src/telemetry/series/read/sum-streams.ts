/**
 * Adds up the streams of an OTLP series, for assemble.ts. A stream holds the points of one of several processes
 * that write the same series (streams.ts). Each process exports at its own moments, so the streams are aligned in
 * time first.
 */

import { countBelow } from '#common/binary-search';
import { maxBy } from '#common/collections';
import type { Reset } from '../series.ts';
import { usualInterval } from '../signal.ts';
import type { SeriesDraft } from './identity.ts';
import { formatLabels, type Labels } from './labels.ts';
import { STREAM } from './streams.ts';
import { distinctTimes, withoutMissing } from './zeros.ts';

/**
 * A point within this share of the export interval of a wanted time is used as it is, without interpolation: within
 * 6 s at an interval of 60 s.
 */
const SAME_TIME_SHARE = 0.1;

const withoutStream = (labels: Labels): Labels => new Map([...labels].filter(([name]) => name !== STREAM));

/**
 * Replaces the streams of each series by their sum. Streams that cannot be added, such as quantiles, stay apart.
 * The first stream then gets a number too, so that it is not taken for the total.
 */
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
  const aligned = streams.map((stream) => alignStart(stream, longest.times, interval));
  const all = distinctTimes(aligned, interval / 2);
  // A file may begin between the exports of two processes. The first time then lacks a process, and is dropped.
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

/** The index of the entry of `times` that is closest to `time`. */
function nearest(times: Float64Array, time: number): number {
  const next = Math.min(countBelow(times, time), times.length - 1);
  return time - (times[next - 1] ?? -Infinity) < (times[next] ?? 0) - time ? next - 1 : next;
}

/**
 * Shifts a stream so that its first point falls on the nearest of `times`, unless that is more than half an
 * interval away.
 */
function alignStart(stream: SeriesDraft, times: Float64Array, interval: number): SeriesDraft {
  const [first = 0] = stream.times;
  const offset = (times[nearest(times, first)] ?? first) - first;
  return Math.abs(offset) > interval / 2
    ? stream
    : { ...stream, times: stream.times.map((time) => time + offset) };
}

/**
 * Makes a counter go on rising after a restart, so that the sum does not fall: 5, 8, 2 becomes 5, 8, 10. Appends
 * each restart to `resets`.
 */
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

/**
 * Adds a stream's values at `times` to `sums`, interpolating between its points. After the last point, a counter
 * keeps its value and a gauge counts as 0.
 */
function addLevels(stream: SeriesDraft, times: Float64Array, sums: Float64Array, interval: number): void {
  const { times: streamTimes, values, kind } = stream;
  const valueAt = (time: number): number => {
    const [near, next] = [nearest(streamTimes, time), countBelow(streamTimes, time)];
    const distance = Math.abs((streamTimes[near] ?? 0) - time);
    const isOutside = next === 0 || next === streamTimes.length;
    if (distance <= interval * (isOutside ? 1 / 2 : SAME_TIME_SHARE)) return values[near] ?? 0;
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
