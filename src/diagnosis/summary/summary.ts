/** What the logs contain, as plain data: exact counts by stream, variant and time, with samples. */
import type { Signal } from '../../catalog/patterns/names.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import { isProblem, type Level, type LogEvent } from '../../logs/event.ts';
import type { Omitted } from '../facts/omitted.ts';
import {
  addEvenly,
  addTime,
  type Bounds,
  cellOf,
  type Grid,
  listBuckets,
  MIN_WIDTH_MS,
  mergeTimeCounts,
  newTimeCounts,
  type TimeCounts,
} from './time-counts.ts';

export interface Summary {
  series: Map<string, Series>;
  /** Whether records went uncounted because there were too many variants. */
  isFull: boolean;
}

/**
 * Records with the same level, message form and error. A variant is finer than a template, which would hide a new
 * exception behind a routine message.
 */
export interface Variant {
  /** Equal for the same variant in another scan. */
  key: string;
  templateId: number;
  level: Level | undefined;
  /** The form of its root cause, error field or continuation lines, then any status code (`code=503`). May be empty. */
  detail: string;
  signals: readonly Signal[];
}

/** The records of one variant in one log stream. */
export interface Series {
  /** The key of the stream. */
  stream: string;
  variant: Variant;
  /** All records, including the untimed ones. */
  count: number;
  /** The records that have no time and follow no timed record. */
  untimed?: { count: number; firstOrdinal: number; lastOrdinal: number };
  times: TimeCounts;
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
const MAX_SAMPLES = { problem: 32, routine: 12 };

/** Finds a series, or creates it with `record` as its sample. The record is not counted. */
export function openSeries(
  summary: Summary,
  stream: string,
  variant: Variant,
  record: StoredRecord,
  bounds: Bounds,
): Series {
  const key = keyOf(stream, variant);
  const series = summary.series.get(key) ?? {
    stream,
    variant,
    count: 0,
    times: newTimeCounts(bounds),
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
export function countOmitted(series: Series, { fromMs, toMs, count }: Omitted): void {
  const stepMs = (toMs - fromMs) / count;
  series.count += count;
  addEvenly(series.times, fromMs + stepMs / 2, stepMs, count);
}

/** The timed records of a series, in time order. No bucket straddles `since` or `until`. */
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

/** Counts the records of some variants as those of others. */
export function replaceVariants(summary: Summary, replacements: ReadonlyMap<Variant, Variant>): void {
  for (const [key, series] of [...summary.series]) {
    const variant = replacements.get(series.variant);
    if (variant === undefined) continue;
    summary.series.delete(key);
    addSeries(summary, { ...series, variant });
  }
}

function keyOf(stream: string, variant: Variant): string {
  return `${stream}\n${variant.key}`;
}

function addSeries({ series }: Summary, added: Series): void {
  const key = keyOf(added.stream, added.variant);
  const ours = series.get(key);
  if (ours === undefined) series.set(key, added);
  else mergeSeries(ours, added);
}

function mergeSeries(ours: Series, { count, untimed, times, samples, last }: Series): void {
  ours.count += count;
  if (untimed !== undefined) addUntimed(ours, untimed);
  mergeTimeCounts(ours.times, times);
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
  const limit = isProblem(series.variant.level) ? MAX_SAMPLES.problem : MAX_SAMPLES.routine;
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
