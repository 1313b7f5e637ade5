import { describe, expect, it } from 'vitest';
import { bufferContent } from '#formats/files/content';
import { KeptTables } from '#telemetry/kept-tables';
import { SpanReader } from '#telemetry/spans/read-spans';
import { SpanStore } from '#telemetry/spans/span-store';
import { withTelemetry } from '#telemetry/telemetry';
import { withTable } from '#telemetry/with-table';
import { runCommand } from '../app/run-command.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const START_MS = Date.UTC(2026, 10, 3, 8);
const nanos = (second, ms = 0) => `${START_MS + second * 1000 + ms}000000`;
const attributesOf = (values) =>
  Object.entries(values).map(([key, stringValue]) => ({ key, value: { stringValue } }));
const resourceOf = (values) => ({ attributes: attributesOf(values) });
const ORDERS = { 'service.name': 'orders' };

const log = (i, names = ORDERS, severityText = 'INFO') => ({
  resourceLogs: [
    {
      resource: resourceOf(names),
      scopeLogs: [
        { logRecords: [{ timeUnixNano: nanos(i), severityText, body: { stringValue: 'order listed' } }] },
      ],
    },
  ],
});
const span = (i, names = ORDERS, ms = 20, more = {}) => ({
  resourceSpans: [
    {
      resource: resourceOf(names),
      scopeSpans: [
        {
          spans: [
            {
              traceId: `${i + 1}`.padStart(32, 'a'),
              spanId: 'b'.repeat(16),
              name: 'GET /orders',
              kind: 2,
              startTimeUnixNano: nanos(i),
              endTimeUnixNano: nanos(i, ms + (i % 5)),
              ...more,
            },
          ],
        },
      ],
    },
  ],
});
const point = (i, names = ORDERS, value = 1) => ({
  resourceMetrics: [
    {
      resource: resourceOf(names),
      scopeMetrics: [
        {
          metrics: [
            {
              name: 'queue_depth',
              gauge: { dataPoints: [{ timeUnixNano: nanos(i), asInt: `${value + (i % 3)}` }] },
            },
          ],
        },
      ],
    },
  ],
});
const lines = (count, documentsOf) =>
  Array.from({ length: count }, (_, i) => documentsOf(i))
    .flat()
    .map((document) => `${JSON.stringify(document)}\n`)
    .join('');
const json = async (...args) => JSON.parse((await runCommand([...args, '--json'])).stdout);
const rowsOf = async (folder, sql) => (await json('sql', '--logs', folder, '--sql', sql)).rows;

describe('a file with several signals', () => {
  const orders = {
    'logs first': (ms, depth) => lines(200, (i) => [log(i), span(i, ORDERS, ms), point(i, ORDERS, depth)]),
    'metrics first': (ms, depth) => lines(200, (i) => [point(i, ORDERS, depth), span(i, ORDERS, ms), log(i)]),
    'logs and metrics far from its start': (ms, depth) =>
      lines(200, (i) => span(i, ORDERS, ms)) + lines(200, (i) => [log(i), point(i, ORDERS, depth)]),
  };

  it.each(Object.entries(orders))('is the same to all tools, with %s', async (_, write) => {
    const [bad, good] = [write(900, 500), write(20, 1)].map((text) => temporaryFolder({ 'otlp.json': text }));
    const counts =
      'select (select count(*) from logs), (select count(*) from spans), (select count(*) from metrics)';
    expect(await rowsOf(bad, counts)).toEqual([[200, 200, 200]]);
    expect((await runCommand(['analyze', bad])).stdout).toMatch(/200 records, 200 spans, 1 metric series/);
    expect((await json('query', bad)).total).toBe(200);
    expect((await json('trace', bad)).summary.spans).toBe(200);
    expect((await json('metrics', bad)).series).toMatchObject([{ node: 'orders', points: 200 }]);
    const { stdout } = await runCommand(['diff', bad, '--baseline', good]);
    expect(stdout).toContain('GET /orders');
    expect(stdout).toContain('queue_depth');
  });

  it('hides no error at the end of its spans', async () => {
    const folder = temporaryFolder({
      'otlp.json': lines(200, span) + lines(1, () => log(201, ORDERS, 'ERROR')),
    });
    expect((await runCommand(['analyze', folder])).stdout).toMatch(/error.*order listed.*otlp\.json:201/);
  });

  it('has the spans that a program wrote among its log lines', async () => {
    const zipkin = (i) => ({
      traceId: `${i + 1}`.padStart(16, 'a'),
      id: 'b'.repeat(16),
      name: 'get',
      timestamp: START_MS * 1000,
      duration: 5,
      localEndpoint: { serviceName: 'orders' },
    });
    const text = `2026-11-03T08:00:00Z INFO started\n${lines(3, zipkin)}`;
    const folder = temporaryFolder({ 'orders.log': text });
    expect(await rowsOf(folder, 'select count(*) from spans')).toEqual([[3]]);
    expect((await json('trace', folder)).summary.spans).toBe(3);
  });
});

describe('a node', () => {
  const UUID = '627cc493-f310-47de-96bd-71410b7dec09';

  it.each([
    ['a pod', { 'k8s.pod.name': 'api-0', 'host.name': 'n1' }, 'api-0'],
    ['a host that it shares', { 'host.name': 'h1' }, 'api@h1'],
    ['a generated id', { 'service.instance.id': UUID }, `api@${UUID}`],
    ['a generated id and a host', { 'service.instance.id': UUID, 'host.name': 'h2' }, 'h2'],
    ['a container', { 'container.name': 'shop-api-1' }, 'shop-api-1'],
  ])('with %s has one name in logs, spans and metrics', async (_, place, name) => {
    const [api, db] = [
      { 'service.name': 'api', ...place },
      { 'service.name': 'db', 'host.name': 'h1' },
    ];
    const write = (document) => lines(6, (i) => document(i, i % 2 ? api : db));
    const folder = temporaryFolder({
      'l.jsonl': write(log),
      's.jsonl': write(span),
      'm.jsonl': write(point),
    });
    const sql = ['logs', 'spans', 'metrics'].map(
      (table) => `select distinct node from ${table} where service = 'api'`,
    );
    expect((await rowsOf(folder, sql.join(' union all '))).flat()).toEqual([name, name, name]);
  });

  it.each([
    [
      ['gateway/app.log', 'orders/app.log'],
      ['gateway', 'orders'],
    ],
    [
      ['gateway.log.1', 'orders.2026-11-03.log'],
      ['gateway', 'orders'],
    ],
  ])('of %j has the same name in a trace', async (paths, services) => {
    const record = (at) =>
      lines(1, () => ({ time: new Date(START_MS + at).toISOString(), msg: 'handled', trace_id: 'c0ffee00' }));
    const folder = temporaryFolder(Object.fromEntries(paths.map((path, at) => [path, record(at)])));
    expect((await rowsOf(folder, 'select node from logs order by 1')).flat()).toEqual(services);
    expect((await json('trace', folder)).traces[0].services).toEqual(services);
  });

  it('that a log ties to an address has that name in the metrics', async () => {
    const folder = temporaryFolder({
      'db-1.log': '2026-11-03T08:00:00Z INFO listening on 10.0.0.7:5432\n',
      'load.csv': `time,instance,load\n${[0, 1, 2].map((i) => `2026-11-03T08:00:0${i}Z,10.0.0.7:9100,${i}\n`).join('')}`,
    });
    expect(await rowsOf(folder, 'select distinct node from metrics')).toEqual([['db-1']]);
    expect((await json('metrics', folder)).series).toMatchObject([{ node: 'db-1' }]);
  });
});

describe('the input', () => {
  it('reads a file of spans once', async () => {
    const bytes = Buffer.from(lines(3_000, span));
    let read = 0;
    const open = () => {
      const content = bufferContent(bytes, START_MS).open();
      const count = (part) => {
        read += part.length;
        return part;
      };
      return {
        ...content,
        read: async (...args) => count(await content.read(...args)),
        readSync: (...args) => count(content.readSync(...args)),
      };
    };
    const file = {
      path: '/s.jsonl',
      name: 's.jsonl',
      bytes: bytes.length,
      modifiedMs: START_MS,
      content: { open },
    };
    const reader = new SpanReader(new SpanStore(), undefined);
    expect(await reader.read([file], { baseFolder: '/' })).toEqual(new Set([file]));
    await reader.read([file], { baseFolder: '/' });
    expect(reader.finish().store.added).toBe(3_000);
    expect(read / bytes.length).toBeLessThan(1.1);
  });

  it('leaves the map of a kept table as it was', async () => {
    const baseFolder = temporaryFolder({ 'a.log': 'started\n', 's.jsonl': lines(3, (i) => span(i)) });
    const [request, context] = [{ from: { paths: ['.'] } }, { baseFolder, tables: new KeptTables() }];
    const kindOf = async ({ inputs }) => inputs.map.get('orders')?.kind;
    expect(await withTelemetry(request, context, {}, ({ loaded }) => kindOf(loaded))).toBe('service');
    expect(await withTable(request, context, kindOf)).toBeUndefined();
  });
});
