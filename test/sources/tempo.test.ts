import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { tempoSource } from '#sources/kinds/tempo';
import { analyze, fetchFrom, runTool } from '../servers/support/run.ts';
import { drain } from './harness.ts';
import { otlpTrace, startTempo } from './tempo-stand-in.ts';

const sinceMs = Date.parse('2026-11-02T10:00:00Z');
const request = { sinceMs: sinceMs + 1, untilMs: sinceMs + 600_001 };
const window = { since: '2026-11-02T10:00:00Z', until: '2026-11-02T10:10:00Z' };
const idOf = (index: number) => (index + 1).toString(16).padStart(32, '0');
const many = (count: number, spansOf: (index: number) => Parameters<typeof otlpTrace>[1]) =>
  new Map(Array.from({ length: count }, (_, i) => [idOf(i), otlpTrace(idOf(i), spansOf(i))]));
const one = many(1, () => [{ startMs: sinceMs + 500 }]);
const long = many(120, (i) => [{ startMs: sinceMs + 1 + i * 700 }, { startMs: sinceMs + 3000 + i * 700 }]);

async function tempo(...given: Parameters<typeof startTempo>) {
  const server = await startTempo(...given);
  onTestFinished(() => server.close());
  const loads = () => server.requests.filter(({ url }) => url.pathname.includes('/traces/'));
  return { ...server, loads, config: { address: server.url, options: { limit: '20', tenant: 'shop' } } };
}

describe('tempo', () => {
  it('divides a full window, and loads each trace once and at most eight at a time', async () => {
    let [open, most] = [0, 0];
    const { config, loads, requests } = await tempo(long, async () => {
      most = Math.max(most, ++open);
      await new Promise(setImmediate);
      open--;
    });
    const { files, missing } = await drain(tempoSource, config, request);
    expect([files['api.jsonl'].length, new Set(files['api.jsonl']).size, loads().length]).toEqual([
      240, 240, 120,
    ]);
    expect(missing).toEqual([]);
    expect(most).toBeLessThanOrEqual(8);
    expect([requests[0].url.searchParams.get('q'), requests[0].headers['x-scope-orgid']]).toEqual([
      '{}',
      'shop',
    ]);
  });

  it('continues a cut fetch without repeating a span', async () => {
    const source = `tempo:${(await tempo(long)).url}#limit=20`;
    let answer = await fetchFrom(source, { ...window, max_records: 25 });
    expect(answer).toMatchObject({ complete: false, records: 26 });
    while (!answer.complete) answer = await fetchFrom(source, { resume: answer.path, max_records: 25 });
    expect(answer.records).toBe(240);
  });

  it('reports the traces of one second that are beyond the limit', async () => {
    const { config } = await tempo(many(25, () => [{ startMs: sinceMs + 5500 }]));
    const { missing } = await drain(tempoSource, { ...config, options: { limit: '2' } }, request);
    expect(missing).toMatchObject([{ what: 'traces beyond the first 20 at 2026-11-02T10:00:05.000000Z' }]);
  });

  it.each([
    ['/api/search', { metrics: { totalJobs: 4, completedJobs: 3 } }, /finished 3 of the 4 jobs/],
    [
      '/api/v2/traces',
      { trace: one.get(idOf(0)), status: 'PARTIAL', message: 'too big' },
      /partial trace: too big/,
    ],
    ['/api/v2/traces', { trace: {} }, /did not return it/],
    ['/api/v2/traces', 'trace exceeds max size', /too large/],
  ])('lists what %s left out as missing: %j', async (path, answer, why) => {
    const { config } = await tempo(one, ({ url }, response) => {
      if (!url.pathname.startsWith(path)) return undefined;
      return typeof answer === 'string' ? response.writeHead(422).end(answer) : answer;
    });
    expect((await drain(tempoSource, config, request)).missing).toMatchObject([
      { why: expect.stringMatching(why) },
    ]);
  });

  it.each([
    [504, ''],
    [400, 'range specified by start and end exceeds 1m0s'],
  ])('searches shorter ranges after HTTP %d', async (status, text) => {
    const { config } = await tempo(one, ({ url: { pathname, searchParams } }, response) =>
      pathname === '/api/search' && searchParams.get('end') - searchParams.get('start') > 60
        ? response.writeHead(status).end(text)
        : undefined,
    );
    expect((await drain(tempoSource, config, request)).files['api.jsonl']).toHaveLength(1);
  });

  it.each([true, false])('fetches a trace by its id (second API: %s)', async (hasV2) => {
    const { url } = await tempo(one, ({ url: { pathname } }, response) =>
      !hasV2 && pathname.includes('/v2/') ? response.writeHead(404).end() : undefined,
    );
    expect(await fetchFrom(`tempo:${url}`, { scope: idOf(0) })).toMatchObject({ complete: true, records: 1 });
    await expect(fetchFrom(`tempo:${url}`, { scope: idOf(1) })).rejects.toThrow(/returned no trace 0+2/);
  });

  it.each([
    ['{ resource.service.name = "apj" }', /returned no traces.*Nearest: resource.service.name=api/],
    ['api', /must be TraceQL.*resource.service.name: api/],
  ])('names what it has after %s', async (selector, message) => {
    await expect(fetchFrom(`tempo:${(await tempo(one)).url}`, { ...window, selector })).rejects.toThrow(
      message,
    );
  });

  it('rejects another kind of server', async () => {
    const { config } = await tempo(one, () => ({ status: 'ok' }));
    await expect(drain(tempoSource, config, request)).rejects.toThrow(/not that of a Tempo search/);
  });

  it('leads from a description to the failing service and its exception', async () => {
    const attributes = [{ key: 'exception.message', value: { stringValue: 'pool exhausted' } }];
    const failed = { status: { code: 'STATUS_CODE_ERROR' }, events: [{ name: 'exception', attributes }] };
    const traces = many(200, (i) =>
      ['web', 'checkout'].map((service, depth) => ({
        service,
        startMs: sinceMs + i * 3000 + depth,
        more: i < 140 ? {} : depth ? failed : { status: failed.status },
      })),
    );
    const source = `tempo:${(await tempo(traces)).url}`;
    const { sources, next_steps } = await fetchFrom(source, { ...window, describe: true });
    expect(sources[0].labels).toEqual([
      { name: 'resource.service.name', values: ['web', 'checkout'] },
      { name: 'other tags', values: ['resource.a b'] },
    ]);
    const { path } = await fetchFrom(source, next_steps[0].arguments);
    const analysis = await analyze(path);
    expect(analysis.verdict).toContain('on checkout failed 60 of 60');
    expect(JSON.stringify(analysis)).toContain('pool exhausted');
    const errors = await runTool('query_logs', { paths: [path], levels: ['error'], limit: 1 });
    expect(errors.records).toMatchObject([{ node: 'web', text: expect.stringContaining('failed') }]);
    const traced = await runTool('reconstruct_trace', { paths: [path], trace_id: idOf(150) });
    expect(JSON.stringify(traced)).toContain('pool exhausted');
  });
});

describe('the last seconds before now', () => {
  const steady = many(120, (i) => [{ startMs: sinceMs + 500 + i * 1000 }]);
  const untilMs = sinceMs + 120_000;

  async function fetchAt(nowMs: number, options = {}, fromMs = sinceMs) {
    vi.useFakeTimers({ toFake: ['Date'], now: nowMs });
    onTestFinished(() => void vi.useRealTimers());
    // Moves the range of a search as Tempo 3 does.
    const { url } = await tempo(steady, ({ url: { pathname, searchParams } }) => {
      const cutoff = nowMs / 1000 - 30;
      if (pathname !== '/api/search' || Number(searchParams.get('end')) <= cutoff) return;
      searchParams.set('end', `${cutoff}`);
      if (Number(searchParams.get('start')) >= cutoff) searchParams.set('start', `${cutoff - 870}`);
    });
    const config = { address: url, options: { limit: '20', ...options } };
    const { files, missing } = await drain(tempoSource, config, { sinceMs: fromMs, untilMs });
    const lines = files['api.jsonl'] ?? [];
    expect(new Set(lines).size).toBe(lines.length);
    return { traces: lines.length, missing };
  }

  it('are reported as missing', async () => {
    expect(await fetchAt(untilMs)).toMatchObject({
      traces: 88,
      missing: [{ what: 'traces from 2026-11-02T10:01:28.000Z on' }],
    });
  });

  it('are reported if they are the whole window', async () => {
    expect(await fetchAt(untilMs, {}, untilMs - 10_000)).toMatchObject({ traces: 0, missing: [{}] });
  });

  it('are no gap in a window that ended earlier', async () => {
    expect(await fetchAt(untilMs + 40_000)).toEqual({ traces: 120, missing: [] });
  });

  it('give no trace twice if the option is wrong', async () => {
    const { traces, missing } = await fetchAt(untilMs, { cutoff: '0' });
    expect(traces).toBe(90);
    expect(missing[0].why).toContain('traces of an earlier time');
  });

  it('must be a number', async () => {
    await expect(fetchAt(untilMs, { cutoff: '30s' })).rejects.toThrow('cutoff=30');
  });
});
