import { describe, expect, it, onTestFinished } from 'vitest';
import { lokiSource } from '#sources/kinds/loki/index';
import { drain, serve, sourceContext } from './harness.ts';
import { type LokiRecord, startLoki } from './loki-stand-in.ts';

const sinceMs = Date.parse('2026-11-02T10:00:00Z');
const START_NS = BigInt(sinceMs) * 1_000_000n;
const request = { sinceMs, untilMs: sinceMs + 3_600_000, selector: '{job="a"}' };

const record = (
  offsetNs: number,
  line: string,
  labels = {},
  metadata?: Record<string, string>,
): LokiRecord => ({
  labels: { job: 'a', ...labels },
  timeNs: START_NS + BigInt(offsetNs),
  line,
  metadata,
});
const many = (count: number, make: (index: number) => LokiRecord) =>
  Array.from({ length: count }, (_, i) => make(i));
const textsOf = (files: Record<string, string[]>) =>
  Object.values(files)
    .flat()
    .map((line) => (line.startsWith('{') ? JSON.parse(line).log : line.slice(31)));

async function started(starting: ReturnType<typeof serve>) {
  const server = await starting;
  onTestFinished(() => server.close());
  return { ...server, config: { address: server.url } };
}
const answering = (data: object, rest = {}) => started(serve(() => ({ status: 'success', data, ...rest })));

describe('loki paging', () => {
  it('reads records that are a nanosecond apart under a low limit, in order', async () => {
    const records = many(100, (i) => record(Math.floor(i / 3), `line ${i}`));
    const { config } = await started(startLoki(records, { maxEntries: 7 }));
    const { files, missing } = await drain(lokiSource, config, request);
    expect(textsOf(files)).toEqual(records.map(({ line }) => line));
    expect(missing).toEqual([]);
  });

  it('includes the start of the window and leaves out its end', async () => {
    const { config } = await started(startLoki([-1, 0, 3.6e12 - 1, 3.6e12].map((ns) => record(ns, `${ns}`))));
    expect(textsOf((await drain(lokiSource, config, request)).files)).toEqual(['0', `${3.6e12 - 1}`]);
  });

  it.each(['maxRangeNs', 'slowRangeNs'])('divides a window that is longer than %s', async (limit) => {
    const { config } = await started(
      startLoki(
        many(60, (i) => record(i * 6e10, `${i}`)),
        { [limit]: 10n ** 11n },
      ),
    );
    expect(textsOf((await drain(lokiSource, config, request)).files)).toEqual(
      [...Array(60).keys()].map(String),
    );
  });

  it('splits a timestamp that fills a page by stream, whatever the label values', async () => {
    const labelsOf = (i: number) => ({ pod: `p.${i % 9}`, ...(i % 2 === 1 && { zone: '"}|$& (\\' }) });
    const records = many(144, (i) => record(5, `line ${i}`, labelsOf(i)));
    const { config } = await started(startLoki([...records, record(6, 'after')], { maxEntries: 10 }));
    const { files, missing } = await drain(lokiSource, config, { ...request, selector: '{job="a"} != "{"' });
    expect(textsOf(files).sort()).toEqual([...records.map(({ line }) => line), 'after'].sort());
    expect(missing).toEqual([]);
  });

  it('reports one stream that fills a page on one timestamp, and reads the others', async () => {
    const flood = many(30, (i) => record(5, `flood ${i}`, { pod: 'loud' }));
    const records = [
      ...flood,
      record(5, 'same time', { pod: 'quiet' }),
      record(6, 'after', { pod: 'quiet' }),
    ];
    const { config } = await started(startLoki(records, { maxEntries: 10 }));
    const { files, missing } = await drain(lokiSource, config, request);
    expect(files['service=a/pod=loud.log']).toHaveLength(10);
    expect(files['service=a/pod=quiet.log']).toHaveLength(2);
    expect(missing).toMatchObject([
      { what: expect.stringMatching(/00\.000000005Z beyond the first 10 .*loud/) },
    ]);
  });

  it.each([1, 4, 11])('continues after every %i records with nothing lost or doubled', async (maxRecords) => {
    const records = many(45, (i) => record(i < 25 ? 1 : i >> 2, `line ${i}`, { pod: `p${i % 4}` }));
    const { config } = await started(startLoki(records, { maxEntries: 10 }));
    const whole = (await drain(lokiSource, config, request)).pages.flatMap(({ entries }) => entries);
    const pages = [];
    while (!pages.at(-1)?.isLast)
      pages.push(
        ...(await drain(lokiSource, config, { ...request, maxRecords, cursor: pages.at(-1)?.cursor })).pages,
      );
    expect(whole).toHaveLength(45);
    expect(pages.flatMap(({ entries }) => entries)).toEqual(whole);
  });

  it('asks for fewer records if the answer is too large for the server', async () => {
    const { config, requests } = await started(
      serve(({ url }, response) =>
        Number(url.searchParams.get('limit')) > 2000
          ? response.writeHead(500).end('rpc error: grpc: received message larger than max (5 vs. 4)')
          : { data: { resultType: 'streams', result: [] } },
      ),
    );
    await drain(lokiSource, config, request);
    expect(requests.map(({ url }) => url.searchParams.get('limit'))).toEqual(['5000', '2500', '1250']);
  });
});

describe('loki records', () => {
  it.each([
    [
      { namespace: 'shop', pod: 'web-1', container: 'app', host: 'h1' },
      {},
      'namespace=shop/service=a/pod=web-1/app.log',
    ],
    [{ host: 'db1', filename: '/var/log/patroni.log' }, {}, 'service=a/host=db1/patroni.log'],
    [{ host: 'h1', container: '/etcd1' }, {}, 'service=a/host=h1/container=etcd1.log'],
    [{ service_name: 'cart' }, {}, 'cart.log'],
    [{ pod: 'web-1', dc: 'eu', member: 'm2' }, { node: 'dc,member' }, 'eu-m2.log'],
    [{ pod: 'web-1' }, { node: 'constructor' }, 'service=a/pod=web-1.log'],
  ])('writes %o with the options %o to %s', async (labels, options, file) => {
    const { config } = await started(startLoki([record(0, 'x', labels)]));
    expect(Object.keys((await drain(lokiSource, { ...config, options }, request)).files)).toEqual([file]);
  });

  it('takes the node, level and fields from structured metadata, without what describes the sender', async () => {
    const metadata = { k8s_pod_name: 'cart-1', severity_text: 'ERROR', trace_id: 'abc', os_type: 'linux' };
    const records = [
      record(0, 'no stock', {}, metadata),
      record(1, 'no error', {}, { detected_level: 'error' }),
    ];
    const { files } = await drain(lokiSource, (await started(startLoki(records))).config, request);
    const time = '2026-11-02T10:00:00.000000000Z';
    expect(JSON.parse(files['service=a/pod=cart-1.log'][0])).toEqual({
      time,
      level: 'ERROR',
      message: 'no stock',
      trace_id: 'abc',
      'service.name': 'a',
    });
    expect(files['a.log']).toEqual(['2026-11-02T10:00:00.000000001Z no error']);
  });

  it.each([
    ['maximum of series reached; returning partial results', 1, 0],
    ['Query was executed using the new query engine', 0, 1],
  ])('passes on the warning "%s"', async (warning, gaps, remarks) => {
    const { config } = await answering({ resultType: 'streams', result: [] }, { warnings: [warning] });
    const { missing, warnings } = await drain(lokiSource, config, request);
    expect([missing.length, warnings.length]).toEqual([gaps, remarks]);
  });
});

describe('loki requests', () => {
  it('takes the address and the tenant from the variables of logcli, and prefers the option', async () => {
    const { url } = await started(startLoki([record(0, 'x')], { tenant: 'ours' }));
    const env = { LOKI_ADDR: url, LOKI_ORG_ID: 'ours' };
    expect(textsOf((await drain(lokiSource, {}, request, env)).files)).toEqual(['x']);
    expect(textsOf((await drain(lokiSource, { options: { tenant: 'other' } }, request, env)).files)).toEqual(
      [],
    );
    await expect(drain(lokiSource, { address: url }, request)).rejects.toThrow(/no org id.*LOKI_ORG_ID/);
  });

  it.each([
    ['', /needs a "selector"/],
    ['sum(rate({job="a"}[1m]))', /not a log query/],
    ['job=a', /stream selector in braces/],
    ['{job="a"}&limit=1', /HTTP 400: parse error/],
  ])('rejects the selector "%s"', async (selector, message) => {
    const { config } = await started(startLoki([record(0, 'x', { pod: 'p' })]));
    await expect(drain(lokiSource, config, { ...request, selector })).rejects.toThrow(message);
  });

  it('rejects an answer that holds no streams', async () => {
    const { config } = await answering({ resultType: 'matrix', result: [] });
    await expect(drain(lokiSource, config, request)).rejects.toThrow(/not that of a Loki log query/);
  });

  it('describes the server', async () => {
    const { url } = await answering(['__stream_shard__', 'job']);
    const source = lokiSource.open({ name: 'x', kind: 'loki', address: url, options: {} }, sourceContext());
    expect(await source.check()).toBe('Loki, recent labels: job');
  });
});

describe('loki discovery', () => {
  const records = [
    record(1e9, 'x'.repeat(9000), { namespace: 'shop', zone: 'eu' }),
    record(2e9, 'x'.repeat(5000), { job: 'b' }),
  ];
  async function described(asked: object, limits = {}) {
    const { url } = await started(startLoki(records, limits));
    const source = lokiSource.open({ name: 'x', kind: 'loki', address: url, options: {} }, sourceContext());
    return source.describe({ ...request, selector: '', ...asked });
  }

  it('lists values with their sizes, and selects by the label that covers the most', async () => {
    expect(await described({})).toMatchObject({
      labels: [
        { name: 'namespace', values: [{ value: 'shop', count: 9 }] },
        {
          name: 'job',
          values: [
            { value: 'a', count: 9 },
            { value: 'b', count: 5 },
          ],
        },
        { name: 'zone' },
      ],
      selector: '{job=~".+"}',
      newestMs: sinceMs + 2000,
    });
  });

  it('lists the values of a selector on a server without volumes', async () => {
    const { labels, selector } = await described({ selector: '{job="b"} |= "x"' }, { hasVolumes: false });
    expect(labels).toEqual([{ name: 'job', values: [{ value: 'b' }], total: 1 }]);
    expect(selector).toBeUndefined();
  });

  it('finds the newest record before an empty window', async () => {
    expect((await described({ sinceMs: sinceMs + 60_000 })).newestMs).toBe(sinceMs + 2000);
  });
});
