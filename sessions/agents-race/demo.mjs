// Provokes the race, and verifies its fix. The recordings and the report go into a new temporary folder.
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const cli = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));
const system = ['--system', fileURLToPath(new URL('system.yaml', import.meta.url)), '--port', '0'];
const cwd = mkdtempSync(join(tmpdir(), 'dsdebug-demo-'));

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
  'The scenario passes. Which late message makes it fail?',
  ['provoke', ...system, '--out', 'search', '--fails-with', 'was done 2 times', '--report', 'race.html'],
  { status: 1 },
);
const faults = [...answer.matchAll(/--fault (['"])(\{.*?\})\1/g)].flatMap((match) => ['--fault', match[2]]);
const [, broken] = /^Recorded in (.*)/m.exec(answer);
step(
  'The fix makes the claim conditional. The same fault again:',
  ['record', ...system, '--out', 'fixed', '--repeat', '6', ...faults],
  { fixed: true },
);
step('Is it gone?', ['analyze', 'fixed', '--before', broken, '--fail-on', 'medium']);
console.log(`\nThe failing run is drawn beside a passing one in ${join(cwd, 'race.html')}`);
