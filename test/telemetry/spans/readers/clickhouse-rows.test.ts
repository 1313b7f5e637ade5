import { expect, it } from 'vitest';
import { answerOf } from '../../../analysis/traces/fixtures.ts';

const TRACE_ID = '4bf92f3577b34da6a3ce929d0e0e4736';
const ROOT = {
  Timestamp: '2026-11-03 08:00:00.000250000',
  TraceId: TRACE_ID,
  SpanId: 'a'.repeat(16),
  ParentSpanId: '',
  SpanName: 'GET /cart',
  SpanKind: 'Server',
  ServiceName: 'web',
  ResourceAttributes: { 'service.name': 'web' },
  SpanAttributes: { 'http.response.status_code': '503' },
  Duration: 1_200_000_000,
  StatusCode: 'Unset',
  StatusMessage: '',
  'Events.Timestamp': [],
  'Events.Name': [],
  'Events.Attributes': [],
  'Links.TraceId': [],
};
const CHILD = {
  ...ROOT,
  Timestamp: '2026-11-03 08:00:00.010250000',
  SpanId: 'b'.repeat(16),
  ParentSpanId: ROOT.SpanId,
  SpanName: 'SELECT',
  SpanKind: 'SPAN_KIND_CLIENT',
  ServiceName: 'db',
  SpanAttributes: {},
  Duration: 1_100_000_000,
  StatusCode: 'STATUS_CODE_ERROR',
  'Events.Timestamp': ['2026-11-03 08:00:01.000000000'],
  'Events.Name': ['exception'],
  'Events.Attributes': [{ 'exception.message': 'deadlock' }],
};
const ROWS = [ROOT, CHILD];
const meta = Object.keys(ROOT).map((name) => ({ name, type: 'String' }));

const eachRow = (rows: object[], indent = 0): string =>
  rows.map((row) => JSON.stringify(row, null, indent)).join('\n');
const document = (data: object[]): string => JSON.stringify({ meta, data, rows: data.length }, null, '\t');
const asStrings = (row: object): object =>
  Object.fromEntries(
    Object.entries(row).map(([name, value]) => [
      name,
      typeof value === 'string' ? value : JSON.stringify(value).replaceAll('"', "'"),
    ]),
  );

it.each([
  ['JSONEachRow', eachRow(ROWS)],
  ['JSONEachRow with quoted integers', eachRow(ROWS.map((row) => ({ ...row, Duration: `${row.Duration}` })))],
  [
    'JSONEachRow with attributes of the type JSON',
    eachRow([{ ...ROOT, SpanAttributes: { http: { response: { status_code: 503 } } } }, CHILD]),
  ],
  ['JSONStringsEachRow', eachRow(ROWS.map(asStrings))],
  ['PrettyJSONEachRow', eachRow(ROWS, 4)],
  ['a list', JSON.stringify(ROWS)],
  ['JSON', document(ROWS)],
  ['JSON of more than a megabyte', document([{ ...ROOT, ScopeName: 'x'.repeat(1_200_000) }, CHILD])],
  ['JSONCompact', document(ROWS.map(Object.values))],
])("reads ClickHouse's spans as %s", async (_, text) => {
  const { trace, warnings } = await answerOf({ 'spans.json': text }, { trace_id: TRACE_ID });
  expect(trace?.spans).toMatchObject([
    { service: 'web', operation: 'GET /cart', kind: 'server', duration_ms: 1200, status: 'error' },
    { service: 'db', kind: 'client', duration_ms: 1100, message: 'deadlock', depth: 1 },
  ]);
  expect(trace?.start_us).toBe(Date.UTC(2026, 10, 3, 8) * 1000 + 250);
  expect(warnings).toBeUndefined();
});
