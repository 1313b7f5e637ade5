// Scores analyze_metrics on real metrics with an injected fault: node metrics.mjs PROJECT_DIR METRICS_DIR [--json]
// METRICS_DIR/NAME/{metrics.csv.gz,truth.json}. The tool is told when the trouble began, as by someone who got the alert.
// Earlier faults lie in most files, as they do in life. A robust z-score gives about .40 first and .75 among three.
import { copyFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, metricsDir, ...flags] = process.argv.slice(2);
if (!metricsDir) exitWithUsage('metrics.mjs PROJECT_DIR METRICS_DIR [--json]');
const work = mkdtempSync(join(tmpdir(), 'case-'));
const client = await startServer(projectDir, [work]);
const rows = [];
for (const [i, name] of readdirSync(metricsDir)
  .filter((n) => existsSync(join(metricsDir, n, 'truth.json')))
  .sort()
  .entries()) {
  const truth = JSON.parse(readFileSync(join(metricsDir, name, 'truth.json'), 'utf8')),
    path = join(work, `m${i}.csv.gz`);
  copyFileSync(join(metricsDir, name, 'metrics.csv.gz'), path);
  const { data } = await client
    .call('analyze_metrics', { paths: [path], since: truth.start })
    .catch(() => ({}));
  const suspects = (data?.suspects ?? []).slice(0, 3).map((s) => s.service);
  rows.push({ name, culprit: truth.culprit, suspects, place: suspects.indexOf(truth.culprit) + 1 });
}
await client.stop();
rmSync(work, { recursive: true, force: true });
const share = (test) => +(rows.filter(test).length / rows.length).toFixed(3);
const summary = { cases: rows.length, ac1: share((r) => r.place === 1), ac3: share((r) => r.place > 0) };
if (!flags.includes('--json'))
  for (const r of rows)
    if (r.place !== 1) print(`${r.name}: ${r.culprit}, got ${r.suspects.join(' ') || 'nothing'}`);
print(JSON.stringify(flags.includes('--json') ? { summary, rows } : summary, null, 1));
