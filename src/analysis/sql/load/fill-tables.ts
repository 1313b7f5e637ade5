/**
 * Fills the SQL tables `logs`, `spans` and `metrics` from the input files. The *scope* says what to load: a time range,
 * nodes, and the *parts* (tables and costly columns) that the query needs. Input that is too large is an error, because
 * a sample would give wrong counts.
 */

import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { takeTurns } from '#common/take-turns';
import { UserError } from '#common/user-error';
import { instanceNamer } from '#telemetry/node-names';
import type { LoadedSpans } from '#telemetry/spans/loaded';
import { SpanReader } from '#telemetry/spans/read-spans';
import type { LoadedTable } from '#telemetry/table/load-table';
import { TableAccess } from '#telemetry/table/table-access';
import { addSeries, addSpans, filesWith } from '#telemetry/telemetry';
import { streamsNamed } from '../../query/filters.ts';
import type { TableName } from '../tables.ts';
import type { Measures } from '../values.ts';
import { LogRows } from './log-rows.ts';
import { FIRST_ROWS, RECORD_PARTS } from './parts.ts';
import { SpanRows } from './span-rows.ts';
import { NARROW, type TableWriter } from './table-writer.ts';
import { ValueMasker } from './value-masker.ts';

/** The files of a query. */
export interface LoadInputs {
  loaded: LoadedTable;
  timezone: string | undefined;
  /** The notices that every answer gives about the files. */
  notices: readonly string[];
  warnings: readonly string[];
}

/** What the reading of one table found. It does not depend on which other tables are loaded. */
export interface TableReport {
  measures: Measures;
  warnings: string[];
  isPartial: boolean;
  /** The names in the scope that no row has. */
  missingNodes: string[];
}

/**
 * The most that the reader of metrics may hold, before the scope is applied. Beyond that, the reader would drop points.
 */
const METRIC_LIMITS = { series: 200_000, points: 10_000_000 };

/**
 * Reads the parts in the writer's scope into the tables.
 * @throws UserError if the input is too large for the limits or the time budget
 */
export async function fillTables(
  writer: TableWriter,
  { loaded, timezone, warnings: inputWarnings }: LoadInputs,
  context: RunContext,
): Promise<Record<TableName, TableReport>> {
  const { nodes, parts } = writer.scope;
  const late = new UserError(`The input cannot be loaded within the time budget. ${NARROW}`);
  const checkProgress = (): void => {
    writer.checkRoom();
    if (performance.now() > (context.deadlineMs ?? Infinity)) throw late;
  };
  const maskers = { logs: new ValueMasker(), spans: new ValueMasker(), metrics: new ValueMasker() };
  const access = new TableAccess(loaded, context);
  const logRows = new LogRows(access, writer, maskers.logs, parts);
  if (parts.includes('logs')) {
    const firstRows = parts.includes('first logs')
      ? new LogRows(access, writer, maskers.logs, RECORD_PARTS)
      : logRows;
    const add = (row: number): void => (writer.counts.logs < FIRST_ROWS ? firstRows : logRows).add(row);
    const rows: number[] = [];
    for (let row = 0; row < loaded.table.rows; row++) if (logRows.has(row)) rows.push(row);
    writer.checkRoom(rows.length);
    if ((await access.forEach(rows, add)) < rows.length) throw late;
  }
  checkProgress();

  const store = new SpanRows(writer, maskers.spans, instanceNamer(loaded));
  const reader = new SpanReader(store, timezone);
  if (parts.includes('spans')) await reader.read(filesWith('spans', loaded), context);
  const traces = reader.finish();
  store.finish();
  checkProgress();

  // The spans may name the nodes of the series, and their files may have series too.
  const traced = parts.includes('metrics') ? await addSpans(loaded, timezone, context, {}) : undefined;
  const [found] = traced ? (await addSeries(traced, context, { limits: METRIC_LIMITS })).metrics : [];
  const read =
    found instanceof UserError ? { series: [], warnings: [found.message], isPartial: true } : found;
  checkProgress();
  for (const { metric, group, node, labels, unit, times, values, clock, thinned } of read?.series ?? []) {
    if (thinned !== undefined)
      throw new UserError(
        `The metrics have more than ${counted(METRIC_LIMITS.points, 'point')}. Pass fewer files.`,
      );
    if (!writer.hasNode('metrics', node, group)) continue;
    const names = [metric, group ?? node, node].map((name) => maskers.metrics.text(name));
    const attrs = `{${maskers.metrics.members([labels, unit && { unit }])}}`;
    for (const [i, value] of values.entries())
      if (!Number.isNaN(value) && (clock !== 'epoch' || writer.hasTime(times[i])))
        writer.add('metrics', times[i], [...names, value, attrs], clock === 'epoch');
    await takeTurns();
    context.signal?.throwIfAborted();
  }
  writer.finish(logRows.templates());
  const report = (table: TableName, warnings: string[], isPartial = false): TableReport => ({
    measures: maskers[table].measures.measures(),
    warnings: [...inputWarnings, ...warnings],
    isPartial,
    missingNodes: (nodes ?? []).filter(
      (name) =>
        !writer.foundNodes[table].has(name.toLowerCase()) && !streamsNamed(loaded, [name]).includes(true),
    ),
  });
  const isDamaged = (spans: LoadedSpans | undefined): boolean =>
    spans?.spanFiles.some((file) => file.isDamaged) === true;
  const copies = store.copies > 0 ? [`${counted(store.copies, 'copy', 'copies')} of spans left out.`] : [];
  return {
    logs: report('logs', []),
    spans: report('spans', [...traces.warnings, ...copies], isDamaged(traces)),
    metrics: report(
      'metrics',
      [...(traced?.spans.warnings ?? []), ...(read?.warnings ?? [])],
      isDamaged(traced?.spans) || read?.isPartial,
    ),
  };
}
