// Prints how many series of seeded noise analyze_metrics reports as anomalous, for docs/accuracy.md.
// Run after a build: node eval/scripts/metrics-noise.mjs
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { analyzeMetrics } from '../../dist/index.js';
import { HEALTHY, seeded, WANDERING } from './noise-series.mjs';

const folder = mkdtempSync(join(tmpdir(), 'dsdebug-noise-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

const timeOf = (index) => new Date(Date.UTC(2026, 0, 1) + index * 10_000).toISOString();

/** The number of series with an anomaly, over several files. With `isSinceGiven`, the last fifth is in question. */
async function countAlarms(kind, { files, series, points, isSinceGiven }) {
  let alarms = 0;
  for (let seed = 0; seed < files; seed++) {
    const random = seeded(seed);
    const columns = Array.from({ length: series }, () => kind(random));
    const header = columns.map((_, k) => `node-${k % 20}:m${Math.floor(k / 20)}`);
    const cells = (i) =>
      columns.map((valueAt) => valueAt(i)).map((value) => (Number.isNaN(value) ? '' : value));
    const rows = Array.from({ length: points }, (_, i) => [timeOf(i), ...cells(i)]);
    const path = join(folder, 'metrics.csv');
    writeFileSync(path, [['time', ...header], ...rows].map((row) => `${row.join(',')}\n`).join(''));
    const { anomalies = [] } = await analyzeMetrics(
      { paths: [path], limit: 100, max_bytes: 40_000, ...(isSinceGiven && { since: timeOf(points * 0.8) }) },
      { baseFolder: folder },
    );
    alarms += new Set(anomalies.map((anomaly) => anomaly.series)).size;
  }
  return alarms;
}

/** A heap that fills at a changing rate and is collected at a changing limit. */
function collectedHeap({ uniform, normal }) {
  const usualRate = 5 + 25 * uniform();
  let [used, limit, rate] = [200 + 200 * uniform(), 500, usualRate];
  return () => {
    used += 2 * rate * uniform();
    if (used > limit)
      [used, limit, rate] = [200 + 20 * normal(), 500 + 40 * normal(), usualRate * (0.5 + uniform())];
    return used;
  };
}

const FLEET = { files: 9, series: 100, points: 300 };
const RUNS = {
  '900 series, without `since`': FLEET,
  'With `since`': { ...FLEET, isSinceGiven: true },
  '100 single series': { files: 100, series: 1, points: 120 },
};

process.stdout.write(`| Noise | ${Object.keys(RUNS).join(' | ')} |\n|---|---|---|---|\n`);
for (const [name, kind] of Object.entries({ ...HEALTHY, 'collected heap': collectedHeap, ...WANDERING })) {
  const counts = [];
  for (const run of Object.values(RUNS)) counts.push(await countAlarms(kind, run));
  process.stdout.write(`| ${name} | ${counts.join(' | ')} |\n`);
}
