// Makes the picture in the README: the verdict, map and timeline of the demo's report. Needs `chromium` on PATH.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { analyzeLogs } from '../../dist/index.js';

const folder = mkdtempSync(join(tmpdir(), 'dsdebug-screenshot-'));
const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim();
const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });
try {
  const { report } = await analyzeLogs({
    paths: ['sessions/etcd-leader-cut-off/logs'],
    report_path: join(folder, 'report.html'),
  });
  const page = await browser.newPage({ viewport: { width: 1100, height: 1200 }, deviceScaleFactor: 1.5 });
  await page.goto(pathToFileURL(report).href);
  const top = (await page.locator('.lead').boundingBox()).y - 8;
  const chart = await page.locator('[data-chart="timeline"]').boundingBox();
  const clip = { x: 0, y: top, width: 1100, height: chart.y + chart.height + 8 - top };
  await page.screenshot({ path: 'docs/timeline.png', clip });
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
