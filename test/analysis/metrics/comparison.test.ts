import { describe, expect, it } from 'vitest';
import { analyze, generate, isoOf, seeded, series, timeOf } from './synthetic.ts';

const { normal } = seeded(3);
const noisy = (levelAt) => generate(200, (i) => levelAt(i) * (1 + 0.02 * normal()));
const step = (at, before, after) => noisy((i) => (i < at ? before : after));
const pod = (group, node, values) =>
  series(`${node}:latency_ms`, values, { group, labels: { job: group, pod: node } });

describe('percentiles', () => {
  it('are given by series, node and group, and pooled overall', async () => {
    const from = (first) => generate(100, (i) => first + ((i * 37) % 100));
    const answer = await analyze([
      pod('api', 'a', from(1)),
      pod('api', 'b', from(101)),
      pod('db', 'c', from(201)),
    ]);
    expect(answer.series[0]).toMatchObject({ node: 'a', points: 100, p50: 50, p95: 95, p99: 99, max: 100 });
    expect(answer.groups.slice(0, 4)).toMatchObject([
      { level: 'overall', series: 3, points: 300, p50: 150, p99: 297, max: 300 },
      { level: 'group', name: 'api', series: 2, p50: 100, p95: 190 },
      { level: 'group', name: 'db', p50: 250 },
      { level: 'node', name: 'a', p50: 50 },
    ]);
  });

  it('are not pooled across units', async () => {
    const all = [series('a:wait', [1, 2], { unit: 's' }), series('b:wait', [1000, 2000], { unit: 'ms' })];
    expect((await analyze(all)).groups).toEqual([]);
  });
});

describe('peers', () => {
  const named = (names, levels, metric = 'latency_ms') =>
    names.map((name, i) =>
      series(
        `${name}:${metric}`,
        noisy(() => levels[i]),
      ),
    );

  it.each([
    ['numbered nodes', named(['db-1', 'db-2', 'db-3'], [10, 10.5, 80]), 'db-3'],
    [
      'pods of a job',
      ['x', 'yy', 'zzz', 'w'].map((name) =>
        pod(
          'api',
          name,
          noisy(() => (name === 'yy' ? 80 : 10)),
        ),
      ),
      'yy',
    ],
    ['an idle node', named(['w1', 'w2', 'w3', 'w4'], [100, 101, 2, 99], 'rps'), 'w3'],
  ])('names the one that stands out among %s', async (_, all, node) => {
    const answer = await analyze(all);
    expect(answer.groups[0]).toMatchObject({
      level: 'node',
      name: node,
      outlier: expect.stringContaining('peers'),
    });
    expect(answer.suspects).toMatchObject([{ service: node }]);
    expect(answer.verdict).toMatch(/^No series changed, but .* stands out/);
  });

  it.each([
    ['different services', named(['cart', 'search', 'billing'], [10, 10.5, 80])],
    ['two nodes', named(['db-1', 'db-2'], [10, 80])],
    [
      'hosts whose names state different roles',
      ['spine1', 'spine2', 'leaf4'].map((node, i) =>
        series(
          `${node}:latency_ms`,
          noisy(() => [10, 10.5, 80][i]),
          { labels: { host: node } },
        ),
      ),
    ],
    ['nodes that all differ', named(['n1', 'n2', 'n3', 'n4'], [10, 20, 35, 60])],
    [
      'a leader',
      [0, 0, 1].map((flag, i) =>
        series(
          `n${i}:is_leader`,
          generate(50, () => flag),
        ),
      ),
    ],
  ])('names none among %s', async (_, all) => {
    expect((await analyze(all)).suspects).toEqual([]);
  });
});

describe('correlations', () => {
  it('says which series moved first', async () => {
    const answer = await analyze([
      series('api:latency_ms', step(106, 10, 900)),
      series('db:queue', step(100, 5, 50)),
    ]);
    expect(answer.correlations).toEqual([
      { a: 'db:queue', b: 'api:latency_ms', r: 1, lag_ms: 60_000, first: 'db:queue' },
    ]);
  });

  it('names no leader of series that moved at once', async () => {
    const answer = await analyze([
      series('latency_ms', step(100, 10, 90)),
      series('rps', step(100, 500, 50)),
    ]);
    expect(answer.correlations).toMatchObject([{ r: -1, lag_ms: 0, first: undefined }]);
  });

  it('links trends that share their fluctuations', async () => {
    const queue = noisy((i) => 100 + i);
    const answer = await analyze([
      series('queue', queue),
      series(
        'wait',
        queue.map((_, i) => 2 * queue[Math.max(0, i - 3)]),
      ),
    ]);
    expect(answer.correlations).toMatchObject([{ first: 'queue', lag_ms: 30_000 }]);
  });

  it('does not link rising trends whose fluctuations are opposite', async () => {
    const queue = noisy((i) => 100 + i);
    const mirrored = queue.map((value, i) => 2 * (100 + i) - value);
    const answer = await analyze([series('a', queue), series('b', mirrored)]);
    expect(answer.anomalies).toHaveLength(2);
    expect(answer.correlations).toEqual([]);
  });

  it.each([
    ['two trends', noisy((i) => 100 + i), noisy((i) => 50 + 2 * i)],
    ['two curves without noise', generate(200, (i) => 100 + i * i), generate(200, (i) => 1.03 ** i)],
    ['a trend and a step', noisy((i) => 100 + i), step(100, 10, 90)],
    ['steps far apart', step(40, 10, 90), step(160, 10, 90)],
  ])('does not link %s', async (_, a, b) => {
    const answer = await analyze([series('a', a), series('b', b)]);
    expect(answer.anomalies).toHaveLength(2);
    expect(answer.correlations).toEqual([]);
  });
});

describe('suspects', () => {
  const ranked = async (all, request = { sinceMs: timeOf(150) }) =>
    (await analyze(all, request)).suspects.map(({ service }) => service);

  it('puts a resource near its limit before the latency that callers inherit, and says what moved', async () => {
    const all = [
      series('web:latency_ms', step(150, 10, 200)),
      series(
        'db:cpu_percent',
        generate(200, (i) => (i < 150 ? 10 : 90)),
      ),
    ];
    const answer = await analyze(all, { sinceMs: timeOf(150) });
    expect(answer.suspects).toMatchObject([
      { service: 'db', why: `cpu_percent rose from 10% to 90% (9x) at ${isoOf(150)}` },
    ]);
    expect(answer.verdict).toContain(
      `weak evidence of a cause: confirm it with logs or traces around ${isoOf(150)}`,
    );
  });

  describe('of slow outgoing calls', () => {
    const traffic = noisy(() => 500);
    const system = (name) => [
      series(`web:${name}`, step(150, 10, 200)),
      series('web:rps', traffic),
      series(
        'db:rps',
        traffic.map((value) => value * (2 + 0.02 * normal())),
      ),
      series(
        'batch:rps',
        noisy(() => 500),
      ),
      series('twin:rps', traffic),
    ];

    it('include a service whose traffic moves with that of the caller', async () => {
      expect((await analyze(system('client_latency_ms'))).suspects).toMatchObject([
        { service: 'web' },
        { service: 'db', why: expect.stringContaining('slow calls of web may go here') },
      ]);
    });

    it('are not inferred for served calls, or if another service is slow', async () => {
      expect(await ranked(system('server_latency_ms'))).toEqual(['web']);
      const slow = series('cache:server_latency_ms', step(150, 10, 100));
      expect(await ranked([...system('client_latency_ms'), slow])).toEqual(['cache']);
    });
  });

  it('prefers the earlier of two like changes', async () => {
    const all = [series('a:latency_ms', step(170, 10, 60)), series('b:latency_ms', step(150, 10, 50))];
    expect(await ranked(all)).toEqual(['b', 'a']);
    expect(await ranked(all, {})).toEqual(['b', 'a']);
  });

  it('prefers a new change to one that has happened before', async () => {
    const again = noisy((i) => ((i >= 20 && i < 50) || i >= 150 ? 60 : 10));
    expect(await ranked([series('a:memory', again), series('b:memory', step(150, 10, 50))])).toEqual([
      'b',
      'a',
    ]);
  });

  it('does not suspect a recovery', async () => {
    expect(
      await ranked([series('a:latency_ms', step(150, 900, 10)), series('b:latency_ms', step(150, 10, 30))]),
    ).toEqual(['b']);
  });

  it('discounts a value that several services share', async () => {
    const host = step(150, 10, 60);
    const all = [
      series('a:host_memory', host),
      series('b:host_memory', host),
      series('c:memory', step(150, 10, 40)),
    ];
    expect((await ranked(all))[0]).toBe('c');
  });

  it('names nobody if nothing changed, or if the series have no owner', async () => {
    expect(
      await ranked([
        series(
          'a:cpu',
          noisy(() => 10),
        ),
        series(
          'b:cpu',
          noisy(() => 20),
        ),
      ]),
    ).toEqual([]);
    expect(await ranked([series('cpu', step(150, 10, 60))])).toEqual([]);
  });
});
