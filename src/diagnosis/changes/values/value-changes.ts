import { groupBy, maxBy } from '../../../common/collections.ts';
import { lengthOf, overlap } from '../../../common/interval.ts';
import type { Quantity } from '../../../common/quantity.ts';
import { maskSecrets } from '../../../common/safety/mask-secrets.ts';
import { REDACTED } from '../../../common/safety/secrets/redaction.ts';
import { median } from '../../../common/statistics/quantile.ts';
import { isBareDuration, roleOfField } from '../../../logs/fields/names.ts';
import type { Change } from '../change.ts';
import { parseKeptSample, recordBody } from '../record-text.ts';
import { bySubject, type Cell, type Column, columnsOf, isDuration, type Table } from './columns.ts';
import { MIN_USUAL, numberShifts, type Point, stateShifts, type ValueShift } from './shifts.ts';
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
    const rows = table.rows.filter(({ record }) => (record.event.timeMs ?? Infinity) >= startupEndMs);
    const subjects = (rows.length > MIN_USUAL ? bySubject(rows) : []).map(columnsOf);
    const shifts = subjects.flat().flatMap((column) => shiftsIn(column, tried));
    const growths = subjects.flat().flatMap((column) => growthsIn(table, column));
    const [only, other] = subjects;
    const keys = other === undefined ? (only ?? []) : columnsOf(rows);
    return {
      node: table.node,
      candidates: [
        ...shifts.map((shift) => shiftChange(table, shift)),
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

/** Where a column differs from its earlier values. */
interface ColumnShift extends ValueShift<number | string> {
  readonly column: Column;
  /** The cells of the interval that are nearer to the unusual value than to the usual one. */
  readonly typical: readonly [Cell, ...Cell[]];
  readonly after: number | string | undefined;
}

function shiftsIn(column: Column, tried: number): ColumnShift[] {
  const { field, unit, cells, numbers } = column;
  if (IDENTIFIER.test(field) || CALENDAR_NAME.test(field)) return [];
  if (cells.every(({ value }) => value === cells[0]?.value)) return [];
  const isAmount = unit !== '' || roleOfField(field).kind === 'plain';
  const amounts = isAmount ? numberShifts(numbers, unit === 'ms' ? 'duration' : 'number', tried) : [];
  const shifts = amounts.length > 0 || unit !== '' ? amounts : statesIn(cells, tried);
  return shifts.flatMap((shift): ColumnShift | [] => {
    const { from, to, before, during } = shift;
    const isTypical = ({ value }: Cell): boolean =>
      typeof during === 'string'
        ? String(value) === during
        : Math.abs(Number(value) - during) < Math.abs(Number(value) - Number(before));
    const [first, ...others] = cells.slice(from, to).filter(isTypical);
    const after =
      shifts === amounts && to < cells.length
        ? median(numbers.slice(to).map(({ value }) => value))
        : cells[to]?.value;
    return first ? { ...shift, column, typical: [first, ...others], after } : [];
  });
}

function shiftChange(
  table: Table,
  { column, typical, unusual, before, during, after }: ColumnShift,
): Candidate {
  return {
    ...describe(column.field, column.unit, before, during, after),
    ...placeIn(table, column, typical[0]),
    startMs: unusual[0]?.timeMs,
    endMs: unusual.at(-1)?.timeMs,
    count: unusual.length,
  };
}

/** A growth from its lowest record to its highest. Its fact has smoothed values, which no line shows. */
function growthChange(table: Table, { column, cells }: Growth): Candidate {
  const low = maxBy(cells.slice(0, Math.ceil(cells.length / 2)), ({ value }) => -Number(value)) ?? cells[0];
  const risen = cells.slice(cells.indexOf(low));
  const high = maxBy(risen, ({ value }) => Number(value)) ?? low;
  const described = describe(column.field, column.unit, low.value, high.value);
  // A shift at the same time describes it better, with the value afterward.
  const weight = 1 - 1 / described.weight;
  const count = risen.indexOf(high) + 1;
  return {
    ...described,
    weight,
    ...placeIn(table, column, high),
    startMs: low.timeMs,
    endMs: high.timeMs,
    count,
  };
}

function placeIn(
  { node, templateId }: Table,
  { numbers }: Column,
  { record }: Cell,
): Pick<Candidate, 'sample' | 'nodes' | 'templateId'> & Required<Pick<Change, 'points'>> {
  return {
    sample: parseKeptSample(record),
    nodes: [node.name],
    templateId,
    points: numbers.flatMap(({ timeMs, value }) => (timeMs === undefined ? [] : [[timeMs, value]])),
  };
}

function shiftFact(
  table: Table,
  { column, typical, unusual, from, before, during }: ColumnShift,
): ValueFact[] {
  if (typeof before === 'string' || typeof during === 'string' || typical[0].timeMs === undefined) return [];
  const base = {
    ...factOf(table, column, typical),
    startMs: unusual[0]?.timeMs ?? 0,
    endMs: unusual.at(-1)?.timeMs ?? 0,
  };
  if (column.unit !== 'ms') return [{ ...base, kind: 'value-shift', from: before, to: during }];
  if (!isDuration(column)) return [];
  const nearest = (cells: readonly Cell[], value: number): Cell[] =>
    [maxBy(cells, (cell) => -Math.abs(Number(cell.value) - value)) ?? []].flat();
  const { contrasts } = factOf(table, column, [
    ...nearest(column.cells.slice(0, from), before),
    ...nearest(typical, during),
  ]);
  const count = Math.round(unusual.length * table.weight);
  return [{ ...base, kind: 'latency-shift', contrasts, usualMs: before, shiftedMs: during, count }];
}

function statesIn(points: readonly Point<number | string>[], tried: number): ValueShift<number | string>[] {
  const isState = (text: string): boolean => text.length <= MAX_STATE_CHARS && !CALENDAR_VALUE.test(text);
  return stateShifts(points, tried)
    .map(({ before, during, ...shift }) => ({ ...shift, before: String(before), during: String(during) }))
    .filter(({ before, during }) => isState(before) && isState(during));
}

/** Formats a number with its unit. Non-integers get four significant digits. */
function formatQuantity({ value, unit }: Quantity): string {
  return `${Number.isInteger(value) ? value : Number(value.toPrecision(4))}${unit}`;
}
