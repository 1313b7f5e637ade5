import type { TimeBins } from '../facts/time-bins.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Spell } from './finding.ts';
import { iso } from './iso.ts';

/** A pause parts two spells where it is so long, and so many times the usual one. */
const PAUSE = { leastMs: 7_000, times: 3 };
const MOST_SPELLS = 5;

/**
 * When a kind of record was written, by all nodes together and to the precision of their histograms: one long trouble
 * and one that comes and goes have the same count. Of more spells than are told, the nearest are joined.
 */
export function whenWritten(rates: readonly TimeBins[]): Spell[] {
  const bins = rates.flatMap((rate) =>
    Array.from({ length: rate.length }, (_, i) => ({ timeMs: rate.startOf(i), count: rate.count(i) })),
  );
  const moments = [
    ...groupBy(
      bins.filter(({ count }) => count > 0),
      ({ timeMs }) => timeMs,
    ),
  ].sort(([a], [b]) => a - b);
  const gaps = moments
    .slice(1)
    .map(([timeMs], i) => timeMs - (moments[i]?.[0] ?? timeMs))
    .sort((a, b) => b - a);
  const usualMs = gaps.length > 2 ? (gaps[gaps.length >> 1] ?? 0) : 0;
  const partsMs = Math.max(PAUSE.leastMs, usualMs * PAUSE.times, (gaps[MOST_SPELLS - 1] ?? 0) + 1);
  const spells: Spell[] = [];
  for (const [i, [timeMs, own]] of moments.entries()) {
    const count = own.reduce((sum, bin) => sum + bin.count, 0);
    const last = spells.at(-1);
    if (last && timeMs - (moments[i - 1]?.[0] ?? timeMs) < partsMs) {
      last.end = iso(timeMs);
      last.count += count;
    } else spells.push({ start: iso(timeMs), end: iso(timeMs), count });
  }
  return spells;
}
