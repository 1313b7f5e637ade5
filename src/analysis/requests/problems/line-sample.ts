/**
 * Draws a stratified sample of request lines and turns it into weighted traces, on which `line-problems.ts` runs the
 * tests. A *class* is the lines of one operation with the same error status, or with the same degree of slowness. Small
 * classes are kept whole, so rare errors are not lost.
 */

import { highestFirst, increment } from '#common/counting';
import { median } from '#common/statistics/quantile';
import type { Rows } from '#common/time-order';
import type { Operation, Trace } from '#telemetry/requests/request';
import { FACTORS, OPENING, slowFrom } from '../series.ts';
import type { RequestLines } from './request-lines.ts';

/**
 * The sample has about `MAX_TESTED` requests, but no class is cut below `MIN_KEPT`. Classes of 100, 5,000 and 50,000
 * lines keep 100, 950 and 950.
 */
const MAX_TESTED = 2_000;
const MIN_KEPT = 30;
/** The fields of about this number of sampled lines are read, since each line needs a parse. */
const MAX_PARSED = 6_000;
/** The number of evenly spaced durations whose median is taken as an operation's usual duration. */
const MAX_DURATIONS = 200;
/** The class of the requests that succeeded in their usual time. */
const GOOD = -1;

/** One trace for each sampled line. If 950 of 9,500 lines in a class are kept, each has the weight 10. */
export function sampleLines(lines: RequestLines): Trace[] {
  const classes = [...lines.byOperation].flatMap(([operation, rows]) =>
    Array.from(classify(lines, rows), ([key, classRows]) => ({
      operation,
      rows: classRows,
      isBad: key !== GOOD,
    })),
  );
  const sizeCap = Math.max(MIN_KEPT, classSizeCap(classes.map(({ rows }) => rows.length)));
  const parsed = worstServices(classes, sizeCap);
  return classes.flatMap(({ operation, rows }) => {
    const kept = evenly(rows, sizeCap);
    const weight = rows.length / kept.length;
    const isBare = !parsed.has(operation.service);
    return kept.map((row) =>
      lines.traceOf(row, {
        ...lines.kindOf(row),
        operation,
        durationMs: lines.durationOf(row),
        weight,
        isBare,
      }),
    );
  });
}

interface RequestClass {
  readonly operation: Operation;
  readonly rows: readonly number[];
  readonly isBad: boolean;
}

/** The services with the most bad requests, as far as their samples fit into `MAX_PARSED`. */
function worstServices(classes: readonly RequestClass[], sizeCap: number): Set<string> {
  const [bad, sampled] = [new Map<string, number>(), new Map<string, number>()];
  for (const { operation, rows, isBad } of classes) {
    increment(bad, operation.service, isBad ? rows.length : 0);
    increment(sampled, operation.service, Math.min(rows.length, sizeCap));
  }
  const services = new Set<string>();
  let room = MAX_PARSED;
  for (const [service] of highestFirst(bad)) {
    if (room <= 0) break;
    services.add(service);
    room -= sampled.get(service) ?? 0;
  }
  return services;
}

/** The largest cap on the size of a class with which all classes fit into `MAX_TESTED`. Infinity if none is needed. */
function classSizeCap(sizes: number[]): number {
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

/**
 * Splits the rows of an operation into classes. The key is the status for a failed or rejected request. For any other
 * request it is `GOOD` minus the number of `FACTORS` that the duration exceeds.
 */
function classify({ kindOf, durationOf }: RequestLines, rows: Rows): Map<number, number[]> {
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
    classes.getOrInsert(outcome === 'ok' ? GOOD - passed : status, []).push(row);
  }
  return classes;
}
