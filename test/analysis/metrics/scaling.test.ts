import { describe, expect, it } from 'vitest';
import { fitComplexity } from '#analysis/metrics/scaling';
import { analyze, generate, seeded, series } from './synthetic.ts';

const SIZES = [4, 8, 16, 32, 64, 128, 256, 512];
const CLASSES = [
  ['O(1)', () => 40],
  ['O(log n)', (n) => 3 + 5 * Math.log2(n)],
  ['O(n)', (n) => 50 + 2 * n],
  ['O(n log n)', (n) => 10 + n * Math.log2(n)],
  ['O(n^2)', (n) => 200 + n * (n - 1)],
  ['O(n^3)', (n) => 1000 + n ** 3 / 10],
];

function fit(sizes, cost, noise = 0, seed = 1) {
  const { normal } = seeded(seed);
  return fitComplexity('cost', new Map(sizes.map((n) => [n, [cost(n) * Math.exp(noise * normal())]])));
}

describe('complexity classes', () => {
  it.each(CLASSES)('finds %s despite a fixed cost and noise', (name, cost) => {
    expect(fit(SIZES, cost).best_fit).toBe(name);
    expect(fit(SIZES, cost, 0.02).best_fit).toBe(name);
  });

  it.each(CLASSES)('is undecided rather than wrong about %s in heavy noise', (name, cost) => {
    const fits = generate(100, (seed) => fit([10, 20, 40, 80, 160], cost, 0.15, seed).best_fit);
    expect(fits.filter((found) => found !== name && found !== 'undecided').length).toBeLessThan(10);
  });

  it('gives the exponent without the fixed cost, and the runner-up', () => {
    expect(fit(SIZES, (n) => 50 + n * n)).toMatchObject({ exponent: 2, r2: 1, next_best: 'O(n log n)' });
  });

  it('decides on three sizes that are far apart', () => {
    expect(fit([10, 40, 160], (n) => n * n).best_fit).toBe('O(n^2)');
  });

  it.each([
    ['no size', [], (n) => n, 0, /only 0 sizes/],
    ['two sizes', [10, 100], (n) => n, 0, /only 2 sizes/],
    ['three close sizes', [10, 20, 30], (n) => n, 0, /only 3 sizes/],
    ['a narrow range', [100, 105, 110, 115, 120], (n) => n * n, 0.01, /too narrow/],
    ['a constant over a narrow range', [100, 105, 110, 115, 120], () => 5, 0, /too narrow/],
    ['noise', [10, 20, 30, 40, 50], (n) => n, 0.2, /equally well|noise/],
    ['a falling value', SIZES, (n) => 1000 / n, 0, /falls/],
    ['exponential growth', [2, 4, 8, 12, 16, 20, 24], (n) => 2 ** n, 0, /no class fits|equally well/],
  ])('is undecided on %s', (_, sizes, cost, noise, reason) => {
    expect(fit(sizes, cost, noise)).toMatchObject({
      best_fit: 'undecided',
      reason: expect.stringMatching(reason),
    });
  });

  it('names the candidates that remain', () => {
    const { candidates } = fit([10, 20, 40, 80], (n) => 5 + n * Math.log(n), 0.05);
    expect(candidates).toEqual(expect.arrayContaining(['O(n)', 'O(n log n)']));
    expect(candidates).not.toContain('O(1)');
  });
});

describe('scale_by', () => {
  const rows = { clock: 'rows', times: Float64Array.from(SIZES.keys()) };
  const table = [
    series('agents', SIZES, rows),
    series(
      'messages_total',
      SIZES.map((n) => n * n),
      rows,
    ),
  ];
  const quadratic = [{ best_fit: 'O(n^2)', sizes: SIZES.length }];

  it('takes a column, and does not call the growth an anomaly', async () => {
    const answer = await analyze(table, { scale_by: 'agents' });
    expect(answer).toMatchObject({ scaling: quadratic, anomalies: [] });
    expect(answer.verdict).toBe('Scaling: messages_total grows as O(n^2) (exponent 2).');
  });

  it('takes the totals of timed runs as they are', async () => {
    const runs = [
      series('agents', SIZES),
      series(
        'messages_total',
        SIZES.map((n) => n * n),
      ),
    ];
    expect((await analyze(runs, { scale_by: 'agents' })).scaling).toMatchObject(quadratic);
  });

  it('takes a series over time, against the rate of a counter', async () => {
    const sizes = SIZES.flatMap((n) => generate(10, () => n));
    let total = 0;
    const counter = series(
      'messages_total',
      sizes.map((n) => (total += n * n)),
    );
    expect((await analyze([series('agents', sizes), counter], { scale_by: 'agents' })).scaling).toMatchObject(
      quadratic,
    );
  });

  it('takes a label', async () => {
    const runs = SIZES.map((n) =>
      series(`cost{n="${n}"}`, [n * n, n * n], { metric: 'cost', labels: { n: String(n) } }),
    );
    expect((await analyze(runs, { scale_by: 'n' })).scaling).toMatchObject(quadratic);
  });

  it('takes one file for each size', async () => {
    const runs = SIZES.flatMap((n) => [
      series('agents', [n, n], { file: `${n}.csv` }),
      series('cost', [n * n, n * n], { file: `${n}.csv` }),
    ]);
    expect((await analyze(runs, { scale_by: 'agents' })).scaling).toMatchObject(quadratic);
  });

  it.each([
    [table, 'agent', /no series, column or label is named 'agent'; did you mean 'agents'/],
    [table.slice(0, 1), 'agents', /no other series/],
    [[series('api:cost', [1, 2])], 'service', /has no numeric values/],
  ])('rejects what gives no sizes', async (all, scaleBy, message) => {
    await expect(analyze(all, { scale_by: scaleBy })).rejects.toThrow(message);
  });
});
