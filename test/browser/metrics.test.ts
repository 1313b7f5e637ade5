import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { analyzeMetrics } from '#index';
import { generate, isoOf } from '../analysis/metrics/synthetic.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { HOSTILE, openPage } from './chromium.ts';

const SCALE = fileURLToPath(
  new URL('../../sessions/consensus-timeouts-at-scale/metrics.csv', import.meta.url),
);
const LINES = '[aria-label="line"] path';
const calm = (i) => 10 + (i % 3) / 10;
const step = (i) => (i < 40 ? calm(i) : 80 + calm(i));

function writeTable(rows) {
  const path = join(temporaryFolder(), 'metrics.csv');
  const quote = (cell) => `"${String(cell).replaceAll('"', '""')}"`;
  writeFileSync(path, rows.map((row) => `${row.map(quote).join(',')}\n`).join(''));
  return path;
}

/** A table with a column for each name, whose values are a function of the row. */
const writeSeries = (length, columns) =>
  writeTable([
    ['time', ...Object.keys(columns)],
    ...generate(length, (i) => [isoOf(i), ...Object.values(columns).map((valueAt) => valueAt(i))]),
  ]);

async function write(path, args = {}, name = 'report.html') {
  const output_path = join(temporaryFolder(), name);
  await analyzeMetrics({ paths: [path], ...args, output_path });
  return output_path;
}

describe('the metrics report', () => {
  it('draws a series beside its baseline run, with the limits that fit', async () => {
    const baseline_paths = [writeSeries(30, { 'api:latency_ms': calm })];
    const thresholds = ['latency_ms<50', 'latency_ms<9000'];
    const path = writeSeries(60, { 'api:latency_ms': step });
    const page = await openPage(await write(path, { baseline_paths, thresholds }));
    expect(await page.locator(LINES).count()).toBe(2);
    expect(await page.locator('.legend span').allTextContents()).toEqual([
      'baseline run (left)',
      'baseline level (dashed)',
      'usual range',
      'anomaly',
      'latency_ms<50',
      'latency_ms<9000 (off the scale)',
      'Times are UTC.',
    ]);
    const dot = await page.locator('[aria-label="dot"] circle, g[aria-hidden] circle').last().boundingBox();
    await page.mouse.move(dot.x + dot.width / 2, dot.y);
    await expect.poll(() => page.locator('[aria-label="tip"]').last().textContent()).toContain('90.2 ms');
  });

  it('shows a spike of one point in a long series, and its close-up by keyboard', async () => {
    const path = writeSeries(20_000, { 'api:latency_ms': (i) => (i === 12_345 ? 800 : calm(i)) });
    const page = await openPage(await write(path), { colorScheme: 'dark' });
    const drawn = async () => (await page.locator(LINES).getAttribute('d')).split('L').length;
    expect((await page.locator(LINES).boundingBox()).height).toBeGreaterThan(100);
    expect(await drawn()).toBeLessThanOrEqual(1002);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(await drawn()).toBe(61);
    await page.keyboard.press('Enter');
    expect(await drawn()).toBeGreaterThan(900);
  });

  it('draws the measured costs and two models with dashed ends', async () => {
    const page = await openPage(await write(SCALE, { scale_by: 'agents' }));
    const chart = page.locator('[data-chart="scaling"]').first();
    expect(await chart.locator('circle').count()).toBe(6);
    expect(await chart.locator(LINES).count()).toBe(4);
    expect(await chart.locator('[aria-label="line"][stroke-dasharray]').count()).toBe(2);
    expect(await chart.locator('.legend').textContent()).toContain('O(n^2)O(n log n)');
  });

  it('has no chart for healthy series', async () => {
    const page = await openPage(await write(writeSeries(60, { 'api:cpu': calm })));
    expect(await page.locator('.lead').textContent()).toMatch(/^No anomaly.* analyze the logs /);
    expect(await page.locator('.chart').count()).toBe(0);
  });

  it('folds many series, states its limit, and unfolds them for printing', async () => {
    const columns = Object.fromEntries(generate(200, (i) => [`node${i}:cpu`, step]));
    const page = await openPage(await write(writeSeries(60, columns)));
    expect(await page.locator(LINES).count()).toBe(6);
    expect(await page.getByText('These are the first 60 of 200.').isVisible()).toBe(true);
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
    expect(await page.locator(LINES).count()).toBe(60);
    expect(await page.locator('td:text-is("step"):visible').count()).toBe(200);
  });

  it('draws single points, zeros and rows without times', async () => {
    const single = await openPage(await write(writeSeries(1, { up: () => 0 }), { thresholds: ['up>0'] }));
    expect(await single.locator('circle').count()).toBe(1);
    const rows = await openPage(await write(writeTable([['cpu'], ...generate(60, (i) => [step(i)])])));
    expect(await rows.locator('svg').textContent()).toContain('row 40');
  });

  it('shows hostile names of series, nodes and sizes as text', async () => {
    const rows = generate(60, (i) => [isoOf(i), `n ${HOSTILE}`, 1 + i, step(i)]);
    const path = writeTable([['time', 'node', `size ${HOSTILE}`, `cpu ${HOSTILE}`], ...rows]);
    const args = { scale_by: 'size*', since: isoOf(38), thresholds: ['cpu*<50'] };
    const page = await openPage(await write(path, args));
    expect(await page.title()).toBe('Metrics analysis');
    expect(await page.locator('[data-chart="scaling"] svg').count()).toBe(1);
    expect(await page.locator('h3').first().textContent()).toContain('</script><img src=x');
    expect(await page.locator('td', { hasText: /^n <\/script>/ }).count()).toBeGreaterThan(0);
    expect(await page.content()).not.toContain('\u202e');
  });

  it('has the same text as the Markdown', async () => {
    const path = writeSeries(60, { 'api:latency_ms': step, 'db:cpu': step });
    const args = { thresholds: ['cpu<50'] };
    const page = await openPage(await write(path, args));
    const markdown = readFileSync(await write(path, args, 'report.md'), 'utf8');
    const texts = await page.locator('main :is(h1, h2, h3, th, td), main > p').allTextContents();
    const words = (text) => text.match(/[a-z\d]+/gi);
    expect(words(texts.join(' '))).toEqual(words(markdown.slice(markdown.indexOf('\n'))));
  });
});
