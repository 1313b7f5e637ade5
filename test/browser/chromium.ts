// Opens the pages that the tools write in headless Chromium, from `PATH` or `DSDEBUG_TEST_CHROMIUM`.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, type BrowserContextOptions, chromium } from 'playwright-core';
import { afterAll, expect, onTestFinished } from 'vitest';

/** Would run a script, load an image, leave its element or reverse the text if a page treated it as markup. */
export const HOSTILE = `</script><img src=x onerror="document.title='owned'"><svg/onload=alert(1)>\u202e"'&amp;`;

let browser: Promise<Browser> | undefined;

function launch(): Promise<Browser> {
  const onPath = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, 'chromium'));
  const executablePath = process.env.DSDEBUG_TEST_CHROMIUM ?? onPath.find((path) => existsSync(path));
  if (!executablePath) throw new Error('Install chromium, or name a browser in DSDEBUG_TEST_CHROMIUM.');
  return chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });
}

afterAll(async () => {
  await (await browser)?.close();
  browser = undefined;
});

/** The test fails if the page logs an error, requests anything, opens an alert or gets an element from its input. */
export async function openPage(path: string, options: BrowserContextOptions = {}) {
  browser ??= launch();
  const page = await (await browser).newPage({ viewport: { width: 1280, height: 900 }, ...options });
  const url = pathToFileURL(path).href;
  const problems: string[] = [];
  page.on('pageerror', (error) => problems.push(String(error)));
  page.on(
    'console',
    (message) => ['error', 'warning'].includes(message.type()) && problems.push(message.text()),
  );
  page.on('request', (request) => request.url() !== url && problems.push(`request: ${request.url()}`));
  page.on('dialog', (alert) => problems.push(`alert: ${alert.message()}`) && alert.dismiss());
  onTestFinished(async () => {
    const injected = await page.locator('img, [onerror], [onload]').count();
    await page.close();
    expect({ problems, injected }).toEqual({ problems: [], injected: 0 });
  });
  await page.goto(url);
  return page;
}
