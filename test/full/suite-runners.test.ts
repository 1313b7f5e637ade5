// The runners that this project does not depend on.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import {
  expectParts,
  expectShares,
  type Files,
  HUNG,
  LISTEN,
  nodeSuite,
  project,
  runSuite,
  VARIABLES,
} from '../e2e/suites.ts';

let modules = '';
beforeAll(() => {
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), 'dsdebug-runners-')));
  writeFileSync(join(cwd, 'package.json'), '{}');
  execFileSync('npm', ['install', '--no-audit', '--no-fund', 'jest', 'mocha', 'ava', 'tap', 'c8'], { cwd });
  modules = join(cwd, 'node_modules');
  return () => rmSync(cwd, { recursive: true, force: true });
});

const folderOf = (script: string, files: Files) => project(`${VARIABLES} ${script}`, files, modules);
const ofGlobals = { ...nodeSuite('', (name) => `test/${name}.test.js`), 'setup.js': '' };
const ofAva = nodeSuite(
  "import test from 'ava'; const describe = (_, declare) => declare(), it = (title, body) => test(title, (t) => { body(); t.pass(); });",
  (name) => `test/${name}.mjs`,
);
const ofTap = nodeSuite(
  "import t from 'tap'; const describe = (_, declare) => declare(), it = (title, body) => t.test(title, async () => body());",
  (name) => `test/${name}.mjs`,
);

describe.each([
  'jest --runInBand --coverage test',
  'c8 mocha --require ./setup.js --check-leaks test/*.js',
  'mocha --parallel --jobs 2 --no-warnings',
])('%s', (script) => {
  it('runs one test, or one file', () => expectParts(folderOf(script, ofGlobals)));
  it('is divided into shares', () => expectShares(folderOf(script, ofGlobals)));
});

describe.each([
  ['ava', ofAva],
  ['tap', ofTap],
])('%s', (script, files) => {
  it('runs one test, or one file', () => expectParts(folderOf(script, files)));
  it('cannot be divided', () =>
    expect(runSuite(folderOf(script, files), { shard: '1/2' })).rejects.toThrow(
      `but the command started ${script}`,
    ));
});

it.each(['mocha', 'jest --runInBand'])(
  '%s is ended when a failed test has left a server open',
  async (script) => {
    const files = { 'test/a.test.js': `it('sells', () => { ${LISTEN} throw new Error('sold twice'); });` };
    const { failure } = await runSuite(folderOf(script, files));
    expect(failure).toMatchObject({ line: expect.stringContaining('sold twice'), ending: HUNG });
  },
);
