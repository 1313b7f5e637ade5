// Provokes the race, and verifies its fix. The recordings and the report go into a new temporary folder.
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const cli = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));
const cwd = import.meta.dirname;
const out = mkdtempSync(join(tmpdir(), 'dsdebug-demo-'));
const [report, fixedRuns] = [join(out, 'race.html'), join(out, 'fixed')];
const test = ['--port', '0', '--', 'node', '--test'];

/** Runs one step, and ends the demo unless it exits as expected. */
function step(title, args, { fixed = false, status = 0 } = {}) {
  console.log(`\n# ${title}`);
  const env = { ...process.env, FIXED: fixed ? '1' : '' };
  const stdio = ['ignore', 'pipe', 'inherit'];
  const run = spawnSync(process.execPath, [cli, ...args], { cwd, env, stdio, encoding: 'utf8' });
  process.stdout.write(run.stdout);
  if (run.status !== status) process.exit(1);
  return run.stdout;
}

const answer = step(
  'The test passes. Which order of two steps makes it fail?',
  ['provoke', '--out', join(out, 'search'), '--fails-with', 'was done 2 times', '--report', report, ...test],
  { status: 1 },
);
const faults = [...answer.matchAll(/--fault (['"])(\{.*?\})\1/g)].flatMap((match) => ['--fault', match[2]]);
const [, broken] = /^Recorded in (.*)/m.exec(answer);
step(
  'The fix creates the claim only if there is none. The same fault again:',
  ['record', '--instrument', '--out', fixedRuns, '--repeat', '6', ...faults, ...test],
  { fixed: true },
);
step('Is it gone?', ['analyze', fixedRuns, '--before', broken, '--fail-on', 'medium']);
console.log(`\nThe failing run is drawn beside a passing one in ${report}`);
