/**
 * Bounds the number of requests that the tests hold as objects. Every row is counted in the class of its operation,
 * outcome and slowness. Past the limit, one row of a large class stands for its neighbors, and small classes stay whole.
 */

import { append, memoize } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { median } from '../../../common/statistics/quantile.ts';
import type { Operation } from '../../../requests/request.ts';
import { FACTORS, OPENING, slowFrom } from '../../../requests/series.ts';
import { LIMITS } from '../../read/limits.ts';
import { evenly, evenPositions, fairLevel } from '../table/choose-rows.ts';
import type { RecordTable } from '../table/record-table.ts';
import type { LoggedRequest } from './request-line.ts';

/** The rows of one stream that report a request, in order. */
interface Log {
  readonly rows: Uint32Array;
  kindOf(row: number): LoggedRequest | undefined;
}

/** The classes that are folded keep this share of the limit together, and at least this many rows each. */
const FOLDED_SHARE = 1 / 5;
const MIN_KEPT = 500;
/** This many durations give the usual one of an operation. */
const MAX_DURATIONS = 2_000;

/** Calls `take` for each row that is to be tested, in order, with the number of requests that it stands for. */
export function foldRequests(
  table: RecordTable,
  logs: readonly Log[],
  take: (kind: LoggedRequest, row: number, weight: number) => void,
): void {
  const weights = sumBy(logs, ({ rows }) => rows.length) > LIMITS.requests ? weigh(table, logs) : undefined;
  for (const { rows, kindOf } of logs)
    for (const row of rows) {
      const weight = weights ? weights.get(row) : table.weightOf(row);
      const kind = weight === undefined ? undefined : kindOf(row);
      if (kind && weight) take(kind, row, weight);
    }
}

/** The weights of the rows that are kept. Routine requests and all others have half of the limit each. */
function weigh(table: RecordTable, logs: readonly Log[]): Map<number, number> {
  const answered = new Map<Operation, number[]>();
  const unusual: number[][] = [];
  for (const { rows, kindOf } of logs) {
    const errorsOf = memoize((_: Operation) => new Map<string | undefined, number[]>());
    for (const row of rows) {
      const kind = kindOf(row);
      if (kind?.outcome === 'ok') append(answered, kind.operation, row);
      else if (kind) {
        const errors = errorsOf(kind.operation);
        append(errors, kind.error, row);
        const own = errors.get(kind.error);
        if (own?.length === 1) unusual.push(own);
      }
    }
  }
  const routine = [...answered.values()].map((rows) => {
    const [usual = [], ...slow] = bySlowness(table, rows);
    unusual.push(...slow);
    return usual;
  });
  const weights = new Map<number, number>();
  for (const classes of [routine, unusual]) {
    const sizes = classes.map(({ length }) => length);
    const total = sumBy(sizes, (size) => size);
    const level = fairLevel(sizes, LIMITS.requests / 2);
    for (const rows of classes) {
      // The counts of a class that does not fit are estimates in any case, and need fewer rows.
      const room = Math.max(
        Math.min(level, MIN_KEPT),
        (rows.length / total) * LIMITS.requests * FOLDED_SHARE,
      );
      const kept = evenPositions(0, rows.length, rows.length <= level ? Infinity : room);
      const share = rows.length / kept.length;
      for (const i of kept) weights.set(rows[i] ?? 0, share * table.weightOf(rows[i] ?? 0));
    }
  }
  return weights;
}

/** The rows of an operation that are not slow, then those beyond each factor of the tests. */
function bySlowness(table: RecordTable, rows: readonly number[]): number[][] {
  const timed = evenly(rows, MAX_DURATIONS)
    .filter((row) => table.durationOf(row) >= 0)
    .sort((a, b) => table.clockOf(a) - table.clockOf(b))
    .map((row) => table.durationOf(row));
  const usualMs = Math.min(median(timed), median(timed.slice(0, Math.ceil(timed.length * OPENING.share))));
  const limitsMs = FACTORS.map((factor) => slowFrom(usualMs, factor));
  const classes = [[], ...FACTORS.map((): number[] => [])];
  for (const row of rows) {
    const ms = table.durationOf(row);
    let passed = 0;
    while (ms > (limitsMs[passed] ?? Infinity)) passed++;
    classes[passed]?.push(row);
  }
  return classes;
}
