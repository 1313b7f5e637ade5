/**
 * Exact counts of events over time, in bounded memory. Only buckets with events are stored, so a sparse week has the
 * same resolution as a busy minute. The order of the events does not matter, so histograms merge in any order.
 */

import { partitionPoint } from '../../common/binary-search.ts';
import { ALL_TIME, type Period } from '../../common/interval.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';

/** Cells of equal width, also split at the requested time. Widths are powers of two, so any two grids nest. */
export interface Grid {
  widthMs: number;
  readonly bounds: Period;
}

export interface Histogram extends Grid {
  /** The most buckets stored. The width doubles when there would be more. */
  readonly maxBuckets: number;
  /** The first time, last time and count of each non-empty cell, in time order. */
  cells: number[];
  /** The number of events before each bucket. It is computed when first needed. */
  totals: number[] | undefined;
}

export const MIN_WIDTH_MS = 256;
/** The numbers per cell. */
const SIZE = 3;

export function newHistogram(maxBuckets: number, bounds: Period = ALL_TIME): Histogram {
  return { widthMs: MIN_WIDTH_MS, bounds, maxBuckets, cells: [], totals: undefined };
}

/** A number that is equal for the times of one cell, and greater for later cells. */
export function cellOf({ widthMs, bounds }: Grid, timeMs: number): number {
  return Math.floor(timeMs / widthMs) + (timeMs >= bounds.startMs ? 1 : 0) + (timeMs > bounds.endMs ? 1 : 0);
}

/** Counts one event, and returns whether it is the earliest of its bucket so far. */
export function addTime(histogram: Histogram, timeMs: number): boolean {
  return addToCell(histogram, timeMs, timeMs, 1);
}

/** Counts events that are evenly spaced over a period. */
export function addEvenly(histogram: Histogram, { startMs, endMs, count }: Bucket): void {
  const stepMs = (endMs - startMs) / count;
  const add = (firstMs: number, events: number): void => {
    const lastMs = firstMs + stepMs * (events - 1);
    if (events < 2 || cellOf(histogram, firstMs) === cellOf(histogram, lastMs)) {
      addToCell(histogram, firstMs, lastMs, events);
      return;
    }
    const half = Math.floor(events / 2);
    add(firstMs, half);
    add(firstMs + stepMs * half, events - half);
  };
  if (count > 0) add(startMs + stepMs / 2, count);
}

/** Adds the events of a histogram with the same bounds. */
export function mergeHistograms(into: Histogram, other: Histogram): void {
  const buckets = [...listBuckets(into), ...listBuckets(other)].sort((a, b) => a.startMs - b.startMs);
  refill(into, Math.max(into.widthMs, other.widthMs), buckets);
}

/** The non-empty buckets in time order: all, or those that overlap a period. */
export function listBuckets(histogram: Histogram, { startMs, endMs }: Period = ALL_TIME): Bucket[] {
  const { cells } = histogram;
  const buckets: Bucket[] = [];
  for (
    let at = bucketsBefore(histogram, startMs) * SIZE;
    at < cells.length && (cells[at] ?? 0) <= endMs;
    at += SIZE
  )
    buckets.push({ startMs: cells[at] ?? 0, endMs: cells[at + 1] ?? 0, count: cells[at + 2] ?? 0 });
  return buckets;
}

/** The number of events from one time up to, but not including, another. A bucket at an edge counts in proportion. */
export function countBetween(histogram: Histogram, fromMs: number, toMs: number): number {
  return toMs > fromMs ? countBefore(histogram, toMs) - countBefore(histogram, fromMs) : 0;
}

/** The time of the last event at or before a time. Within a bucket, that time itself. */
export function lastBefore(histogram: Histogram, timeMs: number): number | undefined {
  const at = bucketsBefore(histogram, timeMs) * SIZE;
  return (histogram.cells[at] ?? Infinity) <= timeMs ? timeMs : histogram.cells[at - 2];
}

/** The time of the first event at or after a time. Within a bucket, that time itself. */
export function firstAfter(histogram: Histogram, timeMs: number): number | undefined {
  const startMs = histogram.cells[bucketsBefore(histogram, timeMs) * SIZE];
  return startMs === undefined ? undefined : Math.max(startMs, timeMs);
}

/** The number of buckets that end before a time. */
function bucketsBefore({ cells }: Histogram, timeMs: number): number {
  return partitionPoint(cells.length / SIZE, (i) => (cells[i * SIZE + 1] ?? 0) < timeMs);
}

function countBefore(histogram: Histogram, timeMs: number): number {
  const { cells } = histogram;
  if (histogram.totals === undefined) {
    histogram.totals = [0];
    for (const { count } of listBuckets(histogram))
      histogram.totals.push((histogram.totals.at(-1) ?? 0) + count);
  }
  const i = bucketsBefore(histogram, timeMs);
  const [firstMs = Infinity, lastMs = 0, count = 0] = [
    cells[i * SIZE],
    cells[i * SIZE + 1],
    cells[i * SIZE + 2],
  ];
  const inside = firstMs < timeMs ? 1 + ((count - 2) * (timeMs - firstMs)) / (lastMs - firstMs) : 0;
  return (histogram.totals[i] ?? 0) + inside;
}

function addToCell(histogram: Histogram, firstMs: number, lastMs: number, count: number): boolean {
  const { cells } = histogram;
  const cell = cellOf(histogram, firstMs);
  histogram.totals = undefined;
  // Events arrive nearly in order, so most belong to the last cell or follow it.
  let at = cells.length - SIZE;
  let found = at < 0 ? -Infinity : cellOf(histogram, cells[at] ?? 0);
  if (found > cell) {
    at = SIZE * partitionPoint(cells.length / SIZE, (i) => cellOf(histogram, cells[i * SIZE] ?? 0) < cell);
    found = cellOf(histogram, cells[at] ?? 0);
  }
  if (found === cell) {
    const startMs = cells[at] ?? 0;
    cells[at] = Math.min(startMs, firstMs);
    cells[at + 1] = Math.max(cells[at + 1] ?? 0, lastMs);
    cells[at + 2] = (cells[at + 2] ?? 0) + count;
    return firstMs < startMs;
  }
  if (found < cell) cells.push(firstMs, lastMs, count);
  else cells.splice(at, 0, firstMs, lastMs, count);
  if (cells.length > histogram.maxBuckets * SIZE)
    refill(histogram, histogram.widthMs * 2, listBuckets(histogram));
  return true;
}

function refill(histogram: Histogram, widthMs: number, buckets: readonly Bucket[]): void {
  histogram.widthMs = widthMs;
  histogram.cells = [];
  for (const { startMs, endMs, count } of buckets) addToCell(histogram, startMs, endMs, count);
}

/** Divides a bucket's events into equal parts about `stepMs` apart, and visits the middle and the count of each. */
export function spread(
  { startMs, endMs, count }: Bucket,
  stepMs: number,
  maxParts: number,
  visit: (timeMs: number, count: number) => void,
): void {
  const parts = Math.min(count, maxParts, Math.max(1, Math.ceil((endMs - startMs) / stepMs)));
  for (let i = 0; i < parts; i++) {
    const own = Math.round((count * (i + 1)) / parts) - Math.round((count * i) / parts);
    visit(startMs + ((endMs - startMs) * (i + 0.5)) / parts, own);
  }
}
