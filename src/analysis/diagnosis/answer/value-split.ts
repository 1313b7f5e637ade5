/**
 * Describes how a count, a code or a duration varies among the records of one warning or error, as in
 * `failed: 0 in 360, 450 in 30 from 14:02:12`, and chooses the record to quote.
 *
 * Terms:
 * - complaint: a warning, an error, or a line that is worded as a failure
 * - column: one named value, such as `failed`, across the records
 * - band: the records with the same value, or with numbers of one order of magnitude, such as 100 to 999
 * - weight: how bad a value is
 */

import { type Outcome, WEIGHTS } from '#catalog/signals/outcomes';
import { distinct, maxBy, memoize, memoizeWeakly, numbersFrom } from '#common/collections';
import { sumBy } from '#common/counting';
import { duration, grouped } from '#common/format-numbers';
import { median } from '#common/statistics/quantile';
import { mergeRows, type Rows } from '#common/time-order';
import { divisionsOf } from '#telemetry/table/word-counts';
import type { Change } from '../changes/change.ts';
import { numbersOf } from '../changes/shifts.ts';
import { COMPLAINT } from '../run/error-score.ts';
import type { KindLog, Run } from '../run/run.ts';
import { outcomesOf, type Variant } from '../run/variants.ts';

/** The records with one value, or with counts or durations of one order of magnitude. */
interface Band {
  readonly weight: number;
  records: number;
  firstRow: number;
  low: Value;
  high: Value;
}

interface Value extends Pick<Outcome, 'weight'> {
  readonly row: number;
  /** A duration has none. */
  readonly text?: string;
  /** The size of a count, or a duration in milliseconds. 0 for any other value. */
  readonly size: number;
}

/** One value in all records that have it. */
interface Column {
  readonly name: string;
  readonly lists: readonly Rows[];
  valueAt(row: number): Value;
}

/** With 9 or more bands, only the first band and the last two are shown. */
const MAX_BANDS = 8;
const MAX_NAMES = 4;
/**
 * Durations always vary, so they are shown only if some duration is at least 100 ms, and 5 times the lesser
 * of the first duration and the median. With a usual 30 ms, that takes 150 ms.
 */
const LONG = { ms: 100, factor: 5 };
/** At most 200 records of a variant are parsed for their values. */
const MAX_PARSED = 200;
const VALUE_CHARS = 40;
const UNREAD = 'other';

/** The record to quote beside the counts of its values: the first of those with the worst value. */
export function worstRow(run: Run, { log, rows }: Pick<Change, 'log' | 'rows'>): number {
  return splitOf(run)(log)?.worstOf(rows) ?? rows[0] ?? 0;
}

/** The record to quote after "lines like": one with the value, or else the word, that most of them have. */
export function typicalRow(run: Run, { log, rows }: Pick<Change, 'log' | 'rows'>): number {
  const first = rows[0] ?? 0;
  const byValue = splitOf(run)(log)?.typicalOf(rows);
  // The records that one failure follows may have any wording.
  if (byValue !== undefined || log.kind.template === log.kind.cause) return byValue ?? first;
  const values = divisionsOf(run.access, rows).flatMap((division) => division.values);
  return values.find(({ row, count }) => row !== first && 2 * count > rows.length)?.row ?? first;
}

/** `failed: 0 in 360, 450 in 30 from 14:02:12`, of all records of the line. Undefined unless they differ. */
export function describeSplit(run: Run, log: KindLog): string | undefined {
  // The values of omitted records are unknown.
  return run.omitted.records > 0 ? undefined : splitOf(run)(log)?.text;
}

/** By the first value in which the records differ. A row is worded several times while the page is fitted. */
const splitOf = memoizeWeakly((run: Run) =>
  memoize((log: KindLog) => {
    for (const { name, lists, valueAt } of columnsOf(run, log)) {
      const text = describeBands(run, name, bandsOf(run, lists, valueAt));
      const errorScoreAt = (row: number): number => {
        const { weight, size } = valueAt(row);
        return weight + size / (size + 1);
      };
      const typicalOf = (rows: Rows): number | undefined => {
        const bands = bandsOf(run, [rows], valueAt).reverse();
        return maxBy(bands, ({ records }) => records)?.high.row;
      };
      if (text !== undefined)
        return { text, typicalOf, worstOf: memoize((rows: Rows) => maxBy(rows, errorScoreAt)) };
    }
    return undefined;
  }),
);

/** The value that makes the records a complaint, then their other counts and codes, then their durations. */
function* columnsOf(run: Run, { decidedBy, variants, errorScore, kind, rows }: KindLog): Generator<Column> {
  if (decidedBy !== undefined && !isAnyWord(run, decidedBy.name, decidedBy.variants))
    yield outcomeColumn(run, decidedBy.name, decidedBy.variants);
  if (errorScore < COMPLAINT || rows.length < 2) return;
  const adverse = variants
    .flatMap(({ outcomes }) => outcomes)
    .filter(({ type, weight }) => weight > WEIGHTS.fine && (type === 'count' || type === 'code'))
    .sort((a, b) => b.weight - a.weight);
  for (const name of distinct(adverse.map(({ name }) => name)).slice(0, MAX_NAMES))
    yield outcomeColumn(run, name, variants);
  // The latency of requests has rows of its own.
  if (kind.status !== undefined || variants.length > MAX_PARSED) return;
  for (const { label, unit, lists, numberAt } of numbersOf(
    run,
    variants.map((variant) => variant.rows),
  )) {
    if (unit !== 'ms') continue;
    const sizes = numbersFrom(mergeRows(run.table, lists), numberAt);
    const usualMs = Math.min(sizes[0] ?? 0, median(sizes.slice()));
    if (!sizes.some((ms) => ms >= Math.max(LONG.ms, LONG.factor * usualMs))) continue;
    const valueAt = (row: number): Value => ({ row, weight: WEIGHTS.setback, size: numberAt(row) });
    yield { name: label, lists, valueAt };
  }
}

/** Whether a value is one of hundreds of words, so that counting some would say nothing. */
function isAnyWord({ table }: Run, name: string, variants: readonly Variant[]): boolean {
  return variants.some(({ rows, outcomes }) => {
    const { positions = [] } = outcomes.find((outcome) => outcome.name === name) ?? {};
    return positions.some((position) => table.formOf(rows[0] ?? 0).slots[position]?.word !== undefined);
  });
}

function outcomeColumn(run: Run, name: string, variants: readonly Variant[]): Column {
  const readers = new Map(
    variants.map((variant) => [run.variant[variant.rows[0] ?? 0], variantReader(run, variant, name)]),
  );
  return {
    name,
    lists: variants.map(({ rows }) => rows),
    valueAt: (row) => readers.get(run.variant[row])?.(row) ?? valueIn(row, undefined),
  };
}

function describeBands(run: Run, name: string, bands: readonly Band[]): string | undefined {
  const [first] = bands;
  if (first === undefined || (bands.length === 1 && first.low.size === first.high.size)) return undefined;
  const quote = ({ row, text, size }: Value): string =>
    text === undefined ? duration(size) : String(run.access.record(row).quote(name, text, VALUE_CHARS));
  const shown = bands.length > MAX_BANDS ? [first, ...bands.slice(-2)] : [...bands];
  shown.sort((a, b) => byErrorScore(a, b) || run.table.timeOf(a.firstRow) - run.table.timeOf(b.firstRow));
  const parts = shown.map(({ low, high, records, weight, firstRow }) => {
    const timeMs = run.table.timeOf(firstRow);
    const since = weight > WEIGHTS.fine && bands.length > 1 && !Number.isNaN(timeMs);
    const values = low.size === high.size ? quote(low) : `${quote(low)} to ${quote(high)}`;
    const when = since ? ` ${records > 1 ? 'from' : 'at'} ${run.clock.at(timeMs)}` : '';
    return `${values} in ${grouped(records)}${when}`;
  });
  const others = sumBy(bands, (band) => (shown.includes(band) ? 0 : band.records));
  const label = run.access.record(first.firstRow).quote('', name, VALUE_CHARS);
  return `${label}: ${[...parts, ...(others > 0 ? [`others in ${grouped(others)}`] : [])].join(', ')}`;
}

/** The most frequent harmless value first, and the worst last. */
function bandsOf({ table }: Run, lists: readonly Rows[], valueAt: (row: number) => Value): Band[] {
  const bands = new Map<string | number, Band>();
  for (const rows of lists)
    for (const row of rows) {
      const value = valueAt(row);
      const key = value.size > 0 ? Math.floor(Math.log10(value.size)) : (value.text ?? '');
      const band = bands.get(key) ?? {
        weight: value.weight,
        records: 0,
        firstRow: row,
        low: value,
        high: value,
      };
      if (band.records++ === 0) bands.set(key, band);
      if (table.timeOf(row) < table.timeOf(band.firstRow)) band.firstRow = row;
      if (value.size < band.low.size) band.low = value;
      if (value.size > band.high.size) band.high = value;
    }
  const rank = ({ weight, records }: Band): number => (weight > WEIGHTS.fine ? records : -records);
  return [...bands.values()].sort((a, b) => byErrorScore(a, b) || rank(a) - rank(b));
}

function byErrorScore(a: Band, b: Band): number {
  return a.weight - b.weight || a.high.size - b.high.size;
}

function variantReader({ table, access }: Run, variant: Variant, name: string): (row: number) => Value {
  // `1 error`, `2 errors`
  const isNamed = (outcome: Outcome): boolean => outcome.name.replace(/s$/, '') === name.replace(/s$/, '');
  const outcome = variant.outcomes.find(isNamed);
  const first = valueIn(variant.rows[0] ?? 0, outcome);
  const { positions = [], type, weight = WEIGHTS.fine } = outcome ?? {};
  const [position = 0] = positions;
  if (positions.length === 0 || (type === 'count' && weight === WEIGHTS.fine)) return () => first;
  if (type === 'count' && positions.length === 1 && table.valueAt(first.row, position) === first.size)
    return (row) => ({
      row,
      weight,
      text: String(table.valueAt(row, position)),
      size: table.valueAt(row, position),
    });
  const known = new Map<string, Value>();
  return (row) => {
    const key = positions.map((at) => table.valueAt(row, at)).join();
    if (!known.has(key) && known.size < MAX_PARSED)
      known.set(key, valueIn(row, outcomesOf(access, row).find(isNamed)));
    return known.get(key) ?? { row, weight, text: UNREAD, size: 0 };
  };
}

function valueIn(row: number, outcome: Outcome | undefined): Value {
  const { text = '', weight = WEIGHTS.fine, type } = outcome ?? {};
  const digits = text.replace(/(?<=[1-9]\d{0,14})[^\d](?=\d{3}(?!\d))|%/g, '');
  return { row, weight, text: text || 'none', size: type === 'count' ? Math.abs(Number(digits)) || 0 : 0 };
}
