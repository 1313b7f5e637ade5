/** Exact counts of events over time, in bounded memory. The result does not depend on the order of the events. */
import type { Bucket } from '../../common/statistics/usual-rate.ts';

/** The requested time, including both ends. */
export interface Bounds {
  readonly sinceMs: number;
  readonly untilMs: number;
}

export const ALL_TIME: Bounds = { sinceMs: -Infinity, untilMs: Infinity };

/** Cells of equal width, which are also split at the bounds. Widths are powers of two, so any two grids nest. */
export interface Grid {
  widthMs: number;
  readonly bounds: Bounds;
}

export interface TimeCounts extends Grid {
  /** The first time, last time and count of each non-empty cell, in time order. */
  cells: number[];
}

export const MIN_WIDTH_MS = 256;
const MAX_BUCKETS = 256;
/** The numbers per cell. */
const SIZE = 3;

export function newTimeCounts(bounds: Bounds): TimeCounts {
  return { widthMs: MIN_WIDTH_MS, bounds, cells: [] };
}

/** A number that is equal for the times of one cell, and greater for later cells. */
export function cellOf({ widthMs, bounds }: Grid, timeMs: number): number {
  return (
    Math.floor(timeMs / widthMs) + (timeMs >= bounds.sinceMs ? 1 : 0) + (timeMs > bounds.untilMs ? 1 : 0)
  );
}

/** Counts one event, and returns whether it is the earliest of its bucket so far. */
export function addTime(counts: TimeCounts, timeMs: number): boolean {
  return addToCell(counts, timeMs, timeMs, 1);
}

/** Counts events that are `stepMs` apart. */
export function addEvenly(counts: TimeCounts, firstMs: number, stepMs: number, count: number): void {
  const lastMs = firstMs + stepMs * (count - 1);
  if (count < 2 || cellOf(counts, firstMs) === cellOf(counts, lastMs)) {
    addToCell(counts, firstMs, lastMs, count);
    return;
  }
  const half = Math.floor(count / 2);
  addEvenly(counts, firstMs, stepMs, half);
  addEvenly(counts, firstMs + stepMs * half, stepMs, count - half);
}

/** Adds counts with the same bounds. */
export function mergeTimeCounts(into: TimeCounts, other: TimeCounts): void {
  if (other.widthMs > into.widthMs) widen(into, other.widthMs);
  addCells(into, other.cells);
}

/** The non-empty buckets in time order. */
export function listBuckets({ cells }: TimeCounts): Bucket[] {
  const buckets: Bucket[] = [];
  for (let at = 0; at < cells.length; at += SIZE)
    buckets.push({ startMs: cells[at] ?? 0, endMs: cells[at + 1] ?? 0, count: cells[at + 2] ?? 0 });
  return buckets;
}

function addToCell(counts: TimeCounts, firstMs: number, lastMs: number, count: number): boolean {
  const { cells } = counts;
  const cell = cellOf(counts, firstMs);
  let at = cells.length;
  // Events arrive nearly in order, so the search starts at the end.
  for (; at > 0; at -= SIZE) {
    const startMs = cells[at - SIZE] ?? 0;
    const found = cellOf(counts, startMs);
    if (found < cell) break;
    if (found > cell) continue;
    cells[at - SIZE] = Math.min(startMs, firstMs);
    cells[at - 2] = Math.max(cells[at - 2] ?? 0, lastMs);
    cells[at - 1] = (cells[at - 1] ?? 0) + count;
    return firstMs < startMs;
  }
  if (at === cells.length) cells.push(firstMs, lastMs, count);
  else cells.splice(at, 0, firstMs, lastMs, count);
  if (cells.length > MAX_BUCKETS * SIZE) widen(counts, counts.widthMs * 2);
  return true;
}

function widen(counts: TimeCounts, widthMs: number): void {
  const { cells } = counts;
  counts.widthMs = widthMs;
  counts.cells = [];
  addCells(counts, cells);
}

function addCells(counts: TimeCounts, cells: readonly number[]): void {
  for (let at = 0; at < cells.length; at += SIZE)
    addToCell(counts, cells[at] ?? 0, cells[at + 1] ?? 0, cells[at + 2] ?? 0);
}
