/**
 * Finds replicas whose data has diverged. A report is a log line in which a node states a hash or a count of
 * what it holds. Replicas have diverged if their hashes differ at the same version, or if one replica agreed
 * with the others at first and then differs until the end. A step is a type of log line.
 */

import { maxBy } from '#common/collections';
import { oddOne } from '#common/statistics/peers';
import { countBefore, mergeRows, type Rows, timedRows } from '#common/time-order';
import { isClockName, isGaugeName, roleOfField } from '#formats/logs/fields/names';
import type { Run } from '../../run/run.ts';
import type { Divergence } from './anomaly.ts';
import type { WorkField } from './fields.ts';
import { does, type Lines, type WorkLayout, type WorkStep } from './lines.ts';
import { means } from './vocabulary.ts';

/** The lines of one step that have some field, from several nodes. */
interface Reports {
  readonly lines: Lines;
  readonly step: WorkStep;
  readonly field: WorkField;
  readonly rows: Rows;
  valueIn(row: number): number;
}

/** A difference that lasts for this many reports is no lag of a moment. */
const LASTING = 3;
/** Counts that are taken a moment apart differ by less than this share. */
const TOLERANCE = 0.25;
/** Smaller counts are equal by chance. */
const MIN_COUNT = 10;

export function findDivergence(lines: Lines): Divergence[] {
  return reportsOf(lines).flatMap((reports) => {
    const { field, rows } = reports;
    if (rows.length < 2) return [];
    if (isHash(field) && versionFields(lines.layoutOf(rows[0] ?? 0)).length > 0)
      return differAtVersion(reports) ?? [];
    return driftApart(reports) ?? [];
  });
}

function reportsOf(lines: Lines): Reports[] {
  const { table, rowsByVariant, nodes } = lines.run;
  const byStep = new Map<WorkStep, { variant: number; field: WorkField }[]>();
  for (const [variant, layout] of nodes.length > 1 ? lines.layouts.entries() : [])
    for (const field of layout?.fields ?? [])
      if (layout && isReport(layout.step) && (isHash(field) || isCount(field, layout)))
        byStep.getOrInsert(layout.step, []).push({ variant, field });
  return [...byStep].flatMap(([step, all]) =>
    [...Map.groupBy(all, ({ field }) => `${field.label} ${field.unit}`).values()].flatMap(
      (sameField): Reports | [] => {
        const positions = new Map(sameField.map(({ variant, field }) => [variant, field.position]));
        const lists = [...positions.keys()].flatMap((variant) => [
          rowsByVariant[variant] ?? new Int32Array(),
        ]);
        const rows = timedRows(table, mergeRows(table, lists));
        const valueIn = (row: number): number =>
          table.valueAt(row, positions.get(lines.run.variant[row] ?? 0) ?? 0);
        return sameField[0] ? { lines, step, field: sameField[0].field, rows, valueIn } : [];
      },
    ),
  );
}

/** The hash or the size of something that is sent or received says nothing about what a node holds. */
function isReport(step: WorkStep): boolean {
  return !step.isSetback && !does(step, 'read', 'emit');
}

function isHash(field: WorkField): boolean {
  return means(field, 'hash') && !means(field, 'other', 'unrelated') && field.noun !== 'sum';
}

/** A number of things that a node holds, as in `Saved 12 cards`. */
function isCount({ isNumber, unit, isKeyed }: WorkField, { ids }: WorkLayout): boolean {
  const isAmount = roleOfField(unit).kind === 'plain' && !isGaugeName(unit);
  return isNumber && !isKeyed && ids.length === 0 && unit.endsWith('s') && isAmount;
}

/** The fields that say which state a hash is of: a version, a position in a log, or the entries of a vector clock. */
function versionFields({ fields }: WorkLayout): WorkField[] {
  return fields.filter(
    (field) =>
      (means(field, 'version', 'position') && !means(field, 'other', 'unrelated')) ||
      isClockName(field.label) ||
      isClockName(field.label.split('.').at(-2) ?? ''),
  );
}

function differAtVersion({ lines, step, field, rows, valueIn }: Reports): Divergence | undefined {
  const { run } = lines;
  const keyOf = (row: number): string => {
    const layout = lines.layoutOf(row);
    const parts = layout.fields.filter(
      (candidate) => means(candidate, 'part', 'object') && !isHash(candidate),
    );
    const fields = [...layout.ids, ...parts, ...versionFields(layout)];
    const values = fields.map(({ label, position }) => `${label}=${run.table.valueAt(row, position)}`);
    return `${layout.wording} ${values.sort()}`;
  };
  const compared = [...Map.groupBy(rows, keyOf).values()]
    .map((group) => latestByNode(run, group))
    .filter(({ length }) => length > 1);
  const differing = compared.filter((group) => new Set(group.map(valueIn)).size > 1);
  const reports = maxBy(differing, ({ length }) => length);
  // Hashes that never agree may be of something that each node has for itself.
  if (reports === undefined || (differing.length === compared.length && !means(field, 'state')))
    return undefined;
  const oddNodes = new Set(
    differing
      .filter(({ length }) => length > 2)
      .map((group) => oddOne(group, valueIn))
      .map((row) => (row === undefined ? undefined : run.nodeOf(row))),
  );
  const odd = oddNodes.size === 1 ? oddOne(reports, valueIn) : undefined;
  const versions = { differing: differing.length, compared: compared.length };
  return { type: 'diverged', step, field, reports, rows: differing.flat(), odd, versions };
}

/** The replicas agreed at first. In the end all but one still do, and that one has been apart for a while. */
function driftApart(reports: Reports): Divergence | undefined {
  const { lines, step, field, rows, valueIn } = reports;
  if (isHash(field) && (!means(field, 'state') || lines.layoutOf(rows[0] ?? 0).ids.length > 0))
    return undefined;
  const logs = logsToEnd(reports);
  const last = logs.map((nodeRows) => nodeRows.at(-1) ?? 0);
  const odd = oddOne(last, valueIn);
  const [oddLog, other] = [logs.find((log) => log.at(-1) === odd), logs.find((log) => log.at(-1) !== odd)];
  if (oddLog === undefined || other === undefined) return undefined;
  const values = new Set([...other].map(valueIn));
  // A replica that merely lags reports hashes that the others had before.
  const agrees = (row: number): boolean =>
    isHash(field) ? values.has(valueIn(row)) : isNear(reports, other, row);
  const apart = [...oddLog.subarray(oddLog.findLastIndex(agrees) + 1)];
  if (apart.length < LASTING || !oddLog.subarray(0, LASTING).every(agrees)) return undefined;
  // A count that does not grow, or that starts again, belongs to the process and not to the data.
  const [start, end] = [valueIn(other[0] ?? 0), valueIn(other.at(-1) ?? 0)];
  const isOfData = end >= Math.max(MIN_COUNT, 2 * start) && apart.every((row) => valueIn(row) > start);
  if (!isHash(field) && !isOfData) return undefined;
  return { type: 'diverged', step, field, reports: last, rows: apart, odd, versions: undefined };
}

/** Whether a count is close to those that another replica reported just before and after it. */
function isNear({ lines: { run }, valueIn }: Reports, other: Rows, row: number): boolean {
  const next = countBefore(run.table, other, run.table.timeOf(row));
  const around = [...other.subarray(Math.max(0, next - 1), next + 1)].map(valueIn);
  const value = valueIn(row);
  return value >= (1 - TOLERANCE) * Math.min(...around) && value <= (1 + TOLERANCE) * Math.max(...around);
}

/** The reports of each named node that still reports when the others make their last ones. */
function logsToEnd({ lines: { run }, rows }: Reports): Rows[] {
  const logs = [...Map.groupBy(rows, run.nodeOf)].flatMap(([{ name }, nodeRows]) =>
    name !== undefined && nodeRows.length > LASTING ? [Int32Array.from(nodeRows)] : [],
  );
  const timeAt = (nodeRows: Rows, index: number): number => run.table.timeOf(nodeRows.at(index) ?? 0);
  const latest = maxBy(logs, (nodeRows) => timeAt(nodeRows, -1));
  return logs.filter((nodeRows) => latest && timeAt(nodeRows, -1) >= timeAt(latest, -2));
}

function latestByNode(run: Run, rows: readonly number[]): number[] {
  const latest = new Map(rows.map((row) => [run.nodeOf(row).name, row]));
  latest.delete(undefined);
  return [...latest.values()];
}
