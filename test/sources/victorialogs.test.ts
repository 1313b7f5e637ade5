import { describe, expect, it, onTestFinished } from 'vitest';
import { formatNanos } from '#formats/captures/log-entry';
import { victorialogsSource } from '#sources/kinds/victorialogs';
import { drain, serve, sourceContext } from './harness.ts';
import { startVictoriaLogs } from './victorialogs-stand-in.ts';

const sinceMs = Date.parse('2026-11-02T10:00:00Z');
const request = { sinceMs, untilMs: sinceMs + 3_600_000, selector: '' };
const row = (offsetNs: number, _msg: string, fields = {}) => ({
  _time: formatNanos(BigInt(sinceMs) * 1_000_000n + BigInt(offsetNs)),
  _stream: '{app="a"}',
  app: 'a',
  _msg,
  ...fields,
});
const many = (count: number, offsetOf: (at: number) => number) =>
  Array.from({ length: count }, (_, at) => row(offsetOf(at), `line ${at % 9000}`));
const textsOf = ({ pages }) => pages.flatMap(({ entries }) => entries.map(({ text }) => text.slice(31)));

async function started(rows: Record<string, string>[], limits = {}, options = {}) {
  const server = await startVictoriaLogs(rows, limits);
  onTestFinished(() => server.close());
  return { name: 'v', kind: 'victorialogs', address: server.url, options };
}

describe('victorialogs', () => {
  it('reads pages, ties and repeated lines once each, also when it is continued', async () => {
    const rows = many(12_000, (at) => (at < 5500 ? 7 : at >> 2));
    const config = await started(rows);
    const whole = textsOf(await drain(victorialogsSource, config, request));
    expect(whole.toSorted()).toEqual(rows.map(({ _msg }) => _msg).sort());
    const pages = [];
    while (!pages.at(-1)?.isLast) {
      const next = { ...request, maxRecords: 4001, cursor: pages.at(-1)?.cursor };
      pages.push(...(await drain(victorialogsSource, config, next)).pages);
    }
    expect(textsOf({ pages })).toEqual(whole);
  });

  it('includes the start of the window and leaves out its end', async () => {
    const config = await started([-1, 0, 3.6e12 - 1, 3.6e12].map((ns) => row(ns, `${ns}`)));
    expect(textsOf(await drain(victorialogsSource, config, request))).toEqual(['0', `${3.6e12 - 1}`]);
  });

  it('divides the range after a timeout in mid-answer', async () => {
    const rows = many(60, (at) => at * 6e10);
    const config = await started(rows, { maxRangeMs: 600_000 });
    expect(textsOf(await drain(victorialogsSource, config, request))).toEqual(rows.map(({ _msg }) => _msg));
  });

  it('does not repeat a request that timed out with status 503', async () => {
    const server = await serve((_, response) =>
      server.requests.length === 1
        ? response
            .writeHead(503)
            .end("the request couldn't be executed in 30 seconds; pass a bigger 'timeout' query arg")
        : response.end(),
    );
    onTestFinished(() => server.close());
    await drain(victorialogsSource, { address: server.url }, request);
    expect(new Set(server.requests.map(({ body }) => body)).size).toBe(server.requests.length);
  });

  it('takes the writer from the stream and the collector, and keeps the other fields', async () => {
    const pod = { 'kubernetes.pod_namespace': 'shop', 'kubernetes.pod_name': 'a-1' };
    const config = await started([
      row(0, 'refused', { ...pod, host: 'db1', level: 'error' }),
      row(1, 'missing _msg field; see the documentation', { event: 'started' }),
    ]);
    const { files } = await drain(victorialogsSource, config, request);
    const line = JSON.parse(files['namespace=shop/service=a/pod=a-1.log'][0]);
    expect(line).toMatchObject({ message: 'refused', level: 'error', host: 'db1' });
    expect(JSON.parse(files['a.log'][0])).toMatchObject({ message: '', event: 'started' });
  });

  it.each([
    ['12:3', ['x']],
    ['12', []],
  ])('asks as the tenant %s', async (tenant, texts) => {
    const config = await started([row(0, 'x')], { tenant: '12:3' }, { tenant });
    expect(textsOf(await drain(victorialogsSource, config, request))).toEqual(texts);
  });

  it.each([
    ['* | limit 1', {}, /filters without pipes/],
    ['', { tenant: 'shop' }, /ACCOUNT:PROJECT/],
  ])('rejects the selector "%s" with the options %j', async (selector, options, message) => {
    const config = await started([], {}, options);
    await expect(drain(victorialogsSource, config, { ...request, selector })).rejects.toThrow(message);
  });

  it('describes fields without ids, and the newest record also before the window', async () => {
    const rows = [0, 1, 2].map((at) => row(at * 1e9, 'x', { id: `${at}`, zone: 'eu', app: at ? 'a' : 'b' }));
    const source = victorialogsSource.open(await started(rows), sourceContext());
    expect(await source.describe({ ...request, selector: 'app:=a' })).toEqual({
      labels: [
        { name: 'app', values: [{ value: 'a', count: 2 }] },
        { name: 'zone', values: [{ value: 'eu', count: 2 }] },
      ],
      newestMs: sinceMs + 2000,
    });
    const later = await source.describe({ ...request, sinceMs: sinceMs + 60_000 });
    expect(later).toEqual({ labels: [], newestMs: sinceMs + 2000 });
  });
});
