import { describe, expect, it, onTestFinished } from 'vitest';
import { prometheusSource } from '#sources/kinds/prometheus';
import { drain, serve, sourceContext } from './harness.ts';

const sinceMs = Date.parse('2026-11-02T10:00:00Z');
const request = { sinceMs, untilMs: sinceMs + 60_000, selector: 'up' };
const sample = (metric: object) => ({ metric, values: [[sinceMs / 1000, '1']] });

async function answering(result: object[], rest = {}, metadata?: object) {
  const server = await serve(({ url }, response) => {
    if (url.pathname === '/api/v1/metadata')
      return metadata ? { data: metadata } : response.writeHead(404).end();
    return { status: 'success', data: { resultType: 'matrix', result }, ...rest };
  });
  onTestFinished(() => server.close());
  return { config: { address: server.url }, requests: server.requests };
}

describe('prometheus', () => {
  it.each([
    ['up', 'query'],
    ['{job="a"}', 'query'],
    ["job:up:sum {path=~\"} or {\", a='\\''} # rate(x)", 'query'],
    ['up{a="1"} or up{a="2"}', 'query_range'],
    ['up offset 1h', 'query_range'],
    ['rate(up[1m])', 'query_range'],
  ])('sends %s to %s', async (selector, endpoint) => {
    const { config, requests } = await answering([]);
    await drain(prometheusSource, config, { ...request, selector });
    expect(requests[1].url.pathname).toBe(`/api/v1/${endpoint}`);
    expect(requests[1].url.searchParams.get('query')?.split('\n')[0]).toBe(selector);
  });

  it.each([
    ['sum by (pod) (calls_total{code="500"})', '# TYPE calls_total counter'],
    ['sum(rate(calls_total[1m])) without (code)', '# TYPE calls_total:sum_rate gauge'],
    ['used_bytes / on (pod) group_left limit_bytes', '# TYPE used_bytes:limit_bytes gauge'],
  ])('names the result of %s', async (selector, declaration) => {
    const { config } = await answering([sample({ pod: 'a' })]);
    const { files } = await drain(prometheusSource, config, { ...request, selector });
    expect(files['a.prom']).toEqual([declaration, `${declaration.split(' ')[2]}{pod="a"} 1 ${sinceMs}`]);
  });

  it('declares types from the metadata, unless targets disagree', async () => {
    const names = ['sent', 'jobs', 'jobs_total', 'jobs_count', 'rpc_sum', 'rpc_count', 'mixed'];
    const [counter, gauge, histogram] = ['counter', 'gauge', 'histogram'].map((type) => ({ type }));
    const metadata = { sent: [counter], jobs: [gauge], rpc: [histogram], mixed: [counter, gauge] };
    const { config } = await answering(
      names.map((__name__) => sample({ __name__ })),
      {},
      metadata,
    );
    const { files } = await drain(prometheusSource, config, request);
    expect(files['metrics.prom'].filter((line) => line.startsWith('#')).sort()).toEqual(
      ['jobs gauge', 'jobs_total counter', 'rpc histogram', 'sent counter'].map((text) => `# TYPE ${text}`),
    );
  });

  it('quotes names that are not plain', async () => {
    const { config } = await answering([sample({ __name__: 'http.calls', 'a\nb': 'c"' })]);
    expect((await drain(prometheusSource, config, request)).files['metrics.prom']).toEqual([
      `{"http.calls","a\\nb"="c\\""} 1 ${sinceMs}`,
    ]);
  });

  it.each([
    [{ warnings: ['remote_read: connection refused'] }, [], 1, 0],
    [{ isPartial: true }, [], 1, 0],
    [{}, [{ metric: {}, histograms: [] }], 1, 0],
    [{ warnings: ['PromQL info: metric might not be a counter'] }, [], 0, 1],
    [{ infos: ['the input was fixed for monotonicity'] }, [], 0, 1],
    [{}, [], 0, 0],
  ])('tells gaps from remarks in %j %j', async (rest, result, gaps, remarks) => {
    const { missing, warnings } = await drain(
      prometheusSource,
      (await answering(result, rest)).config,
      request,
    );
    expect([missing.length, warnings.length]).toEqual([gaps, remarks]);
  });

  it('never asks for more than 11,000 points of a series', async () => {
    const { config, requests } = await answering([]);
    const day = { sinceMs, untilMs: sinceMs + 86_400_000, selector: 'up * 1' };
    await drain(prometheusSource, { ...config, options: { step: '1s' } }, day);
    const points = requests
      .slice(1)
      .map(({ url: { searchParams } }) => searchParams.get('end') - searchParams.get('start') + 1);
    expect(Math.max(...points)).toBeLessThanOrEqual(11_000);
    expect(points.reduce((sum, count) => sum + count)).toBe(86_400);
  });

  it('fails if even the shortest part has too many samples', async () => {
    const server = await serve((_, response) => response.writeHead(422).end('would load too many samples'));
    onTestFinished(() => server.close());
    await expect(drain(prometheusSource, { address: server.url }, request)).rejects.toThrow(
      /too many samples/,
    );
  });

  it.each([
    [504, 'gateway'],
    [422, 'query processing would load too many samples'],
    [500, 'context deadline exceeded'],
  ])('asks for shorter ranges after HTTP %d: %s', async (status, text) => {
    const served: number[] = [];
    const server = await serve(({ url: { searchParams } }, response) => {
      const points = searchParams.get('end') - searchParams.get('start') + 1;
      if (points > 20) return response.writeHead(status).end(text);
      if (searchParams.has('end')) served.push(points);
      return { status: 'success', data: { result: [] } };
    });
    onTestFinished(() => server.close());
    await drain(
      prometheusSource,
      { address: server.url, options: { step: '1s' } },
      { ...request, selector: 'up * 1' },
    );
    expect(served.reduce((sum, count) => sum + count)).toBe(60);
  });

  it('does not take a rate limit for a size limit', async () => {
    const server = await serve((_, response) =>
      response.writeHead(429, { 'retry-after': '600' }).end('the tenant exceeded the limit of requests'),
    );
    onTestFinished(() => server.close());
    await expect(drain(prometheusSource, { address: server.url }, request)).rejects.toThrow(/HTTP 429/);
    expect(server.requests).toHaveLength(2);
  });

  it.each([
    [
      { up: 10, api_errors: 20, huge_requests: 1e6, go_threads: 1, rpc_bucket: 1 },
      0,
      'up|api_errors',
      undefined,
    ],
    [{}, 0, undefined, sinceMs - 60_000],
    [{ up: 1 }, 422, 'up', undefined],
  ])('suggests metrics that fit into one fetch, of %j', async (sizes, refusal, names, newestMs) => {
    const server = await serve(({ url: { pathname, searchParams } }, response) => {
      if (pathname.endsWith('/labels')) return { data: Object.keys(sizes).length > 0 ? ['__name__'] : [] };
      if (pathname.endsWith('/values')) return { data: Object.keys(sizes) };
      if (refusal) return response.writeHead(refusal).end();
      if (searchParams.has('step'))
        return { data: { result: [{ values: [[0, `${sinceMs / 1000 - 60}`]] }] } };
      const result = Object.entries(sizes).map(([__name__, size]) => ({
        metric: { __name__ },
        value: [0, `${size}`],
      }));
      return { data: { result } };
    });
    onTestFinished(() => server.close());
    const source = prometheusSource.open(
      { name: 'm', kind: 'prometheus', address: server.url, options: {} },
      sourceContext(),
    );
    const described = await source.describe?.({ ...request, selector: '' });
    expect(described).toMatchObject({ selector: names && `{__name__=~"${names}"}`, newestMs });
    expect([...server.requests[0].url.searchParams.keys()]).toEqual(['start', 'end', 'limit']);
  });

  it('rejects an empty selector, an unusable step and an answer that is no success', async () => {
    const { config } = await answering([], { status: 'error' });
    await expect(drain(prometheusSource, config, { ...request, selector: '' })).rejects.toThrow(
      /needs a "selector"/,
    );
    await expect(drain(prometheusSource, { options: { step: '0s' } }, request)).rejects.toThrow(
      /"step" must be/,
    );
    await expect(drain(prometheusSource, config, request)).rejects.toThrow(/not that of a Prometheus query/);
  });
});
