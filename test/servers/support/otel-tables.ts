// Loads OTLP JSON into the tables that the OpenTelemetry exporter creates in ClickHouse.
import { setTimeout as sleep } from 'node:timers/promises';
import type { startChdb } from './clickhouse.ts';

type Engine = Awaited<ReturnType<typeof startChdb>>;

const KINDS = ['Unspecified', 'Internal', 'Server', 'Client', 'Producer', 'Consumer'];
const STATUS_CODES = ['Unset', 'Ok', 'Error'];
const LOAD_ROWS = 20_000;

const stamp = (nanos: string) => `${nanos.slice(0, -9)}.${nanos.slice(-9)}`;
const mapOf = (attributes = []) =>
  Object.fromEntries(attributes.map(({ key, value }) => [key, String(Object.values(value)[0])]));

export function createSpanTable(
  engine: Engine,
  table: string,
  attributes = 'Map(LowCardinality(String), String)',
) {
  return engine.sql(`CREATE TABLE IF NOT EXISTS ${table} (
    Timestamp DateTime64(9), TraceId String, SpanId String, ParentSpanId String, TraceState String,
    SpanName LowCardinality(String), SpanKind LowCardinality(String), ServiceName LowCardinality(String),
    ResourceAttributes ${attributes}, ScopeName String, ScopeVersion String, SpanAttributes ${attributes},
    Duration UInt64, StatusCode LowCardinality(String), StatusMessage String,
    Events Nested (Timestamp DateTime64(9), Name LowCardinality(String), Attributes ${attributes}),
    Links Nested (TraceId String, SpanId String, TraceState String, Attributes ${attributes}),
    INDEX idx_trace_id TraceId TYPE bloom_filter(0.001) GRANULARITY 1
  ) ENGINE = MergeTree PARTITION BY toDate(Timestamp) ORDER BY (ServiceName, SpanName, toDateTime(Timestamp))`);
}

/** The items of OTLP documents, each with the columns of its resource and scope. */
function* itemsOf(documents, [resources, scopes, items]: string[]) {
  for (const { resource, [scopes]: parts } of documents.flatMap((document) => document[resources] ?? [])) {
    const attributes = mapOf(resource.attributes);
    const columns = { ServiceName: attributes['service.name'], ResourceAttributes: attributes };
    for (const part of parts)
      for (const item of part[items])
        yield { item, columns: { ...columns, ScopeName: part.scope?.name ?? '' } };
  }
}

function spanRow({ item: span, columns }) {
  const { events = [], links = [], status = {} } = span;
  return {
    ...columns,
    Timestamp: stamp(span.startTimeUnixNano),
    TraceId: span.traceId,
    SpanId: span.spanId,
    ParentSpanId: span.parentSpanId ?? '',
    SpanName: span.name,
    SpanKind: KINDS[span.kind ?? 0],
    SpanAttributes: mapOf(span.attributes),
    Duration: `${BigInt(span.endTimeUnixNano) - BigInt(span.startTimeUnixNano)}`,
    StatusCode: STATUS_CODES[status.code ?? 0],
    StatusMessage: status.message ?? '',
    'Events.Timestamp': events.map(({ timeUnixNano }) => stamp(timeUnixNano)),
    'Events.Name': events.map(({ name }) => name),
    'Events.Attributes': events.map(({ attributes }) => mapOf(attributes)),
    'Links.TraceId': links.map(({ traceId }) => traceId),
    'Links.SpanId': links.map(({ spanId }) => spanId),
    'Links.TraceState': links.map(() => ''),
    'Links.Attributes': links.map(({ attributes }) => mapOf(attributes)),
  };
}

function logRow({ item: log, columns }) {
  return {
    node: '',
    timeNs: BigInt(log.timeUnixNano),
    level: log.severityText,
    text: log.body.stringValue,
    columns: {
      ...columns,
      TraceId: log.traceId ?? '',
      SpanId: log.spanId ?? '',
      SeverityNumber: log.severityNumber,
      LogAttributes: mapOf(log.attributes),
    },
  };
}

/** Adds the spans and logs of some files of OTLP JSON lines to a database, and returns the window that holds them. */
export async function loadOtel(engine: Engine, database: string, texts: readonly string[]) {
  const documents = texts.flatMap((text) =>
    text.split('\n').flatMap((line) => (line ? JSON.parse(line) : [])),
  );
  const spans = Array.from(itemsOf(documents, ['resourceSpans', 'scopeSpans', 'spans']), spanRow);
  const logs = Array.from(itemsOf(documents, ['resourceLogs', 'scopeLogs', 'logRecords']), logRow);
  // A connection that the server closed during the parsing must be seen as closed.
  await sleep(100);
  await engine.sql(`CREATE DATABASE IF NOT EXISTS ${database}`);
  if (spans.length > 0) await createSpanTable(engine, `${database}.otel_traces`);
  for (let at = 0; at < spans.length; at += LOAD_ROWS) {
    const lines = spans.slice(at, at + LOAD_ROWS).map((row) => JSON.stringify(row));
    await engine.sql(`INSERT INTO ${database}.otel_traces FORMAT JSONEachRow`, lines.join('\n'));
  }
  if (logs.length > 0) await engine.load(`${database}.otel_logs`, logs);
  const times = [
    ...spans.map(({ Timestamp }) => Number(Timestamp) * 1000),
    ...logs.map(({ timeNs }) => Number(timeNs) / 1e6),
  ].sort((a, b) => a - b);
  const [since, until] = [times[0] - 1, times[times.length - 1] + 1].map((ms) => new Date(ms).toISOString());
  return { window: { since, until }, spans: spans.length, logs: logs.length };
}
