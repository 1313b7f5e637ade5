import { describe, expect, it } from 'vitest';
import { analyzeSeries } from '#analysis/metrics/analyze-metrics';
import { downsample } from '#analysis/metrics/report/downsample';
import { scalingFigures, seriesFigures } from '#analysis/metrics/report/figures';
import { generate, metricsOf, series, timeOf } from './synthetic.ts';

const calm = (i) => 10 + (i % 3) / 10;
const step = (id) =>
  series(
    id,
    generate(60, (i) => (i < 40 ? calm(i) : 90)),
  );

async function evidenceOf(all, request = {}, baseline = undefined) {
  return (await analyzeSeries(metricsOf(all), baseline && metricsOf(baseline), request, {})).evidence;
}
const plotted = async (...args) => seriesFigures(await evidenceOf(...args)).shown;

describe('downsampling', () => {
  const whole = (one) => downsample(one, [one.times[0], one.times.at(-1)]);

  it('keeps a spike and a dip of one point, at their times', () => {
    const values = generate(100_000, (i) => (i === 31_337 ? 500 : i === 31_340 ? -7 : calm(i)));
    const points = whole(series('a', values));
    expect(points.length).toBeLessThanOrEqual(1002);
    expect(points.filter(([, value]) => value < 10 || value > 11)).toEqual([
      [timeOf(31_337), 500],
      [timeOf(31_340), -7],
    ]);
  });

  it('keeps a spike that thinning dropped', () => {
    const values = generate(2000, calm);
    const thinned = { min: Float64Array.from(values), max: Float64Array.from(values.with(700, 99)) };
    expect(whole(series('a', values, { thinned }))).toContainEqual([timeOf(700), 99]);
  });

  it('leaves a short series as it is, and breaks the line only at a gap', () => {
    const at = (indexes) => series('a', indexes, { times: Float64Array.from(indexes, timeOf) });
    expect(whole(at([0, 1, 2, 4, 5])).map(([, value]) => value)).toEqual([0, 1, 2, 4, 5]);
    expect(whole(at([0, 1, 2, 9, 10])).map(([, value]) => value)).toEqual([0, 1, 2, null, 9, 10]);
  });
});

describe('the figures of series', () => {
  it('show a step against the rest of its series, and no healthy series', async () => {
    const figures = await plotted([series('db:cpu', generate(60, calm)), step('api:cpu')]);
    expect(figures.map(({ series }) => series)).toEqual(['api:cpu']);
    expect(figures[0].data).toMatchObject({
      level: 10.1,
      band: [10, 10.2],
      anomalies: [[timeOf(40), timeOf(59)]],
      baselineRun: undefined,
      closeUp: undefined,
    });
  });

  it('leave an earlier incident out of the usual range', async () => {
    const values = generate(80, (i) => ((i >= 10 && i < 20) || i >= 70 ? 90 : calm(i)));
    const [{ data }] = await plotted([series('api:cpu', values)], { sinceMs: timeOf(68) });
    expect(data).toMatchObject({ band: [10, 10.2], bounds: [{ name: 'since', time: timeOf(68) }] });
  });

  it('show the baseline run only where it served as the baseline', async () => {
    const baseline = [series('api:cpu', generate(30, calm)), series('db:cpu', [10])];
    const figures = await plotted([step('api:cpu'), step('db:cpu')], {}, baseline);
    const runs = figures.map(({ series, data }) => [series, data.baselineRun?.points.length]);
    expect(Object.fromEntries(runs)).toEqual({ 'api:cpu': 30, 'db:cpu': undefined });
  });

  it('run to the end of the file for a series that stops', async () => {
    const [{ data }] = await plotted([
      series('a:up', generate(30, calm)),
      series('b:up', generate(60, calm)),
    ]);
    expect(data.whole.range).toEqual([timeOf(0), timeOf(59)]);
    expect(data.anomalies[0][1]).toBe(timeOf(59));
  });

  it('draw a limit in the unit of the series, and only on the series that it names', async () => {
    const all = [step('api:cpu'), { ...step('api:latency_seconds'), unit: 's' }];
    const figures = await plotted(all, { thresholds: ['p99(latency_seconds)<250ms'] });
    expect(figures.map(({ series, data }) => [series, data.thresholds.map(({ limit }) => limit)])).toEqual([
      ['api:latency_seconds', [0.25]],
      ['api:cpu', []],
    ]);
  });

  it('keep the limits on a counter apart from those on its rate', async () => {
    const values = generate(30, (i) => 50 * i);
    const thresholds = ['sent_total<1000', 'rate(sent_total)<9'];
    const figures = await plotted([series('sent_total', values, { kind: 'counter' })], { thresholds });
    expect(figures.map(({ data }) => [data.thresholds, data.whole.points.at(-1)[1], data.unit])).toEqual([
      [[{ rule: 'sent_total<1000', limit: 1000 }], 1450, undefined],
      [[{ rule: 'rate(sent_total)<9', limit: 9 }], 5, '/s'],
    ]);
  });

  it('do not say that a rule holds for input that was not read', async () => {
    const metrics = metricsOf([series('cpu', generate(30, calm))], true);
    const { evidence } = await analyzeSeries(metrics, undefined, { thresholds: ['cpu<50'] }, {});
    expect(seriesFigures(evidence).shown[0].caption).toContain('meets cpu<50 in the part that was read');
  });
});

describe('the figures of costs', () => {
  async function fit(sizes, costOf) {
    const all = [series('n', sizes), series('cost', sizes.map(costOf))];
    return scalingFigures(await evidenceOf(all, { scale_by: 'n' })).shown[0];
  }

  it('have the best class and the runner-up, extrapolated', async () => {
    const { caption, data } = await fit([10, 20, 40, 80, 160], (n) => 5 + 3 * n * n);
    expect(data.models.map(({ name }) => name)).toEqual(['O(n^2)', 'O(n log n)']);
    expect(data.models[0].points.at(-1)).toEqual([640, expect.closeTo(5 + 3 * 640 ** 2, 3)]);
    expect(caption).toContain('Extrapolated to a size of 640, it is about 1,200,000 by O(n^2).');
  });

  it.each([
    ['two sizes', [10, 20], (n) => n],
    ['a value that falls', [10, 20, 40, 80, 160], (n) => 1000 / n],
  ])('have only the points for %s', async (_, sizes, costOf) => {
    const { caption, data } = await fit(sizes, costOf);
    expect([data.measured.length, data.models]).toEqual([sizes.length, []]);
    expect(caption).not.toContain('Extrapolated');
  });
});
