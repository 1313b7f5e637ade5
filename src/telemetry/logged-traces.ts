/**
 * Collects what log records say about traces: trace ids, sends and receives, calls on the wire and vector clocks. A
 * call on the wire is one that a recording proxy logged. Traces that have no exported spans get spans built from these
 * records.
 *
 * The table (table.ts) has a row for each log record. A span is one timed operation in a trace.
 */

import { asString } from '#common/json';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { quoteLine } from '#common/safety/quote-line';
import type { LogEvent } from '#formats/logs/event';
import { findTraceIds } from '#formats/logs/fields/trace-ids';
import { JsonClocks } from './clocks/json-clocks.ts';
import type { ExecutionFormat } from './clocks/load-executions.ts';
import { addEvents, loadExecutions } from './clocks/load-executions.ts';
import type { LoadedSpans, LoggedTraces } from './spans/loaded.ts';
import { LogMessages } from './spans/readers/log-messages.ts';
import { buildLogSpans, loggedWork } from './spans/readers/log-spans.ts';
import { isSpanLine } from './spans/readers/span-layout.ts';
import { WireSpans } from './spans/readers/wire-spans.ts';
import { normalizeId, type TraceRecord, UNKNOWN_SERVICE } from './spans/span.ts';
import { type LoadedTable, nodeOf } from './table/load-table.ts';
import { replicaTrafficOf } from './table/replica-traffic.ts';
import { TableAccess } from './table/table-access.ts';

/** Further records with trace ids are only counted. */
const MAX_RECORDS = 500_000;
const MAX_MESSAGE_CHARS = 120;

export type LoggedOptions = ExecutionFormat & { readonly analyze_flow?: boolean | undefined };

/**
 * Adds to `spans` the spans that the records imply, and the warnings.
 * @returns also the names of the logs with vector clocks, which are read as text
 * @throws UserError if the parser is invalid or matches nothing
 */
export async function readLoggedTraces(
  loaded: LoadedTable,
  spans: LoadedSpans,
  options: LoggedOptions,
  context: RunContext,
): Promise<LoggedTraces & { clockFiles: ReadonlySet<string> }> {
  const access = new TableAccess(loaded, context);
  const files = loaded.table.files.filter(
    ({ log }) => !log.state || loaded.inputs.system.logs.some(({ path }) => path === log.path),
  );
  const texts = await loadExecutions(
    files.map(({ log }) => log),
    options,
    context.signal,
  );
  const found: LoggedTraces = {
    records: [],
    droppedRecords: 0,
    wire: new WireSpans(),
    messages: options.analyze_flow ? new LogMessages() : undefined,
    executions: texts.executions,
  };
  const clocks = options.parser === undefined ? new JsonClocks() : undefined;
  const exports = new Set(spans.spanFiles.map(({ file }) => file.path));
  const untraced: string[] = [];
  const { foldOf } = replicaTrafficOf(loaded);
  let byRequest = 0;
  for (const { log, firstRow, endRow } of files) {
    if (texts.files.has(log.name) || firstRow === endRow) continue;
    let [used, invalid] = [0, 0];
    const visited = await access.forEach({ first: firstRow, end: endRow }, (row) => {
      const event = access.reader.event(row);
      // A line of invalid JSON is joined to the record before it.
      if (event.raw.startsWith('{"'))
        invalid += event.rest?.filter((line) => line.startsWith('{"')).length ?? 0;
      if (found.wire.add(event, log, foldOf.get(row))) used++;
      // Beside spans, lines without a time are fragments of their export.
      else if (!isSpanLine(event) && (event.timeMs !== undefined || !exports.has(log.path))) {
        const writer = writerOf(loaded, row, event);
        found.messages?.add(event, writer.service);
        clocks?.add(event, writer.service);
        const ids = findTraceIds(event);
        if (ids === undefined) return;
        used++;
        if (ids.isRequest) byRequest++;
        if (found.records.length >= MAX_RECORDS) found.droppedRecords++;
        else found.records.push(recordOf(event, ids, writer, loaded.table.formOf(row).id, log.name));
      }
    });
    if (visited < endRow - firstRow) spans.unread.push(log);
    if (invalid > 0 && !exports.has(log.path))
      spans.warnings.push(
        `${log.name}: ${counted(invalid, 'line is', 'lines are')} not valid JSON (skipped)`,
      );
    used += clocks?.endFile(log) ?? 0;
    if (used === 0 && !exports.has(log.path))
      untraced.push(`${log.name}: no trace id in ${counted(visited, 'record')}`);
  }
  const { warnings: clockWarnings = [], ...clocked } = clocks?.finish() ?? { events: [], unreadable: 0 };
  addEvents(found.executions, clocked);
  // Beside messages on the wire, logs without trace ids are the rule.
  if (found.wire.count === 0) spans.warnings.push(...untraced);
  addWireSpans(found.wire, spans);
  addLogSpans(found.records, spans);
  if (byRequest > 0)
    spans.warnings.push(
      `${counted(byRequest, 'log record has', 'log records have')} no trace id; records with the same request or correlation id were grouped into one trace`,
    );
  spans.warnings.push(...texts.warnings, ...clockWarnings);
  return { ...found, clockFiles: texts.files };
}

type Writer = Pick<TraceRecord, 'service' | 'host'>;

/** The service of a row, and its node if that has another name. */
function writerOf(loaded: LoadedTable, row: number, { resource, fields = {} }: LogEvent): Writer {
  const node = nodeOf(loaded, row);
  // Bunyan and pino call the program `name`.
  const program = 'pid' in fields && 'hostname' in fields ? asString(fields.name) : undefined;
  const service = resource?.service ?? program ?? node ?? UNKNOWN_SERVICE;
  return { service, host: node === service ? undefined : node };
}

function recordOf(
  event: LogEvent,
  { traceId, spanId, parentId }: NonNullable<ReturnType<typeof findTraceIds>>,
  { service, host }: Writer,
  form: number,
  file: string,
): TraceRecord {
  const { durationMs, operation } = loggedWork(event.fields ?? {});
  return {
    traceId: normalizeId(traceId),
    writtenId: traceId,
    spanId,
    parentId,
    service,
    host,
    timeMs: event.timeMs ?? Number.NaN,
    durationMs,
    operation,
    error: event.level === 'error' || event.level === 'fatal',
    message: quoteLine(event.message, MAX_MESSAGE_CHARS),
    form,
    file,
    line: event.line,
  };
}

function addWireSpans(wire: WireSpans, { store, formats, warnings }: LoadedSpans): void {
  const { spans, traced, folded } = wire.addTo(store);
  if (spans > 0) formats.set('wire', spans);
  if (traced > 0)
    warnings.push(
      `${counted(traced, 'call')} on the wire left out, since the services export their own spans`,
    );
  if (folded > 0)
    warnings.push(
      `${counted(folded, 'call')} between replicas left out: they repeat, or crossed an injected partition. The sequence diagram and query_logs count them`,
    );
  if (wire.dropped > 0) warnings.push(`the last ${counted(wire.dropped, 'message')} on the wire left out`);
}

/** Builds spans for the traces that appear only in logs. A trace with exported spans keeps just those. */
function addLogSpans(records: readonly TraceRecord[], { store, formats, warnings }: LoadedSpans): void {
  const logOnly = records.filter(({ traceId }) => !store.hasTrace(traceId));
  let [spans, inferred] = [0, 0];
  for (const traceRecords of Map.groupBy(logOnly, ({ traceId }) => traceId).values()) {
    const found = buildLogSpans(traceRecords);
    if (found.inferred) inferred++;
    for (const span of found.spans) store.add(span);
    spans += found.spans.length;
  }
  if (spans > 0) formats.set('log', spans);
  if (inferred > 0)
    warnings.push(
      `${counted(inferred, 'trace was', 'traces were')} built from log lines with missing parent ids; the call structure was inferred from line order and span timing`,
    );
}
