import { describe, expect, it, onTestFinished } from 'vitest';
import { jaegerSource } from '../../../src/input/sources/kinds/jaeger.ts';
import { drain, serve } from './harness.ts';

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

/** A backend that leaves out both bounds of a search. */
async function jaegerWith(traces: ReturnType<typeof trace>[], errors: object[] | null = null) {
  const server = await serve(({ url }) => {
    if (url.pathname === '/api/services') return { data: ['api', 'my shop', 'jaeger-query'] };
    const [start, end, limit] = ['start', 'end', 'limit'].map((name) => Number(url.searchParams.get(name)));
    const found = traces.filter(({ spans }) =>
      spans.some(({ startTime }) => startTime > start && startTime < end),
    );
    return { data: found.slice(-limit), total: 0, errors };
  });
  onTestFinished(() => server.close());
  const searches = () => server.requests.slice(1).map(({ url }) => Object.fromEntries(url.searchParams));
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
    ['api,apj', /no service "apj". Its services: api,/],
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
  it.each([
    [
      { tags: tags({ error: true }), logs: [{ fields: tags({ message: 'timeout' }) }] },
      'error',
      'GET / failed: timeout',
    ],
    [{ tags: tags({ 'http.status_code': 503 }) }, 'error', 'GET / failed: HTTP 503'],
    [{ tags: tags({ error: false, 'http.status_code': 404 }) }, 'info', 'GET /'],
    [{ tags: null, logs: [{ fields: tags({ message: 'cache miss' }) }] }, 'info', 'GET /'],
  ])('describes the span %j', async (extra, level, msg) => {
    const { config } = await jaegerWith([trace('a', [1], extra)]);
    const [line] = (await drain(jaegerSource, config, request)).files['api.jsonl'];
    expect(JSON.parse(line)).toMatchObject({
      time: '2026-11-02T10:00:00.000001Z',
      level,
      msg,
      duration_ms: 1.5,
    });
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
