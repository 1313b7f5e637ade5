import { distinct, groupBy, maxBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { lengthOf, overlap } from '../../../common/interval.ts';
import type { Quantity } from '../../../common/quantity.ts';
import { maskSecrets } from '../../../common/safety/mask-secrets.ts';
import { REDACTED } from '../../../common/safety/secrets/redaction.ts';
import { median } from '../../../common/statistics/quantile.ts';
import { isBareDuration, roleOfField } from '../../../logs/fields/names.ts';
import { evenly, evenPositions } from '../../records/table/choose-rows.ts';
import type { Change } from '../change.ts';
import { parseKeptSample, recordBody } from '../record-text.ts';
import { bySubject, type Column, columnsOf, isDuration, type Table } from './columns.ts';
import { LEVEL_VALUES, MIN_USUAL, numberShifts, stateShifts, type ValueShift } from './shifts.ts';
import { type Growth, growthsIn, hotKeysIn, stallIn } from './trends.ts';
import { factOf, type ValueFact } from './value-facts.ts';

/** A change with a weight for ranking it, usually the factor by which its number changed. */
type Candidate = Change & { weight: number };

/** A record has about this many fields that vary. */
const FIELDS_PER_TEMPLATE = 4;
const MAX_STATE_CHARS = 40;
/** A new state tells as much as a number that changed by this factor. */
const STATE_WEIGHT = 10;
/** An operation that takes this much longer is a warning, because a user notices it. */
const NOTICEABLE_MS = 500;
/** The longest duration that counts as a wait. A longer one is a setting or an age. */
const MAX_WAIT_MS = 3_600_000;
/** A duration without a unit that is usually above this is not in milliseconds. */
const MAX_BARE_MS = 10_000;
const IDENTIFIER = /(?:\b|_)(?:id|pid|port|seq|offset|index|key|lsn|timestamp)$|[a-z]Id$|^#?\d*$/;
const CALENDAR_NAME = /(?:\b|_)(?:date|year|month|week|weekday|day|hour|minute)$/i;
const CALENDAR_VALUE = /\d{4}[-/.]\d\d[-/.]\d\d|\d\/\w{1,3}\/\d\d|^\d\d?:\d\d\b|^1\d{9}/;

/** What the values in some logs show. */
export interface Values {
  /** One for each template and interval, with the values before, during and after. */
  readonly changes: readonly Change[];
  /** The facts about all fields, for the detectors. */
  readonly facts: readonly ValueFact[];
}

/** Finds the numbers and states that changed after start-up. Each table is tested by itself. */
export function valuesIn(tables: readonly Table[]): Values {
  const tried = tables.length * FIELDS_PER_TEMPLATE;
  const found = tables.map((table) => {
    const { startupEndMs = -Infinity } = table.node;
    const { records } = table;
    const rows = table.rows.filter((row) => (records.timeOf(row) ?? Infinity) >= startupEndMs);
    const subjects = (rows.length > MIN_USUAL ? bySubject(records, rows) : []).map((own) =>
      columnsOf(records, own),
    );
    const byColumn = subjects.flat().map((column) => shiftsIn(column, tried));
    const shifts = byColumn.flat();
    const growths = subjects.flat().flatMap((column) => growthsIn(table, column));
    const [only, other] = subjects;
    const keys = other === undefined ? (only ?? []) : columnsOf(records, rows);
    return {
      node: table.node,
      candidates: [
        ...byColumn.flatMap((own) =>
          recurThroughout(own) ? [] : own.map((shift) => shiftChange(table, shift)),
        ),
        ...growths.map((one) => growthChange(table, one)),
      ],
      facts: [
        ...shifts.flatMap((shift) => shiftFact(table, shift)),
        ...growths.map(({ fact }) => fact),
        ...subjects.flatMap((columns) => stallIn(table, columns)),
        ...keys.flatMap((column) => hotKeysIn(table, column, tried)),
      ],
    };
  });
  return {
    changes: [...groupBy(found, ({ node }) => node).values()].flatMap((own) =>
      mostTelling(own.flatMap(({ candidates }) => candidates).map(maskSecretValue)),
    ),
    facts: longestOf(found.flatMap(({ facts }) => facts)),
  };
}

/** A field that shifts in each of this many equal parts of its values is a variable with phases. */
const RECURRING_PARTS = 10;

function recurThroughout(shifts: readonly ColumnShift[]): boolean {
  const parts = shifts.map(({ from, column }) => Math.floor((RECURRING_PARTS * from) / column.values.length));
  return new Set(parts).size === RECURRING_PARTS;
}

/** Keeps the longest of the overlapping facts of one kind and field, which several tables or subjects may give. */
function longestOf(facts: readonly ValueFact[]): ValueFact[] {
  const alike = groupBy(
    facts,
    ({ kind, stream, templateId, field }) => `${kind} ${stream} ${templateId} ${field}`,
  );
  return [...alike.values()].flatMap((own) =>
    own
      .sort((a, b) => lengthOf(b) - lengthOf(a))
      .filter((fact, i) => own.findIndex((other) => overlap(fact, other)) === i),
  );
}

/** Keeps one change for each template and interval: a warning if there is one, and the one with the most weight. */
function mostTelling(candidates: readonly Candidate[]): Change[] {
  const isFelt = ({ severity }: Change): number => Number(severity === 'warning');
  const kept: Change[] = [];
  for (const { weight, ...change } of candidates.toSorted(
    (a, b) => isFelt(b) - isFelt(a) || b.weight - a.weight,
  )) {
    const isAlike = ({ templateId, startMs = 0, endMs = 0 }: Change): boolean =>
      templateId === change.templateId && startMs <= (change.endMs ?? 0) && endMs >= (change.startMs ?? 0);
    if (!kept.some(isAlike)) kept.push(change);
  }
  return kept;
}

function describe(
  field: string,
  unit: Quantity['unit'],
  before: number | string,
  during: number | string,
  after?: number | string,
): Pick<Candidate, 'change' | 'detail' | 'severity' | 'value' | 'weight'> {
  const format = (value: number | string): string =>
    typeof value === 'string' ? value : formatQuantity({ value, unit });
  const [from, to] = [Math.abs(Number(before)), Math.abs(Number(during))];
  const isWait = unit === 'ms' && to < MAX_WAIT_MS && !(isBareDuration(field) && from > MAX_BARE_MS);
  return {
    change: 'value',
    detail: '',
    severity: isWait && to - from >= NOTICEABLE_MS ? 'warning' : 'plain',
    value: {
      field,
      before: format(before),
      during: format(during),
      after: after === undefined ? undefined : format(after),
    },
    weight: typeof during === 'string' ? STATE_WEIGHT : (Math.max(from, to) + 1) / (Math.min(from, to) + 1),
  };
}

/** Masks a changed value if masking its record removes it, because outside its record a secret looks like any value. */
function maskSecretValue(change: Candidate): Candidate {
  const { value, sample } = change;
  if (value === undefined) return change;
  const masked = maskSecrets(recordBody(sample));
  const isShown = !masked.includes(REDACTED) || masked.includes(value.during);
  if (isShown || !`${sample.message} ${sample.quote.text}`.includes(value.during)) return change;
  const after = value.after === undefined ? undefined : REDACTED;
  return { ...change, weight: 0, value: { field: value.field, before: REDACTED, during: REDACTED, after } };
}

/** Where a column differs from its earlier values. A state is given as text. */
interface ColumnShift extends Omit<ValueShift, 'before' | 'during'> {
  readonly column: Column;
  /** The positions in the interval whose values are nearer to the unusual value than to the usual one. */
  readonly typical: readonly [number, ...number[]];
  readonly before: number | string;
  readonly during: number | string;
  readonly after: number | string | undefined;
}

function shiftsIn(column: Column, tried: number): ColumnShift[] {
  const { field, unit, values, isNumeric, textAt } = column;
  if (IDENTIFIER.test(field) || CALENDAR_NAME.test(field)) return [];
  if (values.every((value) => value === values[0])) return [];
  const isAmount = isNumeric && (unit !== '' || roleOfField(field).kind === 'plain');
  const amounts = isAmount ? numberShifts(column, unit === 'ms' ? 'duration' : 'number', tried) : [];
  const areStates = amounts.length === 0 && unit === '';
  return (areStates ? stateShifts(column, tried) : amounts).flatMap((shift): ColumnShift | [] => {
    const { from, to, before, during } = shift;
    const isTypical = (value: number): boolean =>
      areStates ? value === during : Math.abs(value - during) < Math.abs(value - before);
    const [first, ...others] = values
      .slice(from, to)
      .flatMap((value, i) => (isTypical(value) ? from + i : []));
    if (first === undefined) return [];
    const common = { ...shift, column, typical: [first, ...others] as const };
    const isOver = to < values.length;
    if (!areStates)
      return { ...common, after: isOver ? median(evenly(values, LEVEL_VALUES, to)) : undefined };
    const states = { before: textAt(values.indexOf(before)), during: textAt(first) };
    const isState = (text: string): boolean => text.length <= MAX_STATE_CHARS && !CALENDAR_VALUE.test(text);
    return Object.values(states).every(isState)
      ? { ...common, ...states, after: isOver ? textAt(to) : undefined }
      : [];
  });
}

function shiftChange(
  table: Table,
  { column, typical, unusual, from, to, before, during, after }: ColumnShift,
): Candidate {
  return {
    ...describe(column.field, column.unit, before, during, after),
    ...placeIn(table, column, typical[0]),
    startMs: column.timeAt(from),
    endMs: column.timeAt(to - 1),
    count: sumBy(unusual, (i) => table.records.weightOf(column.rows[i] ?? 0)),
  };
}

/** A growth from its lowest record to its highest. Its fact has smoothed values, which no line shows. */
function growthChange(table: Table, { column, positions }: Growth): Candidate {
  const valueAt = (i: number): number => column.values[i] ?? 0;
  const low = maxBy(positions.slice(0, Math.ceil(positions.length / 2)), (i) => -valueAt(i)) ?? 0;
  const high = maxBy(positions.slice(positions.indexOf(low)), valueAt) ?? low;
  const described = describe(column.field, column.unit, valueAt(low), valueAt(high));
  return {
    ...described,
    // A shift at the same time describes it better, with the value afterward.
    weight: 1 - 1 / described.weight,
    ...placeIn(table, column, high),
    startMs: column.timeAt(low),
    endMs: column.timeAt(high),
    count: sumBy(column.rows.slice(low, high + 1), (row) => table.records.weightOf(row)),
  };
}

/** The most values of a chart. */
const MAX_POINTS = 1_000;

function placeIn(
  { node, templateId, records }: Table,
  { rows, values, isNumeric, timeAt }: Column,
  at: number,
): Pick<Candidate, 'sample' | 'nodes' | 'templateId'> & Required<Pick<Change, 'points'>> {
  const drawn = (): number[] =>
    isNumeric ? distinct(evenPositions(0, values.length, MAX_POINTS), [at]).sort((a, b) => a - b) : [];
  return {
    sample: parseKeptSample(records.record(rows[at] ?? 0)),
    nodes: [node.name],
    templateId,
    points: () =>
      drawn().flatMap((i) => {
        const timeMs = timeAt(i);
        return timeMs === undefined ? [] : [[timeMs, values[i] ?? 0]];
      }),
  };
}

function shiftFact(
  table: Table,
  { column, typical, unusual, from, to, before, during }: ColumnShift,
): ValueFact[] {
  const { values, timeAt } = column;
  if (typeof before === 'string' || typeof during === 'string' || timeAt(typical[0]) === undefined) return [];
  const base = { ...factOf(table, column, typical), startMs: timeAt(from) ?? 0, endMs: timeAt(to - 1) ?? 0 };
  if (column.unit !== 'ms') return [{ ...base, kind: 'value-shift', from: before, to: during }];
  if (!isDuration(column)) return [];
  const nearest = (positions: Iterable<number>, value: number): number[] =>
    [maxBy(positions, (i) => -Math.abs((values[i] ?? 0) - value)) ?? []].flat();
  const { contrasts } = factOf(table, column, [
    ...nearest(evenPositions(0, from, LEVEL_VALUES), before),
    ...nearest(typical, during),
  ]);
  const count = Math.round(unusual.length * table.weight);
  return [{ ...base, kind: 'latency-shift', contrasts, usualMs: before, shiftedMs: during, count }];
}

/** Formats a number with its unit. Non-integers get four significant digits. */
function formatQuantity({ value, unit }: Quantity): string {
  return `${Number.isInteger(value) ? value : Number(value.toPrecision(4))}${unit}`;
}
