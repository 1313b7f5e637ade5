import { describe, expect, it } from 'vitest';
import { ask, jsonLines } from '../../telemetry/spans/agents/fixtures.ts';

const nanos = (second: number): string => `${Date.UTC(2026, 2, 1) + Math.round(second * 1000)}000000`;
const attributes = (labels: object) =>
  Object.entries(labels).map(([key, stringValue]) => ({ key, value: { stringValue } }));
const sum = (name: string, start: number, time: number, value: number, temporality = 2, labels = {}) => ({
  name,
  sum: {
    aggregationTemporality: temporality,
    isMonotonic: true,
    dataPoints: [
      {
        startTimeUnixNano: nanos(start),
        timeUnixNano: nanos(time),
        asInt: value,
        attributes: attributes(labels),
      },
    ],
  },
});

/** The exports of a process, one each second. */
const worker = (start: number, seconds: number, metricsAt: (time: number, age: number) => object[]) =>
  Array.from({ length: seconds }, (_, i) => ({
    time: start + i + 1,
    metrics: metricsAt(start + i + 1, i + 1),
  }));
const counting = (start: number, seconds: number, rate: number) =>
  worker(start, seconds, (time, age) => [sum('orders', start, time, age * rate)]);

function analyze(...workers: ReturnType<typeof worker>[]) {
  const resource = { attributes: attributes({ 'service.name': 'cart' }) };
  const exports = workers
    .flat()
    .sort((a, b) => a.time - b.time)
    .map(({ metrics }) => ({ resourceMetrics: [{ resource, scopeMetrics: [{ metrics }] }] }));
  return ask('analyze_metrics', { 'metrics.jsonl': jsonLines(exports) });
}
const medians = ({ series }) => Object.fromEntries(series.map((row) => [row.series, row.p50]));

describe('processes that share a resource', () => {
  it('are summed in counters, deltas and histograms, and keep their own gauges', async () => {
    const process = (start: number, n: number) =>
      worker(start, 30, (time, age) => {
        const times = { startTimeUnixNano: nanos(start), timeUnixNano: nanos(time) };
        const point = { ...times, count: age, sum: age * n, explicitBounds: [50], bucketCounts: [age, 0] };
        return [
          { name: 'rss', gauge: { dataPoints: [{ timeUnixNano: nanos(time), asInt: n }] } },
          sum('orders', start, time, age * n),
          sum('jobs', time - 1, time, n, 1),
          { name: 'wait', histogram: { aggregationTemporality: 2, dataPoints: [point] } },
        ];
      });
    const answer = await analyze(process(0, 10), process(0.3, 30));
    expect(answer.verdict).toMatch(/^No anomaly/);
    expect(medians(answer)).toMatchObject({
      'cart:orders': 40,
      'cart:jobs': 40,
      'cart:wait_count': 2,
      'cart:wait_mean': 20,
      'cart:rss{otel.stream="1"}': 10,
      'cart:rss{otel.stream="2"}': 30,
    });
  });

  it.each([0.007, 0.3, 0.5, 0.9])(
    'have their total rate at each point if they are %d s apart',
    async (offset) => {
      const { series } = await analyze(
        ...[0, 1, 2].map((i) => counting(((i * offset) % 1) + i / 1000, 30, 40)),
      );
      expect(series).toMatchObject([{ series: 'cart:orders', p50: 120, max: 120 }]);
    },
  );

  it('count from when they join, and until they end', async () => {
    const { series } = await analyze(counting(0, 60, 10), counting(20.2, 10, 30));
    expect(series).toMatchObject([{ series: 'cart:orders', p50: 10, max: 40 }]);
  });

  it('are left out with a warning if they share their start time too, unlike one that resets once', async () => {
    const forked = (delay: number, rate: number) =>
      worker(delay, 30, (time, age) => [sum('orders', 0, time, age * rate), sum('jobs', delay, time, age)]);
    const answer = await analyze(forked(0, 10), forked(0.3, 30));
    expect(answer.warnings).toEqual([expect.stringContaining('left out orders')]);
    expect([answer.verdict, Object.keys(medians(answer)).join()]).toEqual([
      expect.stringMatching(/^Partial/),
      expect.not.stringContaining('orders'),
    ]);
    const reset = worker(0, 40, (time, age) => [sum('orders', 0, time, (age % 25) * 10)]);
    expect(medians(await analyze(reset))).toEqual({ 'cart:orders': 10 });
  });

  it('have one reset where one of them restarts', async () => {
    const answer = await analyze(counting(0, 40, 10), counting(0.3, 20, 30), counting(21.1, 19, 30));
    expect(answer.anomalies).toContainEqual(
      expect.objectContaining({ series: 'cart:orders', change: 'reset' }),
    );
    expect(medians(answer)).toEqual({ 'cart:orders': 40 });
  });

  it('are one series if they follow each other, or if the start time wavers', async () => {
    expect(medians(await analyze(counting(0, 20, 10), counting(21, 20, 10)))).toEqual({ 'cart:orders': 10 });
    const wavering = worker(0, 30, (time, age) => [sum('orders', age / 1000, time, age * 10)]);
    expect(medians(await analyze(wavering))).toEqual({ 'cart:orders': 10 });
  });
});

describe('a counter that leaps', () => {
  const leaping = (name: string, labels = {}) =>
    worker(0, 60, (time, age) => [sum(name, 0, time, age + 50 * Math.max(0, age - 40), 2, labels)]);

  it.each([
    ['otel.sdk.span.started', 0],
    ['hotel.sdk.calls', 1],
  ])('is as %s %i changes', async (name, changes) => {
    expect((await analyze(counting(0, 60, 10), leaping(name))).anomalies ?? []).toHaveLength(changes);
  });

  it.each([
    [{ 'rpc.response.status_code': 'UNAVAILABLE' }, true],
    [{ 'rpc.grpc.status_code': '14' }, true],
    [{ 'rpc.response.status_code': 'NOT_FOUND', 'error.type': 'NOT_FOUND' }, false],
  ])('with %j counts errors: %s', async (labels, isSuspect) => {
    const latency = worker(0, 60, (time) => [
      { name: 'latency', gauge: { dataPoints: [{ timeUnixNano: nanos(time), asInt: 5 }] } },
    ]);
    const { verdict } = await analyze(latency, leaping('rpc.server.calls', labels));
    expect(verdict.includes('First suspect: cart')).toBe(isSuspect);
  });
});

describe('a histogram', () => {
  const histogram = (seconds: number, observedUntil: number) =>
    worker(0, seconds, (time, age) => {
      const count = Math.min(age, observedUntil);
      const point = {
        startTimeUnixNano: nanos(0),
        timeUnixNano: nanos(time),
        count,
        sum: count,
        explicitBounds: [5],
        bucketCounts: [count, 0],
      };
      return [{ name: 'task.runtime', histogram: { aggregationTemporality: 2, dataPoints: [point] } }];
    });
  const gapsOf = async (...workers) =>
    ((await analyze(...workers)).anomalies ?? []).filter(({ change }) => change === 'gap');

  it('has not stopped reporting if it only observes nothing', async () => {
    expect(await gapsOf(histogram(60, 40), counting(0, 60, 2))).toEqual([]);
  });

  it('has if its points end', async () => {
    expect(await gapsOf(histogram(40, 40), counting(0, 60, 2))).toMatchObject([
      { series: expect.stringContaining('task.runtime') },
    ]);
  });
});
