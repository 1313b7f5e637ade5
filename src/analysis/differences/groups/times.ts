/** Cuts two periods into stretches of one length. */

import { quantileOfSorted, sortedCopy } from '#common/statistics/quantile';
import type { ItemKind } from '../evidence/evidence.ts';
import { dealItems, type Unit } from './unit.ts';

/** The shorter period has this many stretches, unless the longer one would have more than the maximum. */
const STRETCHES = { shorter: 20, max: 200 };
/** This share of the items at each end joins the first or last stretch, so that a stray time adds no empty ones. */
const TAIL = 0.005;
/** The period is judged by every item up to this many of a kind, and by evenly chosen ones beyond. */
const POINTS_OF_KIND = 1_000;

/** Undefined if a side has no times, or only one. */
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
