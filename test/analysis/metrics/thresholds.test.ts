import { describe, expect, it } from 'vitest';
import { analyzeSeries } from '#analysis/metrics/analyze-metrics';
import { analyze, generate, isoOf, metricsOf, series, timeOf } from './synthetic.ts';

const ALL = [
  series(
    'a:latency_ms',
    generate(100, (i) => i + 1),
  ),
  series(
    'b:latency_ms',
    generate(100, (i) => 3 * (i + 1)),
  ),
  series(
    'error_ratio',
    generate(100, (i) => (i === 40 ? 0.05 : 0)),
  ),
  series(
    'requests_total',
    generate(100, (i) => 50 * i),
  ),
  series(
    'Wait (ms)',
    generate(100, (i) => (i < 50 ? 5 : Number.NaN)),
  ),
  series(
    'size(bytes)',
    generate(100, () => 2048),
  ),
];
const check = async (rule, request = {}) =>
  (await analyze(ALL, { thresholds: [rule], ...request })).thresholds[0];

describe('thresholds', () => {
  it.each([
    ['p99(latency_ms)<300', 297],
    ['p99(a:latency_ms) < 100', 99],
    ['max(latency_ms)<=300', 300],
    ['P50(a:*)<=50', 50],
    ['mean(a:latency_ms)==50.5', 50.5],
    ['min(latency_ms)>=1', 1],
    ['p99.9(latency_ms)<0.5s', 300],
    ['error_ratio<6%', 0.05],
    ['last(error_ratio)=0', 0],
    ['max(rate(requests_total))<=5', 5],
    ['max(Wait (ms))<1e1', 5],
    ['size(bytes)<=2KiB', 2048],
  ])('%s holds', async (rule, value) => {
    expect(await check(rule)).toMatchObject({ rule, holds: true, value, first_breach: undefined });
  });

  it.each([
    ['p99(latency_ms)<250', 83, { series: 'b:latency_ms', value: 297, note: 'breached by 1 of 2 series' }],
    ['max(latency_ms)<300', 99, { value: 300 }],
    ['error_ratio<0.01', 40, { value: 0.05 }],
    ['error_ratio!=0', 0, { value: 0 }],
    ['a:latency_ms>1', 0, { value: 1 }],
    ['requests_total<100', 2, { note: expect.stringContaining('rate(NAME)') }],
  ])('%s is breached', async (rule, index, expected) => {
    expect(await check(rule)).toMatchObject({ holds: false, first_breach: isoOf(index), ...expected });
  });

  it('checks only the time in question', async () => {
    expect(await check('error_ratio<0.01', { sinceMs: timeOf(41) })).toMatchObject({ holds: true });
    expect(await check('error_ratio<0.01', { untilMs: timeOf(40) })).toMatchObject({ holds: false });
  });

  it('does not hold without data, or on a part of the input', async () => {
    const empty = await analyze(ALL, { thresholds: ['Wait (ms)<10'], sinceMs: timeOf(60) });
    expect(empty.thresholds).toEqual([
      { rule: 'Wait (ms)<10', holds: false, note: expect.stringContaining('no data') },
    ]);
    expect(empty.verdict).toMatch(/^1 of 1 threshold could not be checked/);
    const { answer } = await analyzeSeries(
      metricsOf(ALL, true),
      undefined,
      { thresholds: ['latency_ms<999'] },
      {},
    );
    expect(answer.thresholds).toMatchObject([
      { holds: false, note: expect.stringContaining('not confirmed') },
    ]);
  });

  it('checks a series that is not selected, without listing it', async () => {
    const answer = await analyze(ALL.slice(0, 3), { series: ['latency*'], thresholds: ['error_ratio<1'] });
    expect(answer.series.map((row) => row.series).sort()).toEqual(['a:latency_ms', 'b:latency_ms']);
  });

  it.each([
    ['latency_ms', /does not end in a comparison/],
    ['latency_ms<fast', /does not end in a comparison/],
    ['p200(latency_ms)<1', /unknown function 'p200'/],
    ['p99(latency_ms<1', /unmatched parenthesis/],
    ['p99()<1', /names no series/],
    ['1<latency_ms<5', /more than one comparison/],
    ['latency_ms=<5', /more than one comparison/],
    ['latency_ms<5 parsecs', /unknown unit/],
    ['latency_ms<5MB', /give the limit as a plain number/],
    ['p99(latncy_ms)<1', /no series is named 'latncy_ms'; did you mean 'latency_ms'/],
  ])('rejects %s', async (rule, message) => {
    await expect(check(rule)).rejects.toThrow(message);
  });
});
