import { describe, expect, it } from 'vitest';
import { lines, read, second, T0 } from './read.ts';

describe('Prometheus text', () => {
  it('has kinds, escapes, special values and exemplars', async () => {
    const { byId, values, warnings } = await read({
      'a.prom': String.raw`# HELP jobs_total Jobs.
# TYPE jobs counter
jobs_total{job="api",path="a\"b\\c} # d"} 3 ${T0} # {trace_id="x"} 1 5
jobs_created{job="api"} 1793613000 ${T0}
# TYPE heat gauge
heat 1.5e1 ${second(0)}
heat NaN ${second(1)}.5
heat +Inf ${second(2)}
{"disk.used",pod="p"} 7 ${T0}
# EOF
`,
    });
    expect(Object.values(byId)).toMatchObject([
      { metric: 'jobs_total', kind: 'counter', node: 'api', labels: { path: 'a"b\\c} # d' }, times: [T0] },
      { id: 'heat', kind: 'gauge', times: [T0, T0 + 10_500, T0 + 20_000], points: 1 },
      { metric: 'disk.used', kind: 'unknown', node: 'p' },
    ]);
    expect(values.heat).toEqual([15, NaN, NaN]);
    expect(warnings).toEqual([]);
  });

  const scrape = (i) => `# TYPE queue_depth gauge\nqueue_depth ${i}\nup 1\n`;

  it('numbers scrapes without times and says so', async () => {
    const { byId, warnings } = await read({ 'a.txt': scrape(5) + scrape(6) });
    expect(byId.queue_depth).toMatchObject({ clock: 'rows', times: [1, 2], values: [5, 6] });
    expect(warnings).toEqual([expect.stringContaining('no timestamps')]);
  });

  it.each([
    ['comments', { 'a.prom': `# 2026-11-02T10:00:00Z\n${scrape(5)}# scraped at ${second(1)}\n${scrape(6)}` }],
    ['file names', { 'm-20261102T100000Z.prom': scrape(5), [`m-${second(1)}.prom`]: scrape(6) }],
  ])('takes the times of scrapes from %s', async (_, files) => {
    const { byId, warnings } = await read(files);
    expect(byId.queue_depth).toMatchObject({ clock: 'epoch', times: [T0, T0 + 10_000], values: [5, 6] });
    expect(warnings).toEqual([]);
  });

  it('orders numbered files, and takes nodes from folders', async () => {
    const files = ['a/scrape-2', 'a/scrape-10', 'b/scrape-2', 'b/scrape-10'].map((name, i) => [
      `${name}.prom`,
      scrape(i),
    ]);
    const { values } = await read(Object.fromEntries(files));
    expect(values).toMatchObject({ 'a:queue_depth': [0, 1], 'b:queue_depth': [2, 3] });
  });

  it('skips a malformed line and a cut one', async () => {
    const text = `# TYPE x gauge\n${lines(3, (i) => `x ${i} ${second(i)}`)}x{a="1 5\nx 9 17936`;
    const { values, warnings } = await read({ 'a.prom': text });
    expect(values).toEqual({ x: [0, 1, 2] });
    expect(warnings).toEqual([expect.stringMatching(/2 lines skipped.*first on line 5/)]);
  });

  const histogram = (i, fast, all, sum) =>
    [
      `d_bucket{le="1"} ${fast}`,
      `d_bucket{le="11"} ${all}`,
      `d_bucket{le="+Inf"} ${all}`,
      `d_sum ${sum}`,
      `d_count ${all}`,
    ]
      .map((line) => `${line} ${second(i)}\n`)
      .join('');
  const HISTOGRAM = `# TYPE d histogram\n${histogram(0, 50, 50, 5)}${histogram(1, 150, 150, 55)}${histogram(2, 150, 250, 655)}${histogram(3, 150, 250, 655)}${histogram(4, 10, 10, 2)}`;

  it('summarizes a histogram per interval, through an idle interval and a reset', async () => {
    const { values, byId } = await read({ 'a.prom': HISTOGRAM });
    expect(values).toEqual({
      d_p50: [0.5, 6, NaN, 0.5],
      d_p95: [0.95, 10.5, NaN, expect.closeTo(0.95)],
      d_p99: [0.99, 10.9, NaN, expect.closeTo(0.99)],
      d_mean: [0.5, 6, NaN, 0.2],
      d_count: [50, 150, 250, 250, 10],
    });
    expect(byId.d_p99).toMatchObject({ kind: 'gauge', derived: { from: 'd', statistic: 'p99' } });
  });

  it.each(['d', 'd_p99'])('reads the buckets of a histogram selected as %s', async (name) => {
    expect((await read({ 'a.prom': `${HISTOGRAM}other 1 ${T0}\n` }, { select: [name] })).ids).toEqual(
      expect.toSatisfy((ids) => ids.includes('d_p99') && !ids.includes('other')),
    );
  });

  it('summarizes a single scrape, and keeps the quantiles of a summary', async () => {
    const summary = `# TYPE s summary\ns{quantile="0.9"} 3 ${T0}\ns_sum 8 ${T0}\ns_count 4 ${T0}\n`;
    const { values, byId } = await read({ 'a.prom': histogram(0, 0, 10, 60) + summary });
    expect(values).toMatchObject({ d_p50: [6], 's{quantile="0.9"}': [3], s_mean: [2] });
    expect(byId['s{quantile="0.9"}'].kind).toBe('gauge');
  });
});

describe('a Prometheus answer', () => {
  const answer = (resultType, result, more = {}) => ({
    status: 'success',
    data: { resultType, result },
    ...more,
  });
  const metric = { __name__: 'up', job: 'api' };
  const values = [
    [second(0), '1'],
    [second(1), 'NaN'],
  ];

  it.each([
    ['compact', JSON.stringify(answer('matrix', [{ metric, values }]))],
    ['indented', JSON.stringify(answer('matrix', [{ metric, values }]), null, 2)],
    ['with the labels last', JSON.stringify(answer('matrix', [{ values, metric }]))],
    ['without its envelope', JSON.stringify([{ metric, values }])],
    ['as instant queries', lines(2, (i) => JSON.stringify(answer('vector', [{ metric, value: values[i] }])))],
  ])('is read %s', async (_, text) => {
    const { series, warnings } = await read({ 'a.json': text });
    expect(series).toMatchObject([
      { id: 'up{job="api"}', node: 'api', times: [T0, T0 + 10_000], values: [1, NaN] },
    ]);
    expect(warnings).toEqual([]);
  });

  it('names a nameless result after its file, and passes on warnings', async () => {
    const text = JSON.stringify(answer('scalar', values[0], { warnings: ['partial response'] }));
    const { ids, warnings } = await read({ 'error_rate.json': text });
    expect(ids).toEqual(['error_rate']);
    expect(warnings).toEqual(['error_rate.json: Prometheus warned: partial response']);
  });

  it('is partial if it is cut off', async () => {
    const text = JSON.stringify(answer('matrix', [{ metric, values }])).slice(0, -12);
    expect(await read({ 'a.json': text })).toMatchObject({ isPartial: true, series: [{ values: [1] }] });
  });

  it.each([
    [
      { status: 'error', errorType: 'bad_data', error: 'parse error at char 4' },
      /query failed: parse error at char 4/,
    ],
    [answer('matrix', []), /has no samples/],
    [answer('streams', [{ stream: {}, values: [['1', 'a line']] }]), /analyze_logs/],
  ])('is rejected if it is %j', async (document, message) => {
    await expect(read({ 'a.json': JSON.stringify(document) })).rejects.toThrow(message);
  });
});
