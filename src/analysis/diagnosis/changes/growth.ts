/**
 * Finds processes whose memory keeps growing, from numbers in log lines such as `heapUsedMB=412`. The result
 * is at most one `growth` fact per node. `problems/rules/numbers.ts` decides whether the growth is a leak.
 *
 * A heap rises and falls with garbage collection, so the test looks at floors: it cuts the values into 6
 * consecutive parts and takes the lowest value of each part, which is the memory that no collection freed.
 */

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
  /**
   * Whether the memory grew despite garbage collections, or a count of objects in the same records grew too.
   */
  readonly isRetained: boolean;
}

const MEMORY = ['heap', 'rss', 'resident', 'memory'];
const NOT_IN_USE = ['max', 'limit', 'total', 'free', 'available', 'peak', 'freed', 'allocated'];
const MENTIONS_MEMORY = new RegExp(MEMORY.join('|'), 'i');
/** Each part needs at least 2 records, so a node needs 12. */
const PARTS = 6;
/**
 * Each floor must rise by this share of the average step, which rules out a warm-up that levels off. From 100
 * MB to 600 MB the average step is 100 MB, so each step must be at least 30 MB.
 */
const MIN_STEP_SHARE = 0.3;
/**
 * The last floor must be at least twice the first, and 32 MiB above it: 20 to 60 MiB counts, 20 to 45 does
 * not.
 */
const MIN_FACTOR = 2;
const MIN_RISE_BYTES = 32 * 2 ** 20;
/**
 * A fall counts as a garbage collection from this share of the new value or of the whole rise, whichever is
 * smaller. With a rise of 500 MB, a fall from 340 MB to 300 MB counts, since it is more than 30 MB.
 */
const MIN_FALL_SHARE = 0.1;
const AFTER_COLLECTION =
  /(?:after|post)[ _-]?(?:(?:full|major)[ _-]?)?(?:gc|(?:garbage )?collection)|full gc/i;
/** Words in the name of a count of things that a process holds. */
const HELD =
  /^(?:size|length|entries|objects|items|instances|listeners?|subscribers|timers|handles|goroutines?|threads?|sessions?|connections?|sockets|fds)$/;
/** Words in the name of a total, an id or a size in bytes. Totals and ids grow in any process. */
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

/**
 * The rise from the first floor to the last, if the floors rose throughout and at least doubled. Otherwise 0.
 */
function steadyRise({ numberAt }: LoggedNumbers, rows: Rows): number {
  const floors = Array.from({ length: PARTS }, (_, i) =>
    rows
      .subarray((i * rows.length) / PARTS, ((i + 1) * rows.length) / PARTS)
      .reduce((least, row) => Math.min(least, numberAt(row)), Infinity),
  );
  const [first = 0, last = 0] = [floors[0], floors.at(-1)];
  const minStep = (MIN_STEP_SHARE * (last - first)) / (PARTS - 1);
  const isSteady = floors.slice(1).every((floor, i) => floor - (floors[i] ?? 0) >= minStep);
  return isSteady && last >= MIN_FACTOR * first ? last - first : 0;
}

/**
 * Whether the values fall in both halves of the series, or the line says that they were taken after a
 * collection.
 */
function showsCollections(run: Run, { numberAt }: LoggedNumbers, rows: Rows, rise: number): boolean {
  const values = Array.from(rows, numberAt);
  const falls = values.map(
    (value, i) => (values[i - 1] ?? 0) - value >= MIN_FALL_SHARE * Math.min(value, rise),
  );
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
