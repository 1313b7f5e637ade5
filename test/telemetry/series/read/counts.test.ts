import { describe, expect, it } from 'vitest';
import { lines, read, second } from './read.ts';

const exported = (metric: object, pod = 'cart-1') =>
  JSON.stringify({
    resourceMetrics: [
      {
        resource: { attributes: [{ key: 'pod', value: { stringValue: pod } }] },
        scopeMetrics: [{ metrics: [metric] }],
      },
    ],
  });
const _ = undefined;

/** Reads one series for each list of values, and returns the values of the last. */
async function lastOf(
  type: 'counter' | 'delta' | 'gauge',
  all: (number | undefined)[][],
  pods: string[] = [],
) {
  const text = lines(all.length, (code) => {
    const dataPoints = all[code].flatMap((asInt, i) =>
      asInt === undefined
        ? []
        : {
            timeUnixNano: `${second(i)}00${code}000000`,
            asInt,
            attributes: [{ key: 'code', value: { intValue: code } }],
          },
    );
    const sum = {
      dataPoints,
      isMonotonic: type !== 'gauge',
      aggregationTemporality: type === 'delta' ? 1 : 2,
    };
    return exported({ name: 'requests', sum }, pods[code]);
  });
  return (await read({ 'a.json': text })).series.at(-1).values;
}

describe('zeros that an exporter leaves out', () => {
  const steady = [10, 20, 30, 40, 50];

  it('come before the first point of a counter, but not after its last', async () => {
    expect(await lastOf('counter', [steady, [_, _, 3, 6]])).toEqual([0, 0, 3, 6]);
  });

  it('fill every pause of a delta', async () => {
    expect(await lastOf('delta', [steady, [_, 3, _, 6]])).toEqual([0, 3, 0, 6, 0]);
    expect(
      await lastOf('delta', [
        [_, _, _, 9, 9],
        [9, 9, 9],
      ]),
    ).toEqual([9, 9, 9, 0, 0]);
  });

  it('leave a gap that all siblings have', async () => {
    expect(
      await lastOf('delta', [
        [9, 9, 9, _, 9],
        [1, 1, 1, _, 1],
      ]),
    ).toEqual([1, 1, 1, 1]);
  });

  it('are not assumed for a gauge, another owner, an old counter or a successor', async () => {
    expect(await lastOf('gauge', [steady, [_, _, 3, 6]])).toEqual([3, 6]);
    expect(await lastOf('counter', [steady, [_, _, 3, 6]], ['a-1', 'a-2'])).toEqual([3, 6]);
    expect(await lastOf('counter', [steady, [_, _, 9000, 9003]])).toEqual([9000, 9003]);
    expect(
      await lastOf('counter', [
        [10, 20],
        [_, _, 3, 6, 9],
      ]),
    ).toEqual([3, 6, 9]);
  });
});

describe('an exponential histogram', () => {
  /** A point with a number of observations for each value. */
  function point(i: number, scale: number, observed: Record<number, number>) {
    const indexOf = (value: string) => Math.ceil(Math.log2(Number(value)) * 2 ** scale) - 1;
    const indexes = Object.keys(observed).map(indexOf);
    const offset = Math.min(...indexes);
    const bucketCounts = Array(Math.max(...indexes) - offset + 1).fill(0);
    for (const [value, count] of Object.entries(observed)) bucketCounts[indexOf(value) - offset] += count;
    const count = bucketCounts.reduce((a, b) => a + b);
    return { timeUnixNano: `${second(i)}000000000`, count, scale, positive: { offset, bucketCounts } };
  }
  const valuesOf = async (aggregationTemporality: number, dataPoints: object[]) =>
    (
      await read({
        'a.json': exported({ name: 'd', exponentialHistogram: { aggregationTemporality, dataPoints } }),
      })
    ).values;
  const near = (...values: number[]) =>
    values.map((value) => expect.toSatisfy((found: number) => Math.abs(found / value - 1) < 0.19));

  it('gives percentiles of deltas', async () => {
    const values = await valuesOf(1, [point(0, 7, { 0.02: 100 }), point(1, 3, { 0.02: 98, 1.5: 2 })]);
    expect(values['cart-1:d_p50']).toEqual(near(0.02, 0.02));
    expect(values['cart-1:d_p99']).toEqual(near(0.02, 1.5));
  });

  it('gives those of each interval, as buckets appear and the scale falls', async () => {
    const values = await valuesOf(2, [
      point(0, 8, { 20: 900 }),
      point(1, 8, { 20: 1000 }),
      point(2, 4, { 20: 1010, 1500: 90 }),
      point(3, 3, { 3: 100, 20: 1010, 1500: 90 }),
    ]);
    expect(values['cart-1:d_p50']).toEqual(near(20, 1500, 3));
  });

  it('gives none if the buckets exceed the count', async () => {
    expect(Object.keys(await valuesOf(1, [{ ...point(0, 0, { 20: 5 }), count: 2 }]))).toEqual([
      'cart-1:d_count',
    ]);
  });
});
