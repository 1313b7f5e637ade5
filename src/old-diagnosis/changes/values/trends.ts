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
import { evenly } from '../../records/table/choose-rows.ts';
import { type Column, labelOf, type Table } from './columns.ts';
import { areIndependent, LEVEL_VALUES, stepsOf } from './shifts.ts';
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
  readonly positions: readonly number[];
}

/** The periods in which a gauge grows without falling back: up to its peak, and likewise before and after that. */
export function growthsIn(table: Table, column: Column): Growth[] {
  const { field, unit, values, isNumeric, timeAt } = column;
  const isGauge = unit === 'B' || unit === '%' || (unit === '' && isGaugeName(field));
  if (!isGauge || roleOfField(field).kind !== 'plain' || !isNumeric || timeAt(0) === undefined) return [];
  const size = Math.ceil(values.length / MAX_LEVELS);
  const levels = Array.from({ length: Math.floor(values.length / size) }, (_, i) =>
    median(evenly(values, LEVEL_VALUES, i * size, (i + 1) * size)),
  );
  // Among many independent values, a few rise in a row by chance.
  if (areIndependent(levels)) return [];
  const search = (first: number, end: number): Growth[] => {
    const part = levels.slice(first, end);
    if (part.length <= MIN_STEPS) return [];
    const top = part.indexOf(Math.max(...part));
    const bottom = part.lastIndexOf(Math.min(...part.slice(0, top + 1)), top);
    const [from = 0, to = 0] = [part[bottom], part[top]];
    const steps = stepsOf(part.slice(bottom, top + 1));
    const monotone = sumBy(steps, (step) => Math.max(0, step)) / sumBy(steps, Math.abs);
    const begun = part.findLastIndex((level, i) => i < top && level <= from + (to - from) * GROWTH.begun);

    const later = search(first + top + 1, end);
    const isSteady =
      steps.length >= MIN_STEPS &&
      monotone >= GROWTH.upward &&
      Math.max(...steps) <= (to - from) * GROWTH.leap;
    if (first + begun < 0 || !isSteady || from < 0 || to < Math.max(from * GROWTH.factor, from + MIN_STEPS))
      return later;
    const positions = range((first + begun) * size, (first + top + 1) * size);
    const base = factOf(table, column, positions);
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
    return [...search(first, first + bottom + 1), { fact, column, positions }, ...later];
  };
  return search(0, levels.length);
}

function range(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, i) => from + i);
}

/** A counter at zero has stalled only once the other has grown this much, since a new process has completed nothing. */
const MIN_FIRST_ATTEMPTS = 20;

/** The largest stall in which one counter keeps growing while a counter of completed work keeps its value. */
export function stallIn(table: Table, columns: readonly Column[]): NoProgressFact[] {
  const counters = columns.filter(
    ({ field, unit, isNumeric, timeAt }) =>
      unit === '' && isNumeric && timeAt(0) !== undefined && labelOf(field) !== '',
  );
  const growing = counters.filter(({ field }) => !isProgressName(field) && !isIdName(field));
  const stalls = counters
    .filter(({ field }) => isProgressName(wordsOfName(field).at(-1) ?? ''))
    .flatMap((stuck) =>
      growing
        .filter(({ values }) => values.length === stuck.values.length)
        .flatMap((column): NoProgressFact | [] => {
          const { values } = column;
          let [from, to, start] = [0, 0, 0];
          for (let i = 0; i < values.length; i++) {
            const goesOn =
              (values[i] ?? 0) > (values[i - 1] ?? Infinity) && stuck.values[i] === stuck.values[i - 1];
            if (!goesOn) start = i;
            if (i + 1 - start > to - from) [from, to] = [start, i + 1];
          }
          const grownBy = (values[to - 1] ?? 0) - (values[from] ?? 0);
          const hasBegun = (stuck.values[from] ?? 0) > 0;
          // A counter that was reset has to catch up first.
          const wasReset = (values[from - 1] ?? 0) > (values[from] ?? 0);
          if (to - from < MIN_STEPS || wasReset || grownBy < (hasBegun ? MIN_STEPS : MIN_FIRST_ATTEMPTS))
            return [];
          // A number that also falls is an amount for each step, not a total.
          if (stepsOf(stuck.values).filter((step) => step < 0).length > 1) return [];
          const base = factOf(table, column, range(from, to));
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
  const { field, values: cells, isNumeric, timeAt } = column;
  // A number is a key if its field is named as a partition. Other names, such as `queue`, then give an amount.
  const isKey = isNumeric ? isTopologyName(wordsOfName(field).at(-1) ?? '') : isShardKeyName(field);
  if (!isKey || timeAt(0) === undefined) return [];
  const [value] = maxBy(tally(cells), ([, count]) => count) ?? [];
  const places = [...cells.keys()].filter((i) => cells[i] === value);
  const watchedMs = (timeAt(cells.length - 1) ?? 0) - (timeAt(0) ?? 0);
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
    const base = factOf(table, column, events);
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
      value: column.textAt(places[0] ?? 0),
      share,
      usualShare: elsewhere / (cells.length - among),
      count,
    };
  });
}
