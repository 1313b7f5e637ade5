/** What the logs contain, as plain data: exact counts by stream, kind and time, with samples. */

import type { Period } from '../../common/interval.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import { isProblem, type LogEvent } from '../../logs/event.ts';
import {
  addEvenly,
  addTime,
  cellOf,
  type Grid,
  type Histogram,
  listBuckets,
  MIN_WIDTH_MS,
  mergeHistograms,
  newHistogram,
} from './histogram.ts';
import type { LineKind } from './line-kinds.ts';

export interface Summary {
  series: Map<string, Series>;
  /** Whether records went uncounted because there were too many kinds. */
  isFull: boolean;
}

/** The records of one kind in one log stream. */
export interface Series {
  /** The key of the stream. */
  stream: string;
  kind: LineKind;
  /** All records, including the untimed ones. */
  count: number;
  /** The records that have no time and follow no timed record. */
  untimed?: { count: number; firstOrdinal: number; lastOrdinal: number };
  times: Histogram;
  /** The first record of each non-empty cell, in time order. Untimed records share a cell before all others. */
  samples: Grid & { records: StoredRecord[] };
  last: StoredRecord;
}

/** A record, or its place in an indexed file. */
export interface StoredRecord {
  file: string;
  line: number;
  /** Its position in the stream, from 1. */
  ordinal: number;
  /** Its time, or else that of the record before it, or else `UNTIMED`. */
  atMs: number;
  hasTime: boolean;
  /** Undefined for an indexed record, whose bytes are `[start, end)`. */
  event: LogEvent | undefined;
  start: number;
  end: number;
}

export const UNTIMED = -Infinity;
const MAX_BUCKETS = 256;
const MAX_SAMPLES = { problem: 32, routine: 12 };

/** Finds a series, or creates it with `record` as its sample. The record is not counted. */
export function openSeries(
  summary: Summary,
  stream: string,
  kind: LineKind,
  record: StoredRecord,
  bounds: Period,
): Series {
  const key = keyOf(stream, kind);
  const series = summary.series.get(key) ?? {
    stream,
    kind,
    count: 0,
    times: newHistogram(MAX_BUCKETS, bounds),
    samples: { widthMs: MIN_WIDTH_MS, bounds, records: [{ ...record }] },
    last: { ...record },
  };
  summary.series.set(key, series);
  return series;
}

/** Counts the next record of a stream. It is copied if it is kept, so the caller may reuse the object. */
export function countRecord(series: Series, record: StoredRecord): void {
  const { atMs, ordinal } = record;
  series.count++;
  if (atMs === UNTIMED) addUntimed(series, { count: 1, firstOrdinal: ordinal, lastOrdinal: ordinal });
  if (atMs === UNTIMED || addTime(series.times, atMs)) offerSample(series, record);
  const { last } = series;
  if (atMs < last.atMs) return;
  // Nearly every record is the last for a while, and `Object.assign` is several times slower.
  last.file = record.file;
  last.line = record.line;
  last.ordinal = ordinal;
  last.atMs = atMs;
  last.hasTime = record.hasTime;
  last.event = record.event;
  last.start = record.start;
  last.end = record.end;
}

/** Counts the records that a reduced log omits in one period. */
export function countOmitted(series: Series, omitted: Bucket): void {
  series.count += omitted.count;
  addEvenly(series.times, omitted);
}

/** The time of its first record. 0 if it has records before any timestamp. */
export function firstMsOf({ untimed, times }: Series): number {
  return untimed ? 0 : (times.cells[0] ?? 0);
}

/** The buckets of a series in time order. None straddles `since` or `until`. */
export function bucketsOf({ times }: Series): Bucket[] {
  return listBuckets(times);
}

/**
 * Moves the series of `other` to `into`, and returns `into`. Both must have the same template ids and bounds. Counts
 * and samples do not depend on the order of merging.
 */
export function mergeSummaries(into: Summary, other: Summary): Summary {
  into.isFull ||= other.isFull;
  for (const series of other.series.values()) addSeries(into, series);
  return into;
}

/** Counts the records of each kind as those of the kind that it was merged into. */
export function mergeKinds(summary: Summary, merged: ReadonlyMap<LineKind, LineKind>): void {
  const all = [...summary.series.values()];
  summary.series.clear();
  for (const series of all) addSeries(summary, { ...series, kind: merged.get(series.kind) ?? series.kind });
}

function keyOf(stream: string, kind: LineKind): string {
  return `${stream}\n${kind.key}`;
}

function addSeries({ series }: Summary, added: Series): void {
  const key = keyOf(added.stream, added.kind);
  const ours = series.get(key);
  if (ours === undefined) series.set(key, added);
  else mergeSeries(ours, added);
}

function mergeSeries(ours: Series, { count, untimed, times, samples, last }: Series): void {
  ours.count += count;
  if (untimed !== undefined) addUntimed(ours, untimed);
  mergeHistograms(ours.times, times);
  widenSamples(ours, Math.max(ours.samples.widthMs, samples.widthMs));
  for (const record of samples.records) offerSample(ours, record);
  if (precedes(ours.last, last)) ours.last = last;
}

function addUntimed(series: Series, added: NonNullable<Series['untimed']>): void {
  series.untimed ??= { ...added, count: 0 };
  const { untimed } = series;
  untimed.count += added.count;
  untimed.firstOrdinal = Math.min(untimed.firstOrdinal, added.firstOrdinal);
  untimed.lastOrdinal = Math.max(untimed.lastOrdinal, added.lastOrdinal);
}

function offerSample(series: Series, record: StoredRecord): void {
  const { samples } = series;
  const cell = cellOf(samples, record.atMs);
  const at = samples.records.findLastIndex(({ atMs }) => cellOf(samples, atMs) <= cell);
  const known = samples.records[at];
  if (known === undefined || cellOf(samples, known.atMs) < cell)
    samples.records.splice(at + 1, 0, { ...record });
  else if (precedes(record, known)) samples.records[at] = { ...record };
  const limit = isProblem(series.kind.level) ? MAX_SAMPLES.problem : MAX_SAMPLES.routine;
  while (samples.records.length > limit) widenSamples(series, samples.widthMs * 2);
}

function widenSamples({ samples }: Series, widthMs: number): void {
  samples.widthMs = widthMs;
  const cells = samples.records.map(({ atMs }) => cellOf(samples, atMs));
  samples.records = samples.records.filter((_, i) => i === 0 || cells[i] !== cells[i - 1]);
}

function precedes(a: StoredRecord, b: StoredRecord): boolean {
  if (a.atMs !== b.atMs) return a.atMs < b.atMs;
  if (a.ordinal !== b.ordinal) return a.ordinal < b.ordinal;
  return a.file === b.file ? a.line < b.line : a.file < b.file;
}
