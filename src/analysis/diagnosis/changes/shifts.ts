/**
 * Finds shifts: periods in which a number in a regular log line is at least 3 times larger or smaller than
 * before, such as a `took 20ms` that becomes `took 200ms` for a minute. The kinds of line to test come from
 * `examined.ts`. The answer lists the shifts, and `problems/rules/numbers.ts` turns some rises into problems.
 *
 * `seriesOf`, which reads the named numbers of a kind, also serves `growth.ts`, `peers.ts` and the stored
 * baseline. A slot is a variable part of a line, and a form is the records that differ only in their slots. A
 * stream is the records of one writer in one file.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { firstOfEach, maxBy, memoize, memoizeWeakly, numbersFrom } from '#common/collections';
import { sum } from '#common/counting';
import { duration } from '#common/format-numbers';
import type { Period } from '#common/interval';
import { isSecretName } from '#common/safety/mask-secrets';
import { limitFor, MIN_FACTOR } from '#common/statistics/change-test';
import { oddInterval, shiftScore } from '#common/statistics/level-test';
import { median } from '#common/statistics/quantile';
import { countBefore, mergeRows, periodOf, type Rows, rowsWithin, timedRows } from '#common/time-order';
import { type Measure, namedSlots } from '#telemetry/table/named-slots';
import type { TableAccess } from '#telemetry/table/table-access';
import { unbiasedRows } from '../run/omitted.ts';
import type { KindLog, Run } from '../run/run.ts';
import type { ChangeContext } from './behavior.ts';
import { examinedIn, MIN_RECORDS, MIN_SIDE, MIN_VARIANCE, TESTED_RECORDS } from './examined.ts';

interface LabeledNumber extends Measure {
  readonly label: string;
  /** The position of the number's first slot. A duration such as `1m30s` may take several slots. */
  readonly position: number;
}

export interface Shift extends Pick<LabeledNumber, 'label' | 'unit'> {
  readonly log: KindLog;
  /** The records of the period that have the number. */
  readonly rows: Rows;
  readonly period: Period;
  /**
   * The medians of the number before, during and after the period. `after` is undefined if no record follows.
   */
  readonly before: number;
  readonly during: number;
  readonly after: number | undefined;
  /** The record of the period whose value is nearest to the median. */
  readonly typicalRow: number;
}

/** One number in all forms of a kind that have it. */
export interface LoggedNumbers extends Pick<LabeledNumber, 'label' | 'unit'> {
  readonly rows: Rows;
  numberAt(row: number): number;
}

/** A number without a unit matters if it rises to this many times (its old value + 1): from 4 to 50. */
const LARGE_FACTOR = 10;
/**
 * A number is taken for a counter or an id, whose growth is no shift, if it rises at least 8 times, rises at
 * least 4 times as often as it falls, and is zero in under a quarter of its records. With 3 falls, it takes
 * 12 rises. An error count that stays at 0 for half of the run and then climbs can still be a shift.
 */
const COUNTER = { rises: 8, perFall: 4, shareAtZero: 0.25 };
/**
 * A duration jumps if it reaches 4 times its maximum so far, as from 2 s to 8 s, which no usual backoff does.
 * It is an uptime instead if it grew by the gap between the records, within 5%: by 57 to 63 s in a gap of 60
 * s.
 */
const JUMP = { factor: 4, gapError: 0.05 };

/** The largest shift of each kind, the largest first. */
export function findShifts(context: ChangeContext): Shift[] {
  const { run } = context;
  const { forms, candidates } = examinedIn(run);
  return [...forms]
    .flatMap(([log, kindRows]) => {
      const shifts = seriesOf(run, log, kindRows).flatMap(
        (series) => shiftOf(context, log, series, candidates) ?? [],
      );
      return maxBy(shifts, sizeOf) ?? [];
    })
    .sort((a, b) => sizeOf(b) - sizeOf(a));
}

/** Whether a label names an amount that rises and falls, such as `heapUsedMB`. */
export function isGauge(label: string): boolean {
  const words = label.split(/[^A-Za-z]|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase());
  return words.some((word) => loadCatalog().coordination.qualifiers.gauge?.includes(word));
}

/** Whether a shift is worth showing: its number has a unit, is a gauge, or rose by `LARGE_FACTOR`. */
export function isMeasure({ label, unit, before, during }: Shift): boolean {
  return Boolean(unit) || isGauge(label) || during >= LARGE_FACTOR * (before + 1);
}

/** Whether a shift is a rise of a duration that lasts until the last record with the number. */
export function isLastingRise({ unit, before, during, after }: Shift): boolean {
  return during > before && after === undefined && unit === 'ms';
}

/** A rise counts twice as much as a fall. */
function sizeOf({ before, during }: Shift): number {
  const ratio = Math.log((during + 1) / (before + 1));
  return ratio > 0 ? ratio : -ratio / 2;
}

/**
 * The first number with each label in a row. A number needs a key (`depth=120`) or a unit (`120ms`), because
 * a bare number after a word is mostly an id: `task 120`.
 */
function labeledNumbers(access: TableAccess, row: number): LabeledNumber[] {
  const numbers = namedSlots(access, row).flatMap(({ name, position, measure, isKeyed, isInBody }) =>
    measure && isInBody && name !== '' && (isKeyed || measure.unit !== '') && !isSecretName(name)
      ? { ...measure, position, label: name }
      : [],
  );
  return firstOfEach(numbers, ({ label }) => label);
}

/** A cache of `labeledNumbers`, since several stages ask for the same rows. */
const numbersByRow = memoizeWeakly((access: TableAccess) =>
  memoize((row: number) => labeledNumbers(access, row)),
);

/** The labeled numbers of some forms. `lists` has the rows of each form that has the number. */
export function numbersOf(
  run: Run,
  forms: readonly Rows[],
): (Omit<LoggedNumbers, 'rows'> & { lists: Rows[] })[] {
  const { table } = run;
  const numbers = forms.flatMap((rows) =>
    numbersByRow(run.access)(run.access.sampleOf(rows[0] ?? 0)).map((number) => ({ ...number, rows })),
  );
  return [...Map.groupBy(numbers, ({ label, unit }) => `${label} ${unit}`).values()].flatMap((sameField) => {
    const byForm = new Map(sameField.map((number) => [table.form[number.rows[0] ?? 0], number]));
    const numberAt = (row: number): number => {
      const number = byForm.get(table.form[row]);
      if (number === undefined) return 0;
      const { position, factors } = number;
      let total = 0;
      for (let i = 0; i < factors.length; i++) total += (factors[i] ?? 0) * table.valueAt(row, position + i);
      return total;
    };
    return sameField[0]
      ? {
          label: sameField[0].label,
          unit: sameField[0].unit,
          lists: sameField.map(({ rows }) => rows),
          numberAt,
        }
      : [];
  });
}

/**
 * The labeled numbers of a kind that occur in enough records to test.
 * @param isWanted picks the numbers, which saves merging the rows of the others
 */
export function seriesOf(
  run: Run,
  log: KindLog,
  forms: readonly Rows[],
  isWanted: (number: Pick<LabeledNumber, 'label' | 'unit'>) => boolean = () => true,
): LoggedNumbers[] {
  return numbersOf(run, forms)
    .filter(isWanted)
    .flatMap(({ lists, ...number }) => {
      const isWhole = sum(lists.map(({ length }) => length)) === log.rows.length;
      const rows = unbiasedRows(
        run,
        log,
        timedRows(run.table, isWhole ? log.rows : mergeRows(run.table, lists)),
      );
      return rows.length >= MIN_RECORDS ? { ...number, rows } : [];
    });
}

function shiftOf(
  context: ChangeContext,
  log: KindLog,
  series: LoggedNumbers,
  tried: number,
): Shift | undefined {
  const { table } = context.run;
  const interval = shiftedBuckets(context, series, tried);
  if (interval === undefined) return undefined;
  const cells = context.axis.cellsOf(series.rows);
  const [from, to] = [interval.from, interval.to].map(
    (edge) => cells.find(({ bucket }) => bucket >= edge)?.first,
  );
  const period = periodOf(table, series.rows.subarray(from, to));
  if (period === undefined) return undefined;
  const rows = rowsWithin(table, series.rows, period);
  const start = countBefore(table, series.rows, period.startMs);
  const [earlier, later] = [series.rows.subarray(0, start), series.rows.subarray(start + rows.length)];
  if (earlier.length < MIN_SIDE || rows.length < MIN_SIDE) return undefined;
  const medianOf = (part: Rows): number => median(numbersFrom(part, series.numberAt));
  const [before, during] = [medianOf(earlier), medianOf(rows)];
  if (Math.abs(Math.log((during + 1) / (before + 1))) < Math.log(MIN_FACTOR)) return undefined;
  const typicalRow = maxBy(rows, (row) => -Math.abs(series.numberAt(row) - during)) ?? 0;
  const after = later.length > 0 ? medianOf(later) : undefined;
  return { log, label: series.label, unit: series.unit, rows, period, before, during, after, typicalRow };
}

/**
 * The stretch of buckets in which the mean logarithm of a number differs most from the other buckets.
 * Undefined if chance can explain the difference, or if the number is a counter.
 * @param tried the number of kinds considered, to correct for multiple comparisons
 */
function shiftedBuckets(
  { run, axis }: ChangeContext,
  { rows, numberAt, label, unit }: LoggedNumbers,
  tried: number,
): { from: number; to: number } | undefined {
  const stride = Math.ceil(rows.length / TESTED_RECORDS);
  const tested: number[] = [];
  for (let i = 0; i < rows.length; i += stride) tested.push(rows[i] ?? 0);
  const sizes = numbersFrom(tested, (row) => Math.log1p(Math.abs(numberAt(row))));
  // Most numbers never leave a narrow range, in which no median can move far enough.
  if (Math.max(...sizes) - Math.min(...sizes) < Math.log(MIN_FACTOR) / 2) return undefined;
  const buckets = tested.map((row) => axis.bucketAt(run.table.timeOf(row)));
  const cuts = buckets.flatMap((bucket, i) => (bucket === buckets[i + 1] ? [] : i + 1));
  const interval = oddInterval(sizes, cuts);
  if (interval === undefined) return undefined;
  const score = shiftScore(sizes, interval, { minVariance: MIN_VARIANCE, isCorrelated: false });
  if (!(score >= limitFor(tried, cuts.length))) return undefined;
  const streams = tested.map((row) => run.table.stream[row]);
  if (
    isCounter(sizes, streams) &&
    !isGauge(label) &&
    !(unit === 'ms' && hasSuddenJump(run, tested, numberAt))
  )
    return undefined;
  return { from: buckets[interval.from] ?? 0, to: (buckets[interval.to - 1] ?? 0) + 1 };
}

/**
 * Whether a duration that keeps growing suddenly becomes several times its maximum in its stream. That tells
 * a real slowdown from a running total of time, which cannot jump so far after 8 rises. An uptime can jump
 * after a gap in the records, so a rise that equals the gap does not count.
 */
function hasSuddenJump({ table }: Run, rows: readonly number[], msAt: (row: number) => number): boolean {
  const streams = Map.groupBy(rows, (row) => table.stream[row]);
  return streams.values().some((streamRows) => {
    let [longestMs, rises] = [0, 0];
    return streamRows.some((row, i) => {
      const [ms, previous = row] = [msAt(row), streamRows[i - 1]];
      const gapMs = table.timeOf(row) - table.timeOf(previous);
      const isUptime = Math.abs(ms - msAt(previous) - gapMs) <= JUMP.gapError * gapMs;
      const isJump = rises >= COUNTER.rises && ms >= JUMP.factor * longestMs && !isUptime;
      if (ms > longestMs) [longestMs, rises] = [ms, rises + 1];
      return isJump;
    });
  });
}

/** Whether a number keeps growing in the streams that write it, and is seldom zero. */
export function isCounter(sizes: Float64Array, streams: readonly (number | undefined)[]): boolean {
  const previous = new Map<number | undefined, number>();
  let [rises, falls, zeros] = [0, 0, 0];
  for (const [i, size] of sizes.entries()) {
    const last = previous.get(streams[i]) ?? size;
    if (size === 0) zeros++;
    if (size > last) rises++;
    else if (size < last) falls++;
    previous.set(streams[i], size);
  }
  return (
    rises >= Math.max(COUNTER.rises, COUNTER.perFall * falls) && zeros < COUNTER.shareAtZero * sizes.length
  );
}

/** A value of a logged number, with its unit. */
export function valueWithUnit(value: number, { unit }: Pick<Shift, 'unit'>): string {
  return unit === 'ms'
    ? duration(value)
    : `${Number(value.toPrecision(value >= 1_000 ? 12 : 3))}${unit ? ` ${unit}` : ''}`;
}
