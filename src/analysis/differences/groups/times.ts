/**
 * Cuts the bad and the good period into stretches of equal length, which serve as the samples (units) of the
 * significance test. An item is one line, span or metric point, and a kind is all items of one type.
 */

import { quantileOfSorted, sortedCopy } from '#common/statistics/quantile';
import type { ItemKind } from '../evidence/evidence.ts';
import { dealItems, type Unit } from './unit.ts';

/** The shorter period has this many stretches, unless the longer one would have more than the maximum. */
const STRETCHES = { shorter: 20, max: 200 };
/** This share of the items at each end joins the first or last stretch, so that a stray time adds no empty ones. */
const TAIL = 0.005;
/** A period's start and end are estimated from at most this many evenly chosen items of each kind. */
const POINTS_OF_KIND = 1_000;

/** The stretches of each period. Undefined if a period has no times, or all its times are equal. */
export function dealByTime(kinds: readonly ItemKind[]): { bad: Unit[]; good: Unit[] } | undefined {
  const times: number[][] = [[], []];
  for (const { store, items } of kinds)
    for (let i = 0; i < items.length; i += Math.ceil(items.length / POINTS_OF_KIND)) {
      const item = items[i] ?? 0;
      if (!Number.isNaN(store.timeOf(item))) times[store.fileOf(item).side]?.push(store.timeOf(item));
    }
  const periods = times.map(sortedCopy).map((sorted) => {
    const startMs = quantileOfSorted(sorted, TAIL);
    return { startMs, lengthMs: quantileOfSorted(sorted, 1 - TAIL) - startMs };
  });
  const lengths = periods.map(({ lengthMs }) => lengthMs);
  if (!lengths.every((lengthMs) => lengthMs > 0)) return undefined;
  const widthMs = Math.max(Math.min(...lengths) / STRETCHES.shorter, Math.max(...lengths) / STRETCHES.max);
  const counts = lengths.map((lengthMs) => Math.max(1, Math.round(lengthMs / widthMs)));
  return dealItems(
    kinds,
    ({ store }, item, side) => {
      const stretch = Math.floor((store.timeOf(item) - (periods[side]?.startMs ?? 0)) / widthMs);
      return Number.isNaN(stretch) ? undefined : Math.max(0, Math.min(stretch, (counts[side] ?? 1) - 1));
    },
    counts.map((length) => Array.from({ length }, (_, i) => i)),
  );
}
