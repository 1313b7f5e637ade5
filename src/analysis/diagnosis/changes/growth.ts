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
import { type LoggedNumbers, regularForms, seriesOf } from './shifts.ts';

export interface GrowthFact extends FactBase {
  readonly type: 'growth';
  readonly series: LoggedNumbers;
  /** The records of one node that have the number. */
  readonly rows: Rows;
  readonly period: Period;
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

export function observeGrowth(run: Run): Observations<GrowthFact> {
  const found = [...regularForms(run)]
    .filter(([{ rows }]) =>
      MENTIONS_MEMORY.test(ownLine(run.access.reader.event(run.access.sampleOf(rows[0] ?? 0)))),
    )
    .flatMap(([log, forms]) => seriesOf(run, log, forms, isMemoryInUse))
    .flatMap((series) =>
      [...Map.groupBy(series.rows, run.nodeOf).values()].flatMap(
        (rows) => growthOf(run, series, Int32Array.from(rows)) ?? [],
      ),
    );
  return { facts: firstOfEach(found, ({ rows }) => run.nodeOf(rows[0] ?? 0)) };
}

function isMemoryInUse({ label }: Pick<LoggedNumbers, 'label'>): boolean {
  const words = wordsOfName(label);
  return words.some((word) => MEMORY.includes(word)) && !words.some((word) => NOT_IN_USE.includes(word));
}

function growthOf(run: Run, series: LoggedNumbers, rows: Rows): GrowthFact | undefined {
  const { label, unit, numberAt } = series;
  const period = periodOf(run.table, rows);
  if (period === undefined || rows.length < 2 * PARTS) return undefined;
  const floors = Array.from({ length: PARTS }, (_, i) =>
    rows
      .subarray((i * rows.length) / PARTS, ((i + 1) * rows.length) / PARTS)
      .reduce((least, row) => Math.min(least, numberAt(row)), Infinity),
  );
  const [first = 0, last = 0] = [floors[0], floors.at(-1)];
  const minStep = (MIN_STEP * (last - first)) / (PARTS - 1);
  const isSteady = floors.slice(1).every((floor, i) => floor - (floors[i] ?? 0) >= minStep);
  const named = unit === '' ? unitOfSuffix(wordsOfName(label).at(-1) ?? '') : undefined;
  const bytesPerUnit = named?.unit === 'B' ? named.factor : 1;
  if (!isSteady || last < MIN_FACTOR * first || (last - first) * bytesPerUnit < MIN_RISE_BYTES)
    return undefined;

  return {
    type: 'growth',
    series,
    rows,
    place: run.placeOf(rows.at(-1) ?? 0),
    period,
    nodes: writersOf(run, rows),
  };
}
