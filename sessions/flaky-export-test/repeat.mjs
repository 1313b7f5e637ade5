// Repeats export-test.mjs, and sorts the logs of each run by its exit status into FOLDER/failed and FOLDER/passed.
// Usage: node repeat.mjs FOLDER [--fixed]

import { spawnSync } from 'node:child_process';
import { mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const TEST = fileURLToPath(new URL('export-test.mjs', import.meta.url));
/** It stops when it has this many runs of each outcome. */
const ENOUGH = 8;
const [folder, ...options] = process.argv.slice(2);
/** The fixed test never fails, so only this limit ends it. */
const maxRuns = options.includes('--fixed') ? 15 : 300;

const counts = { failed: 0, passed: 0 };
for (const outcome of Object.keys(counts)) mkdirSync(join(folder, outcome), { recursive: true });

for (let run = 1; run <= maxRuns && Math.min(counts.failed, counts.passed) < ENOUGH; run++) {
  const logs = join(folder, `run-${run}`);
  const { status } = spawnSync(process.execPath, [TEST, logs, ...options], { stdio: 'inherit' });
  const outcome = status === 0 ? 'passed' : 'failed';
  renameSync(logs, join(folder, outcome, `run-${run}`));
  counts[outcome]++;
}
process.stdout.write(`Runs: ${counts.failed} failed, ${counts.passed} passed\n`);
