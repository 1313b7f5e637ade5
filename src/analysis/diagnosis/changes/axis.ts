/**
 * The time axis of a run: cuts the time from the first to the last record into 60 buckets. `observe.ts`
 * builds the axis, and the detectors in this folder count records per bucket.
 *
 * A bucket of a 10-minute run is 10 s long. A long stretch without records is shortened on the axis, so the
 * buckets in that stretch cover more time. In a reduced capture, the source gave only counts of some records,
 * which are called omitted.
 */

import { partitionPoint } from '#common/binary-search';
import { increment, sum } from '#common/counting';
import { countBefore, periodOf, type Rows, timedRows } from '#common/time-order';
import type { Table } from '#telemetry/table/table';
import { type Batch, countIn } from '../run/omitted.ts';

export const BUCKETS = 60;
/**
 * One idle stretch takes at most this share of the axis, which is 9 of the 60 buckets. A stray line from last
 * week therefore does not squeeze all other records into one bucket.
 */
const MAX_IDLE_SHARE = 0.15;
/** The bucket edges are computed from this many evenly chosen records: every 500th of a million. */
const SAMPLED_RECORDS = 2_000;
/** A step is the time between two sampled records. With 10 or fewer nonzero steps, no step is shortened. */
const MIN_STEPS = 10;
/** Enough rounds of `shortenIdleSteps` to bring an idle stretch of decades down to seconds. */
const CAPPING_ROUNDS = 30;

/** The rows of a list that lie in one bucket. */
export interface BucketCell {
  readonly bucket: number;
  /** The index, in the list, of the first row in the bucket. */
  readonly first: number;
  readonly count: number;
}

export class Axis {
  /** The length of a bucket outside idle stretches. 0 if all records have the same time, or no time. */
  readonly widthMs: number;
  readonly #table: Table;
  /** The start of each bucket but the first. */
  readonly #edges: number[] = [];

  /**
   * @param rows all rows of the table
   * @param isReduced whether records were omitted, so that a stretch without rows is not idle
   */
  constructor(table: Table, rows: Rows, isReduced: boolean) {
    this.#table = table;
    const timed = timedRows(table, rows);
    const points = Math.min(timed.length, SAMPLED_RECORDS);
    const times = Array.from({ length: points }, (_, i) =>
      table.timeOf(timed[Math.round((i * (timed.length - 1)) / Math.max(1, points - 1))] ?? 0),
    );
    const steps = times.slice(1).map((timeMs, i) => timeMs - (times[i] ?? 0));
    const lengths = isReduced ? steps : shortenIdleSteps(steps);
    this.widthMs = sum(lengths) / BUCKETS;
    let covered = 0;
    for (const [i, length] of lengths.entries()) {
      while (this.#edges.length < BUCKETS - 1 && (this.#edges.length + 1) * this.widthMs < covered + length) {
        const share = ((this.#edges.length + 1) * this.widthMs - covered) / length;
        this.#edges.push((times[i] ?? 0) + share * (steps[i] ?? 0));
      }
      covered += length;
    }
  }

  bucketAt(timeMs: number): number {
    return partitionPoint(this.#edges.length, (i) => (this.#edges[i] ?? 0) <= timeMs);
  }

  /**
   * The buckets that hold any of the rows, in order. Rows without a time are in none.
   * @param omitted records that count too, as far as they lie between the first and the last row
   */
  cellsOf(rows: Rows, omitted: readonly Batch[] = []): BucketCell[] {
    const cells = this.#cellsOfRows(rows);
    const period = omitted.length > 0 && periodOf(this.#table, rows);
    if (!period) return cells;
    const counts = new Map(cells.map(({ bucket, count }) => [bucket, count]));
    const startOf = (bucket: number): number =>
      this.#edges[bucket - 1] ?? (bucket > 0 ? Infinity : -Infinity);
    for (const batch of omitted) {
      for (let bucket = this.bucketAt(batch.startMs); bucket <= this.bucketAt(batch.endMs); bucket++) {
        const startMs = Math.max(period.startMs, startOf(bucket));
        increment(
          counts,
          bucket,
          countIn(batch, { startMs, endMs: Math.min(period.endMs, startOf(bucket + 1)) }),
        );
      }
    }
    return [...counts]
      .filter(([, count]) => count > 0)
      .sort(([a], [b]) => a - b)
      .map(([bucket, count]) => ({
        bucket,
        first: countBefore(this.#table, rows, startOf(bucket)),
        count: Math.ceil(count),
      }));
  }

  #cellsOfRows(rows: Rows): BucketCell[] {
    const timed = timedRows(this.#table, rows);
    const cells: BucketCell[] = [];
    for (let first = 0; first < timed.length;) {
      const bucket = this.bucketAt(this.#table.timeOf(timed[first] ?? 0));
      const end = countBefore(this.#table, timed, this.#edges[bucket] ?? Infinity);
      cells.push({ bucket, first, count: end - first });
      first = end;
    }
    return cells;
  }
}

/**
 * Caps each step at `MAX_IDLE_SHARE` of the total. Capping a step lowers the total, so the cap is repeated.
 */
function shortenIdleSteps(steps: readonly number[]): readonly number[] {
  if (steps.filter((step) => step > 0).length <= MIN_STEPS) return steps;
  let lengths = steps;
  for (let round = 0; round < CAPPING_ROUNDS; round++) {
    const longest = MAX_IDLE_SHARE * sum(lengths);
    lengths = lengths.map((length) => Math.min(length, longest));
  }
  return lengths;
}
