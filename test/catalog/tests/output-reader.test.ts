import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { OutputReader } from '#catalog/tests/output-reader';
import type { TestResults } from '#catalog/tests/results';
import { isSameTest } from '#catalog/tests/test-names';

const FOLDER = new URL('../../analysis/diagnosis/runner-output/recorded/', import.meta.url);
const recorded = (name: string): string => readFileSync(new URL(`${name}.log`, FOLDER), 'utf8');

function resultsOf(output: string, header = ''): TestResults[] {
  const reader = new OutputReader();
  for (const [line, text] of output.split('\n').entries())
    reader.add({ texts: header ? [header + text, text] : [text], line });
  return reader.results();
}

const tallies = (output: string): string[] =>
  resultsOf(output).map(
    ({ runner, counts }) => `${runner} ${counts.passed}/${counts.failed}/${counts.skipped}`,
  );
const failuresOf = (output: string, header = ''): string[] =>
  resultsOf(output, header).flatMap(({ failures }) =>
    failures.map(({ unit, name, message }) => `${unit} ${name} = ${message}`),
  );
const containing = (texts: string[]): unknown[] => texts.map((text) => expect.stringContaining(text));

const MOCHA = 'test shop › cart › sells once = AssertionError [ERR_ASSERTION]: sold twice';
const AVA = 'test sells once = sold twice | - 2 | + 1';
const NEXTEST =
  'test shop › cart::sells_once = assertion `left == right` failed: sold twice | left: 2 | right: 1';

describe('the output of Mocha, AVA and cargo-nextest', () => {
  it.each<[string, string, string[]]>([
    ['mocha', 'Mocha 4/1/1', [MOCHA]],
    ['mocha-dot', 'Mocha 4/1/1', [MOCHA]],
    ['mocha-terminal', 'Mocha 4/1/1', [MOCHA]],
    ['mocha-dot-fix', 'Mocha 5/0/1', []],
    ['mocha-dot-skip', 'Mocha 4/0/2', []],
    ['mocha-empty', 'Mocha 0/0/0', []],
    ['mocha-broken', 'Mocha 0/0/0', ["run Mocha = Error: Cannot find module './nope'"]],
    ['mocha-late', 'Mocha 1/1/0', ['test x › a = Uncaught Error: boom']],
    ['mocha-after', 'Mocha 1/0/0', ['suite x › "after all" hook in "x" = Error: still open']],
    [
      'mocha-many',
      'Mocha 6/7/1',
      [
        'test at the top = AssertionError',
        'test lease › times out = Error: Timeout of 20ms exceeded',
        'test lease › throws: a thing = Error: first line',
        'test lease › throws late = Uncaught TypeError: late',
        'test lease › db › reads = "before each" hook: Error: no database',
        'test lease › end › closes = "after all" hook: cleanUp: Error: still open',
        MOCHA,
      ],
    ],
    ['ava', 'AVA 2/1/2', [AVA]],
    ['ava-terminal', 'AVA 2/1/2', [AVA]],
    ['ava-failing', 'AVA 2/0/3', []],
    ['ava-hook', 'AVA 0/1/0', ['test reads = Error: no database']],
    ['ava-after', 'AVA 1/0/0', ['suite after postcondition = Error: still open']],
    ['ava-after-each', 'AVA 1/1/0', ['test a = Error: still open']],
    ['ava-hang', 'AVA 1/1/0', ['test hangs = Timed out while running tests']],
    ['ava-broken', 'AVA 0/0/0', ['run AVA = Error [ERR_MODULE_NOT_FOUND]']],
    ['ava-reject', 'AVA 1/0/0', ['run AVA = Error: socket closed']],
    ['ava-exit', 'AVA 0/0/0', ['run AVA = Exiting due to process.exit()']],
    ['ava-empty', 'AVA 0/0/0', ['run AVA = Couldn’t find any matching tests']],
    [
      'ava-many',
      'AVA 2/7/3',
      [
        'test more › compares = Difference',
        'test more › throws = Error: lease held by two nodes',
        'test more › asserts nothing = Test finished without running any assertions',
        'test more › is fixed = Test was expected to fail',
        'test more › rejects = TypeError: no leader',
        'test more › times out = Test timeout exceeded',
        'test shop › sells once = sold twice',
      ],
    ],
    ['nextest', 'cargo-nextest 1/1/1', [NEXTEST]],
    ['nextest-verbose', 'cargo-nextest 1/1/1', [NEXTEST]],
    ['nextest-nocapture', 'cargo-nextest 1/1/1', [NEXTEST]],
    ['nextest-terminal', 'cargo-nextest 1/1/1', [NEXTEST]],
    ['nextest-stress', 'cargo-nextest 2/2/2', ['test shop › cart::sells_once = ']],
    ['nextest-fix-output', 'cargo-nextest 2/0/1', []],
    ['nextest-flaky', 'cargo-nextest 1/0/4', []],
    ['nextest-empty', 'cargo-nextest 0/0/3', ['run cargo-nextest = no tests to run']],
    [
      'nextest-many',
      'cargo-nextest 2/3/0',
      [
        'test shop::lease › aborts = test aborted with signal 6',
        'test shop::lease › errs = Error: "lease held by two nodes"',
        'test shop::lease › hangs = test timed out',
      ],
    ],
  ])('has its counts and failures in %s', (name, tally, failures) => {
    expect(tallies(recorded(name))).toEqual([tally]);
    expect(failuresOf(recorded(name))).toEqual(containing(failures));
  });

  it.each([
    ['mocha', MOCHA],
    ['ava', AVA],
    ['nextest', NEXTEST],
  ])('is read behind a header in %s', (name, failure) => {
    expect(failuresOf(recorded(name), 'tests-1 | ')).toEqual([failure]);
  });

  it.each([
    ['mocha', MOCHA, 'Mocha 8/2/2'],
    ['ava', AVA, 'AVA 4/2/4'],
  ])('is read for each of two runs in %s', (name, failure, tally) => {
    expect(failuresOf(recorded(name).repeat(2))).toEqual([failure, failure]);
    expect(tallies(recorded(name).repeat(2))).toEqual([tally]);
  });

  it.each([
    ['mocha-late', []],
    ['ava-after-each', []],
    ['mocha-many', ['retries', 'lists', 'is slow', 'empties', 'sells once']],
    ['ava-failing', ['lists', 'is slow']],
    ['nextest-many', ['shop::lease › elects', 'shop::lease › leaks']],
  ])('names only the tests that passed in %s', (name, passed) => {
    expect(resultsOf(recorded(name))[0]?.names.passed).toEqual(passed);
  });

  it('has a flaky test only where one was tried again', () => {
    const flakesOf = (name: string) => resultsOf(recorded(name)).flatMap(({ flakes }) => flakes);
    expect(flakesOf('nextest-flaky')).toMatchObject([{ name: 'shop::lease › elects', message: 'no leader' }]);
    expect([...flakesOf('mocha'), ...flakesOf('nextest-stress')]).toEqual([]);
  });

  it('leaves the documentation tests after nextest to cargo test', () => {
    expect(tallies(recorded('nextest-doc'))).toEqual(['cargo-nextest 2/0/1', 'cargo test 1/0/0']);
  });

  it('takes no numbered list that a test prints for a failure', () => {
    expect(failuresOf(recorded('mocha-fix').replace('selling', '1) pay\n2) ship:'))).toEqual([]);
  });

  it.each([
    'health checks: 3 passing (12ms)\n1) disk is full',
    '✔ connected\n3 tests passed',
    'Uncaught exception in worker.js\nError: no leader\n1 test failed',
    'WARN Exception during run: IOError\n- retrying',
    'PASS [ 0.1s] probe db\nFAIL [ 0.2s] probe cache',
  ])('is not found in %j', (log) => {
    expect(tallies(log)).toEqual([]);
  });

  it('is not found in the output of any other runner', () => {
    const others = readdirSync(FOLDER).filter((name) => /^(?!mocha|ava|nextest).*\.log$/.test(name));
    const found = others.flatMap((name) => tallies(recorded(name.slice(0, -'.log'.length))));
    expect(found.length).toBeGreaterThan(30);
    expect(found.filter((tally) => /^(?:Mocha|AVA|cargo-nextest) /.test(tally))).toEqual([]);
  });
});

it.each([
  ['shop › cart › sells once', 'shop cart sells once', true],
  ['shop › cart::sells_once', 'cart::sells_once', true],
  ['shop › cart › sells once', 'shop stock sells once', false],
  ['shop › cart::sells_once', 'store › cart::sells_once', false],
])('compares the names %s and %s', (earlier, later, isSame) => {
  expect(isSameTest(earlier, later)).toBe(isSame);
});
