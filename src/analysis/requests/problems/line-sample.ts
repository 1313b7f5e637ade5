/** The request lines that are tested, as objects. The tests only find leads, which are then counted over all lines. */

import { median } from '#common/statistics/quantile';
import type { Rows } from '#common/time-order';
import type { Trace } from '#telemetry/requests/request';
import { FACTORS, OPENING, slowFrom } from '../series.ts';
import type { RequestLines } from './request-lines.ts';

/** About this many requests are tested, and at least `MIN_KEPT` of each class. */
const MAX_TESTED = 2_000;
const MIN_KEPT = 30;
/** This many durations give the usual one. */
const MAX_DURATIONS = 200;
/** A request is a trace by itself. Of a large class of requests, one stands for its neighbors. */
export function sampleLines(lines: RequestLines): Trace[] {
  const classes = [...lines.byOperation].flatMap(([operation, rows]) =>
    classify(lines, rows).map((classRows) => ({ operation, rows: classRows })),
  );
  const level = Math.max(MIN_KEPT, fairLevel(classes.map(({ rows }) => rows.length)));

  return classes.flatMap(({ operation, rows }) => {
    const kept = evenly(rows, level);
    const weight = rows.length / kept.length;
    return kept.map((row) =>
      lines.traceOf(row, { ...lines.kindOf(row), operation, durationMs: lines.durationOf(row), weight }),
    );
  });
}

/** The greatest size of a class with which all fit into `MAX_TESTED`. */
function fairLevel(sizes: number[]): number {
  let left = MAX_TESTED;
  for (const [i, size] of sizes.sort((a, b) => a - b).entries()) {
    const share = Math.floor(left / (sizes.length - i));
    if (size > share) return share;
    left -= size;
  }
  return Infinity;
}

/** At most `count` items, evenly spaced, with the first and the last. */
export function evenly(items: ArrayLike<number>, count: number): number[] {
  if (items.length <= count) return Array.from(items);
  return Array.from(
    { length: count },
    (_, i) => items[Math.round((i * (items.length - 1)) / (count - 1))] ?? 0,
  );
}

/** Splits the rows of an operation by their status if it is bad, and else by how slow they are. Rare classes stay whole. */
function classify({ kindOf, durationOf }: RequestLines, rows: Rows): number[][] {
  const medianOf = (some: Rows): number =>
    median(
      evenly(some, MAX_DURATIONS)
        .map(durationOf)
        .filter((ms) => ms >= 0),
    );
  const usualMs = Math.min(
    medianOf(rows),
    medianOf(rows.subarray(0, Math.ceil(rows.length * OPENING.share))),
  );
  const limitsMs = FACTORS.map((factor) => slowFrom(usualMs, factor));
  const classes = new Map<number, number[]>();
  for (const row of rows) {
    const { outcome, status = 0 } = kindOf(row);
    let passed = 0;
    while (durationOf(row) > (limitsMs[passed] ?? Infinity)) passed++;
    classes.getOrInsert(outcome === 'ok' ? -1 - passed : status, []).push(row);
  }
  return [...classes.values()];
}
