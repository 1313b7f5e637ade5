/**
 * Finds a series that is held at a limit, such as a CPU at 100% or a pool at its maximum size. A signal is a
 * series as analyzed, and its role says what it measures. Full scale is the value of a utilization at its
 * limit: 1 or 100.
 */

import type { IndexRange } from '#common/statistics/level-test';
import { median, quantileOfSorted } from '#common/statistics/quantile';
import { densestInterval } from '#common/statistics/robust';
import { fullScaleOf } from '#telemetry/series/metric-names';
import { type MetricSignal, movesOf } from '#telemetry/series/signal';
import { findExcursions } from './episodes.ts';

export interface Saturation extends IndexRange {
  readonly before: number;
  readonly during: number;
  /** Whether the series was below the limit earlier. */
  readonly isNew: boolean;
}

/** The share of a known limit from which a resource counts as exhausted. */
const NEARLY_FULL = 0.95;

/** The limit is full scale for a utilization, and otherwise a maximum at which a varying series goes flat. */
export function findSaturation(
  signal: MetricSignal,
  { values, sorted }: { values: Float64Array; sorted: Float64Array },
  baseline: Float64Array | undefined,
): Saturation | undefined {
  if (signal.role !== 'resource' && signal.role !== 'other' && signal.role !== 'traffic') return undefined;
  const max = sorted.at(-1) ?? 0;
  if (max <= 0) return undefined;
  const full = signal.role === 'resource' ? fullScaleOf(signal.series, max) : undefined;
  // If a tenth of the values are over 105% of full scale, that is not a real limit.
  const isFull =
    full !== undefined && max >= NEARLY_FULL * full && quantileOfSorted(sorted, 0.9) <= 1.05 * full;
  const limit = isFull ? NEARLY_FULL * full : max * (1 - 1e-9);
  const { from, to } = densestInterval(values, limit, 2);
  const length = to - from;
  // The stretch must cover a tenth of the series or 20 points, and at least 3 points (4 if the limit is
  // unknown).
  if (length < Math.max(isFull ? 3 : 4, Math.min(20, values.length / 10))) return undefined;

  const earlier = baseline ?? values.subarray(0, from);
  const during = median(values.subarray(from, to));
  if (earlier.length === 0)
    return isFull && to === values.length ? { from, to, before: during, during, isNew: false } : undefined;
  const before = median(earlier);
  const others = [earlier, values.subarray(to)].flatMap((part) =>
    findExcursions(part, limit, Math.ceil(length / 2)),
  );
  if (isFull && before > limit) return { from, to, before, during, isNew: false };
  if (others.length > (isFull ? 1 : 0)) return undefined;
  if (isFull) return { from, to, before, during, isNew: true };
  // Without a known limit, a jump to a constant may be a new setting. So the series must have varied before
  // and risen by over 20%. Unless it is a resource, it must also have been halfway up just before it went
  // flat.
  const isApproached = (values[from - 1] ?? before) > (before + during) / 2;
  const isCapped =
    during > 1.2 * before && keepsMoving(earlier) && (signal.role === 'resource' || isApproached);
  return isCapped ? { from, to, before, during, isNew: true } : undefined;
}

/** Whether most values differ from the previous one, so that a flat stretch is remarkable. */
function keepsMoving(values: Float64Array): boolean {
  const { rises, falls } = movesOf(values);
  return rises + falls > Math.max(2, values.length / 2);
}
