import { afterEach, describe, expect, it } from 'vitest';
import { documentReader } from '#sources/kinds/opensearch/documents';
import { opensearchSource } from '#sources/kinds/opensearch/index';
import { allows } from '#sources/kinds/opensearch/index-names';
import { drain, serve } from './harness.ts';

const WINDOW = { sinceMs: 1000, untilMs: 9000 };
const COUNT = 1200;
const WHOLE = { total: 2, successful: 2, failed: 0 };

let server: Awaited<ReturnType<typeof serve>> | undefined;
afterEach(() => server?.close());

/** A stand-in for Elasticsearch, which is not packaged, written from its API reference. It renews the id in each answer. */
async function elasticsearch({ version = '8.15.0', rootStatus = 200, result = {}, maxSize = Infinity } = {}) {
  let id = 0;
  server = await serve(({ method, url, body }, response) => {
    const route = `${method} ${url.pathname.replace(/^\/proxy/, '')}`;
    if (route === 'GET /')
      return rootStatus === 200 ? { version: { number: version } } : response.writeHead(rootStatus).end();
    if (route.endsWith(' /app-*/_field_caps'))
      return { indices: body ? ['app-1'] : ['app-0', 'app-1'], fields: { '@timestamp': { date: {} } } };
    if (route === 'POST /app-*/_search') return { timed_out: false, _shards: WHOLE, hits: { hits: [] } };
    if (route === 'POST /app-1/_pit') return { id: `pit${id}` };
    if (route === 'DELETE /_pit') return { succeeded: true };
    if (route !== 'POST /_search') return response.writeHead(400).end('{"error":"no handler found"}');
    const { pit, size, sort, query, search_after: after = [0, -1] } = JSON.parse(body);
    if (pit.id !== `pit${id}` || !('_shard_doc' in sort[1])) return response.writeHead(400).end();
    if (size > maxSize) return response.writeHead(504).end();
    const hits = Array.from({ length: COUNT }, (_, at) => ({
      _index: 'app-1',
      _id: `${at}`,
      _source: { host: 'n1', message: `row ${at}` },
      sort: [2000, (at < 700 ? 0 : 2 ** 32) + at],
    })).filter((hit) => query.bool.filter[0].range['@timestamp'].gte <= 2000 && hit.sort[1] > after[1]);
    const found = { total: { value: COUNT }, hits: hits.slice(0, size) };
    return { pit_id: `pit${++id}`, timed_out: false, _shards: WHOLE, hits: found, ...result };
  });
  return server;
}

const read = (address: string, env = {}, options = {}) =>
  drain(opensearchSource, { address, options }, WINDOW, env);

describe('Elasticsearch', () => {
  it.each([200, 403])('pages with its own paths if the root answers %i', async (rootStatus) => {
    const { url, requests } = await elasticsearch({ rootStatus });
    const { files, missing } = await read(`${url}/app-*`);
    expect(files['n1.log'].map((line) => line.slice(31))).toEqual(
      Array.from({ length: COUNT }, (_, at) => `row ${at}`),
    );
    expect(missing).toEqual([]);
    const searches = requests.filter((request) => request.url.pathname === '/_search');
    expect(requests.at(-1)).toMatchObject({ method: 'DELETE', body: `{"id":"pit${searches.length}"}` });
  });

  it('takes the path as a prefix if an option names the index', async () => {
    const { url, requests } = await elasticsearch();
    await read(`${url}/proxy`, {}, { index: 'app-*' });
    expect(requests.filter((request) => !request.url.pathname.startsWith('/proxy/'))).toEqual([]);
  });

  it.each([
    [(url: string) => ({ ES_URL: url, ES_API_KEY: 'key', OPENSEARCH_USER: 'a' }), 'ApiKey key'],
    [() => ({ ES_API_KEY: 'key' }), 'ApiKey key'],
    [() => ({ OPENSEARCH_USER: 'a', OPENSEARCH_PASSWORD: 'b' }), 'Basic YTpi'],
    [() => ({ ES_URL: 'http://127.0.0.1:1', ES_API_KEY: 'key' }), undefined],
  ])('sends only the credentials that belong to the server (%#)', async (env, authorization) => {
    const { url, requests } = await elasticsearch();
    await read(`${url}/app-*`, env(url));
    expect(new Set(requests.map(({ headers }) => headers.authorization))).toEqual(new Set([authorization]));
  });

  it('takes the address from ES_URL', async () => {
    const { url } = await elasticsearch();
    expect((await read('', { ES_URL: url }, { index: 'app-*' })).files['n1.log']).toHaveLength(COUNT);
  });

  it.each([
    [{ version: '7.10.2' }, /Elasticsearch 7.10.2. Version 7.12 or later/],
    [{ result: { timed_out: true } }, /timed out/],
    [
      {
        result: {
          _shards: {
            ...WHOLE,
            failed: 1,
            failures: [{ reason: { type: 'es_rejected_execution_exception' } }],
          },
        },
      },
      /429 \(too many requests/,
    ],
    [{ result: { hits: 'none' } }, /not that of OpenSearch or Elasticsearch/],
  ])('fails on %j', async (setup, message) => {
    const { url } = await elasticsearch(setup);
    await expect(read(`${url}/app-*`)).rejects.toThrow(message);
  });

  it.each([
    [{ _shards: { total: 2, successful: 1, failed: 0 } }, /in 1 shard/],
    [
      { _shards: { ...WHOLE, failed: 1, failures: [{ index: 'app-1', reason: { type: 'io' } }] } },
      /of app-1.*\(io\)/,
    ],
    [{ _clusters: { total: 3, successful: 2 } }, /1 of 3 clusters/],
  ])('keeps the rest after %j', async (result, gap) => {
    const { url } = await elasticsearch({ result });
    const { files, missing } = await read(`${url}/app-*`);
    expect(files['n1.log']).toHaveLength(COUNT);
    expect(JSON.stringify(missing[0])).toMatch(gap);
  });

  it('asks for smaller pages after a timeout', async () => {
    const { url } = await elasticsearch({ maxSize: 200 });
    expect((await read(`${url}/app-*`)).files['n1.log']).toHaveLength(COUNT);
  });

  it.each([
    ['8.11.0', false],
    ['8.12.0', true],
  ])('gives the point in time of %s a filter: %s', async (version, hasFilter) => {
    const { url, requests } = await elasticsearch({ version });
    await read(`${url}/app-*`);
    const { body } = requests.find((request) => request.url.pathname === '/app-1/_pit');
    expect(body.includes('index_filter')).toBe(hasFilter);
  });

  it('reports documents that were counted and not sent', async () => {
    const { url } = await elasticsearch({ result: { hits: { total: { value: 7 }, hits: [] } } });
    expect((await read(`${url}/app-*`)).missing).toEqual([expect.objectContaining({ what: '7 documents' })]);
  });
});

describe('scopes', () => {
  it.each([
    ['logs-*,app', 'logs-cart*', true],
    ['logs-*,app', 'app', true],
    ['logs-*-prod', 'logs-cart-prod', true],
    ['logs-*-prod', 'logs-prod', false],
    ['logs-*', 'log*', false],
    ['logs-*,-logs-audit*', 'logs-audit-1', false],
    ['*', '.internal', false],
    ['*', 'remote:logs', false],
    ['*', '_all', false],
  ])('within %s, %s is allowed: %s', (pattern, name, isAllowed) => {
    expect(allows(pattern, name)).toBe(isAllowed);
  });
});

describe('documents', () => {
  function readOne(source: object, options = {}) {
    const { entry, ...rest } = documentReader(options, '@timestamp')(source, 1000);
    const line = entry.text.startsWith('{') ? JSON.parse(entry.text) : { log: entry.text.slice(31) };
    const { time, level, log, message, ...fields } = line;
    const node = entry.file.join('/').slice(0, -'.log'.length);
    return { ...rest, node, level, text: log ?? message, fields };
  }

  it.each([
    [
      'ECS',
      {
        message: 'failed',
        'log.level': 'error',
        log: { logger: 'db', offset: 7, file: { path: '/a' } },
        host: { name: 'worker-1' },
        kubernetes: { pod: { name: 'cart-1' } },
        trace: { id: 'abc' },
        agent: { type: 'filebeat' },
      },
      { node: 'cart-1', text: 'failed', level: 'error', order: 7 },
      { 'log.logger': 'db', 'trace.id': 'abc', 'k8s.pod.name': 'cart-1', 'k8s.node.name': 'worker-1' },
    ],
    [
      'Fluent Bit with a merged line',
      { log: '{"msg":"up","n":1}', msg: 'up', n: 1, stream: 'stdout', kubernetes: { pod_name: 'cart-1' } },
      { node: 'cart-1', text: '{"msg":"up","n":1}' },
      {},
    ],
    [
      'Logstash',
      { '@version': '1', message: 'up', event: { original: 'up' }, host: 'db-1', tags: ['beats'] },
      { node: 'db-1', text: 'up' },
      {},
    ],
    [
      'the OpenSearch exporter',
      {
        body: 'slow',
        severity: { text: 'WARN', number: 13 },
        resource: { 'host.name': 'db-1' },
        attributes: { ms: 9 },
      },
      { node: 'db-1', text: 'slow', level: 'WARN' },
      { ms: 9 },
    ],
    [
      'the Elasticsearch exporter',
      { body: { text: 'slow' }, severity_text: 'WARN', resource: { attributes: { 'service.name': 'cart' } } },
      { node: 'cart', text: 'slow', level: 'WARN' },
      {},
    ],
    [
      'Data Prepper',
      {
        body: 'slow',
        'resource.attributes.k8s@pod@name': 'cart-1',
        'log.attributes.http@status': 503,
        traceId: '',
      },
      { node: 'cart-1', text: 'slow' },
      { 'http.status': 503 },
    ],
  ])('reads those of %s', (_name, source, expected, fields) => {
    expect(readOne(source)).toMatchObject({ ...expected, lacks: [] });
    expect(readOne(source).fields).toEqual(fields);
  });

  it.each([
    [{ host: { name: 'vm-1' }, service: { name: 'cart' } }, 'service=cart/host=vm-1'],
    [{ host: { name: 'cart-1' }, service: { name: 'cart' } }, 'service=cart/host=cart-1'],
    [
      { host: { name: 'vm-1' }, service: { name: 'cart' }, container: { name: 'shop-1' } },
      'service=cart/host=vm-1/container=shop-1',
    ],
  ])('names the node of %j', (source, node) => {
    expect(readOne(source).node).toBe(node);
  });

  it('follows the options', () => {
    const source = { host: 'h', who: { id: 7 }, said: 'up', sev: 'info', http: { status: 200 }, other: 1 };
    const document = readOne(source, {
      node: 'absent,who.id',
      message: 'said',
      level: 'sev',
      fields: 'http',
    });
    expect(document).toMatchObject({ node: '7', text: 'up', level: 'info' });
    expect(document.fields).toEqual({ 'http.status': 200, 'sender.host': 'h' });
  });

  it('keeps a document without known fields, and says what it lacks', () => {
    const document = readOne(JSON.parse('{"what":"up","__proto__":1}'));
    expect(document).toMatchObject({ node: 'unknown', lacks: ['node', 'message'] });
    expect(JSON.stringify(document.fields)).toBe('{"what":"up","__proto__":1}');
  });

  it.each([
    ['1970-01-01T02:00:01.0004+02:00', 1_000_400_000n],
    ['1970-01-01T00:00:01Z', 1_000_000_000n],
    ['1793613600123.456789', 1_000_456_789n],
    ['1793613600.123', 1_000_000_000n],
    [1000, 1_000_000_000n],
  ])('takes the digits beyond the millisecond from %j', (time, timeNs) => {
    expect(readOne({ '@timestamp': time }).timeNs).toBe(timeNs);
  });
});
