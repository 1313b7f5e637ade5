import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { freePort } from '../../servers/support/process.ts';
import { CLI, spawnCommand } from '../built-program.ts';
import { hasPython } from '../instrumented.ts';
import { isRunning } from '../recording.ts';

const FILES = {
  'bump.cjs': `const fs = require('fs');
const n = Number(fs.readFileSync('n'));
fs.writeFileSync('n', String(n + 1));`,
  'bump.py': `n = int(open('n').read())
with open('n.' + __import__('sys').argv[1], 'w') as file: file.write(str(n + 1))
__import__('os').replace(file.name, 'n')`,
  'append.cjs': `require('fs').appendFileSync('n', process.argv[2] + '\\n');`,
  'alone.cjs': `const fs = require('fs');
try { fs.mkdirSync('lock'); } catch { console.error('another deploy is running'); process.exit(4); }
fs.rmdirSync('lock');`,
};
const COUNTER = ['--setup', 'printf 0 > n', '--observe', 'cat n'];

function project(more = {}) {
  const cwd = temporaryFolder();
  for (const [name, text] of Object.entries({ ...FILES, ...more })) writeFileSync(join(cwd, name), text);
  return { cwd, race: (...args) => spawnCommand(['race', ...args], { cwd }) };
}

describe('dsdebug race', () => {
  it('shows the lost update of two programs, and writes a report', () => {
    const { cwd, race } = project();
    const { status, stdout } = race(...COUNTER, '--report', 'race.md', 'node bump.cjs', 'node bump.cjs');
    expect(stdout).toMatch(
      /^No serial order gives this: observed is 1; one after the other, 2\.\n {2}a {2}readFile n .*\(bump.cjs:2\)\n/,
    );
    expect(stdout).toContain("Again: --schedule 'a:1 b a'");
    expect(status).toBe(1);
    expect(readFileSync(join(cwd, 'race.md'), 'utf8')).toContain('bump.cjs:3');
  });

  it.runIf(hasPython)('races Python against Node.js, as JSON', () => {
    const { stdout } = project().race(...COUNTER, '--json', 'python3 bump.py a', 'node bump.cjs');
    const { verdict, findings } = JSON.parse(stdout);
    expect([verdict, findings[0].outcome.observed]).toEqual(['found', 1]);
    expect(findings[0].sequence.join()).toContain('bump.py:1');
  });

  it('exits with 0 if every order passes', () => {
    const { status, stdout } = project().race(
      '--setup',
      ': > n',
      '--observe',
      'cat n',
      'node append.cjs x',
      'node append.cjs y',
    );
    expect([status, stdout]).toEqual([0, expect.stringMatching(/^Passed: all 4 orders/)]);
  });

  it('gives the option that accepts a refusal', () => {
    const { race } = project();
    const args = ['--schedule', 'a:1 b a', 'node alone.cjs', 'node alone.cjs'];
    const { stdout } = race(...args);
    expect(stdout).toContain('b fails with "exit 4: another deploy is running"');
    expect(stdout).toContain("add --allow 'another deploy is running'");
    expect(race('--allow', 'another deploy is running', ...args).status).toBe(0);
  });

  it('exits with 3 for programs without a preload', () => {
    const { status, stdout } = project().race('true', 'true');
    expect([status, stdout]).toEqual([3, expect.stringContaining('a has no step that could be held')]);
  });

  it('starts the services of a system, and resets them before each run', async () => {
    const url = `http://127.0.0.1:${await freePort()}`;
    const { race } = project({
      'store.cjs': `let n = 0;
require('http').createServer(({ url }, reply) => reply.end(String(url === '/n' ? n : (n = Number(url.slice(3)))))).listen(new URL(process.env.STORE).port, '127.0.0.1', () => console.log('up'));`,
      'bump.mjs': `const n = Number(await (await fetch(process.env.STORE + '/n')).text());
await fetch(process.env.STORE + '/n/' + (n + 1), { method: 'PUT' });`,
      'get.mjs': `console.log(await (await fetch(process.env.STORE + process.argv[2])).text());`,
      'system.yaml': `env: { STORE: "${url}" }\nservices: { store: { run: node store.cjs, ready: up } }\nreset: node get.mjs /n/0\n`,
    });
    const { status, stdout } = race(
      '--system',
      'system.yaml',
      '--observe',
      'node get.mjs /n',
      '--schedule',
      'a:1 b a',
      'node bump.mjs',
      'node bump.mjs',
    );
    expect([status, stdout]).toEqual([1, expect.stringContaining('a  PUT /n/1')]);
  });

  it('ends its programs and leaves no folder when it is interrupted', async () => {
    const { cwd } = project({
      'wait.cjs': `require('fs').writeFileSync('pid', String(process.pid)); setInterval(() => {}, 1000);`,
    });
    const TMPDIR = temporaryFolder();
    const child = spawn(process.execPath, [CLI, 'race', 'node wait.cjs', 'node wait.cjs'], {
      cwd,
      env: { ...process.env, TMPDIR },
    });
    const pid = await vi.waitUntil(
      () => existsSync(join(cwd, 'pid')) && readFileSync(join(cwd, 'pid'), 'utf8'),
      { timeout: 60_000 },
    );
    child.kill('SIGINT');
    expect(await once(child, 'exit')).toEqual([130, null]);
    expect([isRunning(pid), readdirSync(TMPDIR)]).toEqual([false, []]);
  });

  it.each([
    [['node bump.cjs'], 'race takes two commands'],
    [['node', 'bump.cjs', 'node', 'bump.cjs'], 'each in quotes'],
    [['--setup', 'echo no table >&2; exit 5', 'true', 'true'], '--setup ended with exit 5: no table'],
    [['true', 'no-such-program'], 'b fails even with no race: exit 127'],
    [['node bump.cjs', 'node bump.cjs'], 'a fails even with no race: exit 1: Error: ENOENT'],
  ])('refuses %j', (args, words) => {
    const { status, stderr } = project().race(...args);
    expect([status, stderr]).toEqual([2, expect.stringContaining(words)]);
  });
});
