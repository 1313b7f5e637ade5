import { describe, expect, it } from 'vitest';
import { lines, read, second, T0 } from './read.ts';

const attributes = (labels) =>
  Object.entries(labels).map(([key, stringValue]) => ({ key, value: { stringValue } }));
const RESOURCE = { 'service.name': 'cart', 'k8s.pod.name': 'cart-1', 'telemetry.sdk.name': 'otel' };
const exported = (metrics, labels = RESOURCE) =>
  JSON.stringify({
    resourceMetrics: [{ resource: { attributes: attributes(labels) }, scopeMetrics: [{ metrics }] }],
  });
const at = (i, fields) => ({ timeUnixNano: `${second(i)}000000000`, ...fields });
const gauge = (i) => ({ name: 'heap', unit: 'By', gauge: { dataPoints: [at(i, { asInt: String(i) })] } });

describe('OTLP metrics', () => {
  it.each([
    ['one export per line', lines(2, (i) => exported([gauge(i)]))],
    ['one export', exported([gauge(0), gauge(1)])],
    ['snake case', exported([gauge(0), gauge(1)]).replace(/(?<=[a-z])[A-Z]/g, (c) => `_${c.toLowerCase()}`)],
  ])('are read from %s', async (_, text) => {
    const { series, warnings } = await read({ 'a.json': text });
    expect(series).toMatchObject([
      {
        id: 'cart-1:heap',
        node: 'cart-1',
        group: 'cart',
        kind: 'gauge',
        unit: 'bytes',
        times: [T0, T0 + 10_000],
      },
    ]);
    expect(Object.keys(series[0].labels)).toEqual(['service.name', 'k8s.pod.name']);
    expect(warnings).toEqual([]);
  });

  it.each([
    [{ aggregationTemporality: 2, isMonotonic: true }, 'counter'],
    [{ aggregationTemporality: 2 }, 'gauge'],
    [{ aggregationTemporality: 1, isMonotonic: true }, 'delta'],
    [{ aggregationTemporality: 'AGGREGATION_TEMPORALITY_DELTA' }, 'delta'],
  ])('take a sum with %j for a %s', async (fields, kind) => {
    const dataPoints = [at(0, { asDouble: 2, attributes: attributes({ route: '/a' }) }), at(1, { flags: 1 })];
    const { series } = await read({ 'a.json': exported([{ name: 'n', sum: { dataPoints, ...fields } }]) });
    expect(series).toMatchObject([{ id: 'cart-1:n{route="/a"}', kind, values: [2] }]);
  });

  it.each([
    [1, [5, 10]],
    [2, [15]],
  ])('summarize a histogram of temporality %i', async (aggregationTemporality, medians) => {
    const point = (i, bucketCounts, count) =>
      at(i, { bucketCounts, explicitBounds: [10, 20], count, sum: count });
    const dataPoints = [point(0, ['4', '0', '0'], '4'), point(1, ['4', '4', '0'], '8')];
    const { byId } = await read({
      'a.json': exported([{ name: 'd', unit: 'ms', histogram: { dataPoints, aggregationTemporality } }]),
    });
    expect(byId['cart-1:d_p50']).toMatchObject({ values: medians, unit: 'ms' });
    expect(byId['cart-1:d_count'].unit).toBeUndefined();
  });

  it('read a summary', async () => {
    const dataPoints = [at(0, { count: '2', sum: 6, quantileValues: [{ quantile: 0.5, value: 4 }] })];
    const { values } = await read({ 'a.json': exported([{ name: 's', summary: { dataPoints } }]) });
    expect(values).toEqual({ 'cart-1:s_mean': [3], 'cart-1:s_count': [2], 'cart-1:s{quantile="0.5"}': [4] });
  });

  it('show the attributes that tell two resources apart', async () => {
    const text = lines(2, (i) => exported([gauge(0)], { ...RESOURCE, db: `d${i}` }));
    expect((await read({ 'a.json': text })).ids).toEqual(['cart-1:heap{db="d0"}', 'cart-1:heap{db="d1"}']);
  });

  it('go on after a line that is cut off', async () => {
    const text = lines(3, (i) => exported([gauge(i)]).slice(0, i === 1 ? -20 : undefined));
    const { values, warnings } = await read({ 'a.json': text });
    expect(values).toEqual({ 'cart-1:heap': [0, 2] });
    expect(warnings).toEqual([expect.stringContaining('skipped 1 part of the JSON')]);
  });

  it('warn of a list that has lost its name', async () => {
    const text = lines(3, (i) =>
      exported([gauge(i)]).replace('"metrics":', i === 1 ? '"metrics":null' : '$&'),
    );
    const { values, warnings } = await read({ 'a.json': text });
    expect(values).toEqual({ 'cart-1:heap': [0, 2] });
    expect(warnings).toEqual([expect.stringContaining('skipped 1 part of the JSON')]);
  });

  it('are rejected without data points', async () => {
    await expect(read({ 'a.json': exported([]) })).rejects.toThrow('no data points');
  });
});
