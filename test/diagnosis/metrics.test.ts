import { describe, expect, it } from 'vitest';
import { diagnoseFiles, timeAt } from './diagnose-files.ts';

type Columns = Record<string, (second: number) => number>;

/** A point every ten seconds, with a little noise. */
function csvOf(columns: Columns, from = 0, to = 600): string {
  const rows = [`time,${Object.keys(columns)}`];
  for (let second = from; second < to; second += 10) {
    const noise = 1 + 0.02 * Math.sin(second * second);
    rows.push(
      [timeAt(second), ...Object.values(columns).map((at) => (at(second) * noise).toFixed(3))].join(),
    );
  }
  return `${rows.join('\n')}\n`;
}

const step = (before: number, after: number) => (second: number) => (second < 300 ? before : after);
const SLOW: Columns = { 'cart:latency_ms': step(20, 900), 'mail:latency_ms': () => 30 };

describe('metrics', () => {
  it('takes a rise of latency for a failure, and names its service', async () => {
    const { verdict, suspects, page, summary } = await diagnoseFiles({ 'metrics.csv': csvOf(SLOW) });
    expect(verdict).toMatch(/^On cart, latency_ms rose from [\d.]+ ms to \d+ ms \(\d+x\) since 08:05:00/);
    expect(suspects.map(({ component }) => component)).toEqual(['cart']);
    expect(summary.series).toBe(2);
    expect(page).not.toMatch(/Notes|mail/);
  });

  it.each([
    ['steady series', { 'cart:latency_ms': () => 20 }],
    ['a fall of latency', { 'cart:latency_ms': step(900, 20) }],
    ['more traffic', { 'cart:requests_per_second': step(10, 200) }],
    ['a tiny value that grows', { 'cart:memory_percent': (second: number) => 0.001 + second / 30_000 }],
  ])('finds no failure in %s', async (_, columns) => {
    const { verdict, suspects } = await diagnoseFiles({ 'metrics.csv': csvOf(columns) });
    expect(verdict).toMatch(/^No failure found in 1 metric series/);
    expect(suspects).toBeUndefined();
  });

  it('finds a step between two exports, which is a failure only far above the other nodes', async () => {
    const exportsWith = (others: number) => {
      const columns = { 'cart:cpu': step(2, 100), 'mail:cpu': () => others, 'web:cpu': () => others };
      return diagnoseFiles({
        'earlier.csv': csvOf(columns, 0, 300),
        'now.csv': csvOf(columns, 9_000, 9_300),
      });
    };
    expect((await exportsWith(3)).verdict).toMatch(/^On cart, cpu rose/);
    const amongBusy = await exportsWith(80);
    expect(amongBusy.verdict).toMatch(/^No failure/);
    expect(amongBusy.page).toContain('cart: cpu rose');
  });

  it('compares with a baseline', async () => {
    const files = {
      'now/metrics.csv': csvOf(SLOW, 300, 600),
      'usual/metrics.csv': csvOf(SLOW, 0, 300),
    };
    const compared = await diagnoseFiles(files, { paths: ['now'], baseline_paths: ['usual'] });
    expect(compared.verdict).toMatch(/^On cart, latency_ms rose/);
    expect((await diagnoseFiles(files, { paths: ['now'] })).verdict).toMatch(/^No failure/);
  });

  it('keeps to the time in question', async () => {
    const files = { 'metrics.csv': csvOf(SLOW) };
    expect((await diagnoseFiles(files, { until: timeAt(280) })).verdict).toMatch(/^No failure/);
    expect((await diagnoseFiles(files, { since: timeAt(300) })).verdict).toMatch(/^On cart/);
    expect((await diagnoseFiles(files, { since: timeAt(5_000) })).page).toContain('No metric has a point');
  });
});
