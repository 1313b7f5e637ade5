/**
 * A `Run` is the input under diagnosis, with the indexes that all stages use. A row is the index of a log
 * record in the table. A form is the records that differ only in their values, and a kind groups the forms
 * with one template, level and exception. A stream is the records of one writer in one file, and a node is
 * the process or machine behind streams. Lists of rows are in time order.
 */

import { distinct, memoize, memoizeWeakly } from '#common/collections';
import type { Period } from '#common/interval';
import type { RunContext } from '#common/run-context';
import { inTimeOrder, periodOf, type Rows, splitRows, timedRows } from '#common/time-order';
import type { LogEvent } from '#formats/logs/event';
import type { LoadedTable } from '#telemetry/table/load-table';
import { replicaTrafficOf, withoutFolded } from '#telemetry/table/replica-traffic';
import type { Table } from '#telemetry/table/table';
import { TableAccess } from '#telemetry/table/table-access';
import { withoutMarkup } from '#telemetry/table/xml-reports';
import { mayBeZoneGap } from '#telemetry/table/zone-gaps';
import type { Telemetry } from '#telemetry/telemetry';
import { Clock } from './clock.ts';
import { FormSignals } from './form-signals.ts';
import { type JudgedKind, judgeKinds } from './judge-kinds.ts';
import { type Omitted, readOmitted } from './omitted.ts';
import { type Aside, setAside } from './set-aside.ts';
import { splitForms } from './variants.ts';

/** A kind with all its records, or with those that are equally serious if they differ in that. */
export interface KindLog extends JudgedKind {
  readonly rows: Rows;
  /** The memory that calls these records harmless. The kind's other records are then a `KindLog` of their own. */
  readonly expectedBy?: string | undefined;
}

/** A node with all its records. */
export interface NodeLog {
  /** Undefined if nothing names the writer, as in most pasted text. It is then never named in an answer. */
  readonly name: string | undefined;
  readonly rows: Rows;
  readonly period: Period | undefined;
}

export interface Place {
  readonly file: string;
  readonly line: number;
}

export interface Run {
  readonly telemetry: Telemetry;
  readonly loaded: LoadedTable;
  readonly table: Table;
  readonly access: TableAccess;
  readonly context: RunContext;
  /** The records of logs. The table also has the lines of dumps and objects, which are left out. */
  readonly rows: Rows;
  /** Set for one of several runs in an input: the streams of its rows. */
  readonly streams?: ReadonlySet<number>;
  readonly aside: Aside;
  /** By the id of the form. */
  readonly rowsByForm: readonly Rows[];
  /** The id of each row's variant: the records of its form whose values are judged alike. */
  readonly variant: Uint32Array;
  /** By the id of the variant. */
  readonly rowsByVariant: readonly Rows[];
  /** Without the folded messages between replicas: those that repeat, or that a partition stopped. */
  readonly kinds: readonly KindLog[];
  readonly nodes: readonly NodeLog[];
  readonly signals: FormSignals;
  /** The records that a reduced capture (a fetch too large to keep whole) only counts. */
  readonly omitted: Omitted;
  /** Undefined if no record has a time. */
  readonly period: Period | undefined;
  /** Whether most records have a time. */
  readonly isTimed: boolean;
  readonly clock: Clock;
  /** Whether every file was read to its end. Otherwise nothing can be said about how the logs end. */
  readonly isWhole: boolean;
  kindOf(row: number): KindLog;
  /** Whether a record has a value that may report a failure, whatever its kind makes of that. */
  hasBadValue(row: number): boolean;
  nodeOf(row: number): NodeLog;
  placeOf(row: number): Place;
}

/** @throws the reason of the signal when aborted */
export async function openRun(telemetry: Telemetry, context: RunContext): Promise<Run> {
  const { loaded } = telemetry;
  const { table } = loaded;
  const access = new TableAccess(loaded, context);
  const { rows: logged, aside } = await setAside(loaded, context);
  const rows = inTimeOrder(table, logged);
  const formIds = Int32Array.from(table.forms.keys());
  const rowsByForm = splitRows(rows, table.form, formIds, formIds.length);
  const split = await splitForms(access, rowsByForm);
  const rowsByVariant = split.variants.map((variant) => variant?.rows ?? new Int32Array());
  const judged = judgeKinds(access, split);
  const kinds = groupRows(
    rows,
    split.column,
    judged,
    (kind, kindRows) => kind && { ...kind, rows: kindRows },
  );
  const nodes = groupRows(rows, table.stream, loaded.nodes.byStream, (name, nodeRows) => ({
    name,
    rows: nodeRows,
    period: periodOf(table, nodeRows),
  }));
  const { foldOf } = replicaTrafficOf(loaded);
  const unfolded = memoize((log: KindLog): KindLog => {
    if (foldOf.size === 0) return log;
    const within = (all: Rows): Rows => withoutFolded(loaded, all);
    const variants = log.variants.map((variant) => ({ ...variant, rows: within(variant.rows) }));
    return {
      ...log,
      rows: within(log.rows),
      variants: variants.filter((variant) => variant.rows.length > 0),
    };
  });
  const kindOf = (row: number): KindLog =>
    foldOf.size === 0 || foldOf.has(row) ? kinds.groupOf(row) : unfolded(kinds.groupOf(row));
  const timed = timedRows(table, rows).length;
  return {
    telemetry,
    loaded,
    table,
    access,
    context,
    rows,
    aside,
    rowsByForm,
    variant: split.column,
    rowsByVariant,
    kinds: kinds.groups.map(unfolded).filter((log) => log.rows.length > 0),
    // A test report is no node.
    nodes: nodes.groups.filter(
      ({ name, rows: nodeRows }) => name !== undefined || nodeRows.some((row) => !table.fileOf(row).markup),
    ),
    signals: new FormSignals(access, split, rowsByVariant),
    omitted: await readOmitted({ table, context, aside, kindOf, nodeOf: nodes.groupOf }),
    period: periodOf(table, rows),
    isTimed: 2 * timed >= rows.length,
    clock: new Clock(periodOf(table, rows.subarray(0, Math.ceil(timed / 2)))),
    isWhole: loaded.unread.length === 0,
    kindOf,
    hasBadValue: (row) =>
      split.variants[split.column[row] ?? -1]?.outcomes.some(({ weight }) => weight > 0) === true,
    nodeOf: nodes.groupOf,
    placeOf: (row) => ({ file: table.fileOf(row).log.name, line: table.line[row] ?? 0 }),
  };
}

/**
 * Groups rows by what a column's value stands for. A key without rows has no group.
 * @param keys the key of each value of the column
 */
function groupRows<Key, Group>(
  rows: Rows,
  column: Uint32Array,
  keys: readonly Key[],
  describe: (key: Key, rows: Rows) => Group | undefined,
): { groups: Group[]; groupOf: (row: number) => Group } {
  const unique = distinct(keys);
  const indexOf = new Map(unique.map((key, index) => [key, index]));
  const indexes = Int32Array.from(keys, (key) => indexOf.get(key) ?? 0);
  const lists = splitRows(rows, column, indexes, unique.length);
  const all = unique.map((key, index) => (lists[index]?.length ? describe(key, lists[index]) : undefined));
  const groupOf = (row: number): Group => {
    const group = all[indexes[column[row] ?? -1] ?? -1];
    if (group === undefined) throw new RangeError('the table has no such row');
    return group;
  };
  return { groups: all.filter((group) => group !== undefined), groupOf };
}

/** The record of a row as an answer quotes it. */
export function quotedEvent({ table, access }: Run, row: number): LogEvent {
  const event = access.reader.event(row);
  const { markup } = table.fileOf(row);
  return markup ? withoutMarkup(event, markup.isInData(table.offset[row] ?? 0)) : event;
}

/** The nodes that wrote some rows. */
export function nodesOf(run: Run, rows: Rows): NodeLog[] {
  const nodes = new Set<NodeLog>();
  for (let i = 0; i < rows.length && nodes.size < run.nodes.length; i++) nodes.add(run.nodeOf(rows[i] ?? 0));
  return [...nodes];
}

/** Of some rows of the input, those of one of its runs. */
export function rowsOfRun({ table, streams }: Run, rows: Rows): Rows {
  return streams === undefined ? rows : rows.filter((row) => streams.has(table.stream[row] ?? 0));
}

/** The streams of some rows, in the order of their first rows. */
export function streamsOf({ table }: Run, rows: Iterable<number>): Set<number> {
  const streams = new Set<number>();
  for (const row of rows) streams.add(table.stream[row] ?? 0);
  return streams;
}

/** The names of the nodes that wrote some rows, in the order of their first rows. */
export function writersOf(run: Run, rows: Iterable<number>): string[] {
  return distinct([...streamsOf(run, rows)].flatMap((stream) => run.loaded.nodes.byStream[stream] ?? []));
}

/** When the logs end, apart from those that may only seem to go on after some rows because of their zone. */
export function endAfter(run: Run, rows: Rows): number {
  const { table } = run;
  const row = timedRows(table, rows).at(-1) ?? 0;
  return table.timeOf(lastRowsOf(run).find((last) => !mayBeZoneGap(table, row, last)) ?? row);
}

/** The last record with a time of each node, the latest first. */
const lastRowsOf = memoizeWeakly(({ table, nodes }: Run): number[] =>
  nodes
    .flatMap(({ rows }) => timedRows(table, rows).at(-1) ?? [])
    .sort((a, b) => table.timeOf(b) - table.timeOf(a)),
);

/** A series of records is over once it has been absent for this many times its mean wait. */
const WAITS_UNTIL_OVER = 3;
const MIN_LASTING_MS = 2_000;

/** Whether some records go on until the end of the logs. Never true of logs that were not read to their end. */
export function lastsToEnd(run: Run, rows: Rows): boolean {
  const period = periodOf(run.table, rows);
  if (!run.isWhole || period === undefined || rows.length < 3) return false;
  const lengthMs = period.endMs - period.startMs;
  const quietMs = endAfter(run, rows) - period.endMs;
  return (
    lengthMs >= MIN_LASTING_MS &&
    // The quiet time at the end is at most a quarter of the series' length, and at most three mean waits.
    quietMs <= Math.min(lengthMs / 4, (WAITS_UNTIL_OVER * lengthMs) / (rows.length - 1))
  );
}
