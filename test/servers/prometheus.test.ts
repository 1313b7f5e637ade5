import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { captureLines } from './support/capture-lines.ts';
import { PROXY_TOKEN, startProxy } from './support/grafana-proxy.ts';
import { startPrometheus } from './support/prometheus.ts';
import { fetchFrom, runTool } from './support/run.ts';

const RECORDING = fileURLToPath(
  new URL('../../sessions/memory-growth-in-agents/metrics.csv', import.meta.url),
);
const START_S = Date.parse('2025-03-01T00:00:00Z') / 1000;
const iso = (offsetS: number) => new Date((START_S + offsetS) * 1000).toISOString();
const hour = { since: iso(0), until: iso(3600) };

const [header, ...rows] = readFileSync(RECORDING, 'utf8')
  .trim()
  .split('\n')
  .map((line) => line.split(','));
/** The recording is moved into the past, since Prometheus cannot backfill the last hours. */
const shiftMs = START_S * 1000 - Date.parse(rows[0][0]);
const recorded = header.slice(2).flatMap((metric, column) =>
  rows.map(([time, node, ...values]) => {
    const timeS = (Date.parse(time) + shiftMs) / 1000;
    return `${metric}{job="agents",node="${node}"} ${values[column]} ${timeS}`;
  }),
);

const series = (name: string, count: number, stepS: number, valueAt: (index: number) => number | string) =>
  Array.from({ length: count }, (_, i) => `${name} ${valueAt(i)} ${START_S + i * stepS}`);
const wide = Array.from({ length: 60 }, (_, n) =>
  series(`wide{pod="p${n % 3}",shard="${n}"}`, 120, 5, (i) => i + n),
).flat();
const others = [
  ...series('slow{pod="a"}', 241, 60, (i) => i),
  ...series('odd{path="C:\\\\a \\"b\\"\\n}",pod="../up"}', 4, 15, (i) => ['1', 'NaN', '+Inf', '2'][i]),
  ...series('calls_total{pod="a"}', 240, 15, (i) => i * 150 + (i % 3) + Math.max(0, i - 120) * 1500),
];

const samplesIn = (path: string) =>
  Object.values(captureLines(path))
    .flat()
    .filter((line) => !line.startsWith('#'));
const inMilliseconds = (lines: string[]) =>
  lines.map((line) => line.replace(/[\d.]+$/, (timeS) => `${Math.round(Number(timeS) * 1000)}`));

describe('prometheus', () => {
  let server: Awaited<ReturnType<typeof startPrometheus>>;
  let source: string;
  beforeAll(async () => {
    server = await startPrometheus([...recorded, ...wide, ...others], ['--query.max-samples=2500']);
    source = `prometheus:${server.url}`;
  });
  afterAll(() => server?.kill());
  afterEach(() => vi.unstubAllEnvs());

  it('gives the same anomalies as the recorded file, in one file a node', async () => {
    const { path, complete, records } = await fetchFrom(source, { ...hour, selector: '{job="agents"}' });
    expect({ complete, records }).toEqual({ complete: true, records: recorded.length });
    expect(Object.keys(captureLines(path))).toEqual(['agent-1.prom', 'agent-2.prom', 'agent-3.prom']);
    const anomaliesOf = async (input: string) =>
      (await runTool('analyze_metrics', { paths: [input] })).anomalies.map(
        ({ series, node, change, before, during }) => [
          /heap_mb|history_size|listeners|requests/.exec(series)?.[0],
          node,
          change,
          before,
          during,
        ],
      );
    const [expected, actual] = [await anomaliesOf(RECORDING), await anomaliesOf(path)];
    expect(actual[0]).toEqual(expected[0]);
    expect(actual.sort()).toEqual(expected.sort());
  });

  it('reads each raw sample once, although the server refuses that many at a time', async () => {
    const { path, complete } = await fetchFrom(source, { ...hour, selector: 'wide # all shards' });
    expect(complete).toBe(true);
    expect(samplesIn(path).sort()).toEqual(inMilliseconds(wide).sort());
  });

  it('includes both ends of the window, and nothing beyond', async () => {
    const { path } = await fetchFrom(source, { since: iso(60), until: iso(180), selector: 'slow' });
    expect(samplesIn(path).map((line) => line.split(' ')[1])).toEqual(['1', '2', '3']);
  });

  it('keeps special values and label text', async () => {
    const { path } = await fetchFrom(source, { ...hour, selector: 'odd' });
    expect(samplesIn(path)).toEqual(inMilliseconds(others.filter((line) => line.startsWith('odd'))));
    expect((await runTool('analyze_metrics', { paths: [path] })).series).toMatchObject([
      { points: 2, max: 2 },
    ]);
  });

  it.each(['calls_total', 'sum by (pod) (calls_total)', 'sum by (pod) (rate(calls_total[30s]))'])(
    'finds the same step in the rate from %s',
    async (selector) => {
      const { path } = await fetchFrom(source, { since: iso(60), until: iso(3500), selector });
      const [first] = (await runTool('analyze_metrics', { paths: [path] })).anomalies;
      expect(first).toMatchObject({ node: 'a', change: 'step' });
      expect(first.during).toBeCloseTo(110, -1);
    },
  );

  it('evaluates an expression at more than 11,000 steps', async () => {
    const answer = await fetchFrom(`${source}#step=1s`, {
      since: iso(0),
      until: iso(14_399),
      selector: 'slow * 2',
    });
    expect(answer).toMatchObject({ complete: true, records: 14_400 });
    expect(new Set(samplesIn(answer.path)).size).toBe(14_400);
  });

  it('declares the types that the server knows', async () => {
    const selector = '{__name__=~"go_goroutines|go_gc_duration_seconds_count"}';
    const { path } = await vi.waitFor(() => fetchFrom(source, { since: '5m', selector }), {
      timeout: 60_000,
      interval: 500,
    });
    const { sources } = await fetchFrom(source, { since: '5m', describe: true });
    expect(Date.parse(sources[0].newest)).toBeGreaterThan(Date.now() - 300_000);
    expect(Object.values(captureLines(path)).flat()).toEqual(
      expect.arrayContaining(['# TYPE go_goroutines gauge', '# TYPE go_gc_duration_seconds summary']),
    );
  });

  it.each(['wide', 'wide + 1'])('continues a cut fetch of %s to the same samples', async (selector) => {
    const whole = await fetchFrom(source, { ...hour, selector });
    let answer = await fetchFrom(source, { ...hour, selector, max_records: 1001 });
    expect(answer).toMatchObject({ complete: false, records: 1001 });
    while (!answer.complete) answer = await fetchFrom(source, { resume: answer.path, max_records: 1001 });
    expect(samplesIn(answer.path)).toEqual(samplesIn(whole.path));
  });

  it.each([
    ['wid', /returned no metrics.*Nearest: __name__=wide/],
    ['', /needs a "selector".*job: agents/],
    ['wide{pod="p1&query=slow"}', /returned no metrics/],
    ['wide{pod="p1"', /HTTP 400.*parse error/],
    ['wide[5m]', /HTTP 400.*range vector/],
    ['../admin/tsdb/snapshot', /HTTP 400/],
  ])('rejects %s', async (selector, message) => {
    await expect(fetchFrom(source, { ...hour, selector })).rejects.toThrow(message);
  });

  it('describes itself, and its next step finds the anomaly', async () => {
    const { sources, next_steps } = await fetchFrom(source, { ...hour, describe: true });
    expect(sources[0].labels).toContainEqual({ name: 'job', values: ['agents'] });
    const { path } = await fetchFrom(source, next_steps[0].arguments);
    const { anomalies } = await runTool('analyze_metrics', { paths: [path] });
    expect(anomalies.map(({ series }) => series).join()).toContain('heap_mb');
  });

  it.each(['slow{pod="a"}', 'rate(slow[1m])'])('describes only what %s selects', async (selector) => {
    const { sources } = await fetchFrom(source, { ...hour, selector, describe: true });
    expect(sources[0].labels).toEqual([
      { name: '__name__', values: ['slow'] },
      { name: 'pod', values: ['a'] },
    ]);
  });

  it("works behind Grafana's proxy", async () => {
    const proxy = await startProxy(server.url);
    onTestFinished(() => proxy.close());
    const args = { ...hour, selector: 'slow' };
    await expect(fetchFrom(`prometheus:${proxy.url}`, args)).rejects.toThrow(/401.*PROMETHEUS_TOKEN/);
    vi.stubEnv('PROMETHEUS_TOKEN', PROXY_TOKEN);
    expect(await fetchFrom(`prometheus:${proxy.url}`, args)).toMatchObject({ complete: true, records: 61 });
  });

  it('is incomplete if the server is killed in mid-fetch', async () => {
    const doomed = await startPrometheus(wide);
    onTestFinished(() => doomed.kill());
    const onProgress = () => void doomed.kill();
    const answer = await fetchFrom(`prometheus:${doomed.url}`, { ...hour, selector: 'wide' }, { onProgress });
    expect(answer.complete).toBe(false);
  });
});
