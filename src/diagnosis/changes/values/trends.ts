/** Finds gauges that grow, counters that stall while another grows, and hot keys. */

import { maxBy, tally } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { lengthOf } from '../../../common/interval.ts';
import { coarsen, findShifts } from '../../../common/statistics/change-test.ts';
import { median } from '../../../common/statistics/quantile.ts';
import {
  isGaugeName,
  isIdName,
  isProgressName,
  isShardKeyName,
  isTopologyName,
  roleOfField,
  wordsOfName,
} from '../../../logs/fields/names.ts';
import { MIN_OUTAGE_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import { type Cell, type Column, labelOf, type Table } from './columns.ts';
import { stepsOf } from './shifts.ts';
import { factOf, type GrowthFact, type HotKeyFact, type NoProgressFact } from './value-facts.ts';

/** A trend has at least this many steps. */
const MIN_STEPS = 6;
/** A gauge is smoothed to this many medians. */
const MAX_LEVELS = 60;
/**
 * A growing gauge doubles, makes `upward` of its movement upward, and at most `leap` of its rise in one step. It begins
 * once it has made `begun` of its rise, and has fallen back below `fallen` of it.
 */
const GROWTH = { factor: 2, upward: 0.8, leap: 0.6, begun: 0.05, fallen: 0.3 };

export interface Growth {
  readonly fact: GrowthFact;
  readonly column: Column;
  readonly cells: readonly [Cell, ...Cell[]];
}

/** The periods in which a gauge grows without falling back: up to its peak, and likewise before and after that. */
export function growthsIn(table: Table, column: Column): Growth[] {
  const { field, unit, numbers } = column;
  const isGauge = unit === 'B' || unit === '%' || (unit === '' && isGaugeName(field));
  if (!isGauge || roleOfField(field).kind !== 'plain' || numbers[0]?.timeMs === undefined) return [];
  const size = Math.ceil(numbers.length / MAX_LEVELS);
  const levels = Array.from({ length: Math.floor(numbers.length / size) }, (_, i) =>
    median(numbers.slice(i * size, (i + 1) * size).map(({ value }) => value)),
  );
  const search = (first: number, end: number): Growth[] => {
    const part = levels.slice(first, end);
    if (part.length <= MIN_STEPS) return [];
    const top = part.indexOf(Math.max(...part));
    const bottom = part.lastIndexOf(Math.min(...part.slice(0, top + 1)), top);
    const [from = 0, to = 0] = [part[bottom], part[top]];
    const steps = stepsOf(part.slice(bottom, top + 1));
    const monotone = sumBy(steps, (step) => Math.max(0, step)) / sumBy(steps, Math.abs);
    const begun = part.findLastIndex((level, i) => i < top && level <= from + (to - from) * GROWTH.begun);
    const [cell, ...cells] = numbers.slice((first + begun) * size, (first + top + 1) * size);
    const later = search(first + top + 1, end);
    const isSteady =
      steps.length >= MIN_STEPS &&
      monotone >= GROWTH.upward &&
      Math.max(...steps) <= (to - from) * GROWTH.leap;
    if (cell === undefined || !isSteady || from < 0 || to < Math.max(from * GROWTH.factor, from + MIN_STEPS))
      return later;
    const base = factOf(table, column, [cell, ...cells]);
    if (lengthOf(base) < TIMEOUT_MS) return later;
    const fellBack = part.slice(top).some((level) => level < from + (to - from) * GROWTH.fallen);
    const perMinute = ((to - from) * 60_000) / lengthOf(base);
    const fact: GrowthFact = {
      ...base,
      kind: 'growth',
      from,
      to,
      perMinute,
      inBytes: unit === 'B',
      monotone,
      fellBack,
    };
    return [...search(first, first + bottom + 1), { fact, column, cells: [cell, ...cells] }, ...later];
  };
  return search(0, levels.length);
}

/** A counter at zero has stalled only once the other has grown this much, since a new process has completed nothing. */
const MIN_FIRST_ATTEMPTS = 20;

/** The largest stall in which one counter keeps growing while a counter of completed work keeps its value. */
export function stallIn(table: Table, columns: readonly Column[]): NoProgressFact[] {
  const counters = columns.filter(
    ({ field, unit, numbers }) => unit === '' && numbers[0]?.timeMs !== undefined && labelOf(field) !== '',
  );
  const growing = counters.filter(({ field }) => !isProgressName(field) && !isIdName(field));
  const stalls = counters
    .filter(({ field }) => isProgressName(wordsOfName(field).at(-1) ?? ''))
    .flatMap((stuck) =>
      growing
        .filter(({ numbers }) => numbers.length === stuck.numbers.length)
        .flatMap((column): NoProgressFact | [] => {
          const runs: Cell<number>[][] = [];
          for (const [i, cell] of column.numbers.entries()) {
            const goesOn =
              cell.value > (column.numbers[i - 1]?.value ?? Infinity) &&
              stuck.numbers[i]?.value === stuck.numbers[i - 1]?.value;
            if (goesOn) runs.at(-1)?.push(cell);
            else runs.push([cell]);
          }
          const run = maxBy(runs, ({ length }) => length) ?? [];
          const grownBy = (run.at(-1)?.value ?? 0) - (run[0]?.value ?? 0);
          const hasBegun = stuck.numbers.some(({ record, value }) => record === run[0]?.record && value > 0);
          // A number that also falls is an amount for each step, not a total.
          const isTotal =
            stepsOf(stuck.numbers.map(({ value }) => value)).filter((step) => step < 0).length <= 1;
          // A counter that was reset has to catch up first.
          const wasReset = (runs[runs.indexOf(run) - 1]?.at(-1)?.value ?? 0) > (run[0]?.value ?? 0);
          if (
            run.length < MIN_STEPS ||
            !isTotal ||
            wasReset ||
            grownBy < (hasBegun ? MIN_STEPS : MIN_FIRST_ATTEMPTS)
          )
            return [];
          const base = factOf(table, column, run);
          return lengthOf(base) < MIN_OUTAGE_MS
            ? []
            : { ...base, kind: 'no-progress', stuck: labelOf(stuck.field), grownBy };
        }),
    );
  return stalls.sort((a, b) => b.grownBy - a.grownBy).slice(0, 1);
}

/**
 * A hot key has this many records and this share of all, and its own rate rises by `factor`. What lasts for more than
 * `maxTime` of the log is the usual state.
 */
const HOT = { records: 20, share: 0.5, factor: 2, maxTime: 0.75 };

/** The periods in which the most frequent value of a key takes most of the records, although it usually does not. */
export function hotKeysIn(table: Table, column: Column, tried: number): HotKeyFact[] {
  const { field, cells, numbers } = column;
  // A number is a key if its field is named as a partition. Other names, such as `queue`, then give an amount.
  const isKey = numbers.length > 0 ? isTopologyName(wordsOfName(field).at(-1) ?? '') : isShardKeyName(field);
  if (!isKey || cells[0]?.timeMs === undefined) return [];
  const [value] = maxBy(tally(cells.map((cell) => cell.value)), ([, count]) => count) ?? [];
  const places = cells.flatMap((cell, i) => (cell.value === value ? i : []));
  const watchedMs = (cells.at(-1)?.timeMs ?? 0) - cells[0].timeMs;
  // The axis counts the records of other keys, so that the odds are tested: a share of a half cannot triple.
  const ranks = places.map((place, i) => place - i);
  const counts = coarsen(
    ranks.map((rank) => ({ from: rank, to: rank + 1, count: 1 })),
    1,
  );
  const series = { cells: counts, length: cells.length - places.length + 1, moment: 1 };
  return findShifts(series, 'rise', tried).flatMap(({ from, to }): HotKeyFact | [] => {
    const events = places.filter((place, i) => place - i >= from && place - i < to);
    const among = (events.at(-1) ?? 0) - (events[0] ?? 0) + 1;
    const base = factOf(
      table,
      column,
      events.flatMap((i) => cells[i] ?? []),
    );
    const elsewhere = places.length - events.length;
    // A key is not hot just because the others dropped.
    const isBusier =
      events.length / lengthOf(base) >= (HOT.factor * elsewhere) / (watchedMs - lengthOf(base));
    const [share, count] = [events.length / among, Math.round(events.length * table.weight)];
    if (lengthOf(base) > watchedMs * HOT.maxTime) return [];
    if (count < HOT.records || share < HOT.share || cells.length - among < HOT.records || !isBusier)
      return [];
    return {
      ...base,
      kind: 'hot-key',
      value: String(value),
      share,
      usualShare: elsewhere / (cells.length - among),
      count,
    };
  });
}
