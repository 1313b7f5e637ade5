/**
 * What all checkers of histories share: the form of a result, the list of anomalies, and the limits on time
 * and memory. A history is a record of the operations that clients invoked and of their results.
 */
import { setImmediate } from 'node:timers/promises';
import { increment } from '#common/counting';
import type { ClientOperation } from './operation.ts';

type HistoryVerdict = 'valid' | 'invalid' | 'unknown';

/** Behavior that a correct system does not show. */
export interface HistoryAnomaly {
  type: string;
  summary: string;
  /** The operations that demonstrate it, in invocation order. */
  operations: readonly ClientOperation[];
  /** The total for this type, if it occurs more than once. */
  count?: number;
}

export interface CheckResult {
  verdict: HistoryVerdict;
  /** Most severe first. */
  anomalies: HistoryAnomaly[];
  /** The smallest known set of operations that is contradictory regardless of the others. */
  counterexample?: readonly ClientOperation[];
  /** Why an unfinished check stopped, and how far it got. */
  progress?: string;
  /** Assumptions and limits of the check. */
  notes: string[];
  /** For transactions: the requested isolation levels, and the weakest ones that are violated. */
  levels?: string[];
  ruledOut?: string[];
}

/** Examples kept for each anomaly type. Further occurrences are only counted. */
const MAX_EXAMPLES = 3;

/** Counts anomalies by type and keeps the first examples of each. */
export class AnomalyList {
  readonly #byType = new Map<string, HistoryAnomaly[]>();
  readonly #counts = new Map<string, number>();

  /** @param summarize called only for the examples that are kept */
  add(type: string, operations: readonly ClientOperation[], summarize: () => string): void {
    const kept = this.#byType.getOrInsert(type, []);
    increment(this.#counts, type);
    if (kept.length < MAX_EXAMPLES) kept.push({ type, summary: summarize(), operations });
  }

  get types(): string[] {
    return [...this.#byType.keys()];
  }

  /** The examples of the selected types. The first example of each type carries the total count. */
  select(includes: (type: string) => boolean): HistoryAnomaly[] {
    return [...this.#byType].flatMap(([type, [first, ...others]]) => {
      if (first === undefined || !includes(type)) return [];
      const count = this.#counts.get(type) ?? 1;
      return [count > 1 ? { ...first, count } : first, ...others];
    });
  }
}

/** Longest time between two yields to the event loop. */
const SLICE_MS = 40;

/** The limits of a check: deadline, memory and cancellation. */
export class CheckBudget {
  readonly endMs: number;
  readonly maxBytes: number;
  readonly #signal: AbortSignal | undefined;
  #sliceEndMs = performance.now() + SLICE_MS;

  /** @param endMs the deadline, as a `performance.now()` value */
  constructor(endMs: number, maxBytes: number, signal?: AbortSignal) {
    this.endMs = endMs;
    this.maxBytes = maxBytes;
    this.#signal = signal;
  }

  get isExpired(): boolean {
    return performance.now() > this.endMs;
  }

  /** Whether the time slice is over and {@link pause} should be called. */
  get shouldYield(): boolean {
    return performance.now() > this.#sliceEndMs;
  }

  get sliceEndMs(): number {
    return Math.min(this.#sliceEndMs, this.endMs);
  }

  /** A budget that ends after `maxMs`, or with this one if that is sooner. */
  limitTo(maxMs: number): CheckBudget {
    return new CheckBudget(Math.min(this.endMs, performance.now() + maxMs), this.maxBytes, this.#signal);
  }

  /** Yields to the event loop. Throws the abort reason if the call was canceled. */
  async pause(): Promise<void> {
    await setImmediate();
    this.#signal?.throwIfAborted();
    this.#sliceEndMs = performance.now() + SLICE_MS;
  }
}
