/** The columns of one template on one node, over all its rows. It is the one reader of values in the diagnosis. */

import { groupBy, memoize } from '../../../common/collections.ts';
import type { Quantity } from '../../../common/quantity.ts';
import { roleOfField } from '../../../logs/fields/names.ts';
import type { RecordTable, RowForm } from '../../records/table/record-table.ts';
import type { NodeLog } from '../change.ts';
import { MIN_USUAL } from './shifts.ts';

/** The rows of one template on one node, in time order. */
export interface Table {
  readonly node: NodeLog;
  readonly templateId: number;
  readonly records: RecordTable;
  readonly rows: readonly number[];
  /** The number of records that each row stands for. It is above 1 only if some have none. */
  readonly weight: number;
}

/** The values of one field, with the row of each. Durations are in milliseconds, and words are hashes. */
export interface Column {
  readonly field: string;
  readonly unit: Quantity['unit'];
  readonly rows: readonly number[];
  readonly values: readonly number[];
  readonly isNumeric: boolean;
  /** The time of the value at a position. */
  timeAt(i: number): number | undefined;
  /** That value as the record has it. */
  textAt(i: number): string;
}

const MAX_SUBJECTS = 8;

/** The table of each template of a node that has enough rows to show what is usual. */
export function tablesOf(node: NodeLog): Table[] {
  return [...node.templates].flatMap(([templateId, own]): Table | [] => {
    const [first, ...others] = own;
    const rows =
      others.length === 0 ? first?.timedRows : first?.table.inTimeOrder(own.flatMap((stats) => stats.rows));
    if (first === undefined || rows === undefined || rows.length <= MIN_USUAL) return [];
    const weight = own.reduce((sum, { count }) => sum + count, 0) / rows.length;
    return { node, templateId, records: first.table, rows, weight };
  });
}

function positionOf({ fields }: RowForm, field: string): number {
  return fields.findIndex(({ role, name }) => role === 'value' && name === field);
}

/** One column for each field of the first row, or for those that pass a test. */
export function columnsOf(
  records: RecordTable,
  rows: readonly number[],
  isWanted: (column: Pick<Column, 'field' | 'unit'>) => boolean = () => true,
): Column[] {
  const columns = (rows[0] === undefined ? [] : records.formOf(rows[0]).fields)
    .flatMap(({ role, name: field, unit }) =>
      role === 'value' ? { field, unit: unit === 'word' ? '' : unit } : [],
    )
    .filter(isWanted)
    .map(({ field, unit }) => {
      const [own, values]: [number[], number[]] = [[], []];
      const timeAt = (i: number): number | undefined =>
        own[i] === undefined ? undefined : records.timeOf(own[i]);
      const textAt = (i: number): string => {
        const row = own[i] ?? 0;
        const at = positionOf(records.formOf(row), field);
        return records.formOf(row).fields[at]?.unit === 'word' ? records.textOf(row, at) : String(values[i]);
      };
      return { field, unit, rows: own, values, isNumeric: true, timeAt, textAt };
    });
  const positionsIn = memoize((form: RowForm) =>
    columns.map((column) => {
      const at = positionOf(form, column.field);
      if (form.fields[at]?.unit === 'word') column.isNumeric = false;
      return at;
    }),
  );
  let form: RowForm | undefined;
  let positions: readonly number[] = [];
  for (const row of columns.length > 0 ? rows : []) {
    if (records.formOf(row) !== form) {
      form = records.formOf(row);
      positions = positionsIn(form);
    }
    for (let i = 0; i < positions.length; i++) {
      const at = positions[i] ?? -1;
      const column = columns[i];
      if (at < 0 || column === undefined) continue;
      column.rows.push(row);
      column.values.push(records.valueAt(row, at));
    }
  }
  return columns;
}

/** Whether a column holds measured times. A timeout or an interval is a setting. */
export function isDuration({ field, unit }: Pick<Column, 'field' | 'unit'>): boolean {
  return unit === 'ms' && roleOfField(field).kind !== 'ignored';
}

/** The name of a field in findings and stored baselines: without punctuation, and empty for an unnamed value. */
export function labelOf(field: string): string {
  return field.replace(/^#\d+$/, '').replace(/[^\w.$-]+/g, ' ');
}

/** Splits rows by subject if they report on several in turn (`host=pg1`, `host=pg2`), as status lines often do. */
export function bySubject(records: RecordTable, rows: readonly number[]): (readonly number[])[] {
  for (const { role, name, unit } of records.formOf(rows[0] ?? 0).fields) {
    if (role !== 'value' || unit !== 'word') continue;
    const positionIn = memoize((form: RowForm) => positionOf(form, name));
    const subjectOf = (row: number): number | undefined => {
      const at = positionIn(records.formOf(row));
      return at < 0 ? undefined : records.valueAt(row, at);
    };
    const early = new Set(rows.slice(0, 2 * MAX_SUBJECTS).map(subjectOf));
    if (early.size === 1 || early.size > MAX_SUBJECTS || !rows.every((row) => early.has(subjectOf(row))))
      continue;
    if (new Set(rows.slice(0, 2 * early.size).map(subjectOf)).size === early.size)
      return [...groupBy(rows, subjectOf).values()];
  }
  return [rows];
}
