/** Replicas whose reports of their state differ: at the same version, or for good after they had agreed. */

import { append, groupBy, maxBy, tally } from '../../../common/collections.ts';
import { isClockName, isGaugeName, roleOfField } from '../../../logs/fields/names.ts';
import type { Run } from '../../run/run.ts';
import { countBefore, mergeRows, type Rows, timedRows } from '../../run/time-order.ts';
import type { Divergence } from './anomaly.ts';
import type { Field } from './fields.ts';
import { does, type Layout, type Lines, type Step } from './lines.ts';
import { means } from './vocabulary.ts';

/** The lines of one step that have some field, from several nodes. */
interface Reports {
  readonly lines: Lines;
  readonly step: Step;
  readonly field: Field;
  readonly rows: Rows;
  valueIn(row: number): number;
}

/** A difference that lasts for this many reports is no lag of a moment. */
const LASTING = 3;
/** Counts that are taken a moment apart differ by less than this share. */
const TOLERANCE = 0.25;
/** Smaller counts are equal by chance. */
const MIN_COUNT = 10;
/** A line with more rows tells of single operations, and is no report of a state. */
const MAX_REPORTS = 100_000;

export function findDivergence(lines: Lines): Divergence[] {
  return reportsOf(lines).flatMap((reports) => {
    const { field, rows } = reports;
    if (!isHash(field)) return countsApart(reports) ?? [];
    if (versionFields(lines.layoutOf(rows[0] ?? 0)).length > 0) return differAtVersion(reports) ?? [];
    return (means(field, 'state') && hashesApart(reports)) || [];
  });
}

function reportsOf(lines: Lines): Reports[] {
  const { table, rowsByForm, nodes } = lines.run;
  const byStep = new Map<Step, { form: number; field: Field }[]>();
  for (const [form, layout] of nodes.length > 1 ? lines.layouts.entries() : [])
    for (const field of layout?.fields ?? [])
      if (layout && isReport(layout.step) && (isHash(field) || isCount(field, layout)))
        append(byStep, layout.step, { form, field });
  return [...byStep].flatMap(([step, all]) =>
    [...groupBy(all, ({ field }) => `${field.label} ${field.unit}`).values()].flatMap((own): Reports | [] => {
      const positions = new Map(own.map(({ form, field }) => [form, field.position]));
      const lists = [...positions.keys()].flatMap((form) => [rowsByForm[form] ?? new Int32Array()]);
      const count = lists.reduce((total, { length }) => total + length, 0);
      if (own[0] === undefined || count < 2 || count > MAX_REPORTS) return [];
      const rows = timedRows(table, mergeRows(table, lists));
      const valueAt = (row: number): number => table.valueAt(row, positions.get(table.form[row] ?? 0) ?? 0);
      return rows.length > 1 ? { lines, step, field: own[0].field, rows, valueIn: valueAt } : [];
    }),
  );
}

/** The hash or the size of something that is sent or received says nothing about what a node holds. */
function isReport(step: Step): boolean {
  return !step.isSetback && !does(step, 'read', 'emit');
}

function isHash(field: Field): boolean {
  return means(field, 'hash') && !means(field, 'other', 'unrelated') && field.noun !== 'sum';
}

/** A number of things that a node holds, as in `Saved 12 cards`. */
function isCount({ isNumber, unit, isKeyed }: Field, { ids }: Layout): boolean {
  const isAmount = roleOfField(unit).kind === 'plain' && !isGaugeName(unit);
  return isNumber && !isKeyed && ids.length === 0 && unit.endsWith('s') && isAmount;
}

/** The fields that say which state a hash is of: a version, a position in a log, or the entries of a vector clock. */
function versionFields({ fields }: Layout): Field[] {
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
    const parts = layout.fields.filter((own) => means(own, 'part', 'object') && !isHash(own));
    const fields = [...layout.ids, ...parts, ...versionFields(layout)];
    const values = fields.map(({ label, position }) => `${label}=${run.table.valueAt(row, position)}`);
    return `${layout.wording} ${values.sort()}`;
  };
  const compared = [...groupBy(rows, keyOf).values()]
    .map((own) => latestByNode(run, own))
    .filter(({ length }) => length > 1);
  const differing = compared.filter((own) => new Set(own.map(valueIn)).size > 1);
  const reports = maxBy(differing, ({ length }) => length);
  // Hashes that never agree may be of something that each node has for itself.
  if (reports === undefined || (differing.length === compared.length && !means(field, 'state')))
    return undefined;
  const oddNodes = new Set(
    differing
      .filter(({ length }) => length > 2)
      .map((own) => oddOne(own, valueIn))
      .map((row) => (row === undefined ? undefined : run.nodeOf(row))),
  );
  return {
    type: 'diverged',
    step,
    field,
    reports,
    rows: differing.flat(),
    odd: oddNodes.size === 1 ? oddOne(reports, valueIn) : undefined,
    versions: { differing: differing.length, compared: compared.length },
  };
}

/** Each replica keeps reporting one hash at the end, so none is catching up, and they are not the same. */
function hashesApart(reports: Reports): Divergence | undefined {
  const { lines, step, field, rows, valueIn } = reports;
  if (lines.layoutOf(rows[0] ?? 0).ids.length > 0) return undefined;
  const logs = logsToEnd(reports);
  const last = logs.map((own) => own.at(-1) ?? 0);
  const isSettled = (own: Rows): boolean =>
    [...own.slice(-LASTING)].every((row) => valueIn(row) === valueIn(own.at(-1) ?? 0));
  if (new Set(last.map(valueIn)).size < 2 || !logs.every(isSettled)) return undefined;
  const holders = tally(logs.flatMap((own) => [...new Set([...own].map(valueIn))]));
  const isShared = (row: number): boolean => holders.get(valueIn(row)) === logs.length;
  const since = logs.flatMap((own) => [...own.subarray(own.findLastIndex(isShared) + 1)]);
  if (!rows.some(isShared) || since.length === 0) return undefined;
  return {
    type: 'diverged',
    step,
    field,
    reports: last,
    rows: since,
    odd: oddOne(last, valueIn),
    versions: undefined,
  };
}

/** A count that grew alike on all replicas ends the same on all but one, which has been far from them for a while. */
function countsApart(reports: Reports): Divergence | undefined {
  const { lines, step, field, valueIn } = reports;
  const { table } = lines.run;
  const logs = logsToEnd(reports);
  const last = logs.map((own) => own.at(-1) ?? 0);
  const odd = oddOne(last, valueIn);
  const [own, other] = [logs.find((log) => log.at(-1) === odd), logs.find((log) => log.at(-1) !== odd)];
  if (own === undefined || other === undefined) return undefined;
  const [start, end] = [valueIn(other[0] ?? 0), valueIn(other.at(-1) ?? 0)];
  if (end < Math.max(MIN_COUNT, 2 * start)) return undefined;
  const isNear = (row: number): boolean => {
    const next = countBefore(table, other, table.timeOf(row));
    const around = [...other.subarray(Math.max(0, next - 1), next + 1)].map(valueIn);
    const value = valueIn(row);
    return value >= (1 - TOLERANCE) * Math.min(...around) && value <= (1 + TOLERANCE) * Math.max(...around);
  };
  const since = own.findLastIndex(isNear) + 1;
  const hadAgreed = since >= LASTING && own.subarray(0, LASTING).every(isNear);
  // A count that starts again belongs to the process, and not to the data.
  const isReset = own.subarray(since).some((row) => valueIn(row) <= start);
  if (!hadAgreed || isReset || own.length - since < LASTING) return undefined;
  return {
    type: 'diverged',
    step,
    field,
    reports: last,
    rows: [...own.subarray(since)],
    odd,
    versions: undefined,
  };
}

/** The reports of each named node that still reports when the others make their last ones. */
function logsToEnd({ lines: { run }, rows }: Reports): Rows[] {
  const logs = [...groupBy(rows, run.nodeOf)].flatMap(([{ name }, own]) =>
    name !== undefined && own.length > LASTING ? [Int32Array.from(own)] : [],
  );
  const timeAt = (own: Rows, index: number): number => run.table.timeOf(own.at(index) ?? 0);
  const latest = maxBy(logs, (own) => timeAt(own, -1));
  return logs.filter((own) => latest && timeAt(own, -1) >= timeAt(latest, -2));
}

function latestByNode(run: Run, rows: readonly number[]): number[] {
  const latest = new Map(rows.map((row) => [run.nodeOf(row).name, row]));
  latest.delete(undefined);
  return [...latest.values()];
}

/** The only report that differs, if at least two others agree. */
function oddOne(reports: readonly number[], valueIn: (row: number) => number): number | undefined {
  const groups = [...groupBy(reports, valueIn).values()];
  return groups.length === 2 && reports.length > 2
    ? groups.find(({ length }) => length === 1)?.[0]
    : undefined;
}
