import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { commandAlone } from '../../dist/experiments/suite/commands.js';
import { spawnCommand } from './built-program.ts';
import { has, hasPython } from './instrumented.ts';
import { ROOT } from './race/runners.ts';
import { expectParts, expectShares, nodeSuite, project, pythonSuite, runSuite, VARIABLES } from './suites.ts';

const hasPytest = hasPython && has('python3', '-m', 'pytest', '--version');
const ofNode = nodeSuite("import { describe, it } from 'node:test';", (name) => `test/${name}.test.mjs`);
const ofVitest = nodeSuite("import { describe, it } from 'vitest';", (name) => `test/${name}.test.mjs`);

describe.each([
  [
    'NODE_OPTIONS=--no-warnings node --import ./setup.mjs --test "test/*.mjs"',
    { ...ofNode, 'setup.mjs': '' },
    true,
  ],
  ['vitest run --pool threads --globals test', ofVitest, true],
  ['python3 -m pytest -q tests', pythonSuite(), hasPytest],
  ['python3 -m unittest', pythonSuite(), hasPython],
] as const)('behind npm test, %s', (script, files, isHere) => {
  const folder = () => project(`node -e 0 && ${VARIABLES} ${script}`, files, join(ROOT, 'node_modules'));
  it.runIf(isHere)('runs one test, or one file', () => expectParts(folder()));
  it.runIf(isHere)('is divided into shares', () => expectShares(folder()));
});

describe('a test alone', () => {
  it('keeps the options of its runner, and is found in TAP', async () => {
    const script = `${VARIABLES} NODE_OPTIONS=--no-warnings node --test --test-reporter tap --test-timeout=90000`;
    expect(await expectParts(project(script, ofNode))).toMatch(
      /NODE_OPTIONS=--no-warnings .* --test-timeout=90000/,
    );
  });

  it.runIf(hasPython)('is found where discovery has started', async () => {
    const { 'tests/__init__.py': _, ...files } = pythonSuite();
    await expectParts(project(`${VARIABLES} python3 -m unittest discover -s tests`, files));
  });

  it('is the parent of a subtest, and can start the programs of the project', async () => {
    const test = `import { test } from 'node:test'; import { execSync } from 'node:child_process';
test('ids', async (t) => { await t.test('are short', () => { execSync('nanoid'); throw new Error('too long'); }); });
test('other', () => {});`;
    const folder = project('node --test', { 'a.test.mjs': test }, join(ROOT, 'node_modules'));
    const suite = await runSuite(folder);
    const [command] = suite.failedTests.map((failed) => commandAlone(failed, suite));
    const alone = await runSuite(folder, { command });
    expect([alone.failure?.line, alone.tally.tests]).toEqual(['are short: Error: too long', 2]);
    expect(String(command?.run)).toContain('export PATH=');
  });

  it('has no command without the preloads', async () => {
    const run = await runSuite(project(`${VARIABLES} node --test`, ofNode), { instrument: false });
    expect(run.failedTests.map((test) => commandAlone(test, run))).toEqual([undefined]);
  });
});

describe('--shard', () => {
  it.each([
    [['0/2'], 'must be I/N'],
    [['3/2'], 'must be I/N'],
    [['half'], 'must be I/N'],
    [['1/2', '--no-instrument'], 'needs the preloads'],
    [['1/2'], 'the command started none of them'],
  ])('refuses %j', (words, message) => {
    const args = ['provoke', '--port', '0', '--shard', ...words, '--', 'node', '-e', '0'];
    const { status, stdout, stderr } = spawnCommand(args, { cwd: project('', {}) });
    expect([status, stdout + stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});
