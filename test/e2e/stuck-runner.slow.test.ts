import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { has, hasPython } from './instrumented.ts';
import { HUNG, LISTEN, project, runSuite, takeRan } from './suites.ts';

const hasPytest = hasPython && has('python3', '-m', 'pytest', '--version');
const nodeTest = (leak: string, rest = '') => `import { test } from 'node:test';
import { spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
test('sells', async () => { ${leak} throw new Error('sold twice'); });
${rest}`;
const pythonTest = (leak: string) => `import multiprocessing, threading, time, unittest
class Shop(unittest.TestCase):
    def test_sells(self):
        ${leak}
        self.fail("sold twice")`;
const THREAD = 'threading.Thread(target=time.sleep, args=(600,)).start()';
const CHILD = 'multiprocessing.get_context("fork").Process(target=time.sleep, args=(600,)).start()';
const PIPE = "spawn('sleep', ['600'], { stdio: 'inherit' }).unref();";
const SLOW = "test('counts', async () => { await sleep(2_500); appendFileSync('ran', 'slow'); });";

describe('a runner that hangs after a failure is ended, and the failure names the run:', () => {
  it.for([
    ['node --test', 'an open server', { 'a.test.mjs': nodeTest(LISTEN) }, true],
    ['node --test --test-reporter=tap', 'an open server', { 'a.test.mjs': nodeTest(LISTEN) }, true],
    ['node --test', 'a child that keeps its output open', { 'a.test.mjs': nodeTest(PIPE) }, true],
    ['python3 -m unittest -q', 'a child', { 'test_a.py': pythonTest(CHILD) }, hasPython],
    ['python3 test_a.py', 'a thread', { 'test_a.py': `${pythonTest(THREAD)}\nunittest.main()` }, hasPython],
    ['python3 -m pytest -q', 'a thread', { 'test_a.py': pythonTest(THREAD) }, hasPytest],
  ] as const)('%s with %s', async ([script, , files, isHere], { skip }) => {
    skip(!isHere);
    const { failure, failedTests } = await runSuite(project(script, files), { failsWith: 'sold twice' });
    expect(failure).toMatchObject({ isWanted: true, isTimeout: false, ending: HUNG });
    expect(failedTests.map(({ name }) => name)).toEqual([expect.stringContaining('sells')]);
  });

  it('a file that runs its own tests', async () => {
    const { failure } = await runSuite(project('node a.test.mjs', { 'a.test.mjs': nodeTest(LISTEN) }));
    expect(failure).toMatchObject({ test: 'sells', ending: HUNG });
  });

  it('without the preloads', async () => {
    const folder = project('node --test', { 'a.test.mjs': nodeTest(LISTEN) });
    const { failure } = await runSuite(folder, { instrument: false });
    expect(failure).toMatchObject({ line: 'sells: Error: sold twice', ending: HUNG });
  });
});

describe('after a failure, nothing cuts off', () => {
  const next = nodeTest('').replace(/^test.*/m, SLOW);
  it.each([
    ['a slow test', 'node --test', { 'a.test.mjs': nodeTest(LISTEN, SLOW) }],
    [
      'a file that loads slowly',
      'node --test',
      { 'a.test.mjs': nodeTest(''), 'b.test.mjs': next.replace("test('", "await sleep(2_500); test('") },
    ],
    [
      'the next step of a script',
      'node --test; sleep 2.5; echo slow > ran; false',
      { 'a.test.mjs': nodeTest('') },
    ],
    ['the next runner', 'node --test a.mjs; node --test b.mjs', { 'a.mjs': nodeTest(''), 'b.mjs': next }],
  ])('%s', async (_, script, files) => {
    const folder = project(script, files);
    await runSuite(folder);
    expect(takeRan(folder)).toEqual(['slow']);
  });
});

it.skipIf(!hasPytest)('a runner that cleans up in silence after its summary is not cut off', async () => {
  const folder = project('python3 -m pytest -q', {
    'test_a.py': pythonTest('pass'),
    'conftest.py':
      "import time\ndef pytest_unconfigure():\n    time.sleep(2)\n    open('ran', 'w').write('slow')",
  });
  await runSuite(folder);
  expect(takeRan(folder)).toEqual(['slow']);
});

it.skipIf(!hasPytest)('a runner that has replaced a file gets the time to put it back', async () => {
  const folder = project('python3 -m pytest -q', {
    'test_a.py': pythonTest('pass'),
    'config.ini': 'mine',
    'conftest.py': `import pathlib, time
def pytest_configure(): pathlib.Path('config.ini').write_text('test')
def pytest_unconfigure():
    time.sleep(7)
    pathlib.Path('config.ini').write_text('mine')`,
  });
  await runSuite(folder);
  expect(readFileSync(join(folder, 'config.ini'), 'utf8')).toBe('mine');
});

describe('a run that reaches its time limit', () => {
  const endless = "test('waits', () => sleep(600_000));";

  it('is a time-out, whatever its runner prints when it is stopped', async () => {
    const folder = project('node --test', { 'a.test.mjs': nodeTest('return;', endless) });
    const { failure, failedTests } = await runSuite(folder, { timeoutMs: 3_000 });
    expect(failure).toMatchObject({
      line: 'the command did not end within 3 s',
      isTimeout: true,
      limitMs: 3_000,
    });
    expect(failedTests).toEqual([]);
  });

  it.runIf(hasPytest).each([
    ['assert False, "sold twice"', { line: expect.stringContaining('sold twice'), isTimeout: false }],
    ['pass', { line: 'the command did not end within 15 s', isTimeout: true }],
  ])('has what pytest has not printed yet: %s', async (first, expected) => {
    const folder = project('', {
      'test_a.py': `import time\ndef test_sells(): ${first}\ndef test_waits(): time.sleep(600)`,
    });
    const command = { run: ['python3', '-m', 'pytest', '-q'], folder };
    expect((await runSuite(folder, { command, timeoutMs: 15_000 })).failure).toMatchObject(expected);
  });

  it('is named by a failure that was reported before', async () => {
    const command = { run: ['sh', '-c', 'echo "not ok 1 - sells"; sleep 600'] };
    const { failure } = await runSuite('', { command, timeoutMs: 3_000 });
    expect(failure).toMatchObject({ test: 'sells', isTimeout: false, ending: 'did not end within 3 s' });
  });
});

it('a leftover that ignores SIGTERM gets its whole time only once', async () => {
  // It counts the seconds for which it outlives the command.
  const script = `trap '' TERM; : > seconds; (while sleep 1; do echo >> seconds; done) & exit 1`;
  const folder = project('', {});
  await runSuite(folder, { command: { run: ['sh', '-c', script], folder }, times: 2 });
  expect(readFileSync(join(folder, 'seconds')).length).toBeLessThan(4);
});
