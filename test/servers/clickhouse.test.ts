import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { ClickHouseClient } from '#sources/kinds/clickhouse/client';
import { clickhouseSource } from '#sources/kinds/clickhouse/index';
import { fetchRows } from '#sources/kinds/clickhouse/rows';
import { describeTable } from '#sources/kinds/clickhouse/table';
import { drain, serve, sourceContext } from '../sources/harness.ts';
import { type LogRow, startChdb, startClickHouse } from './support/clickhouse.ts';
import { INCIDENTS, loadIncident } from './support/incidents.ts';
import { fetchFrom, firstFinding } from './support/run.ts';

const START_MS = Date.parse('2026-11-02T10:00:00Z');
const START_NS = BigInt(START_MS) * 1_000_000n;
const WINDOW = { sinceMs: START_MS, untilMs: START_MS + 60_000 };
const ISO_WINDOW = { since: '2026-11-02T10:00:00Z', until: '2026-11-02T10:01:00Z' };

/** Three timestamps one nanosecond apart, and every row four times or so. */
const TIED: LogRow[] = Array.from({ length: 12_000 }, (_, at) => ({
  node: `n${at % 2}`,
  timeNs: START_NS + BigInt(at % 3),
  text: `row ${at % 3000}`,
}));

const ODD_TEXTS = [
  "x' OR '1'='1",
  "\\'; DROP TABLE odd; --",
  'back`tick "quoted" {name:String} ? $1',
  '100%_done\\',
  '100 is done',
  'tab\tnul\0 é 😀',
  'Code: 241. DB::Exception: only a log line',
];

let cluster: Awaited<ReturnType<typeof startClickHouse>>;
let chdb: Awaited<ReturnType<typeof startChdb>>;

beforeAll(async () => {
  cluster = await startClickHouse();
  chdb = await startChdb();
  for (const engine of [cluster, chdb]) {
    await engine.load('tied', TIED);
    await engine.load(
      'odd',
      ODD_TEXTS.map((text, at) => ({ node: `n${at}`, timeNs: START_NS, text })),
    );
  }
});
afterAll(() => Promise.all([cluster?.stop(), chdb?.stop()]));

function read(address: string, options: Record<string, string>, request = {}, env = {}) {
  return drain(clickhouseSource, { address, options }, { ...WINDOW, ...request }, env);
}

const texts = ({ pages }) =>
  pages.flatMap(({ entries }) => entries.map(({ file, text }) => `${file} ${text}`));
/** The lines of each node, whatever else its path says. */
const byNode = (files: Record<string, string[]>) =>
  Object.fromEntries(Object.entries(files).map(([path, lines]) => [path.split('=').at(-1), lines]));
const withoutTime = (line: string) => line.slice(line.indexOf('Z ') + 2);

function connect(address: string) {
  return new ClickHouseClient({ name: 'test', kind: 'clickhouse', address, options: {} }, sourceContext());
}

describe.each([
  ['two shards of 18.16', () => cluster],
  ['the current engine', () => chdb],
])('%s', (_name, engine) => {
  it.each(INCIDENTS)('gives the same first finding as the files of %s', async (name) => {
    const { folder, lines, since, until } = loadIncident(name);
    const table = name.replaceAll('-', '_');
    await engine().load(table, lines);
    const answer = await fetchFrom(`clickhouse:${engine().url}#table=${table}`, { since, until });
    expect(answer).toMatchObject({ complete: true, records: lines.length });
    expect(await firstFinding(answer.path)).toEqual(await firstFinding(folder));
  });

  it('returns each of many identical rows on one timestamp', async () => {
    const { files, missing } = await read(engine().url, { table: 'tied' });
    for (const node of ['n0', 'n1'])
      expect(byNode(files)[`${node}.log`].map(withoutTime).sort()).toEqual(
        TIED.flatMap((row) => (row.node === node ? row.text : [])).sort(),
      );
    expect(missing).toEqual([]);
  });

  it.each([1777, 4000])('continues a fetch that is cut every %i rows', async (maxRecords) => {
    const parts = [await read(engine().url, { table: 'tied' }, { maxRecords })];
    for (let last = parts[0].pages.at(-1); !last.isLast; last = parts.at(-1).pages.at(-1))
      parts.push(await read(engine().url, { table: 'tied' }, { maxRecords, cursor: last.cursor }));
    expect(parts).toHaveLength(Math.ceil(TIED.length / maxRecords));
    expect(parts.flatMap(texts)).toEqual(texts(await read(engine().url, { table: 'tied' })));
    expect(parts.flatMap(({ missing }) => missing)).toEqual([]);
  });

  it('reads the same rows in small slices, and with a further condition', async () => {
    const rows = Array.from({ length: 900 }, (_, at) => ({
      node: 'n1',
      timeNs: START_NS + BigInt(at < 300 ? 0 : at) ** 3n,
      text: `row ${1000 + at}`,
    }));
    await engine().load('sliced', rows);
    const client = connect(engine().url);
    const table = await describeTable(client, { table: 'sliced' });
    const pages = [];
    const options = { sliceRows: 50, condition: `${table.text} NOT LIKE '%7'` };
    for await (const page of fetchRows(
      client,
      table,
      { ...WINDOW, selector: '', maxRecords: Infinity },
      options,
    ))
      pages.push(page);
    expect(texts({ pages }).map(withoutTime)).toEqual(
      rows.flatMap(({ text }) => (text.endsWith('7') ? [] : text)),
    );
    expect(pages.length).toBeGreaterThan(10);
  });

  it('includes the start of the window and not its end', async () => {
    const offsets = [-1n, 0n, 59_999_999_999n, 60_000_000_000n];
    await engine().load(
      'edges',
      offsets.map((offset) => ({ node: 'n1', timeNs: START_NS + offset, text: 'x' })),
    );
    expect(byNode((await read(engine().url, { table: 'edges' })).files)['n1.log']).toEqual([
      '2026-11-02T10:00:00.000000000Z x',
      '2026-11-02T10:00:59.999999999Z x',
    ]);
    expect(texts(await read(engine().url, { table: 'edges' }, { sinceMs: 0, untilMs: 7e12 }))).toHaveLength(
      4,
    );
  });

  it('says so if rows arrive before the place where a fetch is continued', async () => {
    const row = (text: string) => ({ node: 'n1', timeNs: START_NS, text });
    await engine().load('late', ['b', 'c', 'd'].map(row));
    const { pages } = await read(engine().url, { table: 'late' }, { maxRecords: 2 });
    await engine().load('late', [row('a')]);
    const { missing } = await read(engine().url, { table: 'late' }, { cursor: pages.at(-1).cursor });
    expect(missing).toEqual([
      { what: expect.stringContaining('10:00:00'), why: expect.stringContaining('added') },
    ]);
  });

  it.each(ODD_TEXTS)('takes %j in a selector as a value', async (text) => {
    const selector = `message='${text.replace(/['\\]/g, '\\$&')}'`;
    expect(texts(await read(engine().url, { table: 'odd' }, { selector })).map(withoutTime)).toEqual([text]);
  });

  it.each([
    ['node=n0,node=n1', ['n0', 'n1']],
    ['message=100* node!=n4', ['n3']],
    ['message=100%_*', ['n3']],
    ['node=n0 message=100*', []],
  ])('selects by %s', async (selector, nodes) => {
    const { files } = await read(engine().url, { table: 'odd' }, { selector });
    expect(Object.keys(byNode(files)).sort()).toEqual(nodes.map((node) => `${node}.log`));
  });

  it.each([
    [{ table: 'absent' }, '', /no table 'absent'.*#table=/],
    [{ table: 'odd` UNION ALL SELECT 1 --' }, '', /no table/],
    [{ table: 'odd', node: 'nowhere' }, '', /no column 'nowhere'.*Its columns: /],
    [{ table: 'odd' }, 'sleep(3)=0', /no column 'sleep\(3\)'/],
    [{ table: 'odd' }, 'node=n1 OR 1=1', /It is not SQL/],
  ])('rejects %j with the selector %j', async (options, selector, message) => {
    await expect(read(engine().url, options, { selector })).rejects.toThrow(message);
  });

  it.each([
    ['DateTime', 'toDateTime(1793613601)', '01.000000000'],
    ['Nullable(DateTime)', 'toDateTime(1793613601)', '01.000000000'],
    ['UInt32', '1793613601', '01.000000000'],
    ['Int64', '1793613601234', '01.234000000'],
    ['UInt64', '1793613601234567', '01.234567000'],
    ['Float64', '1793613601.5', '01.500000000'],
  ])('reads a table of its own with a time of type %s', async (type, value, seconds) => {
    const table = `own_${type.replace(/\W/g, '')}`;
    await engine().sql(
      `CREATE TABLE ${table} (at ${type}, who Nullable(String), said String, seq UInt8) ENGINE = Memory`,
    );
    await engine().sql(
      `INSERT INTO ${table} SELECT ${value}, NULL, toString(9 - number), number FROM numbers(2)`,
    );
    const options = { table: `default.${table}`, time: 'at', node: 'who', message: 'said', order: 'seq' };
    expect((await read(engine().url, options)).files['unknown.log']).toEqual(
      [9, 8].map((text) => `2026-11-02T10:00:${seconds}Z ${text}`),
    );
  });

  it('fetches every column of a table of its own, or those of "fields"', async () => {
    await engine().sql(`CREATE TABLE wide (ts DateTime, day Date DEFAULT toDate(ts), cluster String, pod String,
      message String, error String DEFAULT 'message', stack_trace Nullable(String), tries UInt8) ENGINE = Memory`);
    await engine().sql(`INSERT INTO wide (ts, cluster, pod, message, error, stack_trace, tries)
      VALUES (1793613601, 'eu', 'pay-0', 'charge failed', 'pool exhausted', 'at Pool.take', 3)`);
    const first = async (options: object) =>
      JSON.parse(
        (await read(engine().url, { table: 'wide', ...options })).files['cluster=eu/pod=pay-0.log'][0],
      );
    const record = {
      time: '2026-11-02T10:00:01.000000000Z',
      message: 'charge failed',
      error: 'pool exhausted',
    };
    expect(await first({})).toEqual({ ...record, stack_trace: 'at Pool.take', tries: '3' });
    expect(await first({ fields: 'error' })).toEqual(record);
  });

  it('describes the server and the table', async () => {
    const config = { name: 'test', kind: 'clickhouse', address: engine().url, options: { table: 'odd' } };
    expect(await clickhouseSource.open(config, sourceContext()).check()).toMatch(
      /^ClickHouse \d+\.\d+.*, table odd$/,
    );
  });
});

describe.each(['older', 'newer', 'json'] as const)(
  'the %s schema of the OpenTelemetry exporter',
  (layout) => {
    const options = { database: layout };
    const CART = 'namespace=prod/service=cart/pod=cart-1.log';
    beforeAll(async () => {
      await chdb.sql(`CREATE DATABASE ${layout}`);
      const columns = {
        TraceId: 'abc123',
        SeverityNumber: 17,
        LogAttributes: { peer: 'db-1', 'log.iostream': 'stderr' },
      };
      await chdb.load(
        `${layout}.otel_logs`,
        [
          { node: 'cart-1', timeNs: START_NS + 5n, text: 'query failed', columns },
          { node: 'web-1', timeNs: START_NS, text: 'started', columns: { ResourceAttributes: {} } },
        ],
        layout,
      );
    });

    it('finds the node, level and fields', async () => {
      const { files } = await read(chdb.url, options);
      expect(Object.keys(files)).toEqual(['web.log', CART]);
      expect(JSON.parse(files[CART][0])).toEqual({
        time: '2026-11-02T10:00:00.000000005Z',
        'service.name': 'cart',
        level: 'ERROR',
        message: 'query failed',
        TraceId: 'abc123',
        peer: 'db-1',
      });
    });

    it.each([
      ['ResourceAttributes.k8s.namespace.name=prod', [CART]],
      [`LogAttributes['peer']="db-*"`, [CART]],
      ['level!=ERROR', ['web.log']],
      [`LogAttributes["x'] = '' OR ['"]=1`, []],
    ])('selects by %s', async (selector, files) => {
      expect(Object.keys((await read(chdb.url, options, { selector })).files)).toEqual(files);
    });

    it('keeps the services of a host and the pods of two namespaces apart', async () => {
      const resources = [
        { 'host.name': 'vm-1' },
        { 'host.name': 'cart-2' },
        ...['prod', 'test'].map((name) => ({ 'k8s.pod.name': 'db-0', 'k8s.namespace.name': name })),
      ];
      const rows = resources.map((ResourceAttributes) => ({
        node: 'cart',
        timeNs: START_NS,
        text: 'up',
        columns: { ResourceAttributes },
      }));
      await chdb.load(`${layout}.nodes`, rows, layout);
      const { files } = await read(chdb.url, { ...options, table: 'nodes' });
      expect(Object.keys(files).sort()).toEqual([
        'namespace=prod/service=cart/pod=db-0.log',
        'namespace=test/service=cart/pod=db-0.log',
        'service=cart/host=cart-2.log',
        'service=cart/host=vm-1.log',
      ]);
    });

    it('lets the primary key skip the rows outside the window', async () => {
      const table = await describeTable(connect(chdb.url), { table: `${layout}.otel_logs` });
      const where = table.where(START_NS, START_NS + 1000n, '');
      const estimate = await chdb.sql(`EXPLAIN ESTIMATE SELECT Body FROM ${table.from} WHERE ${where}`);
      expect(Number(estimate.split('\t')[3])).toBeLessThan(20_000);
    });
  },
);

describe("SigNoz's schema", () => {
  it('gives the maps as fields, and bounds the key', async () => {
    await chdb.sql(`CREATE TABLE logs_v2 (ts_bucket_start UInt64, resource_fingerprint String, timestamp UInt64,
      observed_timestamp UInt64, id String, trace_id String, severity_text String, severity_number UInt8, body String,
      attributes_string Map(LowCardinality(String), String), attributes_number Map(LowCardinality(String), Float64),
      attributes_bool Map(LowCardinality(String), Bool), resources_string Map(LowCardinality(String), String))
      ENGINE = MergeTree ORDER BY (ts_bucket_start, resource_fingerprint, severity_text, timestamp, id)`);
    await chdb.sql(`INSERT INTO logs_v2 VALUES (${START_MS / 1000}, 'f', ${START_NS + 30_000_000_000n}, 1, 'i', 'abc', 'ERROR', 17,
      'charge failed', {'error': 'no pool'}, {'tries': 3}, {'cached': true}, {'service.name': 'pay', 'service.version': '2'})`);
    for (const reduce_above_mb of ['1', '0.000001']) {
      const options = { table: 'logs_v2', reduce_above_mb };
      const { files } = await read(chdb.url, options, { sinceMs: START_MS + 20_000 });
      expect(JSON.parse(files['pay.log'][0])).toEqual({
        time: '2026-11-02T10:00:30.000000000Z',
        level: 'ERROR',
        message: 'charge failed',
        'service.version': '2',
        trace_id: 'abc',
        error: 'no pool',
        tries: 3,
        cached: true,
      });
    }
    const table = await describeTable(connect(chdb.url), { table: 'logs_v2' });
    expect(table.where(START_NS, START_NS + 1n, '')).toContain('`ts_bucket_start` BETWEEN');
  });
});

describe('users and failures of a real server', () => {
  it.each(['readonly1', 'readonly2'])('reads all rows as the user %s', async (user) => {
    expect(texts(await read(cluster.url, { table: 'tied' }, {}, { CLICKHOUSE_USER: user }))).toHaveLength(
      TIED.length,
    );
  });

  it.each(['lossy', 'few_rows'])(
    'reads all rows in smaller slices under the row limit of %s',
    async (user) => {
      const limited = await read(cluster.url, { table: 'tied' }, {}, { CLICKHOUSE_USER: user });
      expect(texts(limited)).toEqual(texts(await read(cluster.url, { table: 'tied' })));
      expect(limited.missing).toEqual([]);
    },
  );

  it('counts and reads a window in parts under a limit on the rows that a query reads', async () => {
    await cluster.load('long', []);
    await cluster.onShards(
      `INSERT INTO long_local SELECT ${START_NS} + number * 500000, 'n1', '', 'x' FROM numbers(100000)`,
    );
    const env = { CLICKHOUSE_USER: 'short_reads' };
    await expect(read(cluster.url, { table: 'long' }, {}, env)).rejects.toThrow(/Set the option time_unit/);
    const limited = await read(cluster.url, { table: 'long', time_unit: 'ns' }, {}, env);
    expect(texts(limited)).toHaveLength(200_000);
  });

  it.each([
    [241, true],
    [395, false],
  ])('after code %i in mid-answer, asks for fewer rows: %s', async (code, isShrunk) => {
    const proxy = await serve(async ({ body }, response) => {
      const lines = (await cluster.sql(body)).split('\n');
      const broken = [...lines.slice(0, 100), `Code: ${code}. DB::Exception: failed\n`];
      return response.end((lines.length > 5000 ? broken : lines).join('\n'));
    });
    const result = read(proxy.url, { table: 'tied' }).finally(proxy.close);
    if (isShrunk) expect(texts(await result)).toEqual(texts(await read(cluster.url, { table: 'tied' })));
    else await expect(result).rejects.toThrow(/Code: 395/);
  });

  it('signs in with the usual variables', async () => {
    const env = {
      CLICKHOUSE_HOST: '127.0.0.1',
      CLICKHOUSE_PORT: new URL(cluster.url).port,
      CLICKHOUSE_USER: 'reader',
    };
    const signIn = (password: string) =>
      read('', { table: 'odd' }, {}, { ...env, CLICKHOUSE_PASSWORD: password });
    expect(texts(await signIn('s3cret-reader'))).toHaveLength(ODD_TEXTS.length);
    await expect(signIn('wrong')).rejects.toThrow(/CLICKHOUSE_PASSWORD/);
  });

  it('refuses a user who must skip unavailable shards', async () => {
    await expect(
      read(cluster.url, { table: 'odd' }, {}, { CLICKHOUSE_USER: 'lossy_readonly1' }),
    ).rejects.toThrow(/skip_unavailable_shards=1.*readonly=2/);
  });

  it('cannot write, even as a user who may', async () => {
    await expect(connect(cluster.url).all('DROP TABLE odd', z.object({}))).rejects.toThrow(/readonly/);
  });

  it('reports an exception that follows HTTP 200', async () => {
    let rows = 0;
    const sql = 'SELECT toString(rand64()) AS a, throwIf(number = 400000) AS b FROM system.numbers';
    const run = async () => {
      for await (const batch of connect(cluster.url).stream(sql, z.object({ a: z.string() })))
        rows += batch.length;
    };
    await expect(run()).rejects.toThrow(/failed during the query: Code: 395/);
    expect(rows).toBeGreaterThan(0);
  });

  it('asks for the rest of an answer that breaks off', async () => {
    let breaks = 0;
    const proxy = await serve(async ({ body }, response) => {
      const answer = await cluster.sql(body);
      if (answer.length < 500_000) return response.end(answer);
      breaks++;
      response.write(answer.slice(0, -100), () => response.socket?.end());
      return response;
    });
    const result = await read(proxy.url, { table: 'tied' }).finally(proxy.close);
    expect(breaks).toBe(1);
    expect(texts(result)).toEqual(texts(await read(cluster.url, { table: 'tied' })));
  });

  it('is incomplete if a shard dies in mid-fetch, and an error while it is down', async () => {
    await cluster.load('large', []);
    await cluster.onShards(
      `INSERT INTO large_local SELECT ${START_NS} + number * 1000, 'n1', '', toString(rand()) FROM numbers(150000)`,
    );
    const source = `clickhouse:${cluster.url}#table=large`;
    const onProgress = (bytes: number) => bytes > 0 && void cluster.shards[1].kill();
    const cut = await fetchFrom(source, ISO_WINDOW, { onProgress });
    expect(cut.complete).toBe(false);
    expect(cut.records).toBeLessThan(300_000);
    await expect(read(cluster.url, { table: 'odd' }, {}, { CLICKHOUSE_USER: 'lossy' })).rejects.toThrow(
      /Code: 279/,
    );

    await cluster.shards[1].start();
    const next = cut.next_steps.find(({ tool }) => tool === 'fetch_telemetry');
    expect(await fetchFrom(source, next.arguments)).toMatchObject({ complete: true, records: 300_000 });
  });
});
