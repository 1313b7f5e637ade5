/**
 * Reads the span table that OpenTelemetry's ClickHouse exporter writes. Recognizes such a table by its columns, and
 * converts its rows to OTLP spans.
 */

import { elementsOf, type JsonObject, membersOf } from '#common/json';
import type { CaptureEntry } from '#formats/captures/entry';
import { flatten } from '../flatten.ts';
import { type ClickHouseClient, identifier, literal } from './client.ts';
import type { SelectedRow } from './rows.ts';
import { columnsOf, describeTable, isUnavailable, type LogTable } from './table.ts';

/** A table with these columns holds spans. */
export const SPAN_COLUMNS = ['TraceId', 'SpanId', 'ParentSpanId', 'SpanName', 'ServiceName', 'Duration'];
/** The columns that have a place in OTLP. Any other that is not computed becomes an attribute. */
const KNOWN = [
  ...[
    'TraceId',
    'SpanId',
    'ParentSpanId',
    'TraceState',
    'SpanKind',
    'Duration',
    'StatusCode',
    'StatusMessage',
  ],
  ...['ScopeName', 'ScopeVersion', 'ResourceAttributes', 'SpanAttributes'],
  ...['Events.Timestamp', 'Events.Name', 'Events.Attributes'],
  ...['Links.TraceId', 'Links.SpanId', 'Links.TraceState', 'Links.Attributes'],
];
const IN_ROW = ['Timestamp', 'ServiceName', 'SpanName'];

export interface SpanTable extends LogTable {
  /** SQL for the text of a column, or of a key in a column of attributes. Empty text if there is no such column. */
  textOf(column: string, key?: string): string;
  /** Whether the attributes are Map columns, and not JSON. */
  hasMaps: boolean;
  /** A row as a line of the span file. `more` are further members of the span. */
  toEntry(row: SelectedRow, more?: JsonObject): CaptureEntry;
}

/** Undefined if there is no such table for this user, or if it does not hold spans. */
export async function describeSpans(client: ClickHouseClient, name: string): Promise<SpanTable | undefined> {
  const columns = await columnsOf(client, name).catch((error: unknown) => {
    if (isUnavailable(error)) return [];
    throw error;
  });
  const types = new Map(columns.map((column) => [column.name, column.type]));
  if (!SPAN_COLUMNS.every((column) => types.has(column))) return undefined;
  const names = columns.flatMap(({ name, default_type }) =>
    IN_ROW.includes(name) || /^(?:MATERIALIZED|ALIAS|EPHEMERAL)$/.test(default_type) ? [] : name,
  );
  const values = names.map((column) => {
    if (column === 'Events.Timestamp')
      return `arrayMap(t -> toString(toUnixTimestamp64Nano(t)), \`${column}\`)`;
    return /Int64/.test(types.get(column) ?? '') ? `toString(${identifier(column)})` : identifier(column);
  });
  const hasMaps = types.get('SpanAttributes')?.startsWith('Map') === true;
  return {
    ...(await describeTable(client, { table: name, message: 'SpanName', node: 'ServiceName' })),
    level: "''",
    order: ['TraceId', 'SpanId'],
    fields: [
      { name: 'span', sql: `tuple(${values.map((sql) => `identity(${sql})`).join(', ')})`, isMap: true },
    ],
    hasMaps,
    textOf(column, key): string {
      if (!types.has(column)) return "''";
      const member = key === undefined ? '' : hasMaps ? `[${literal(key)}]` : `.${identifier(key)}`;
      return `ifNull(toString(${identifier(column)}${member}), '')`;
    },
    toEntry(row, more): CaptureEntry {
      const cells = elementsOf(row._f0);
      const span = toOtlp(row, Object.fromEntries(names.map((column, i) => [column, cells[i]])));
      return { file: ['spans.jsonl'], text: JSON.stringify({ ...span, ...more }) };
    },
  };
}

/** Attributes are plain objects, and each span has its resource, so that every line stands alone. */
function toOtlp({ _t: startNs, _n: service, _m: name }: SelectedRow, cells: JsonObject): JsonObject {
  const plain = (value: unknown): JsonObject => Object.fromEntries(flatten(membersOf(value)));
  const nested = (group: string, members: Record<string, string>): JsonObject[] | undefined => {
    const rows = elementsOf(cells[`${group}.Attributes`]).map((attributes, i) => ({
      ...Object.fromEntries(
        Object.entries(members).map(([key, column]) => [key, elementsOf(cells[`${group}.${column}`])[i]]),
      ),
      attributes: plain(attributes),
    }));
    return rows.length > 0 ? rows : undefined;
  };
  const others = Object.entries(cells).filter(([column, value]) => !KNOWN.includes(column) && value !== '');
  const duration = `${cells.Duration}`;
  return {
    traceId: cells.TraceId,
    spanId: cells.SpanId,
    parentSpanId: cells.ParentSpanId || undefined,
    traceState: cells.TraceState || undefined,
    name,
    kind: cells.SpanKind,
    startTimeUnixNano: startNs,
    // A span that ends before it starts has wrapped around in an unsigned column.
    endTimeUnixNano: /^-?\d+$/.test(duration)
      ? `${BigInt(startNs) + BigInt.asIntN(64, BigInt(duration))}`
      : undefined,
    status: { code: cells.StatusCode, message: cells.StatusMessage || undefined },
    attributes: { ...plain(Object.fromEntries(others)), ...plain(cells.SpanAttributes) },
    events: nested('Events', { name: 'Name', timeUnixNano: 'Timestamp' }),
    links: nested('Links', { traceId: 'TraceId', spanId: 'SpanId', traceState: 'TraceState' }),
    scope: cells.ScopeName ? { name: cells.ScopeName, version: cells.ScopeVersion } : undefined,
    resource: { attributes: { 'service.name': service, ...plain(cells.ResourceAttributes) } },
  };
}
