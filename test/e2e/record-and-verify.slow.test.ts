import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { runInShell } from '../documents/shell-blocks.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const PROGRAM = fileURLToPath(new URL('../../sessions/agents-double-claim/agents.mjs', import.meta.url));
const TEST = `import { spawnSync } from 'node:child_process';
const { stdout, stderr } = spawnSync(process.execPath, [process.env.PROGRAM, ...process.argv.slice(2)]);
process.stdout.write(stdout + stderr);
const claims = (stdout + stderr).match(/claimed ticket.*?T-\\d+/g).map((line) => line.split('T-')[1]);
process.exitCode = Number(new Set(claims).size < claims.length);
`;

it('records a double claim, verifies its fix, and recalls the fix when the fault returns', {
  timeout: 120_000,
}, () => {
  const cwd = temporaryFolder({ 'test.mjs': TEST });
  const run = (command: string, status = 0) => {
    const result = runInShell(command, { cwd, env: { DSDEBUG_DB: join(cwd, 'memory.db'), PROGRAM } });
    expect(result.status, result.stderr).toBe(status);
    return result.stdout;
  };
  for (const [out, flag] of [
    ['broken', ''],
    ['fixed', '--fixed'],
    ['again', ''],
  ])
    run(`dsdebug record --port 0 --out ${out} -- "$NODE" "$PROGRAM" ${flag}`);
  expect(run('dsdebug analyze broken')).toMatch(/taken by two workers/);
  expect(run('dsdebug analyze again --before broken --fail-on critical', 1)).toMatch(/^Still there: /);

  const page = run('dsdebug analyze fixed --before broken --fail-on medium');
  expect(page).toMatch(/^Not seen again: /);
  expect(page).not.toContain('memory create');

  // A test that fails on a double claim turns the same fix into a proof.
  const test = (out: string, flag: string) =>
    `dsdebug record --port 0 --repeat 3 --out ${out} -- "$NODE" test.mjs ${flag}`;
  run(test('failing', ''), 1);
  run(test('passing', '--fixed'));
  const proof = run('dsdebug analyze passing --before failing --fail-on medium');
  const [, store] = /^Next, [^:]*: (.*)$/m.exec(proof) ?? [];
  run(store.replace('WHAT YOU CHANGED', 'claim in one step'));
  expect(run('dsdebug analyze again')).toMatch(/^Seen before.*\n.*Fix: claim in one step/m);
});

it('analyzes and verifies a test that prints nothing', () => {
  const cwd = temporaryFolder();
  const run = (command: string) => runInShell(command, { cwd, env: { DSDEBUG_DB: join(cwd, 'memory.db') } });
  run('dsdebug record --port 0 --out broken -- test -e fix; touch fix');
  run('dsdebug record --port 0 --out fixed -- test -e fix');
  expect(run('dsdebug analyze broken --fail-on high')).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^The command .* failed with exit status 1/),
  });
  expect(run('dsdebug analyze fixed --before broken --fail-on high')).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^Not seen again: /),
  });
});
