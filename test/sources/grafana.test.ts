import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { parseSources } from '#sources/config';
import { checkSource } from '#sources/connection';
import { fetchFrom } from '../servers/support/run.ts';
import { serve } from './harness.ts';
import { startLoki } from './loki-stand-in.ts';
import { otlpTrace, startTempo } from './tempo-stand-in.ts';

const TOKEN = 'viewer-token-0123456789';
const TRACE = 'ab'.repeat(16);
const PAGE = '<!DOCTYPE html><html><head><title>Grafana</title></head></html>';
const startMs = Date.parse('2026-11-02T10:00:00Z');
const window = { since: '2026-11-02T10:00:00Z', until: '2026-11-02T10:10:00Z' };
const logs = { ...window, scope: 'Logs', selector: '{app="cart"}' };
const LISTED = [
  { uid: 'l1', name: 'Logs', type: 'loki' },
  { uid: 't1', name: 'Traces', type: 'tempo' },
  { uid: 'p1', name: 'Metrics', type: 'prometheus' },
  { uid: 'p2', name: 'Old metrics', type: 'prometheus' },
  { uid: 'm1', name: 'Orders', type: 'mysql' },
  { uid: '..', name: 'Odd', type: 'loki' },
];

/** A stand-in for Grafana under `/grafana`: its list of data sources, and its proxy, which drops the caller's login. */
async function grafana(listed = LISTED, routes = ['proxy']) {
  const records = [1, 2, 3].map((i) => ({
    labels: { app: 'cart' },
    timeNs: BigInt(startMs + i) * 1_000_000n,
    line: `line ${i}`,
  }));
  const series = { metric: { __name__: 'up', job: 'cart' }, values: [[startMs / 1000 + 5, '1']] };
  const backends = {
    l1: await startLoki(records),
    t1: await startTempo(new Map([[TRACE, otlpTrace(TRACE, [{ startMs: startMs + 500 }])]])),
    p1: await serve(({ url }) => ({
      status: 'success',
      data: url.pathname.includes('query') ? { resultType: 'matrix', result: [series] } : {},
    })),
  };
  const elsewhere = await serve(() => ({}));
  const server = await serve(async ({ url, headers }, response) => {
    if (headers.authorization !== `Bearer ${TOKEN}`)
      return response.writeHead(401).end(`{"message":"bad ${headers.authorization}"}`);
    if (url.pathname === '/grafana/api/datasources')
      return listed.map((one) => ({ ...one, url: elsewhere.url }));
    const [, proxy, uid, rest] =
      /^\/grafana\/api\/datasources\/(proxy\/)?uid\/(\w+)(?:\/resources)?(\/.*)$/.exec(url.pathname) ?? [];
    const route = proxy ? 'proxy' : 'resources';
    if (uid !== undefined && !routes.includes(route)) return response.writeHead(403).end(`no ${route}`);
    const path = uid === 'l1' && !proxy ? `/loki/api/v1${rest}` : rest;
    if (uid === 'p2') return response.writeHead(302, { location: elsewhere.url }).end();
    if (uid === undefined) return response.writeHead(404).end(PAGE);
    const forwarded = Object.entries(headers).filter(([name]) => name.startsWith('x-')) as [string, string][];
    const answer = await fetch(`${backends[uid].url}${path}${url.search}`, { headers: forwarded });
    return response.writeHead(answer.status).end(await answer.text());
  });
  for (const one of [server, elsewhere, ...Object.values(backends)]) onTestFinished(() => one.close());
  vi.stubEnv('GRAFANA_TOKEN', TOKEN);
  const url = `${server.url}/grafana`;
  return { url, source: `grafana:${url}`, requests: server.requests, elsewhere };
}

afterEach(() => vi.unstubAllEnvs());

describe('grafana', () => {
  it('lists its data sources, names the unreadable ones, and offers to describe one of each type', async () => {
    const answer = await fetchFrom((await grafana()).source, { ...window, describe: true });
    expect(answer.sources[0].scopes.values).toEqual(['Logs', 'Traces', 'Metrics', 'Old metrics']);
    expect(answer.warnings[0]).toMatch(/Orders \(mysql\).*Odd \(loki\)/);
    expect(answer.next_steps.map((step) => step.arguments)).toMatchObject(
      ['Logs', 'Traces', 'Metrics'].map((scope) => ({ scope, describe: true })),
    );
  });

  it('describes a data source in its own language', async () => {
    const answer = await fetchFrom((await grafana()).source, { ...window, describe: true, scope: 'tempo' });
    expect(answer.sources[0]).toMatchObject({
      signal: 'traces',
      selector: expect.stringMatching(/^TraceQL/),
    });
    expect(answer.next_steps[0]).toMatchObject({ arguments: { scope: 'Traces' }, why: 'fetch these traces' });
  });

  it.each([
    ['Logs', '{app="cart"}', 'logs', 3],
    ['t1', '', 'traces', 1],
    ['traces', TRACE, 'traces', 1],
    ['Metrics', 'up', 'metrics', 1],
  ])('fetches %s %s', async (scope, selector, signal, records) => {
    const answer = await fetchFrom((await grafana()).source, { ...window, scope, selector });
    expect(answer).toMatchObject({ signal, records, complete: true });
  });

  it.each([
    ['Logs', '{app="cart"}', 3],
    ['Metrics', 'up', 1],
  ])('reads %s as a resource where the proxy is closed', async (scope, selector, records) => {
    const { source, requests } = await grafana(LISTED, ['resources']);
    expect(await fetchFrom(source, { ...window, scope, selector })).toMatchObject({
      records,
      complete: true,
    });
    expect(requests.filter(({ url }) => url.pathname.includes('/proxy/'))).toHaveLength(1);
  });

  it('reports the refusal of the proxy if both routes are closed', async () => {
    await expect(fetchFrom((await grafana(LISTED, [])).source, logs)).rejects.toThrow(/403: no proxy/);
  });

  it.each([
    ['grafana-amazonprometheus-datasource', 'proxy'],
    ['grafana-azureprometheus-datasource', 'resources'],
  ])('reads %s by its %s', async (type, route) => {
    const { source } = await grafana([{ uid: 'p1', name: 'Managed', type }], [route]);
    const answer = await fetchFrom(source, { ...window, scope: 'prometheus', selector: 'up' });
    expect(answer).toMatchObject({ signal: 'metrics', records: 1 });
  });

  it.each([true, false])('sends GRAFANA_ORG_ID only to the server that it is set for: %s', async (isOwn) => {
    const { url, source, requests } = await grafana();
    vi.stubEnv('GRAFANA_ORG_ID', '2');
    vi.stubEnv('GRAFANA_URL', isOwn ? url : (await grafana()).url);
    await fetchFrom(`${source}#token_env=GRAFANA_TOKEN`, logs);
    const sent = new Set(requests.map(({ headers }) => headers['x-grafana-org-id']));
    expect([...sent]).toEqual([isOwn ? '2' : undefined]);
  });

  it('needs no scope for its only data source, and continues a cut fetch', async () => {
    const { source } = await grafana(LISTED.slice(0, 1));
    const cut = await fetchFrom(source, { ...window, selector: logs.selector, max_records: 2 });
    expect(cut.complete).toBe(false);
    expect(await fetchFrom(source, { resume: cut.path })).toMatchObject({ records: 3, complete: true });
  });

  it.each([
    [undefined, /Several data sources fit.*Logs, Traces/],
    ['prometheus', /Several data sources fit/],
    ['Lgs', /no Loki, Tempo or Prometheus data source "Lgs".*Logs/],
    ['Orders', /data source "Orders"/],
    ['..', /data source "\.\."/],
  ])('refuses the scope %s without using the proxy', async (scope, message) => {
    const { source, requests } = await grafana();
    await expect(fetchFrom(source, { ...window, scope })).rejects.toThrow(message);
    expect(requests.filter(({ url }) => url.pathname !== '/grafana/api/datasources')).toEqual([]);
  });

  it('says which permission is needed when no data source is listed', async () => {
    await expect(fetchFrom((await grafana([])).source, logs)).rejects.toThrow('datasources:read');
  });

  it("sends its token only to Grafana, and not Loki's login or tenant", async () => {
    const { source, requests, elsewhere } = await grafana();
    vi.stubEnv('LOKI_BEARER_TOKEN', 'loki-token-0123456789');
    vi.stubEnv('LOKI_ORG_ID', 'other-tenant');
    await fetchFrom(source, logs);
    await expect(fetchFrom(source, { ...window, scope: 'p2', selector: 'up' })).rejects.toThrow('redirects');
    expect(JSON.stringify(requests)).not.toMatch(/loki-token|other-tenant/);
    expect(elsewhere.requests).toEqual([]);
  });

  it('withholds a token that is set for another Grafana', async () => {
    const { source, requests, elsewhere } = await grafana();
    vi.stubEnv('GRAFANA_URL', elsewhere.url);
    await expect(fetchFrom(source, logs)).rejects.toThrow('set for another server');
    expect(requests[0].headers.authorization).toBeUndefined();
  });

  it('is checked with the address and token of its variables, and hides a refused token', async () => {
    const { url } = await grafana();
    const check = (token: string) =>
      checkSource(parseSources(['g=grafana'], {})[0], {
        GRAFANA_URL: url,
        GRAFANA_SERVICE_ACCOUNT_TOKEN: token,
      });
    expect(await check(TOKEN)).toMatchObject({ ok: true, text: expect.stringContaining('Logs (loki)') });
    const { text } = await check('wrongvalue');
    expect(text).toContain('HTTP 401');
    expect(text).not.toContain('wrongvalue');
  });

  it.each([200, 404])('is suggested when another kind gets its page with status %i', async (status) => {
    let page = PAGE;
    const server = await serve((_request, response) => response.writeHead(status).end(page));
    onTestFinished(() => server.close());
    const failure = () => fetchFrom(`tempo:${server.url}`, window).catch(String);
    expect(await failure()).toContain('NAME=grafana:URL');
    page = '<html><title>nginx</title></html>';
    expect(await failure()).not.toContain('grafana');
  });
});
