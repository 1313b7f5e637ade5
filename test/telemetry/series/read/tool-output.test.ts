import { describe, expect, it } from 'vitest';
import { lines, read, second, T0 } from './read.ts';
import { banner, clock, iso, pods, SAMPLES, three, VMSTAT } from './tool-samples.ts';

const TIMES = three((i) => second(i) * 1000);

describe('the output of a tool', () => {
  it.each(SAMPLES)('is read from %s', async (_, text, id, count) => {
    for (const saved of [text, `\ufeff${text.replaceAll('\n', '\r\n')}`]) {
      const { byId, ids, warnings } = await read(saved);
      expect({ ids, warnings }).toEqual({ ids: expect.arrayContaining([id]), warnings: [] });
      expect(byId[id]).toMatchObject({ times: TIMES, values: [1, 2, 3] });
      expect(ids).toHaveLength(count);
    }
  });

  it.each([
    [
      'vmstat',
      VMSTAT.replace(/\n$/, '   UTC\n') +
        lines(4, (i) => ` 1  0  0  9  5  2  ${i} 2026-11-02 ${clock(i - 1)}`),
      'id',
    ],
    [
      'iostat',
      banner() +
        lines(4, (i) => `${iso(i - 1)}\navg-cpu:  %user %iowait\n   5.0  ${i}\n\nDevice:   tps\nsda   7\n`),
      'db1:%iowait',
    ],
  ])('leaves out the averages since boot of %s', async (name, text, id) => {
    const { series, byId, warnings } = await read(text, {
      timezone: name === 'vmstat' ? 'Asia/Tokyo' : 'UTC',
    });
    expect(byId[id].values).toEqual([1, 2, 3]);
    for (const { times } of series) expect(times).toEqual(TIMES);
    expect(warnings).toEqual([expect.stringContaining('since boot')]);
  });

  it('keeps a first report that is the only one', async () => {
    expect((await read(`${VMSTAT} 1  0  0  9  5  2 93\n`)).values.id).toEqual([93]);
  });

  it('passes midnight in each report of sar', async () => {
    const report = (name) => `11:40:00 PM  ${name}\n11:50:00 PM  1\n12:00:00 AM  2\n12:10:00 AM  3\n\n`;
    const { series } = await read(banner('11/25/2020') + report('tps') + report('proc/s'));
    const times = three((i) => Date.UTC(2020, 10, 25, 23, 50 + i * 10));
    expect(series).toMatchObject([{ times }, { times }]);
  });

  it('takes host and date from each banner', async () => {
    const day = (date, host) => `${banner(date, host)}09:00:00  tps\n10:00:00  1\n`;
    const { byId } = await read(day('2026-11-02', 'a') + day('2026-11-02', 'b') + day('2026-11-03', 'a'));
    expect(byId['a:tps'].times).toEqual([T0, T0 + 86_400_000]);
    expect(byId['b:tps'].times).toEqual([T0]);
  });

  it('numbers samples without times, also beyond the rows that give the layout', async () => {
    const { byId } = await read(lines(1500, (i) => pods(i) + (i === 1400 ? '\nlate    1m    1Mi' : '')));
    expect(byId['pay:MEMORY']).toMatchObject({ clock: 'rows', points: 1500 });
    expect(byId['late:MEMORY']).toMatchObject({ times: [1401], values: [2 ** 20] });
  });

  it('does not give the time of the start to all samples', async () => {
    const { series, warnings } = await read(`${iso(0)}\n${lines(3, pods)}`);
    expect(series[0]).toMatchObject({ clock: 'rows', times: [1, 2, 3] });
    expect(warnings).toEqual([expect.stringContaining('only the start')]);
  });

  it('takes the time of a single sample from the name of its file', async () => {
    const { byId } = await read(Object.fromEntries(three((i) => [`top-${second(i)}.txt`, pods(i)])));
    expect(byId['cart:CPU(cores)']).toMatchObject({ times: TIMES, values: [1, 2, 3] });
  });

  it.each(['metrics not ready', 'error: metrics unavailable', 'cart    5m'])(
    'skips the line %j and says so',
    async (stray) => {
      const { ids, warnings } = await read(`${lines(3, pods)}${stray}\ncart    4m    1Mi\n`);
      expect(ids).toHaveLength(4);
      expect(warnings).toEqual([expect.stringMatching(/1 line skipped.*line 10/)]);
    },
  );

  it('names columns by position without a header', async () => {
    const { values, warnings } = await read(lines(3, (i) => `${iso(i)}\ncart  ${i}m  5Mi`));
    expect(values).toEqual({ 'cart:column_2': [0, 1, 2], 'cart:column_3': [5, 5, 5] });
    expect(warnings).toEqual([expect.stringContaining('no header')]);
  });

  it.each([
    [
      'a log with numbers',
      `${iso(0)} INFO starting the workers\n${lines(5, (i) => `${iso(i)} INFO took ${i} 7`)}`,
    ],
    ['a JSON log with numbers', lines(5, (i) => `{"ts":${second(i)},"msg":"done","ms":${i}}`)],
    ['settings', '{"port":80,"workers":4}'],
    ['an empty export', '{"Label":"Errors","Datapoints":[]}'],
  ])('is not seen in %s', async (_, text) => {
    await expect(read(text)).rejects.toThrow(/No metrics found/);
  });
});

describe('an incomplete JSON export', () => {
  it('is read up to where it is cut off', async () => {
    const text = JSON.stringify({ rows: three((i) => ({ time: iso(i), x: i, host: 'a' })) });
    const { values, isPartial } = await read(text.slice(0, -8));
    expect({ values, isPartial }).toEqual({ values: { 'a:x': [0, 1] }, isPartial: true });
  });

  it('is partial if CloudWatch says so', async () => {
    const result = { Label: 'x', Timestamps: three(iso), Values: [1, 2, 3], StatusCode: 'PartialData' };
    expect((await read(JSON.stringify({ MetricDataResults: [result] }))).isPartial).toBe(true);
  });
});

describe('the columns of a tool', () => {
  const table = (names, rowOf) => read(`time,${names}\n${lines(3, (i) => `${second(i)},${rowOf(i)}`)}`);

  it('are split if they hold pairs, but not fractions', async () => {
    const { series } = await table('mem,net_io,ready', () => '320MiB / 2GiB,1kB/3kB,1/2');
    expect(series.map(({ metric, values, unit, kind }) => [metric, values[0], unit, kind])).toEqual([
      ['mem', 320, 'MiB', 'unknown'],
      ['net_io in', 1, 'kB', 'counter'],
      ['mem limit', 2, 'GiB', 'unknown'],
      ['net_io out', 3, 'kB', 'counter'],
    ]);
  });

  it('are not seen in a table of two columns between pipes', async () => {
    expect((await read('agents|ms\n2|5\n4|9\n')).values).toEqual({ agents: [2, 4], ms: [5, 9] });
  });

  it('have one unit for all nodes', async () => {
    const { values } = await table('a:wait,b:wait', () => '2 s,5 ms');
    expect(values).toEqual({ 'a:wait': [2000, 2000, 2000], 'b:wait': [5, 5, 5] });
  });

  it('are not split by the threads of JMeter', async () => {
    const { values } = await table(
      'elapsed,responseCode,threadName,success',
      (i) => `7,200,t${i % 2},${i < 2}`,
    );
    expect(values).toEqual({ elapsed: [7, 7, 7], success: [1, 1, 0] });
  });

  it('keep their plain meaning in other tables', async () => {
    expect((await table('cpu,interval,table', (i) => `${i},5,6`)).ids).toEqual(['cpu', 'interval', 'table']);
    expect((await table('name,ms', () => 'login,5')).ids).toEqual(['ms{name="login"}']);
  });
});
