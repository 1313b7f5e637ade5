/** The memory of a process that keeps growing for as long as it is logged. */

import { firstOfEach } from '#common/collections';
import type { Period } from '#common/interval';
import { unitOfSuffix } from '#common/quantity';
import { periodOf, type Rows } from '#common/time-order';
import { wordsOfName } from '#formats/logs/fields/names';
import { ownLine } from '#formats/logs/fields/record-values';
import type { FactBase, Observations } from '../run/observations.ts';
import type { Run } from '../run/run.ts';
import { writersOf } from '../run/run.ts';
import { examinedIn } from './examined.ts';
import { type LoggedNumbers, seriesOf } from './shifts.ts';

export interface GrowthFact extends FactBase {
  readonly type: 'growth';
  readonly series: LoggedNumbers;
  /** The records of one node that have the number. */
  readonly rows: Rows;
  readonly period: Period;
  /** Whether collections left more each time, or a count of objects in the same records grew with it. */
  readonly isRetained: boolean;
}

const MEMORY = ['heap', 'rss', 'resident', 'memory'];
const NOT_IN_USE = ['max', 'limit', 'total', 'free', 'available', 'peak', 'freed', 'allocated'];
const MENTIONS_MEMORY = new RegExp(MEMORY.join('|'), 'i');
/** A series is cut into this many parts, of at least two records. Their lowest values are what no collection freed. */
const PARTS = 6;
/** Each part adds at least this share of an even rise, which a warm-up that levels off does not. */
const MIN_STEP = 0.3;
const MIN_FACTOR = 2;
const MIN_RISE_BYTES = 32 * 2 ** 20;
/** A fall by this share of the value, or of the whole rise, is a collection. */
const MIN_FALL = 0.1;
const AFTER_COLLECTION =
  /(?:after|post)[ _-]?(?:(?:full|major)[ _-]?)?(?:gc|(?:garbage )?collection)|full gc/i;
/** The words for what a process holds, and for totals, which grow in any process. */
const HELD =
  /^(?:size|length|entries|objects|items|instances|listeners?|subscribers|timers|handles|goroutines?|threads?|sessions?|connections?|sockets|fds)$/;
const TOTAL =
  /^(?:total|id|created|opened|accepted|closed|processed|served|sent|received|written|bytes|[kmg]i?b)$/;

export function observeGrowth(run: Run): Observations<GrowthFact> {
  const found = [...examinedIn(run).forms]
    .filter(([{ rows }]) =>
      MENTIONS_MEMORY.test(ownLine(run.access.reader.event(run.access.sampleOf(rows[0] ?? 0)))),
    )
    .flatMap(([log, forms]) => {
      const counts = seriesOf(run, log, forms, ({ label, unit }) => unit === '' && countsObjects(label));
      return seriesOf(run, log, forms, isMemoryInUse).flatMap((series) =>
        [...Map.groupBy(series.rows, run.nodeOf).values()].flatMap(
          (rows) => growthOf(run, series, Int32Array.from(rows), counts) ?? [],
        ),
      );
    })
    .sort((a, b) => Number(b.isRetained) - Number(a.isRetained));
  return { facts: firstOfEach(found, ({ rows }) => run.nodeOf(rows[0] ?? 0)) };
}

function isMemoryInUse({ label }: Pick<LoggedNumbers, 'label'>): boolean {
  const words = wordsOfName(label);
  return words.some((word) => MEMORY.includes(word)) && !words.some((word) => NOT_IN_USE.includes(word));
}

/** Whether a number is named like a count of what a process holds. */
export function countsObjects(name: string): boolean {
  const words = wordsOfName(name);
  return (
    words.some((word) => HELD.test(word)) && !words.some((word) => TOTAL.test(word) || MEMORY.includes(word))
  );
}

/** How much the lowest values rose, if they did so throughout and at least doubled. Otherwise 0. */
function steadyRise({ numberAt }: LoggedNumbers, rows: Rows): number {
  const floors = Array.from({ length: PARTS }, (_, i) =>
    rows
      .subarray((i * rows.length) / PARTS, ((i + 1) * rows.length) / PARTS)
      .reduce((least, row) => Math.min(least, numberAt(row)), Infinity),
  );
  const [first = 0, last = 0] = [floors[0], floors.at(-1)];
  const minStep = (MIN_STEP * (last - first)) / (PARTS - 1);
  const isSteady = floors.slice(1).every((floor, i) => floor - (floors[i] ?? 0) >= minStep);
  return isSteady && last >= MIN_FACTOR * first ? last - first : 0;
}

/** Whether the values are those after a collection, or fall in both halves of their time. */
function showsCollections(run: Run, { numberAt }: LoggedNumbers, rows: Rows, rise: number): boolean {
  const values = Array.from(rows, numberAt);
  const falls = values.map((value, i) => (values[i - 1] ?? 0) - value >= MIN_FALL * Math.min(value, rise));
  const half = falls.length / 2;
  return (
    (falls.slice(1, half).includes(true) && falls.slice(half).includes(true)) ||
    AFTER_COLLECTION.test(ownLine(run.access.reader.event(rows[0] ?? 0)))
  );
}

/** @param counts the counts of objects in the same kind of record */
function growthOf(
  run: Run,
  series: LoggedNumbers,
  rows: Rows,
  counts: readonly LoggedNumbers[],
): GrowthFact | undefined {
  const { label, unit } = series;
  const period = periodOf(run.table, rows);
  if (period === undefined || rows.length < 2 * PARTS) return undefined;
  const rise = steadyRise(series, rows);
  const named = unit === '' ? unitOfSuffix(wordsOfName(label).at(-1) ?? '') : undefined;
  if (rise * (named?.unit === 'B' ? named.factor : 1) < MIN_RISE_BYTES) return undefined;
  return {
    type: 'growth',
    series,
    rows,
    place: run.placeOf(rows.at(-1) ?? 0),
    period,
    nodes: writersOf(run, rows),
    isRetained:
      showsCollections(run, series, rows, rise) || counts.some((count) => steadyRise(count, rows) > 0),
  };
}
