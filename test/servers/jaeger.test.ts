import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { serve } from '../sources/harness.ts';
import { captureLines } from './support/capture-lines.ts';
import { PROXY_TOKEN, startProxy } from './support/grafana-proxy.ts';
import { startJaeger, type ZipkinSpan } from './support/jaeger.ts';
import { analyze, fetchFrom, runTool } from './support/run.ts';

const RECORDING = fileURLToPath(
  new URL('../../sessions/orders-payment-killed/traces/otlp.json', import.meta.url),
);
const incident = { since: '2026-11-22T16:50:00Z', until: '2026-11-22T17:00:00Z' };
const later = { since: '2026-11-23T00:00:00Z', until: '2026-11-23T00:10:00Z' };
const LATER_US = Date.parse(later.since) * 1000;

const tagsOf = (attributes = []) =>
  Object.fromEntries(attributes.map(({ key, value }) => [key, String(Object.values(value)[0])]));

const recorded: ZipkinSpan[] = readFileSync(RECORDING, 'utf8')
  .trim()
  .split('\n')
  .flatMap((line) => JSON.parse(line).resourceSpans)
  .flatMap(({ resource, scopeSpans }) =>
    scopeSpans
      .flatMap(({ spans }) => spans)
      .map((span) => ({
        traceId: span.traceId,
        id: span.spanId,
        parentId: span.parentSpanId || undefined,
        name: span.name,
        kind: [undefined, undefined, 'SERVER', 'CLIENT', 'PRODUCER', 'CONSUMER'][span.kind],
        timestamp: Number(BigInt(span.startTimeUnixNano) / 1000n),
        // Zipkin takes only positive durations.
        duration: Math.max(
          Number((BigInt(span.endTimeUnixNano) - BigInt(span.startTimeUnixNano)) / 1000n),
          1,
        ),
        localEndpoint: { serviceName: tagsOf(resource.attributes)['service.name'] },
        tags: {
          ...tagsOf(span.attributes),
          ...(span.status.code === 2 && { error: 'true', 'otel.status_description': span.status.message }),
        },
      })),
  );

/** Traces with a span of each service, at the given offsets. */
function synthetic(
  prefix: string,
  count: number,
  spansOf: (index: number) => [string, number][],
): ZipkinSpan[] {
  return Array.from({ length: count }, (_, index) =>
    spansOf(index).map(([serviceName, offsetUs], position) => ({
      traceId: prefix + index.toString(16).padStart(31, '0'),
      id: `${prefix}${(index * 10 + position).toString(16).padStart(15, '0')}`,
      name: 'work',
      timestamp: LATER_US + offsetUs,
      duration: 100,
      localEndpoint: { serviceName },
    })),
  ).flat();
}
const burst = synthetic('a', 150, () => [['burst', 5_000_000]]);
const long = synthetic('b', 120, (i) => [
  ['producer', i * 1_000_000],
  ['consumer', (i + 90) * 1_000_000],
  ['producer', (i + 200) * 1_000_000],
]);

const spansIn = (path: string) =>
  Object.values(captureLines(path))
    .flat()
    .map((line) => JSON.parse(line));
const idsIn = (path: string) =>
  spansIn(path)
    .map(({ spanID, spanId }) => spanID ?? spanId)
    .sort();
const idsOf = (spans: ZipkinSpan[]) => spans.map(({ id }) => id).sort();

describe.each(['api/v3', 'the old API'])('jaeger through %s', (api) => {
  let server: Awaited<ReturnType<typeof startJaeger>>;
  let front: Awaited<ReturnType<typeof serve>>;
  const source = (limit = 8) => `jaeger:${api === 'api/v3' ? server.url : front.url}#limit=${limit}`;
  beforeAll(async () => {
    server = await startJaeger([...recorded, ...burst, ...long]);
    front = await serve(async ({ url }, response) => {
      const answer = await fetch(server.url + url.pathname.replace('/v3', '/unknown') + url.search);
      return response.writeHead(answer.status).end(await answer.text());
    });
  });
  afterAll(() => Promise.all([server?.kill(), front?.close()]));
  afterEach(() => vi.unstubAllEnvs());

  it('gives every span once, and the same suspect as the recorded file', async () => {
    const { path, complete, records } = await fetchFrom(source(), incident);
    expect({ complete, records }).toEqual({ complete: true, records: recorded.length });
    expect(idsIn(path)).toEqual(idsOf(recorded));
    const expected = await runTool('reconstruct_trace', { paths: [RECORDING] });
    const actual = await runTool('reconstruct_trace', { paths: [path] });
    expect(expected.suspects[0].service).toBe('payment');
    expect(actual.suspects[0]).toEqual(expected.suspects[0]);
    expect(actual.warnings).toBeUndefined();
  });

  it('leads from a description to a diagnosis', async () => {
    const { sources, next_steps } = await fetchFrom(source(), { ...incident, describe: true });
    expect(sources[0].labels[0].values).toContain('payment');
    expect(sources[0].labels[1].values).toContain('POST /charge');
    expect(Date.parse(sources[0].newest)).toBeGreaterThan(Date.parse(later.since));
    const { path } = await fetchFrom(source(), next_steps[0].arguments);
    expect(Object.keys(spansIn(path)[0])).toContain(api === 'api/v3' ? 'spanId' : 'spanID');
    expect((await analyze(path)).verdict).toMatch(
      /^POST .charge on orders failed 15 of 15 .*suspect: payment/,
    );
  });

  it('fetches a trace by its id, outside the window too', async () => {
    const [{ traceId }] = recorded;
    const { path } = await fetchFrom(source(), { scope: traceId });
    expect(idsIn(path)).toEqual(idsOf(recorded.filter((span) => span.traceId === traceId)));
    await expect(fetchFrom(source(), { scope: 'f'.repeat(32) })).rejects.toThrow(/returned no trace f{32}/);
  });

  it.each([
    ['payment', (span) => span.localEndpoint.serviceName === 'payment'],
    ['payment, notify', (span) => /payment|notify/.test(span.localEndpoint.serviceName)],
    ['orders operation="POST /charge" error=true', (span) => span.name === 'POST /charge' && span.tags.error],
  ])('selects whole traces by %s', async (selector, fits) => {
    const wanted = new Set(recorded.filter(fits).map(({ traceId }) => traceId));
    const { path } = await fetchFrom(source(), { ...incident, selector });
    expect(idsIn(path)).toEqual(idsOf(recorded.filter(({ traceId }) => wanted.has(traceId))));
  });

  it('reads more traces on one timestamp than the limit, and reports those it cannot', async () => {
    const all = await fetchFrom(source(20), { ...later, selector: 'burst' });
    expect(all.complete).toBe(true);
    expect(idsIn(all.path)).toEqual(idsOf(burst));
    const some = await fetchFrom(source(10), { ...later, selector: 'burst' });
    expect(some.complete).toBe(false);
    expect(JSON.stringify(some.missing)).toContain('traces of burst beyond the first 100');
  });

  it('does not make long traces look like a clock that was set back', async () => {
    const { path } = await fetchFrom(source(200), { ...later, selector: 'producer', max_records: 180 });
    await fetchFrom(source(200), { resume: path });
    expect((await analyze(path)).findings).toBeUndefined();
  });

  it('continues a cut fetch without repeating traces that span many parts', async () => {
    let answer = await fetchFrom(source(20), { ...later, max_records: 40 });
    expect(answer.complete).toBe(false);
    while (!answer.complete) answer = await fetchFrom(source(20), { resume: answer.path, max_records: 40 });
    expect(idsIn(answer.path)).toEqual(idsOf([...burst, ...long]));
  });

  it.each([
    ['paymnet', /no service "paymnet".*payment/],
    ['"../../metrics?x=1"', /no service/],
    ['orders operation="x&limit=1&service=gateway"', /returned no traces/],
    ['orders minDuration=soon', /HTTP 400/],
  ])('rejects %s', async (selector, message) => {
    await expect(fetchFrom(source(), { ...incident, selector })).rejects.toThrow(message);
  });

  it("works behind Grafana's proxy", async () => {
    const proxy = await startProxy(server.url);
    onTestFinished(() => proxy.close());
    await expect(fetchFrom(`jaeger:${proxy.url}`, incident)).rejects.toThrow(/401.*JAEGER_TOKEN/);
    vi.stubEnv('JAEGER_TOKEN', PROXY_TOKEN);
    expect(await fetchFrom(`jaeger:${proxy.url}`, incident)).toMatchObject({ records: recorded.length });
  });

  it('is incomplete if the server is killed in mid-fetch', async () => {
    const doomed = await startJaeger(long);
    onTestFinished(() => doomed.kill());
    const onProgress = (bytes: number) => void (bytes > 0 && doomed.kill());
    const answer = await fetchFrom(`jaeger:${doomed.url}#limit=8`, later, { onProgress });
    expect(answer.complete).toBe(false);
  });
});
