import { describe, expect, it, onTestFinished } from 'vitest';
import { jaegerSource } from '#sources/kinds/jaeger';
import { drain, serve, sourceContext } from './harness.ts';
import { otlpTrace } from './tempo-stand-in.ts';

const sinceMs = Date.parse('2026-11-02T10:00:00Z');
const request = { sinceMs, untilMs: sinceMs + 60_000, selector: 'api' };

function trace(traceID: string, offsetsUs: number[], extra = {}) {
  const spans = offsetsUs.map((offsetUs, index) => ({
    traceID,
    spanID: `${traceID}-${index}`,
    operationName: 'GET /',
    startTime: sinceMs * 1000 + offsetUs,
    duration: 1500,
    processID: 'p1',
    ...extra,
  }));
  return { traceID, spans, processes: { p1: { serviceName: 'api', tags: null } } };
}

/** A release without `api/v3`, on a backend that leaves out both bounds of a search. */
async function jaegerWith(traces: ReturnType<typeof trace>[], errors: object[] | null = null) {
  const server = await serve(({ url }, response) => {
    if (url.pathname.startsWith('/api/v3')) return response.end('<!doctype html>');
    if (url.pathname === '/api/services') return { data: ['api', 'my shop', 'jaeger-query'] };
    const [start, end, limit] = ['start', 'end', 'limit'].map((name) => Number(url.searchParams.get(name)));
    const found = traces.filter(({ spans }) =>
      spans.some(({ startTime }) => startTime > start && startTime < end),
    );
    return { data: found.slice(-limit), total: 0, errors };
  });
  onTestFinished(() => server.close());
  const searches = () =>
    server.requests.filter(({ url }) => url.search).map(({ url }) => Object.fromEntries(url.searchParams));
  return { config: { address: server.url }, searches };
}

describe('jaeger', () => {
  it.each([
    ['', [{ service: 'api' }, { service: 'my shop' }]],
    ['"my shop",service=api', [{ service: 'my shop' }, { service: 'api' }]],
    ['jaeger-query', [{ service: 'jaeger-query' }]],
    ['api operation="a \\"b\\"&c" minDuration=1s', [{ operation: 'a "b"&c', minDuration: '1s' }]],
    ['api limit=1 __proto__=x', [{ limit: '500', tags: '{"limit":"1","__proto__":"x"}' }]],
  ])('turns the selector [%s] into parameters', async (selector, expected) => {
    const { config, searches } = await jaegerWith([]);
    await drain(jaegerSource, config, { ...request, selector });
    expect(searches()).toMatchObject(expected);
  });

  it.each([
    ['api operation="open', /cannot be read from character 5/],
    ['api error=', /cannot be read/],
    ['api a=1 a=2', /has a= twice/],
    ['api,apj', /no service "apj"/],
  ])('rejects the selector %s', async (selector, message) => {
    const { config } = await jaegerWith([]);
    await expect(drain(jaegerSource, config, { ...request, selector })).rejects.toThrow(message);
  });

  it('finds traces on the bounds of parts once, and keeps the cursor small', async () => {
    const traces = Array.from({ length: 240 }, (_, i) =>
      trace(`t${i}`, [i * 250_000, i * 250_000 + 900_000]),
    );
    const { config } = await jaegerWith(traces);
    const { files, pages } = await drain(jaegerSource, { ...config, options: { limit: '20' } }, request);
    expect(new Set(files['api.jsonl']).size).toBe(480);
    expect(files['api.jsonl']).toHaveLength(480);
    expect(Math.max(...pages.map(({ cursor }) => cursor.written.length))).toBeLessThan(12);
  });

  it('ends a limited fetch with a whole trace', async () => {
    const { config } = await jaegerWith([trace('a', [1, 2, 3]), trace('b', [4])]);
    const { files, pages } = await drain(jaegerSource, config, { ...request, maxRecords: 2 });
    expect(files['api.jsonl']).toHaveLength(3);
    expect(pages.at(-1)?.isLast).toBe(false);
  });

  it('reports traces that the server could not load', async () => {
    const { config } = await jaegerWith([trace('a', [1])], [{ msg: 'trace not found', traceID: 'b' }]);
    expect((await drain(jaegerSource, config, request)).missing).toEqual([
      { what: 'trace b', why: 'Jaeger reported: trace not found' },
    ]);
  });

  const tags = (values: object) => Object.entries(values).map(([key, value]) => ({ key, value }));
  it('keeps every tag of the process', async () => {
    const process = {
      serviceName: 'api',
      tags: tags({ 'process.runtime.version': '21', 'os.type': 'linux' }),
    };
    const { config } = await jaegerWith([
      { ...trace('a', [1], { warnings: ['skew'] }), processes: { p1: process } },
    ]);
    const [line] = (await drain(jaegerSource, config, request)).files['api.jsonl'];
    expect(JSON.parse(line)).toMatchObject({ process, warnings: ['skew'] });
  });

  it('rejects another kind of server, and an unusable limit', async () => {
    const server = await serve(() => ({ status: 'ok' }));
    onTestFinished(() => server.close());
    await expect(drain(jaegerSource, { address: server.url }, request)).rejects.toThrow(/not that of Jaeger/);
    await expect(drain(jaegerSource, { options: { limit: 'all' } }, request)).rejects.toThrow(
      /"limit" must be/,
    );
  });
});

describe('jaeger with only api/v3', () => {
  const id = 'a1'.repeat(16);
  const found = { result: otlpTrace(id, [{ startMs: sinceMs + 30_000 }]) };
  const refuse = (response, status: number, message: string) =>
    response.writeHead(status).end(JSON.stringify({ error: { httpCode: status, message } }));
  async function current(search: (query: URLSearchParams, response) => unknown, hasOldApi = false) {
    const server = await serve(({ url }, response) => {
      if (url.pathname === '/api/v3/services') return { services: ['api'] };
      if (url.pathname === '/api/v3/operations') return { operations: [{ name: 'GET /' }] };
      if (url.pathname === '/api/v3/traces') return search(url.searchParams, response);
      if (url.pathname === `/api/v3/traces/${id}`) return found;
      if (url.pathname.startsWith('/api/v3/traces/')) return refuse(response, 404, 'trace not found');
      if (hasOldApi) return { data: url.pathname === '/api/services' ? ['api'] : [] };
      return response.writeHead(404).end('404 page not found');
    });
    onTestFinished(() => server.close());
    return { config: { address: server.url }, requests: server.requests };
  }
  const boundsOf = (query: URLSearchParams) =>
    ['Min', 'Max'].map((end) => Date.parse(query.get(`query.startTime${end}`) ?? ''));

  it('takes 404 for no match, and asks for less after a timeout', async () => {
    const { config } = await current((query, response) => {
      const [min, max] = boundsOf(query);
      if (max - min > 20_000) return refuse(response, 500, 'context deadline exceeded');
      return min <= sinceMs + 30_000 && max >= sinceMs + 30_000
        ? found
        : refuse(response, 404, 'No traces found');
    });
    const { files, missing } = await drain(jaegerSource, config, request);
    expect(files['api.jsonl'].map((line) => JSON.parse(line).traceId)).toEqual([id]);
    expect(missing).toEqual([]);
  });

  it.each([
    [404, 'no such route', /HTTP 404/],
    [429, 'timeout in the queue', /HTTP 429/],
  ])('reports HTTP %d: %s', async (status, text, message) => {
    const { config, requests } = await current((_, response) =>
      refuse(response.setHeader('retry-after', '600'), status, text),
    );
    await expect(drain(jaegerSource, config, request)).rejects.toThrow(message);
    expect(requests).toHaveLength(2);
  });

  it.each([
    [true, '/api/traces', 'tags'],
    [false, '/api/v3/traces', 'query.attributes'],
  ])('sends tags to the old API if there is one (%s)', async (hasOldApi, path, parameter) => {
    const { config, requests } = await current(() => found, hasOldApi);
    await drain(jaegerSource, config, { ...request, selector: 'error=true' });
    const { pathname, searchParams } = requests.at(-1).url;
    expect([pathname, searchParams.get(parameter)]).toEqual([path, '{"error":"true"}']);
  });

  it('reports an error that follows some traces', async () => {
    const lines = [found, { error: { message: 'storage failed' } }].map((one) => JSON.stringify(one));
    const { config } = await current((_, response) => response.end(lines.join('\n')));
    const { files, missing } = await drain(jaegerSource, config, request);
    expect(files['api.jsonl']).toHaveLength(1);
    expect(missing).toEqual([{ what: 'some traces', why: 'Jaeger reported: storage failed' }]);
  });

  it('fetches a trace by its id, outside the window too', async () => {
    const { config } = await current(() => found);
    const earlier = { sinceMs: 0, untilMs: 1 };
    expect((await drain(jaegerSource, config, { ...earlier, traceId: id })).files['api.jsonl']).toHaveLength(
      1,
    );
    await expect(drain(jaegerSource, config, { ...earlier, traceId: 'ff' })).rejects.toThrow(/no trace ff/);
  });

  it('describes services, operations and a newest trace before the window', async () => {
    const { config } = await current(() => found);
    const source = jaegerSource.open({ name: 't', kind: 'jaeger', options: {}, ...config }, sourceContext());
    const later = { sinceMs: sinceMs + 3_600_000, untilMs: sinceMs + 7_200_000, selector: '' };
    expect(await source.describe?.(later)).toMatchObject({
      labels: [{ values: [{ value: 'api' }] }, { values: [{ value: 'GET /' }] }],
      newestMs: sinceMs + 30_000,
    });
  });
});

describe('a trace with a warning', () => {
  const CUT = 'trace has more than 2 spans, showing first 2 spans only';

  it.each([
    [{ warnings: [CUT] }, 1],
    [{ tags: [{ key: '@jaeger@warnings', value: CUT }] }, 1],
    [{ warnings: ['clock skew adjustment disabled'] }, 0],
    [{ tags: [{ key: 'note', value: CUT }] }, 0],
  ])('%j has %i gaps', async (extra, gaps) => {
    const { config } = await jaegerWith([trace('a1', [10, 20], extra)]);
    const { files, missing } = await drain(jaegerSource, config, request);
    expect([files['api.jsonl'].length, missing.length]).toEqual([2, gaps]);
  });

  it('is incomplete when it is fetched by id through api/v3', async () => {
    const value = { arrayValue: { values: [{ stringValue: CUT }] } };
    const more = { attributes: [{ key: '@jaeger@warnings', value }] };
    const traceId = 'ab'.repeat(16);
    const result = otlpTrace(traceId, [{ startMs: sinceMs, more }]);
    const server = await serve(({ url }) =>
      url.pathname.endsWith('/services') ? { services: [] } : { result },
    );
    onTestFinished(() => server.close());
    const { missing } = await drain(jaegerSource, { address: server.url }, { ...request, traceId });
    expect(missing).toMatchObject([{ why: expect.stringContaining('max_trace_size') }]);
  });
});
