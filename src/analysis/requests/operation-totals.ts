/**
 * Adds up the spans of traces by operation, and formats the counts, errors and durations as a text table for
 * `reconstruct_trace` and `analyze_logs`.
 */

import { distinct, maxBy } from '#common/collections';
import { sum } from '#common/counting';
import { columns, milliseconds } from '#common/format-numbers';
import { quoteLine } from '#common/safety/quote-line';
import { interpolatedMedian, quantile } from '#common/statistics/quantile';
import { nameOf, type Operation, type Trace } from '#telemetry/requests/request';

interface Totals {
  spans: number;
  errors: number;
  rejected: number;
  /** Whether a reduced capture chose some of the spans, which favors failed and slow ones. */
  hasExamples: boolean;
  readonly durationsMs: number[];
  readonly selfMs: number[];
}

/** The number of operations that lead the table because they have the most errors. */
const LEADING_FAILURES = 5;
const MAX_NAME_CHARS = 120;

const WIDTHS = [6, 6, 8, 8, 8, 8];

export const OPERATIONS_TITLE = `${columns(['spans', 'errors', 'median', 'p95', 'max', 'self'], WIDTHS)}Operations (self is the median self time)`;

export class OperationTotals {
  readonly #current = new Map<Operation, Totals>();
  readonly #baseline = new Map<Operation, Totals>();

  add({ requests, isBaseline }: Trace): void {
    for (const { operation, outcome, durationMs, selfMs, standsFor } of requests) {
      const totals = (isBaseline ? this.#baseline : this.#current).getOrInsertComputed(operation, noTotals);
      totals.spans += 1;
      totals.errors += Number(outcome === 'failed');
      totals.rejected += Number(outcome === 'rejected');
      totals.hasExamples ||= standsFor !== undefined;
      if (!(durationMs >= 0)) continue;
      totals.durationsMs.push(durationMs);
      if (selfMs !== undefined) totals.selfMs.push(selfMs);
    }
  }

  /**
   * One function per operation that formats its row. The operations with the most errors come first, then the operation
   * with the longest span, then the rest by total time.
   */
  rows(): (() => string)[] {
    const byTime = Array.from(this.#current, ([operation, totals]) => ({
      totals,
      totalMs: sum(totals.durationsMs),
      maxMs: maxBy(totals.durationsMs, Number) ?? 0,
      describe: () => this.#describe(operation, totals),
    })).sort((a, b) => b.totalMs - a.totalMs);
    const failing = byTime
      .filter(({ totals }) => totals.errors > 0)
      .sort((a, b) => b.totals.errors - a.totals.errors);
    const longest = maxBy(byTime, ({ maxMs }) => maxMs);
    return distinct(failing.slice(0, LEADING_FAILURES), longest ? [longest] : [], byTime).map(
      ({ describe }) => describe,
    );
  }

  #describe(operation: Operation, { spans, errors, rejected, hasExamples, ...times }: Totals): string {
    const before = this.#baseline.get(operation);
    const remarks = [
      rejected > 0 && `${rejected} rejected as client errors`,
      hasExamples && 'examples of a reduced capture',
      before &&
        `baseline: median ${withUnit(interpolatedMedian(before.durationsMs))}, ${before.errors} of ${before.spans} failed`,
      !before && this.#baseline.size > 0 && 'not in the baseline',
    ].filter(Boolean);
    const cells = [
      spans,
      errors,
      withUnit(interpolatedMedian(times.durationsMs)),
      ...[0.95, 1].map((share) => withUnit(quantile(times.durationsMs, share))),
      withUnit(interpolatedMedian(times.selfMs)),
    ];
    const name = quoteLine(nameOf(operation), MAX_NAME_CHARS);
    return `${columns(cells, WIDTHS)}${name}${remarks.length > 0 ? ` (${remarks.join('; ')})` : ''}`;
  }
}

function noTotals(): Totals {
  return { spans: 0, errors: 0, rejected: 0, hasExamples: false, durationsMs: [], selfMs: [] };
}

function withUnit(ms: number): string {
  return Number.isNaN(ms) ? '-' : `${milliseconds(ms)} ms`;
}
