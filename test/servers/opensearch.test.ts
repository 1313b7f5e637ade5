import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { formatNanos } from '#formats/captures/log-entry';
import { opensearchSource } from '#sources/kinds/opensearch/index';
import { drain, sourceContext } from '../sources/harness.ts';
import { INCIDENTS, loadIncident, type StoredLine } from './support/incidents.ts';
import { startOpenSearch } from './support/opensearch.ts';
import { fetchFrom, firstFinding } from './support/run.ts';

const START_MS = Date.parse('2026-11-02T10:00:00Z');
const WINDOW = { sinceMs: START_MS, untilMs: START_MS + 60_000 };
const NANOS = { properties: { '@timestamp': { type: 'date_nanos' } } };

/** How collectors store a line. */
const COLLECTORS = {
  filebeat: ({ node, timeNs, text }: StoredLine, offset: number) => ({
    '@timestamp': `${formatNanos(timeNs).slice(0, 23)}Z`,
    message: text,
    host: { name: node },
    log: { offset, file: { path: '/var/log/app.log' } },
    agent: { type: 'filebeat' },
    ecs: { version: '8.0.0' },
  }),
  fluentbit: ({ node, timeNs, text }: StoredLine) => ({
    '@timestamp': formatNanos(timeNs),
    log: `${text}\n`,
    stream: 'stderr',
    kubernetes: { pod_name: node, host: 'worker-1' },
  }),
  otel: ({ node, timeNs, text }: StoredLine) => ({
    '@timestamp': formatNanos(timeNs),
    body: text,
    resource: { 'k8s.pod.name': node, 'service.name': 'db' },
  }),
};

const line = (offsetMs: number, message: string, host = 'n1') => ({
  '@timestamp': new Date(START_MS + offsetMs).toISOString(),
  host,
  message,
});

/** Two timestamps, and every document several times. */
const TIED = Array.from({ length: 6000 }, (_, at) => line(at % 2, `row ${at % 2000}`));

let server: Awaited<ReturnType<typeof startOpenSearch>>;

beforeAll(async () => {
  server = await startOpenSearch();
  await server.load('tied-a', TIED);
  await server.load('tied-b', TIED, NANOS);
  await server.load('few', [
    line(0, 'disk full', 'n1'),
    line(1, 'disk "ok" }', 'n2'),
    line(2, 'full stop', 'n3'),
  ]);
});
afterAll(() => server?.stop());

function read(index: string, request = {}, options = {}) {
  return drain(opensearchSource, { address: `${server.url}/${index}`, options }, { ...WINDOW, ...request });
}

const texts = ({ pages }) => pages.flatMap(({ entries }) => entries.map(({ text }) => text.slice(31)));
const openViews = async () => (await server.call('GET', '/_search/point_in_time/_all')).pits;
const ALL_TIED = [...TIED, ...TIED].map(({ message }) => message).sort();

describe('OpenSearch', () => {
  it.each(INCIDENTS.map((name, at) => [name, Object.keys(COLLECTORS)[at % 3]]))(
    'gives the same first finding as the files of %s, stored by %s',
    async (name, collector) => {
      const { folder, lines, since, until } = loadIncident(name);
      await server.load(name, lines.map(COLLECTORS[collector]));
      const answer = await fetchFrom(`opensearch:${server.url}#index=${name}`, { since, until });
      expect(answer).toMatchObject({ complete: true, records: lines.length });
      expect(await firstFinding(answer.path)).toEqual(await firstFinding(folder));
    },
  );

  it('returns each of many documents on one timestamp, from indices in milliseconds and nanoseconds', async () => {
    const result = await read('tied-*');
    expect(texts(result).sort()).toEqual(ALL_TIED);
    expect(result.missing).toEqual([]);
    expect(await openViews()).toEqual([]);
  });

  it('continues in a new point in time, after a merge has renumbered the documents', async () => {
    const parts = [await read('tied-*', { maxRecords: 3500 })];
    expect(await openViews()).toEqual([]);
    await server.call('POST', '/tied-*/_forcemerge?max_num_segments=1');
    await server.call('POST', '/tied-*/_refresh');
    for (let last = parts[0].pages.at(-1); !last.isLast; last = parts.at(-1).pages.at(-1))
      parts.push(await read('tied-*', { maxRecords: 3500, cursor: last.cursor }));
    expect(parts.map((part) => texts(part).length)).toEqual([3500, 3500, 3500, 1500]);
    expect(parts.flatMap(texts).sort()).toEqual(ALL_TIED);
  });

  it('takes in a document that arrives at the timestamp where a fetch was cut', async () => {
    await server.load('late', [line(0, 'a'), line(0, 'b'), line(0, 'c')]);
    const first = await read('late', { maxRecords: 2 });
    await server.add('late', [line(0, 'd')]);
    const rest = await read('late', { cursor: first.pages.at(-1).cursor });
    expect([...texts(first), ...texts(rest)].sort()).toEqual(['a', 'b', 'c', 'd']);
  });

  it('keeps the order of lines across bursts, gaps and a small result window', async () => {
    const documents = Array.from({ length: 1500 }, (_, at) => ({
      ...line(Math.floor(at / 300) ** 7 + Math.floor(at / 7), `row ${at}`),
      log: { offset: at },
    }));
    await server.load('bursts', documents.toReversed(), NANOS, { max_result_window: 100 });
    expect(texts(await read('bursts'))).toEqual(documents.map(({ message }) => message));
  });

  it.each([{}, NANOS])(
    'includes the start of the window and not its end, with the mapping %j',
    async (mapping) => {
      const index = `edges-${Object.keys(mapping).length}`;
      const times = ['09:59:59.999999999', '10:00:00.000000000', '10:00:59.999999999', '10:01:00.000000000'];
      await server.load(
        index,
        times.map((time) => ({ '@timestamp': `2026-11-02T${time}Z`, host: 'n1', message: 'x' })),
        mapping,
      );
      expect((await read(index)).files['n1.log']).toEqual(
        times.slice(1, 3).map((time) => `2026-11-02T${time}Z x`),
      );
    },
  );

  it.each([
    ['disk full', ['n1']],
    ['host:(n2 OR n3) AND NOT message:stop', ['n2']],
    ['message.keyword:"disk \\"ok\\" }"', ['n2']],
    ['_index:tied-a', []],
  ])('selects by %s', async (selector, nodes) => {
    expect(Object.keys((await read('few', { selector })).files)).toEqual(nodes.map((node) => `${node}.log`));
  });

  it('keeps the window whatever the selector says', async () => {
    const selector = '*:* OR @timestamp:[* TO *]';
    expect(texts(await read('few', { selector, untilMs: START_MS + 1 }))).toEqual(['disk full']);
  });

  it.each([
    ['few', '"}}],"match_all":{', {}, /rejects "selector".*Lucene/],
    ['few', 'path:/var/log/(', {}, /rejects "selector"/],
    ['absent', '', {}, /No index fits 'absent'/],
    ['few,absent-*', '', {}, /No index fits.*absent-\*/],
    ['', '', {}, /No index fits 'logs-\*,.*#index=/],
    ['few', '', { time: 'host' }, /type date among: host/],
  ])(
    'rejects the index %j with the selector %j and options %j',
    async (index, selector, options, message) => {
      await expect(read(index, { selector }, options)).rejects.toThrow(message);
      expect(await openViews()).toEqual([]);
    },
  );

  it('reads a data stream that has a default name', async () => {
    await server.call('PUT', '/_index_template/logs', { index_patterns: ['logs-*'], data_stream: {} });
    await server.call('POST', '/logs-app/_doc?refresh=true', line(0, 'streamed'));
    expect(texts(await read(''))).toEqual(['streamed']);
  });

  it('names the indices and documents that it cannot read', async () => {
    await server.load('mixed-good', [line(0, 'kept')]);
    await server.load('mixed-other', [{ at: '2026-11-02T10:00:00Z' }]);
    await server.load('mixed-bare', [line(0, 'lost')], { _source: { enabled: false } });
    const result = await read('mixed-*');
    expect(texts(result)).toEqual(['kept']);
    expect(result.warnings).toEqual([expect.stringContaining('mixed-other')]);
    expect(result.missing).toEqual([
      expect.objectContaining({ what: expect.stringContaining('mixed-bare') }),
    ]);
  });

  it('separates pods of one name in two namespaces', async () => {
    const pod = (namespace: string) => ({
      ...line(0, 'up'),
      kubernetes: { namespace, pod: { name: 'db-0' } },
    });
    await server.load('pods', ['prod', 'prod', 'test'].map(pod));
    expect(Object.keys((await read('pods')).files).sort()).toEqual([
      'namespace=prod/pod=db-0.log',
      'namespace=test/pod=db-0.log',
    ]);
  });

  it('keeps the rest if the shards of one index are unassigned', async () => {
    await server.load('red-good', [line(0, 'kept')]);
    const settings = { 'index.routing.allocation.require._name': 'no-such-node' };
    await server.call('PUT', '/red-lost?wait_for_active_shards=0', { settings, mappings: NANOS });
    const result = await read('red-*');
    expect(texts(result)).toEqual(['kept']);
    expect(result.missing).toEqual([expect.objectContaining({ what: expect.stringContaining('1 shard') })]);
  });

  it('keeps the rest if one shard of an index is unassigned', async () => {
    const settings = {
      number_of_shards: 2,
      number_of_replicas: 0,
      'routing.allocation.total_shards_per_node': 1,
    };
    await server.call('PUT', '/half?wait_for_active_shards=0', { settings, mappings: NANOS });
    for (const routing of ['a', 'b', 'c', 'd'])
      await server
        .call('POST', `/half/_doc?refresh=true&timeout=500ms&routing=${routing}`, line(0, 'kept'))
        .catch(() => {});
    const result = await read('half');
    expect(texts(result)).toContain('kept');
    expect(result.missing[0].what).toContain('1 shard');
  });

  it('opens only the indices of the window, and reports a limit on open shards as a 429', async () => {
    await server.load('days-old', [line(-86_400_000, 'old')]);
    await server.load('days-new', [line(0, 'new')]);
    const limit = (max: number | null) =>
      server.call('PUT', '/_cluster/settings', { transient: { 'search.max_open_pit_context': max } });
    await limit(4);
    onTestFinished(() => limit(null));
    expect(await read('days-*').then((result) => [texts(result), result.missing])).toEqual([['new'], []]);
    await expect(read('days-*', { sinceMs: 0 })).rejects.toThrow(/429/);
    expect(await openViews()).toEqual([]);
  });

  it('keeps the filter of an alias', async () => {
    await server.call('PUT', '/few/_alias/first', { filter: { term: { host: 'n1' } } });
    expect(texts(await read('first'))).toEqual(['disk full']);
  });

  it('describes indices and fields, and fetches one index', async () => {
    const pod = (at: number) => ({
      ...line(at, 'up'),
      id: `r${at}`,
      kubernetes: { namespace: at ? 'shop' : 'test' },
    });
    await server.load('shop-a', [0, 1, 2].map(pod));
    await server.load('shop-b', [line(-5000, 'old')]);
    const config = { name: 'test', kind: 'opensearch', address: `${server.url}/shop-*`, options: {} };
    const source = opensearchSource.open(config, sourceContext());
    expect(await source.describe({ ...WINDOW, selector: '' })).toEqual({
      labels: [
        {
          name: 'kubernetes.namespace.keyword',
          values: [
            { value: 'shop', count: 2 },
            { value: 'test', count: 1 },
          ],
        },
        { name: 'host.keyword', values: [{ value: 'n1', count: 3 }] },
      ],
      scopes: { name: 'index', values: [{ value: 'shop-a', count: 3 }, { value: 'shop-b' }] },
      newestMs: START_MS + 2,
      warnings: [],
    });
    expect((await source.describe({ ...WINDOW, selector: '', scope: 'shop-b' })).newestMs).toBe(
      START_MS - 5000,
    );
    expect(texts(await read('shop-*', { scope: 'shop-b', sinceMs: 0 }))).toEqual(['old']);
    await expect(read('shop-*', { scope: 'few' })).rejects.toThrow(/within the source's own/);
    await expect(read('shop-*', { scope: 'shop-c' })).rejects.toThrow(/No index fits the "scope"/);
  });

  it('describes the server and its indices', async () => {
    const config = { name: 'test', kind: 'opensearch', address: `${server.url}/tied-*`, options: {} };
    expect(await opensearchSource.open(config, sourceContext()).check()).toMatch(
      /^OpenSearch \d+\.\d+.*, 2 indices in tied-\*, time field @timestamp$/,
    );
  });

  it('says so if an index is deleted in mid-fetch', async () => {
    const documents = Array.from({ length: 1000 }, (_, at) => line(at, 'x'));
    for (const index of ['gone-a', 'gone-b']) await server.load(index, documents);
    const config = { name: 'test', kind: 'opensearch', address: `${server.url}/gone-*`, options: {} };
    const source = opensearchSource.open(config, sourceContext());
    const pages = source.fetch({ ...WINDOW, selector: '', maxRecords: Infinity })[Symbol.asyncIterator]();
    await pages.next();
    await server.call('DELETE', '/gone-b');
    const said = await pages.next().then(({ value }) => JSON.stringify(value.missing), String);
    await pages.return();
    expect(said).toMatch(/gone-b|shard|context/);
  });

  it('is incomplete if the server dies in mid-fetch', async () => {
    const window = { since: '2026-11-02T10:00:00Z', until: '2026-11-02T10:01:00Z' };
    const onProgress = (bytes: number) => bytes > 0 && void server.kill();
    const answer = await fetchFrom(`opensearch:${server.url}/tied-*`, window, { onProgress });
    expect(answer.complete).toBe(false);
    expect(answer.records).toBeLessThan(ALL_TIED.length);
  });
});
