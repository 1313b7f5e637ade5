import { describe, expect, it } from 'vitest';
import { analyzeSeries } from '#analysis/metrics/analyze-metrics';
import { describeAnomaly } from '#analysis/metrics/describe';
import { summarizeHistograms } from '#telemetry/series/read/histograms';
import { WANDERING } from '../../../eval/scripts/noise-series.mjs';
import { textOf } from '../../common/text-of.ts';
import { analyze, generate, isoOf, metricsOf, seeded, series, timeOf } from './synthetic.ts';

/** 200 points with a standard deviation of 1 around the given level. */
function noisy(levelAt, seed = 1) {
  const { normal } = seeded(seed);
  return generate(200, (i) => levelAt(i) + normal());
}

const anomaliesOf = async (name, values, request?, fields?) =>
  (await analyze([series(name, values, fields)], request)).anomalies;

describe('the start of a change', () => {
  it.each([
    ['a step up', (i) => (i < 120 ? 20 : 88)],
    ['a step down', (i) => (i < 120 ? 88 : 20)],
    ['a short first stage', (i) => (i < 120 ? 20 : i < 124 ? 40 : 900)],
    ['a long first stage', (i) => (i < 120 ? 20 : i < 180 ? 40 : 900)],
    ['three stages', (i) => (i < 120 ? 20 : i < 140 ? 35 : i < 160 ? 150 : 900)],
    ['a step after an unrelated spike', (i) => (i === 110 ? 60 : i < 120 ? 20 : 88)],
  ])('is exact for %s', async (_, levelAt) => {
    const all = generate(40, (seed) => series(`m${seed}`, noisy(levelAt, seed)));
    for (const request of [{}, { sinceMs: timeOf(100) }]) {
      const { anomalies } = await analyze(all, request);
      expect(anomalies.map(({ start }) => start)).toEqual(all.map(() => isoOf(120)));
    }
  });

  it('is that of a first stage that fills most of the series', async () => {
    const [anomaly] = await anomaliesOf(
      'm',
      noisy((i) => (i < 40 ? 20 : i < 160 ? 60 : 900)),
    );
    expect(anomaly.start).toBe(isoOf(40));
    expect(anomaly.before).toBeCloseTo(20, 0);
  });

  it('is not moved by rare events before it', async () => {
    const values = generate(97, (i) =>
      i > 60 ? 20 + (i % 4) : Number([17, 33, 34, 38, 44, 53, 58].includes(i)),
    );
    expect(await anomaliesOf('pool_pending', values)).toMatchObject([{ start: isoOf(61) }]);
  });
});

describe('a sawtooth', () => {
  const tooth = (i) => 700 + 60 * ((i % 20) + 1);
  const fills = noisy((i) => (i < 100 ? 700 : tooth(i)));
  const pattern = { change: 'trend', start: isoOf(100), end: undefined, period_ms: 200_000 };

  it.each([[{}], [{ sinceMs: timeOf(90) }], [{ sinceMs: timeOf(170) }]])(
    'is one anomaly from its first climb: %j',
    async (request) => {
      expect(await anomaliesOf('heap_mb', fills, request)).toMatchObject([pattern]);
    },
  );

  it('is described by its peak, its period and the labels of its series', async () => {
    const one = series('heap_mb', fills, { id: 'heap_mb{pod="a-1",pool="Old Gen"}', node: 'a-1' });
    const { evidence } = await analyzeSeries(metricsOf([one]), undefined, {}, {});
    expect(evidence.anomalies.map(describeAnomaly)).toEqual([
      'heap_mb (Old Gen) climbs from 700 MB to 1.9 GB and resets every 3.33 min',
    ]);
  });

  it('ends with its last fall', async () => {
    const over = noisy((i) => (i < 40 || i >= 120 ? 700 : tooth(i)));
    expect(await anomaliesOf('heap_mb', over)).toMatchObject([{ start: isoOf(40), end: isoOf(119) }]);
    expect(await anomaliesOf('heap_mb', over, { sinceMs: timeOf(150) })).toEqual([]);
  });

  it('is an anomaly against flat baseline files, but not against the same cycle', async () => {
    const against = async (levelAt) =>
      (await analyze([series('heap_mb', noisy(tooth))], {}, [series('heap_mb', noisy(levelAt, 2))]))
        .anomalies;
    expect(await against(() => 700)).toMatchObject([{ period_ms: 200_000 }]);
    expect(await against(tooth)).toEqual([]);
  });

  it.each([
    ['two and a half cycles', (i) => 700 + 15 * (i % 80)],
    ['a slow first cycle', (i) => (i < 40 ? 700 + 30 * i : tooth(i))],
  ])('is ordinary with %s', async (_, levelAt) => {
    expect(await anomaliesOf('heap_mb', noisy(levelAt))).toEqual([]);
  });
});

describe('restarts', () => {
  const count = generate(200, (i) => Math.max(0, Math.floor((i - 60) / 30)));

  it.each(['counter', 'gauge', 'unknown'])('are reported however regular they are: %s', async (kind) => {
    expect(await anomaliesOf('pod_restarts_total', count, {}, { kind })).toMatchObject([
      { change: 'step', start: isoOf(90), before: 0, during: 4, period_ms: 300_000 },
    ]);
  });

  it('are not reported if they lie before the time in question, or are an age', async () => {
    expect(await anomaliesOf('restarts', count, { sinceMs: timeOf(185) })).toEqual([]);
    expect(
      await anomaliesOf(
        'seconds_since_restart',
        generate(200, (i) => 5000 + i),
      ),
    ).toEqual([]);
  });
});

describe('no suspect', () => {
  it('comes from a gauge that holds a time', async () => {
    const values = generate(200, (i) => (i < 90 ? 0 : timeOf(i - (i % 45)) / 1000));
    expect((await analyze([series('a:last_gc_time_seconds', values)])).suspects).toEqual([]);
    expect((await analyze([series('a:last_flush_bytes', values)])).suspects).toHaveLength(1);
  });

  it('comes from random walks, unless one of them jumps', async () => {
    const random = seeded(4);
    const walks = generate(100, () => generate(300, WANDERING['random walk'](random)));
    const all = walks.map((values, k) => series(`a:m${k}`, values));
    expect((await analyze(all)).suspects).toEqual([]);
    const jump = series(
      'b:m',
      walks[0].map((value, i) => value + (i < 200 ? 0 : 80)),
    );
    expect((await analyze([...all, jump])).suspects).toMatchObject([{ service: 'b' }]);
  });
});

describe('the count of a summary', () => {
  const kindOf = (values) => {
    const draft = {
      ...series('rpc_count', values, { kind: 'counter' }),
      labels: new Map(),
      shown: new Map(),
    };
    return summarizeHistograms([draft])[0].kind;
  };

  it('counts each interval if it falls as often as it rises', () => {
    expect(kindOf(noisy(() => 500).map(Math.round))).toBe('delta');
  });

  it('is a counter if it is reset every few points', () => {
    expect(kindOf(generate(200, (i) => 500 * (i % 4)))).toBe('counter');
  });
});

describe('the values of an anomaly', () => {
  it.each([
    ['a step', (i) => (i < 120 ? 10 : 1234), [10, 10, 10, ...generate(9, () => 1230)]],
    ['a spike', (i) => (i === 77 ? 90 : 10), [10, 10, 10, 10, 10, 90, 10, 10, 10, 10, 10]],
    ['a step that ends', (i) => (i >= 60 && i < 120 ? 1 : 9), [9, 9, 9, 1, 1, 1, 1, 1, 1, 9, 9, 9]],
  ])('show %s', async (_, levelAt, values) => {
    const answer = await analyze([series('m', generate(200, levelAt))]);
    expect(answer.anomalies).toMatchObject([{ values }]);
    expect(textOf(answer)).toContain(values.join(', '));
  });

  it('stop at until', async () => {
    const values = generate(200, (i) => (i < 60 ? 10 : i < 120 ? 50 : 7));
    const [anomaly] = await anomaliesOf('m', values, { untilMs: timeOf(100) });
    expect(anomaly.values.at(-1)).toBe(50);
  });
});
