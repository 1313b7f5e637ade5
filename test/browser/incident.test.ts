import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '#index';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { writeFleet } from '../report-logs.ts';
import { HOSTILE, openPage } from './chromium.ts';

const DEMO = fileURLToPath(new URL('../../sessions/etcd-leader-cut-off/logs', import.meta.url));
const TIMELINE = '[data-chart="timeline"]';
const MARKS = `${TIMELINE} [aria-label="dot"] a`;

async function open(logs: string, options = {}) {
  const report_path = join(temporaryFolder(), 'report.html');
  await analyzeLogs({ paths: [logs], report_path });
  return openPage(report_path, options);
}

describe('the incident report', () => {
  it('opens the lines of a finding and of a mark in context', async () => {
    const page = await open(DEMO);
    const dialog = page.getByRole('dialog');
    await page.locator(`${TIMELINE} a`).first().click();
    expect(await dialog.locator('h2').textContent()).toMatch(/^F1 etcd3 was cut off/);
    expect(await dialog.locator('.focus').first().textContent()).toMatch(/i\/o timeout/);
    await dialog.getByRole('button', { name: 'Close' }).click();

    await page.locator(MARKS, { hasText: 'peer became inactive' }).first().click();
    const line = Number((await dialog.locator('h2').textContent())?.split(':')[1]);
    const numbers = await dialog.locator('li > :first-child').allTextContents();
    expect(numbers.map(Number)).toEqual([-4, -3, -2, -1, 0, 1, 2, 3, 4].map((offset) => line + offset));
    expect(await dialog.locator('.focus').textContent()).toContain('peer became inactive');
  });

  it('marks the suspect on a map above the timeline', async () => {
    const page = await open(DEMO);
    const map = page.locator('[data-chart="serviceMap"]');
    expect(await map.locator('.roles text').allTextContents()).toEqual(['first suspect']);
    expect((await map.boundingBox()).y).toBeLessThan((await page.locator(TIMELINE).boundingBox()).y);
  });

  it('works by keyboard, and returns the focus to the mark', async () => {
    const page = await open(DEMO);
    await page.locator(`${TIMELINE} a`).first().focus();
    for (let i = 0; i < 2; i++) await page.keyboard.press('Tab');
    const isOnMark = () =>
      page
        .locator(MARKS)
        .first()
        .evaluate((mark) => mark === document.activeElement);
    expect(await isOnMark()).toBe(true);
    await page.keyboard.press('Enter');
    expect(await page.getByRole('dialog').isVisible()).toBe(true);
    await page.keyboard.press('Escape');
    expect(await page.getByRole('dialog').isVisible()).toBe(false);
    expect(await isOnMark()).toBe(true);
  });

  it('shows who could not reach whom', async () => {
    const page = await open(DEMO);
    const row = page
      .locator('table', { hasText: 'From \\ to' })
      .locator('tr', { has: page.locator('strong:text-is("etcd1")') });
    expect(await row.locator('td').allTextContents()).toEqual([
      'etcd1',
      '',
      '·',
      'connect timeout 11× read timeout 3×',
    ]);
  });

  it('follows the color scheme, and prints light and unfolded', async () => {
    const page = await open(DEMO, { colorScheme: 'dark' });
    const ground = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    expect(await ground()).toBe('rgb(15, 19, 24)');
    await page.emulateMedia({ media: 'print' });
    expect(await ground()).toBe('rgb(255, 255, 255)');
    const closed = page.locator('details:not([open])');
    const before = await closed.count();
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
    expect([before > 0, await closed.count()]).toEqual([true, 0]);
    await page.evaluate(() => window.dispatchEvent(new Event('afterprint')));
    expect(await closed.count()).toBe(before);
  });

  it('fits a phone, and has its text without scripts', async () => {
    const phone = await open(DEMO, { viewport: { width: 390, height: 800 } });
    expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    const plain = await open(DEMO, { javaScriptEnabled: false });
    expect(await plain.locator('.lead').textContent()).toContain('etcd3 was cut off');
  });

  it('puts the affected node of 200 first, and folds the rest', async () => {
    const page = await open(writeFleet(temporaryFolder(), 200));
    const chart = page.locator(TIMELINE).first();
    const names = (within: typeof chart) => within.locator('text > title').allTextContents();
    expect((await names(chart)).sort()).toEqual(['197 other nodes', 'worker-1', 'worker-2', 'worker-200']);
    const top = async (name: string) =>
      (await chart.locator(`text:has(title:text-is("${name}"))`).boundingBox())?.y;
    expect(await top('worker-200')).toBeLessThan(await top('worker-1'));
    expect((await chart.boundingBox())?.height).toBeLessThan(500);

    const span = async () => (await chart.locator('a').first().boundingBox())?.width ?? 0;
    const zoomed = await span();
    await chart.getByRole('button', { name: 'All logs' }).click();
    expect(await span()).toBeLessThan(zoomed / 5);
    await page.getByText('The 197 other nodes').click();
    await expect.poll(async () => (await names(page.locator(TIMELINE).last())).length).toBe(197);
  });

  it('keeps hostile names and lines as text, and secrets out', async () => {
    const logs = writeFleet(
      temporaryFolder(),
      3,
      (n) => `${HOSTILE}${n}`,
      `${HOSTILE} password=hunter2Secret`,
    );
    const page = await open(logs);
    await page.locator(MARKS).first().click();
    expect(await page.locator('dialog .focus').textContent()).toContain('</script><img src=x');
    expect(await page.locator(`${TIMELINE} svg`).textContent()).toContain('</script>');
    expect(await page.title()).toMatch(/^Incident report/);
    expect(await page.content()).not.toMatch(/hunter2Secret|\u202e/);
  });
});
