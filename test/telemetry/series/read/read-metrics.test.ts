import { describe, expect, it, vi } from 'vitest';
import { lines, read, second } from './read.ts';

const table = (from, count, valueAt = (i) => i, name = 'x') =>
  `time,${name}\n${lines(count, (i) => `${second(from + i)},${valueAt(from + i)}`)}`;

describe('several files', () => {
  it.each([
    ['follow each other', { 'a.csv': table(2, 2), 'b.csv': table(0, 2) }],
    ['overlap and agree', { 'a.csv': table(0, 3), 'b.csv': table(1, 3) }],
    ['differ by a date', { 'cpu-2026-11-02.csv': table(0, 2), 'cpu-2026-11-03.csv': table(2, 2) }],
  ])('are one series if they %s', async (_, files) => {
    const { series, warnings } = await read(files);
    expect(series).toMatchObject([{ id: 'x', node: undefined, values: [0, 1, 2, 3], points: 4 }]);
    expect(warnings).toEqual([]);
  });

  it.each([
    ['alpha.csv', 'beta.csv', ['alpha', 'beta']],
    ['metrics-node-1.csv', 'metrics-node-2.csv', ['node-1', 'node-2']],
    ['alpha/metrics.csv', 'beta/metrics.csv', ['alpha', 'beta']],
    ['alpha/cpu.csv', 'beta/cpu.csv', ['alpha', 'beta']],
  ])('are nodes if %s and %s differ at the same times', async (a, b, nodes) => {
    const { series } = await read({ [a]: table(0, 3), [b]: table(0, 3, () => 7) });
    expect(series).toMatchObject(nodes.map((node) => ({ id: `${node}:x`, metric: 'x', node })));
  });

  it('are nodes if they are named so, even with equal content', async () => {
    expect((await read({ 'node-1.csv': table(0, 99), 'node-2.csv': table(0, 99) })).ids).toEqual([
      'node-1:x',
      'node-2:x',
    ]);
  });

  it('are not nodes if they hold different metrics', async () => {
    expect((await read({ 'a.csv': table(0, 3), 'b.csv': table(0, 3, () => 7, 'y') })).ids).toEqual([
      'x',
      'y',
    ]);
  });

  it('are converted to the first unit', async () => {
    const { values } = await read({ 'a.csv': table(0, 1, () => '5 ms'), 'b.csv': table(1, 1, () => '2 s') });
    expect(values.x).toEqual([5, 2000]);
  });

  it('are read although some are not metrics', async () => {
    const { ids, warnings, isPartial } = await read({
      'a.csv': table(0, 3),
      'a.log': 'started\n',
      'b.log': 'stopped\n',
    });
    expect({ ids, isPartial }).toEqual({ ids: ['x'], isPartial: false });
    expect(warnings).toEqual([expect.stringMatching(/^a\.log, b\.log: .*analyze_logs/)]);
  });
});

describe('the selection', () => {
  const WIDE = 'time,cart:latency_ms,db:latency_ms,agents,"up{job=""a"",pod=""p""}"\n1793613600,1,2,3,4\n';

  it.each([
    [{ select: ['latency_ms'] }, ['cart:latency_ms', 'db:latency_ms']],
    [{ select: ['CART:*'] }, ['cart:latency_ms']],
    [{ select: ['up{job="a"}'] }, ['up{job="a",pod="p"}']],
    [{ select: ['db:*'], keep: ['agents', 'absent'] }, ['db:latency_ms', 'agents']],
  ])('%j', async (options, ids) => {
    expect(await read(WIDE, options)).toMatchObject({ ids, warnings: [] });
  });

  it('names near matches if nothing fits', async () => {
    await expect(read(WIDE, { select: ['latncy_ms'], keep: ['agents'] })).rejects.toThrow(
      'Similar metrics: latency_ms',
    );
    await expect(read(WIDE, { select: ['up{job="b"}'] })).rejects.toThrow('matches nothing');
  });

  it('warns if only some patterns fit', async () => {
    const { warnings } = await read(WIDE, { select: ['agents', 'zzz'] });
    expect(warnings).toEqual([expect.stringContaining('matches nothing for: zzz')]);
  });
});

describe('limits', () => {
  const limits = { series: 3, points: 1000 };
  const COUNT = 10_000;

  it.each([
    ['oldest first', (i) => i],
    ['newest first', (i) => COUNT - 1 - i],
    ['shuffled', (i) => (i * 7919) % COUNT],
  ])('thin a table that is %s, and keep its extremes in place', async (_, rowAt) => {
    const row = (i) => `${second(i)},${i === 7001 ? 999 : i % 7},${i % 7}`;
    const { byId, isPartial } = await read(`time,a,b\n${lines(COUNT, (i) => row(rowAt(i)))}`, { limits });
    const { times, points, thinned } = byId.a;
    expect({ points, isPartial }).toEqual({ points: COUNT, isPartial: false });
    expect(times.length).toBeGreaterThan(150);
    expect(times.length).toBeLessThanOrEqual(500);
    expect(byId.b.times).toEqual(times);
    expect(Math.abs(times[thinned.max.indexOf(999)] / 1000 - second(7001))).toBeLessThan(1500);
  });

  it('do not alias a periodic series, and keep rows aligned', async () => {
    const { values } = await read(`n,cost\n${lines(COUNT, (i) => `${i % 4},${(i % 4) * 10}`)}`, { limits });
    expect(values.cost).toEqual(values.n.map((n) => n * 10));
    expect(values.n.filter((n) => n === 0).length / values.n.length).toBeCloseTo(0.25, 1);
  });

  it('keep the values of a counter at their times, and a short series whole', async () => {
    const { byId } = await read(
      { 'a.csv': table(0, COUNT), 'b.csv': table(0, 50, (i) => i, 'y') },
      { limits },
    );
    expect(byId.x.times).toEqual(byId.x.values.map((i) => second(i) * 1000));
    expect(byId.y.values).toHaveLength(50);
    expect(byId.y.thinned).toBeUndefined();
  });

  it('report series that were left out', async () => {
    const text = 'time,a,b,c,d\n1793613600,1,2,3,4\n';
    expect(await read(text, { limits })).toMatchObject({
      ids: ['a', 'b', 'c'],
      isPartial: true,
      warnings: [expect.stringContaining('first 3 series')],
    });
    expect(await read(text, { limits, select: ['d'] })).toMatchObject({ ids: ['d'], isPartial: false });
  });

  it('stop at the deadline', async () => {
    const context = { deadlineMs: performance.now() + 1e9 };
    const files = { 'a.csv': table(0, 3), 'b.csv': table(0, 3, (i) => i, 'y') };
    const now = vi.spyOn(performance, 'now');
    const result = await read(files, {}, { ...context, onProgress: () => now.mockReturnValue(2e9) }).finally(
      () => now.mockRestore(),
    );
    expect(result).toMatchObject({
      ids: ['x'],
      isPartial: true,
      warnings: [expect.stringMatching(/^b\.csv: not read/)],
    });
  });

  it('stop when aborted', async () => {
    await expect(read(table(0, 3), {}, { signal: AbortSignal.abort() })).rejects.toThrow(/abort/);
  });
});
