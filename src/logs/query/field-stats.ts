import { increment } from '../../common/counting.ts';
import { quantile } from '../../common/statistics/quantile.ts';
import type { StatsRow } from './answer-schema.ts';

/** How many more values the distributions of one query may store exactly. */
export interface ValueBudget {
  remaining: number;
}

/** Ratio between the bounds of a bucket. Its midpoint is within 0.5% of every value in it. */
const GROWTH = 1.01;
const LOG_GROWTH = Math.log(GROWTH);
/** Makes the bucket index of every positive double positive, so that the sign of the index is that of the value. */
const INDEX_OFFSET = 100_000;
/** A distribution this small stays exact even after the budget is spent. */
const ALWAYS_EXACT = 16;

/**
 * Collects numbers in bounded memory: exactly while the shared budget lasts, then in logarithmic buckets
 * (DDSketch; Masson, Rim and Lee, 2019). Count and maximum are always exact.
 */
export class Distribution {
  readonly #budget: ValueBudget;
  #values: number[] = [];
  #buckets: Map<number, number> | undefined;
  #count = 0;
  #max = Number.NEGATIVE_INFINITY;

  constructor(budget: ValueBudget) {
    this.#budget = budget;
  }

  get count(): number {
    return this.#count;
  }

  add(value: number): void {
    this.#count += 1;
    this.#max = Math.max(this.#max, value);
    if (this.#buckets === undefined && (this.#budget.remaining > 0 || this.#count <= ALWAYS_EXACT)) {
      this.#values.push(value);
      this.#budget.remaining -= 1;
    } else increment(this.#toBuckets(), bucketOf(value));
  }

  /** Moves the values of another distribution into this one. */
  merge(other: Distribution): void {
    this.#budget.remaining += other.#values.length;
    for (const value of other.#values) this.add(value);
    for (const [bucket, count] of other.#buckets ?? []) {
      increment(this.#toBuckets(), bucket, count);
      this.#count += count;
    }
    this.#max = Math.max(this.#max, other.#max);
  }

  /** Undefined if there are no values. */
  row(): StatsRow | undefined {
    if (this.#count === 0) return undefined;
    const [p50, p95, p99] = [this.#quantile(0.5), this.#quantile(0.95), this.#quantile(0.99)];
    return { count: this.#count, p50, p95, p99, max: this.#max, ...(this.#buckets && { approximate: true }) };
  }

  #quantile(share: number): number {
    if (this.#buckets === undefined) return quantile(this.#values, share);
    let rank = Math.ceil(this.#count * share);
    for (const [bucket, count] of [...this.#buckets].sort((a, b) => a[0] - b[0])) {
      rank -= count;
      if (rank <= 0) return Math.min(this.#max, midpointOf(bucket));
    }
    return this.#max;
  }

  #toBuckets(): Map<number, number> {
    if (this.#buckets === undefined) {
      this.#buckets = new Map();
      for (const value of this.#values) increment(this.#buckets, bucketOf(value));
      this.#budget.remaining += this.#values.length;
      this.#values = [];
    }
    return this.#buckets;
  }
}

function bucketOf(value: number): number {
  if (value === 0) return 0;
  return Math.sign(value) * (Math.round(Math.log(Math.abs(value)) / LOG_GROWTH) + INDEX_OFFSET);
}

function midpointOf(bucket: number): number {
  if (bucket === 0) return 0;
  return Math.sign(bucket) * Number((GROWTH ** (Math.abs(bucket) - INDEX_OFFSET)).toPrecision(4));
}
