/** Reads the numbers and words of kept records into columns. It is the one reader of values in the diagnosis. */

import { groupBy } from '../../../common/collections.ts';
import type { Quantity } from '../../../common/quantity.ts';
import { eventAttributes } from '../../../logs/fields/attributes.ts';
import { roleOfField } from '../../../logs/fields/names.ts';
import { type KeptRecord, keptValues } from '../../records/stores/kept-record.ts';
import { isPicked } from '../../records/stores/record-budget.ts';
import type { NodeLog } from '../change.ts';
import { MIN_USUAL, type Point } from './shifts.ts';

/** A record with the values of its fields. */
export interface Row {
  readonly record: KeptRecord;
  readonly values: ReadonlyMap<string, Quantity | string>;
}

/** Evenly spaced records of one template on one node, in time order. */
export interface Table {
  readonly node: NodeLog;
  readonly templateId: number;
  readonly rows: readonly Row[];
  /** The number of records that each row stands for. */
  readonly weight: number;
}

export interface Cell<Value = number | string> extends Point<Value> {
  readonly record: KeptRecord;
}

/** The values of one field. Durations are in milliseconds. */
export interface Column {
  readonly field: string;
  readonly unit: Quantity['unit'];
  readonly cells: readonly Cell[];
  /** The same cells if all are numbers, else none. */
  readonly numbers: readonly Cell<number>[];
}

const MAX_ROWS = 1_000;
const MAX_SUBJECTS = 8;

/**
 * A table of some consecutive or evenly spaced records. Undefined if they are too few to show what is usual.
 * @param count the number of records that they stand for
 */
export function tableOf(
  node: NodeLog,
  templateId: number,
  records: readonly KeptRecord[],
  count = records.length,
): Table | undefined {
  if (records.length <= MIN_USUAL) return undefined;
  const rows = sample(records, MAX_ROWS).map(toRow);
  return { node, templateId, rows, weight: count / rows.length };
}

/** One column for each field of the first row. */
export function columnsOf(rows: readonly Row[]): Column[] {
  return [...(rows[0]?.values ?? [])].map(([field, initial]) => {
    const cells: Cell[] = [];
    for (const { record, values } of rows) {
      const value = values.get(field);
      if (value !== undefined)
        cells.push({
          record,
          timeMs: record.event.timeMs,
          value: typeof value === 'string' ? value : value.value,
        });
    }
    const numbers = cells.filter((cell): cell is Cell<number> => typeof cell.value === 'number');
    return {
      field,
      unit: typeof initial === 'string' ? '' : initial.unit,
      cells,
      numbers: numbers.length === cells.length ? numbers : [],
    };
  });
}

/** Whether a column holds measured times. A timeout or an interval is a setting. */
export function isDuration({ field, unit }: Column): boolean {
  return unit === 'ms' && roleOfField(field).kind !== 'ignored';
}

/** The name of a field in findings and stored baselines: without punctuation, and empty for an unnamed value. */
export function labelOf(field: string): string {
  return field.replace(/^#\d+$/, '').replace(/[^\w.$-]+/g, ' ');
}

/** Splits rows by subject if they report on several in turn (`host=pg1`, `host=pg2`), as status lines often do. */
export function bySubject(rows: readonly Row[]): (readonly Row[])[] {
  for (const [field, first] of rows[0]?.values ?? []) {
    if (typeof first !== 'string') continue;
    const subjects = groupBy(rows, ({ values }) => values.get(field));
    const early = new Set(rows.slice(0, 2 * subjects.size).map(({ values }) => values.get(field)));
    if (subjects.size > 1 && subjects.size <= MAX_SUBJECTS && early.size === subjects.size)
      return [...subjects.values()];
  }
  return [rows];
}

/** About `limit` evenly spaced records, plus each record that follows a run of equal messages. */
function sample(records: readonly KeptRecord[], limit: number): KeptRecord[] {
  let run = 0;
  return records.filter(({ event }, i) => {
    const wasConstant = run >= MIN_USUAL;
    run = event.message === records[i - 1]?.event.message ? run + 1 : 0;
    return (wasConstant && run === 0) || isPicked(i, records.length / limit);
  });
}

function toRow(record: KeptRecord): Row {
  const values = new Map<string, Quantity | string>();
  const all = keptValues(record, eventAttributes(record.event));
  for (const { name, value } of all.sort(
    (a, b) => Number(a.field !== undefined) - Number(b.field !== undefined),
  )) {
    const role = roleOfField(name);
    const isNamedDuration = typeof value === 'object' && value.unit === '' && role.kind === 'duration';
    values.set(name, isNamedDuration ? { value: value.value * role.factorMs, unit: 'ms' } : value);
  }
  return { record, values };
}
