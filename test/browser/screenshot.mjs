// Makes the pictures of the manual: the demo's race, and the top of an incident report. Needs `chromium` on PATH.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { analyzeLogs } from '../../dist/index.js';

const folder = mkdtempSync(join(tmpdir(), 'dsdebug-screenshot-'));
const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim();
const demo = execFileSync(process.execPath, ['sessions/agents-share-files/demo.mjs'], { encoding: 'utf8' });
// Times differ from run to run, so the README quotes the run that its picture shows.
process.stdout.write(demo);
const [, race] = /passing one in (.*)/.exec(demo);
const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });

/** Saves a report from its verdict to the end of a chart. */
async function save(report, chartName, path) {
  const width = 1200;
  const page = await browser.newPage({ viewport: { width, height: 1200 }, deviceScaleFactor: 1.5 });
  await page.goto(pathToFileURL(report).href);
  const top = (await page.locator('.lead').boundingBox()).y - 8;
  const chart = await page.locator(`[data-chart="${chartName}"]`).boundingBox();
  await page.screenshot({ path, clip: { x: 0, y: top, width, height: chart.y + chart.height + 8 - top } });
}

try {
  const { report } = await analyzeLogs({
    paths: ['sessions/etcd-leader-cut-off/logs'],
    report_path: join(folder, 'report.html'),
  });
  await save(report, 'timeline', 'docs/timeline.png');
  await save(race, 'sequence', 'docs/race.png');
} finally {
  await browser.close();
  for (const own of [folder, dirname(race)]) rmSync(own, { recursive: true });
}
