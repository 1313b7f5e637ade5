import { distinct } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { counted } from '../../common/plural.ts';
import type { RunContext } from '../../common/run-context.ts';
import { takeTurns } from '../../common/take-turns.ts';
import { UserError } from '../../common/user-error.ts';
import type { LogFile } from '../../logs/event.ts';
import type { OtherFile, OtherKind } from '../../logs/find-files.ts';
import type { LogSource } from '../../logs/query/log-source.ts';
import { queryIndexes } from '../../logs/query/query-indexes.ts';
import { scanRecords } from '../../logs/query/read-records.ts';
import { readMetricsFiles } from '../../metrics/read/read-metrics.ts';
import type { SystemMap } from '../../system/map.ts';
import { loadTraces } from '../../traces/load-traces.ts';
import type { Measures } from '../values.ts';
import { LogRows } from './log-rows.ts';
import { SpanRows } from './span-rows.ts';
import { NARROW, type TableWriter } from './table-writer.ts';
import { ValueMasker } from './value-masker.ts';

/** The files of a query. */
export interface Inputs {
  logs: LogSource;
  others: readonly OtherFile[];
  map?: SystemMap | undefined;
}

/** After this share of the time budget, a load of everything is given up if it would take twice the budget. */
const TRIAL_SHARE = 0.2;
/** What the reader of metrics may hold before the scope applies. Beyond that it would thin the series. */
const METRIC_LIMITS = { series: 200_000, points: 10_000_000 };

/**
 * Reads all inputs into the tables. Returns the warnings, and whether a damaged file left some input unread.
 * @throws UserError if the input is too large for the limits or the time budget
 */
export async function fillTables(
  writer: TableWriter,
  { logs, others, map }: Inputs,
  context: RunContext,
): Promise<{ warnings: string[]; isPartial: boolean; measures: Measures }> {
  const { root, timezone } = logs;
  const { sinceMs = -Infinity, untilMs = Infinity, nodes } = writer.scope;
  const late = new UserError(`The input cannot be loaded within the time budget. ${NARROW}`);
  const checkProgress = (): void => {
    writer.checkRoom();
    if (performance.now() > (context.deadlineMs ?? Infinity)) throw late;
  };
  const masker = new ValueMasker();
  const logRows = new LogRows(writer, masker);
  const hasRange = sinceMs > -Infinity || untilMs < Infinity;
  // An index pays only if it lets the scan skip records.
  const isScoped = hasRange || nodes !== undefined;
  const indexed = isScoped ? logs.files.filter((file) => !file.newestFirst) : [];
  const { byName } = await queryIndexes(indexed, logs, context);
  const totalBytes = sumBy(logs.files, ({ bytes }) => bytes);
  const startMs = performance.now();
  const budgetMs = (context.deadlineMs ?? Infinity) - startMs;
  let doneBytes = 0;
  const onRead = ({ bytes }: LogFile, share: number): void => {
    doneBytes += bytes * share;
    context.onProgress?.(Math.round(doneBytes), totalBytes);
    const spent = (performance.now() - startMs) / budgetMs;
    if (!isScoped && spent > TRIAL_SHARE && doneBytes / totalBytes < spent / 2) writer.fail(late);
  };
  const window = hasRange ? { startMs: sinceMs, endMs: untilMs } : undefined;
  const options = {
    indexes: { byName, onRead },
    window,
    readsFields: true,
    warnAboutZone: hasRange && !logs.isAnalyzed,
  };
  const scan = await scanRecords(logs, options, context, (record) => logRows.add(record));
  if (scan.stopped !== undefined) throw late;
  checkProgress();
  const filesOf = (wanted: OtherKind): LogFile[] => [
    ...others.flatMap(({ kind, file }) => (kind === wanted ? file : [])),
    ...logs.files.filter(({ name }) => scan.skipped.get(name)?.has(wanted)),
  ];

  const store = new SpanRows(writer, masker);
  const traces = await loadTraces({ root, files: filesOf('spans'), warnings: [] }, context, {
    store,
    onlySpans: true,
    timezone,
  });
  store.finish();
  checkProgress();
  const warnings = [...logs.warnings, ...scan.warnings, ...traces.warnings];
  if (store.copies > 0) warnings.push(`${counted(store.copies, 'copy', 'copies')} of spans left out.`);

  const files = distinct(
    filesOf('metrics'),
    traces.spanFiles.flatMap(({ file, hasMetrics }) => (hasMetrics ? file : [])),
  );
  const read =
    files.length === 0
      ? undefined
      : await readMetricsFiles(
          { root, files, warnings: [] },
          { timezone, mayBeMixed: true, limits: METRIC_LIMITS, ...(map && { map }) },
          context,
        ).catch((error: unknown) => {
          if (!(error instanceof UserError)) throw error;
          return { series: [], warnings: [error.message], isPartial: true };
        });
  checkProgress();
  for (const { metric, group, node, labels, unit, times, values, clock, thinned } of read?.series ?? []) {
    if (thinned !== undefined)
      throw new UserError(
        `The metrics have more than ${counted(METRIC_LIMITS.points, 'point')}. Pass fewer files.`,
      );
    if (!writer.hasNode(node, group)) continue;
    const names = [metric, group ?? node, node].map((name) => masker.text(name));
    const attrs = `{${masker.members([labels, unit && { unit }])}}`;
    for (const [i, value] of values.entries())
      if (!Number.isNaN(value) && (clock !== 'epoch' || writer.hasTime(times[i])))
        writer.add('metrics', times[i], [...names, value, attrs], clock === 'epoch');
    await takeTurns();
    context.signal?.throwIfAborted();
  }
  writer.finish(logRows.templates());
  const unknown = nodes?.filter(
    (name) => !writer.foundNodes.has(name.toLowerCase()) && !logs.nodesNamed?.(name).length,
  );
  if (unknown?.length) warnings.unshift(`"nodes": no row is from ${unknown.join(', ')}.`);
  return {
    measures: masker.measures.measures(),
    warnings: distinct(warnings, read?.warnings ?? []),
    isPartial:
      scan.incomplete.length > 0 ||
      traces.spanFiles.some(({ isDamaged }) => isDamaged) ||
      read?.isPartial === true,
  };
}
