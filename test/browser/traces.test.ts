import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { HOSTILE, openPage } from './chromium.ts';

const CLI = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));
const RECORDED = fileURLToPath(new URL('../../sessions/orders-payment-killed/traces', import.meta.url));
const START_US = 1_700_000_000_000_000;
const SHOWN = '<img src=x onerror=';
const SECRET = 'hunter2Xy9abcQ7';
const WAIT = { timeout: 15_000 };

const SPANS = Array.from({ length: 40 }, (_, i) => ({
  traceId: 'f1',
  id: `${i + 1}`,
  ...(i > 0 && { parentId: '1' }),
  kind: 'SERVER',
  name: i === 1 ? HOSTILE : `operation ${i}`,
  timestamp: START_US + i * 1000,
  duration: i === 0 ? 60_000 : 900 + 100 * i,
  localEndpoint: { serviceName: i === 1 ? HOSTILE : `service-${i % 4}` },
  ...(i === 1 && {
    tags: { error: HOSTILE, [HOSTILE]: HOSTILE, 'db.password': SECRET, 'db.statement': 'SELECT 1' },
    annotations: [{ timestamp: START_US + 1250, value: `retry ${HOSTILE}` }],
  }),
}));

/** Writes the page of a file with this content, or of the recorded traces. */
function write(content: unknown, ...options: string[]): string {
  const folder = temporaryFolder();
  const [input, path] = [join(folder, 'input'), join(folder, 'page.html')];
  if (content !== RECORDED)
    writeFileSync(input, typeof content === 'string' ? content : JSON.stringify(content));
  execFileSync(process.execPath, [
    CLI,
    'trace',
    content === RECORDED ? RECORDED : input,
    '--output',
    path,
    ...options,
  ]);
  return path;
}

/** The visible text, without the data of charts. */
const textOf = (page: Page, selector: string) => page.locator(selector).first().innerText();
const dialogText = (page: Page) => textOf(page, 'dialog[open]');
const expectRows = (page: Page, within = 'main') =>
  expect.poll(() => page.locator(`${within} .spans a`).count(), WAIT);
/** The first and the last tick. */
const expectAxis = (page: Page) =>
  expect.poll(async () => {
    const ticks = await page.locator('main .rows > :first-child text').allTextContents();
    return `${ticks[0]} to ${ticks.at(-1)}`;
  }, WAIT);

describe('the page of one trace', () => {
  const open = (options = {}) => openPage(write(SPANS, '--trace-id', 'f1'), options);

  it('shows the attributes and events of a span on a click, masked and as plain text', async () => {
    const path = write(SPANS, '--trace-id', 'f1');
    expect(readFileSync(path, 'utf8')).not.toMatch(new RegExp(`${SECRET}|\u202e`));
    const page = await openPage(path);
    await page.locator('.spans a').nth(1).click();
    const text = await dialogText(page);
    expect(text).toMatch(/db\.statement\s+SELECT 1/);
    expect(text).toMatch(/db\.password\s+\[REDACTED\]/);
    expect(text).toMatch(/\+250 µs\s+retry <\/script><img/);
    expect(text).toContain('Starts at +1 ms');
    expect(await page.title()).toBe('Trace f1');
  });

  it('moves between spans with arrow keys, opens one with Enter and returns to it', async () => {
    const page = await open();
    await page.getByRole('button', { name: 'Reset zoom' }).focus();
    for (const key of ['Tab', 'ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    expect(await dialogText(page)).toContain('service-2 operation 2');
    expect(await dialogText(page)).toContain('It has no attributes or events.');
    for (const key of ['Escape', 'End', 'Enter']) await page.keyboard.press(key);
    expect(await dialogText(page)).toContain('operation 39');
  });

  it.each(['light', 'dark'])(
    'tells failures from the critical path and from services in %s',
    async (colorScheme) => {
      const page = await open({ colorScheme });
      const fills = (selector: string) =>
        page.locator(selector).evaluateAll((all) => all.map((one) => getComputedStyle(one).fill));
      const [bars, path] = [await fills('.bars rect'), await fills('.path rect')];
      expect(bars.filter((fill) => fill === bars[1])).toHaveLength(1);
      expect(new Set(path).size).toBe(1);
      expect(bars).not.toContain(path[0]);
    },
  );

  it('gives percentages and no epoch times, and keeps names left of the bars', async () => {
    const page = await open();
    const text = await textOf(page, 'main');
    expect(text).toMatch(/service-0\s+operation 0\s+[\d.]+ ms\s+[\d.]+%/);
    expect(text).not.toMatch(/\d{13}|Service map/);
    const [names, bars] = [
      await page.locator('.names').boundingBox(),
      await page.locator('.bars').boundingBox(),
    ];
    expect(names.x + names.width).toBeLessThanOrEqual(bars.x);
  });

  it('zooms and pans by keys, wheel, drag and double click, without opening a span', async () => {
    const page = await open();
    const { x, y, width } = await page.locator('.bars rect').first().boundingBox();
    const drag = async (from: number, to: number) => {
      await page.mouse.move(x + from * width, y + 5);
      await page.mouse.down();
      await page.mouse.move(x + to * width, y + 5, { steps: 2 });
      await page.mouse.up();
    };
    await expectAxis(page).toBe('0 ms to 60 ms');
    await page.keyboard.press('+');
    await expectAxis(page).toBe('15 ms to 45 ms');
    await page.keyboard.press('ArrowRight');
    await expectAxis(page).toBe('25 ms to 50 ms');
    await page.keyboard.press('0');
    await drag(0.49, 0.93);
    await expectAxis(page).toBe('30 ms to 55 ms');
    await page.keyboard.down('Shift');
    await drag(0.1, 0.85);
    await page.keyboard.up('Shift');
    await expectAxis(page).toBe('10 ms to 35 ms');
    await page.getByRole('button', { name: 'Reset zoom' }).click();
    await page.mouse.move(x + 1, y + 5);
    await page.keyboard.down('Control');
    await page.mouse.wheel(0, -100);
    await page.keyboard.up('Control');
    await expectAxis(page).toMatch(/ to 4\d ms$/);
    expect(await page.locator('dialog[open]').count()).toBe(0);
    await page.locator('.spans a').nth(10).dispatchEvent('mousedown');
    await page
      .locator('.spans a')
      .nth(10)
      .dispatchEvent('click', { detail: 2, clientX: x + 50 });
    await expectAxis(page).toMatch(/^10 ms to 11\.\d ms$/);
  });

  it('filters by text and by critical path', async () => {
    const page = await open();
    await page.getByLabel('Filter').pressSequentially('service-3');
    await expectRows(page).toBe(10);
    await expectAxis(page).toBe('0 ms to 60 ms');
    await page.getByLabel('critical path only').check();
    await expectRows(page).toBeLessThan(10);
    await page.getByLabel('Filter').fill('nothing');
    await expectRows(page).toBe(0);
  });

  it('draws spans that have no times', async () => {
    const untimed = SPANS.slice(0, 3).map(({ timestamp, duration, ...span }) => span);
    const page = await openPage(write(untimed, '--trace-id', 'f1'));
    await page.locator('.spans a').nth(1).click();
    expect(await dialogText(page)).toContain('Has no start time.');
    expect(await textOf(page, 'body')).not.toContain('NaN');
  });
});

describe('the overview', () => {
  /** A single trace is shown itself. */
  const OTHER_TRACE = { ...SPANS[0], traceId: 'f2' };

  it('shows suspects, failed calls without a server span, and traces that open as waterfalls', async () => {
    const page = await openPage(write(RECORDED, '--limit', '11'));
    expect(await textOf(page, 'main .lead')).toContain('The top suspect is payment');
    expect(await page.locator('.edges title').allTextContents()).toContainEqual(
      expect.stringContaining('orders → payment: 40 calls, 15 failed, 15 without a server span'),
    );
    // The second in the list is the slowest, and the third has failed.
    await page.locator('main a[href="#trace-2"]').click();
    await expectRows(page, 'dialog').toBe(7);
    await page.locator('dialog .spans a').last().press('Enter');
    expect(await dialogText(page)).toMatch(/exception\.type: ECONNREFUSED/);
    await page.getByRole('link', { name: 'Show the trace' }).click();
    await expectRows(page, 'dialog').toBe(7);
    await page.keyboard.press('Escape');
    await page.locator('main a[href="#trace-10"]').click();
    expect(await dialogText(page)).toMatch(/dsdebug trace \S+ --trace-id \w{32} --visualize html/);
  });

  it('shows hostile names as text, and blames nobody without a reason', async () => {
    const page = await openPage(write([...SPANS, OTHER_TRACE], '--analyze-flow'));
    const text = await textOf(page, 'main');
    expect(text).toContain('There are too few traces to rank suspects.');
    expect(text).toContain('0 unmatched sends');
    await page.locator('.services a', { hasText: SHOWN }).click();
    expect(await dialogText(page)).toContain(`Calls to and from </script>${SHOWN}`);
  });

  it('draws the failing part of 200 services and states the limit', async () => {
    const spans = Array.from({ length: 200 }, (_, i) => ({
      ...SPANS[0],
      id: `${i + 1}`,
      ...(i > 0 && { parentId: `${Math.ceil(i / 5)}` }),
      localEndpoint: { serviceName: `service-${i}` },
      ...(i === 199 && { tags: { error: 'true' } }),
    }));
    const page = await openPage(write([...spans, OTHER_TRACE]));
    const services = await page.locator('.services title').allTextContents();
    expect(services).toHaveLength(60);
    expect(services).toContain('service-199');
    expect(await textOf(page, 'main')).toMatch(/The map draws \d+ of 199 edges/);
  });
});

describe('the space-time page', () => {
  it('draws messages, opens an event and dims those that the filter rejects', async () => {
    const page = await openPage(write(`a {"a":1}\nstart\nb {"a":1, "b":1}\ngot ${HOSTILE}\n`));
    expect(await page.title()).toBe('Space-time diagram');
    expect(await page.locator('.messages path').count()).toBe(1);
    await page.getByLabel('Filter').fill('start');
    const opacities = await page
      .locator('.events text')
      .evaluateAll((all) => all.map((one) => getComputedStyle(one).opacity));
    expect(opacities).toEqual(['1', '0.15']);
    await page.locator('.events a').last().click();
    expect(await dialogText(page)).toContain(SHOWN);
    expect(await dialogText(page)).toContain('Receives from a:1');
  });
});
