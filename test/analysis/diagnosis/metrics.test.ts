import { describe, expect, it } from 'vitest';
import { KeptTables } from '#telemetry/kept-tables';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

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

  it('gives no all-clear over a step between two exports', async () => {
    const exportsWith = (now: number) => {
      const columns = { 'cart:cpu': step(2, now), 'mail:cpu': () => 3 };
      return diagnoseFiles({
        'earlier.csv': csvOf(columns, 0, 300),
        'now.csv': csvOf(columns, 9_000, 9_300),
      });
    };
    expect((await exportsWith(100)).verdict).toMatch(/^Undecided.*cart: cpu rose/);
    expect((await exportsWith(2)).verdict).toMatch(/^No failure/);
  });

  it('gives the same page when a call is repeated on the kept table', async () => {
    const scrape = Array.from(
      { length: 30 },
      (_, i) => `queue_length{pod="stock-0",pod_ip="10.0.0.9"} 3 ${Date.parse(timeAt(10 * i))}\n`,
    );
    const files = {
      'metrics.prom': `# TYPE queue_length gauge\n${scrape.join('')}`,
      'gateway.log': logOf(300, (s) => {
        const status = s >= 200 && s % 2 === 1 ? 500 : 200;
        return `INFO GET /stock status=${status} upstream=10.0.0.${8 + (s % 2)}:80 duration_ms=9`;
      }),
    };
    const first = await diagnoseFiles(files, {}, { tables: new KeptTables() });
    const second = await diagnoseFiles({}, {}, first.context);
    const withoutId = (page: string) => page.replace(/an-[\da-f]{8}/g, '');
    expect(first.summary.series).toBe(1);
    expect(withoutId(second.page)).toBe(withoutId(first.page));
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
