/** The request lines that are tested, as objects. The tests only find leads, which are then counted over all lines. */

import { highestFirst, increment } from '#common/counting';
import { median } from '#common/statistics/quantile';
import type { Rows } from '#common/time-order';
import type { Operation, Trace } from '#telemetry/requests/request';
import { FACTORS, OPENING, slowFrom } from '../series.ts';
import type { RequestLines } from './request-lines.ts';

/** About this many requests are tested, and at least `MIN_KEPT` of each class. */
const MAX_TESTED = 2_000;
const MIN_KEPT = 30;
/** The fields of about this many are read, since each takes a parse. */
const MAX_PARSED = 6_000;
/** This many durations give the usual one. */
const MAX_DURATIONS = 200;
/** The class of the requests that succeeded in their usual time. */
const GOOD = -1;

/** A request is a trace by itself. Of a large class of requests, one stands for its neighbors. */
export function sampleLines(lines: RequestLines): Trace[] {
  const classes = [...lines.byOperation].flatMap(([operation, rows]) =>
    Array.from(classify(lines, rows), ([key, classRows]) => ({
      operation,
      rows: classRows,
      isBad: key !== GOOD,
    })),
  );
  const level = Math.max(MIN_KEPT, fairLevel(classes.map(({ rows }) => rows.length)));
  const parsed = worstServices(classes, level);
  return classes.flatMap(({ operation, rows }) => {
    const kept = evenly(rows, level);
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
function worstServices(classes: readonly RequestClass[], level: number): Set<string> {
  const [bad, sampled] = [new Map<string, number>(), new Map<string, number>()];
  for (const { operation, rows, isBad } of classes) {
    increment(bad, operation.service, isBad ? rows.length : 0);
    increment(sampled, operation.service, Math.min(rows.length, level));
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
