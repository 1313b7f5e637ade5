import { describe, expect, it, vi } from 'vitest';
import { analyzeSeries } from '#analysis/metrics/analyze-metrics';
import { analyze, generate, HEALTHY, isoOf, metricsOf, seeded, series, timeOf } from './synthetic.ts';

/** 200 points with noise of 2% around the given level. */
function noisy(levelAt, seed = 1, length = 200) {
  const { normal } = seeded(seed);
  return generate(length, (i) => levelAt(i) * (1 + 0.02 * normal()));
}

const anomaliesOf = async (name, values, request?, fields?) =>
  (await analyze([series(name, values, fields)], request)).anomalies;

const tooth = (i) => 200 + 10 * (i % 20);

describe('the first points of a series', () => {
  it.each([
    [0, 0],
    [0, 1],
    [0, 2],
    [1, 1],
    [1, 2],
    [1, 4],
    [2, 2],
    [2, 3],
  ])('have a spike from point %i to point %i', async (first, last) => {
    for (const length of [40, 200]) {
      const values = noisy((i) => (i >= first && i <= last ? 900 : 10), 1, length);
      expect(await anomaliesOf('latency_ms', values)).toMatchObject([
        { change: 'spike', start: isoOf(first), end: isoOf(last) },
      ]);
    }
  });

  it.each([
    ['begin at zero', (i) => (i === 0 ? 0 : 10)],
    ['have the first of its regular peaks', (i) => (i % 20 === 1 ? 900 : 10)],
  ])('have no anomaly if they %s', async (_, levelAt) => {
    expect(await anomaliesOf('latency_ms', noisy(levelAt))).toEqual([]);
  });

  it.each([
    ['step', (i) => (i < 120 ? 10 : 50)],
    ['trend', (i) => 100 + i],
  ])('do not hide a later %s', async (change, levelAt) => {
    const values = noisy((i) => (i === 1 ? 9_000 : levelAt(i)));
    expect(await anomaliesOf('heap_bytes', values)).toMatchObject([{ change }]);
  });
});

describe('changes', () => {
  it.each([
    [
      'a step up',
      'latency_ms',
      noisy((i) => (i < 120 ? 10 : 50)),
      { change: 'step', start: isoOf(120), end: undefined },
    ],
    ['an early step', 'latency_ms', noisy((i) => (i < 20 ? 10 : 50)), { change: 'step', start: isoOf(20) }],
    ['a step down', 'rps', noisy((i) => (i < 120 ? 500 : 100)), { change: 'step', start: isoOf(120) }],
    [
      'a step that ends',
      'rps',
      noisy((i) => (i >= 60 && i < 120 ? 100 : 500)),
      { change: 'step', start: isoOf(60), end: isoOf(119) },
    ],
    [
      'one high point',
      'latency_ms',
      noisy((i) => (i === 77 ? 90 : 10)),
      { change: 'spike', start: isoOf(77), end: isoOf(77) },
    ],
    [
      'three irregular bursts',
      'latency_ms',
      noisy((i) => ([20, 21, 50, 51, 170, 171].includes(i) ? 90 : 10)),
      { change: 'spike', note: 'similar at 2 other times' },
    ],
    [
      'a spike until it has settled',
      'latency_ms',
      noisy((i) => (i === 77 ? 900 : i === 78 ? 300 : 10)),
      { change: 'spike', start: isoOf(77), end: isoOf(78) },
    ],
    ['a leak', 'heap_bytes', noisy((i) => 100 + i), { change: 'trend' }],
    ['a leak without noise', 'heap_total_bytes', generate(200, (i) => 100 + i), { change: 'trend' }],
    ['a growing thread count', 'thread_count', generate(200, (i) => 10 + (i >> 2)), { change: 'trend' }],
    [
      'a leak that begins late',
      'heap_bytes',
      noisy((i) => 100 + 5 * Math.max(0, i - 120)),
      { change: 'trend' },
    ],
    ['a leak under a sawtooth', 'heap_bytes', noisy((i) => tooth(i) + 2 * i), { change: 'trend' }],
    [
      'a step in a wave',
      'rps',
      noisy((i) => (100 + 40 * Math.sin(i / 3)) * (i < 150 ? 1 : 3)),
      { change: 'step' },
    ],
    [
      'errors after none',
      'errors',
      generate(200, (i) => (i < 150 ? 0 : 5 + (i % 3))),
      { change: 'step', before: 0 },
    ],
    [
      'frequent errors after rare ones',
      'errors',
      generate(200, (i) => Number(i < 140 ? i === 31 : i % 3 === 0)),
      { before: 0, during: 1 },
    ],
    [
      'errors that climb in ten rows',
      'errors',
      [0, 0, 0, 0, 0, 5, 20, 50, 80, 120],
      { before: 0, during: 120 },
    ],
    [
      'a target that is down once',
      'up',
      generate(200, (i) => Number(i !== 90)),
      { change: 'spike', during: 0 },
    ],
    [
      'a small fall in a success rate',
      'success_percent',
      generate(200, (i) => (i < 150 ? 99.9 : 97) - (i % 3) / 100),
      { change: 'step' },
    ],
    [
      'a pinned CPU',
      'cpu_percent',
      noisy((i) => (i < 120 ? 60 : 150)).map((v) => Math.min(100, v)),
      { change: 'saturation', start: isoOf(120), during: 100 },
    ],
    [
      'a disk that is full throughout',
      'disk_used_percent',
      generate(200, () => 99),
      { change: 'saturation' },
    ],
    [
      'a pool that fills up',
      'pool_in_use',
      noisy((i) => 10 + i / 3).map((v) => Math.min(50, v)),
      { change: 'saturation', during: 50 },
    ],
    [
      'missing points',
      'rps',
      noisy((i) => (i >= 50 && i < 70 ? Number.NaN : 10)),
      { change: 'gap', start: isoOf(50), end: isoOf(70) },
    ],
    [
      'a faster counter',
      'requests_total',
      generate(200, (i) => 100 * i + 400 * Math.max(0, i - 120)),
      { change: 'step', before: 10, during: 50, unit: '/s' },
    ],
    [
      'a counter that stalls',
      'requests_total',
      generate(200, (i) => 100 * Math.min(i, 150)),
      { change: 'step', during: 0 },
    ],
    [
      'a reset',
      'requests_total',
      generate(200, (i) => 100 * (i % 150)),
      { change: 'reset', start: isoOf(150), before: 14_900, during: 0 },
    ],
  ])('reports %s', async (_, name, values, expected) => {
    expect(await anomaliesOf(name, values)).toMatchObject([expected]);
  });

  it.each([
    [[10, 10, 10, 10, 10, 900, 900, 900, 900, 900]],
    [[10, 12, 9, 11, 10, 900, 450, 880, 700, 900]],
    [[10, 12, 11, 10, 13, 200, 450, 700, 880, 900]],
    [[10, 12, 15, 25, 50, 120, 300, 500, 700, 900]],
    [[10, 11, 10, 12, 11, 10, 9, 11, 10, 900]],
    [[10, 12, 11, 850, 900, 880, 870, 900, 890, 900]],
    [[10, 15, 12, 40, 35, 200, 180, 600, 550, 900]],
    [generate(10, (i) => 10 + (890 * i) / 9)],
  ])('finds latency that rises in ten rows: %j', async (values) => {
    const [anomaly] = await anomaliesOf('latency_ms', values);
    expect(anomaly.before).toBeLessThan(50);
    expect(anomaly.during).toBeGreaterThan(400);
  });

  it.each([
    ['a constant', 'replicas', generate(200, () => 3)],
    ['zeros', 'errors', generate(200, () => 0)],
    ['one error', 'errors', generate(200, (i) => Number(i === 150))],
    ['a tiny step', 'memory_mb', generate(200, (i) => (i < 100 ? 500 : 503))],
    ['a steady counter', 'requests_total', generate(200, (i) => 100 * i + (i % 3))],
    ['a counter without a suffix', 'bytes_sent', generate(200, (i) => 100 * i)],
    ['an uptime', 'uptime_seconds', generate(200, (i) => 10 * i)],
    ['a sawtooth', 'heap_bytes', noisy(tooth)],
    ['a sawtooth without noise', 'heap_total_bytes', generate(200, tooth)],
    ['a wave without noise', 'rps', generate(200, (i) => 100 + 50 * Math.sin(i / 8))],
    ['two days of a daily cycle', 'rps', noisy((i) => 100 + 50 * Math.sin(1 + i / 15))],
    ['three runs of a scheduled job', 'cpu', noisy((i) => (i % 60 >= 30 && i % 60 < 35 ? 80 : 10))],
    [
      'a job that fills the CPU every few minutes',
      'cpu_percent',
      // About one seed in five gives a false alarm, as docs/accuracy.md says of scheduled jobs.
      noisy((i) => (i % 50 >= 25 ? 150 : 10), 2).map((v) => Math.min(100, v)),
    ],
    ['full availability', 'availability_percent', generate(200, () => 100)],
    ['two missing points', 'rps', noisy((i) => (i === 50 || i === 51 ? Number.NaN : 10))],
    ['a pause every night', 'rps', noisy((i) => (i % 40 >= 30 ? Number.NaN : 10))],
    ['five rows that vary from the start', 'latency_ms', [13.7, 18.3, 10.2, 28.5, 14]],
    ['ten ordinary rows', 'latency_ms', [10, 12, 9, 14, 11, 10, 15, 9, 12, 13]],
    ['ten rows that drift a little', 'latency_ms', [10, 10, 11, 10, 11, 12, 11, 12, 12, 11]],
    ['very large values', 'bytes', noisy(() => 1e300)],
  ])('stays quiet on %s', async (_, name, values) => {
    expect(await anomaliesOf(name, values)).toEqual([]);
  });

  it('finds a doubling in 30 points with 10% of noise', async () => {
    const { normal } = seeded(5);
    let found = 0;
    for (let run = 0; run < 50; run++)
      found += (
        await anomaliesOf(
          'latency_ms',
          generate(30, (i) => (i < 18 ? 100 : 200) + 10 * normal()),
        )
      ).length;
    expect(found).toBeGreaterThanOrEqual(46);
  });

  it('finds a plateau in eight points among many series, although one point is on the way up', async () => {
    const flat = generate(800, (k) => series(`m${k}`, [1, 1, 1, 1, 1, 1, 1, 1]));
    const { anomalies } = await analyze([...flat, series('cpu', [5, 6, 7, 4, 40, 510, 500, 480])]);
    expect(anomalies).toMatchObject([{ series: 'cpu', change: 'step' }]);
  });

  it('trusts a declared kind over the name', async () => {
    const rising = generate(200, (i) => 100 + 10 * i);
    expect(await anomaliesOf('widgets', rising, {}, { kind: 'counter' })).toEqual([]);
    expect(await anomaliesOf('requests_total', rising, {}, { kind: 'gauge' })).toMatchObject([
      { change: 'trend' },
    ]);
  });

  it('finds a spike that thinning dropped', async () => {
    const values = noisy(() => 10);
    const thinned = {
      min: Float64Array.from(values, (v) => v - 1),
      max: Float64Array.from(values, (v, i) => (i === 99 ? 500 : v + 1)),
    };
    const answer = await analyze([series('latency_ms', values, { thinned, points: 20_000 })]);
    expect(answer.anomalies).toMatchObject([{ change: 'spike', start: isoOf(99), during: 500 }]);
    expect(answer.series).toMatchObject([{ points: 20_000, max: 500 }]);
  });

  it('reports once that all series of a node stopped', async () => {
    const stops = (i) => (i < 150 ? 10 : Number.NaN);
    const answer = await analyze([
      series('a:cpu', noisy(stops)),
      series('a:rps', noisy(stops)),
      series(
        'b:cpu',
        noisy(() => 10),
      ),
    ]);
    expect(answer.anomalies).toMatchObject([
      { change: 'gap', node: 'a', end: undefined, note: '50 points missing; also in 1 other series' },
    ]);
    expect(answer.suspects).toMatchObject([{ service: 'a' }]);
  });

  it('blames no node for a gap in all series', async () => {
    const values = noisy((i) => (i >= 50 && i < 70 ? Number.NaN : 10));
    const answer = await analyze([series('a:cpu', values), series('b:cpu', values)]);
    expect(answer.anomalies).toMatchObject([{ change: 'gap' }]);
    expect(answer.suspects).toEqual([]);
  });

  it('says that three points are too few, not that they are healthy', async () => {
    expect((await analyze([series('latency_ms', [10, 11, 900])])).verdict).toBe(
      '1 series has too few points to show a change.',
    );
  });
});

describe('healthy noise', () => {
  const kinds = Object.keys(HEALTHY).filter((kind) => kind !== 'student');
  const fleet = (kind, size = 200) => {
    const random = seeded(7);
    return generate(size, (k) =>
      series(`node-${k % 20}:m${Math.floor(k / 20)}`, generate(300, HEALTHY[kind](random))),
    );
  };

  it.each(kinds)('raises no anomaly in 200 series: %s', async (kind) => {
    expect((await analyze(fleet(kind))).anomalies).toEqual([]);
    expect((await analyze(fleet(kind), { sinceMs: timeOf(240) })).anomalies).toEqual([]);
  });

  it('reports only the wildest outliers of noise with power-law tails on both sides', async () => {
    const { anomalies } = await analyze(fleet('student'));
    expect(anomalies.length).toBeLessThan(3);
    // The scale of the noise is 5.
    for (const { before, during } of anomalies) expect(Math.abs(during - before)).toBeGreaterThan(15 * 5);
  });

  it.each(['gaussian', 'log-normal', 'autocorrelated', 'periodic', 'sawtooth'])(
    'does not hide a tenfold step: %s',
    async (kind) => {
      const next = HEALTHY[kind](seeded(8));
      const faulty = series(
        'db:latency_ms',
        generate(300, (i) => next(i) * (i < 240 ? 1 : 10)),
      );
      const answer = await analyze([...fleet(kind, 40), faulty]);
      expect(answer.anomalies).toMatchObject([{ series: 'db:latency_ms', change: 'step' }]);
      expect(answer.suspects[0].service).toBe('db');
    },
  );
});

describe('baselines', () => {
  const twice = noisy((i) => ((i >= 40 && i < 50) || (i >= 150 && i < 160) ? 90 : 10));

  it('reports only what lies between since and until', async () => {
    expect(await anomaliesOf('cpu', twice, { sinceMs: timeOf(140) })).toMatchObject([
      { start: isoOf(150), note: 'similar at 1 other time' },
    ]);
    expect(await anomaliesOf('cpu', twice, { sinceMs: timeOf(170) })).toEqual([]);
    expect(await anomaliesOf('cpu', twice, { sinceMs: timeOf(100), untilMs: timeOf(140) })).toEqual([]);
  });

  it('compares with the baseline files', async () => {
    const healthy = [
      series(
        'api:latency_ms',
        noisy(() => 10, 2),
      ),
    ];
    const slow = await analyze(
      [
        series(
          'api:latency_ms',
          noisy(() => 40),
        ),
      ],
      {},
      healthy,
    );
    expect(slow.anomalies).toMatchObject([{ change: 'step', start: isoOf(0) }]);
    expect(
      (
        await analyze(
          [
            series(
              'api:latency_ms',
              noisy(() => 10),
            ),
          ],
          {},
          healthy,
        )
      ).anomalies,
    ).toEqual([]);
  });

  it('accepts a trend that the baseline files have too', async () => {
    const warmUp = (seed) => [
      series(
        'cache_entries',
        noisy((i) => 100 + i, seed),
      ),
    ];
    expect((await analyze(warmUp(1), {}, warmUp(2))).anomalies).toEqual([]);
  });

  it('warns of a series without a baseline, and still looks for its change', async () => {
    const answer = await analyze([series('cpu', twice)], {}, [series('other', twice)]);
    expect(answer.warnings).toEqual([expect.stringContaining('in "baseline_paths" for 1 of 1 series')]);
    expect(answer.anomalies).toHaveLength(1);
  });

  it('rejects a time outside the data, and one for a table without dates', async () => {
    await expect(anomaliesOf('cpu', twice, { sinceMs: timeOf(999) })).rejects.toThrow(
      `the data runs from ${isoOf(0)}`,
    );
    await expect(anomaliesOf('cpu', twice, { sinceMs: 0 }, { clock: 'rows' })).rejects.toThrow(
      /need series with dates/,
    );
  });
});

describe('limits', () => {
  const all = [
    series(
      'cpu',
      noisy(() => 10),
    ),
  ];

  it('says first that a result is partial', async () => {
    const { answer } = await analyzeSeries(metricsOf(all, true), undefined, {}, {});
    expect(answer.verdict).toMatch(/^Partial result: some input was not read/);
  });

  it('stops at the deadline and counts what it left', async (test) => {
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 100));
    test.onTestFinished(() => clock.mockRestore());
    const many = generate(50, (k) =>
      series(
        `m${k}`,
        noisy(() => 10),
      ),
    );
    const { answer } = await analyzeSeries(metricsOf(many), undefined, {}, { deadlineMs: 2000 });
    expect(answer.verdict).toMatch(/^Partial result: time ran out before \d+ of 50 series were analyzed/);
    expect(answer.omissions[0].count).toBe(50 - answer.series.length);
  });

  it('stops when canceled', async () => {
    const signal = AbortSignal.abort(new Error('canceled'));
    await expect(analyzeSeries(metricsOf(all), undefined, {}, { signal })).rejects.toThrow('canceled');
  });
});

describe('a series whose old level still recurs', () => {
  it.each([
    ['every second point', 100, 5, 2],
    ['every fourth point', 100, 5, 4],
    ['every third point below the new ones', 5, 100, 3],
  ])('has spikes and no step: %s', async (_, old, other, every) => {
    const values = noisy((i) => (i < 120 || i % every === 0 ? old : other));
    const found = await anomaliesOf('queue_depth', values);
    expect(found).toMatchObject([{ change: 'spike' }]);
    expect(found[0].during / other).toBeCloseTo(1, 1);
  });

  it('has a step if the old level returns only while it settles', async () => {
    const values = noisy((i) => (i < 120 || i === 122 || i === 125 ? 100 : 5));
    expect(await anomaliesOf('queue_depth', values)).toMatchObject([{ change: 'step' }]);
  });
});
