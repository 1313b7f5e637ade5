import { describe, expect, it } from 'vitest';
import { compare, repeated } from './recorded-runs.ts';

type Result = 'pass' | 'fail' | 'skip';
type Printer = (tests: [string, Result][], counts: Record<Result, number>) => (string | false)[];

const failuresIn = (tests: [string, Result][]) =>
  tests.flatMap(([name, result]) => (result === 'fail' ? name : []));

const pytest: Printer = (tests, { pass, fail, skip }) => [
  ...failuresIn(tests).map((name) => `FAILED test_a.py::${name} - assert 2 == 1`),
  `===== ${fail} failed, ${pass} passed, ${skip} skipped in 0.10s =====`,
];
const vitest: Printer = (tests, { pass, fail, skip }) => [
  ...failuresIn(tests).map(
    (name) => ` FAIL  a.test.js > orders > ${name}\nAssertionError: expected 2 to be 1`,
  ),
  fail === 0 && ` ✓ a.test.js (${tests.length} tests) 4ms`,
  ` Test Files  1 ${fail ? 'failed' : 'passed'} (1)`,
  `      Tests  ${fail} failed | ${pass} passed | ${skip} skipped (${tests.length})`,
];

/** These name every test. */
const VERBOSE: Record<string, Printer> = {
  'node --test': (tests, { pass, fail, skip }) => [
    ...tests.map(
      ([name, result]) =>
        ({ pass: `✔ ${name} (1.2ms)`, fail: `✖ ${name} (1.2ms)`, skip: `﹣ ${name} (0.1ms) # later` })[
          result
        ],
    ),
    `ℹ tests ${tests.length}\nℹ pass ${pass}\nℹ fail ${fail}\nℹ skipped ${skip}`,
  ],
  TAP: (tests) => [
    'TAP version 13',
    ...tests.map(
      ([name, result], i) =>
        `${result === 'fail' ? 'not ' : ''}ok ${i + 1} - ${name}${result === 'skip' ? ' # SKIP' : ''}`,
    ),
    `1..${tests.length}`,
  ],
  'pytest -v': (tests, counts) => [
    ...tests.map(
      ([name, result]) =>
        `test_a.py::${name} ${{ pass: 'PASSED', fail: 'FAILED', skip: 'SKIPPED (later)' }[result]}   [ 50%]`,
    ),
    ...pytest(tests, counts),
  ],
  Vitest: (tests, counts) => [
    ...tests.map(
      ([name, result]) =>
        ` ${{ pass: '✓', fail: '×', skip: '↓' }[result]} a.test.js > orders > ${name}${result === 'skip' ? '' : ' 3ms'}`,
    ),
    ...vitest(tests, counts),
  ],
  Jest: (tests, { pass, fail, skip }) => [
    ...tests.map(
      ([name, result]) =>
        ({ pass: `  ✓ ${name} (2 ms)`, fail: `  ✕ ${name}`, skip: `  ○ skipped ${name}` })[result],
    ),
    ...failuresIn(tests).map((name) => `  ● orders › ${name}\n\n    expected 1`),
    `Tests:       ${fail} failed, ${skip} skipped, ${pass} passed, ${tests.length} total`,
  ],
  'go test -v': (tests, { fail }) => [
    ...tests.map(([name, result]) => `=== RUN   ${name}\n--- ${result.toUpperCase()}: ${name} (0.00s)`),
    fail ? 'FAIL\nFAIL\tshop\t0.01s' : 'PASS\nok  \tshop\t0.01s',
  ],
  'cargo test': (tests, { pass, fail, skip }) => [
    `running ${tests.length} tests`,
    ...tests.map(
      ([name, result]) => `test ${name} ... ${{ pass: 'ok', fail: 'FAILED', skip: 'ignored' }[result]}`,
    ),
    `test result: ${fail ? 'FAILED' : 'ok'}. ${pass} passed; ${fail} failed; ${skip} ignored; 0 measured`,
  ],
  'unittest -v': (tests, { fail, skip }) => [
    ...tests.map(
      ([name, result]) =>
        `${name} (a.Orders.${name}) ... ${{ pass: 'ok', fail: 'FAIL', skip: "skipped 'later'" }[result]}`,
    ),
    ...failuresIn(tests).map((name) => `FAIL: ${name} (a.Orders.${name})`),
    `Ran ${tests.length} tests in 0.001s`,
    fail ? `FAILED (failures=${fail}, skipped=${skip})` : `OK (skipped=${skip})`,
  ],
  Playwright: (tests, { pass, fail, skip }) => [
    `Running ${tests.length} tests using 1 worker`,
    ...tests.map(
      ([name, result], i) =>
        `  ${{ pass: '✓', fail: '✘', skip: '-' }[result]}  ${i + 1} a.spec.js:${3 + fail}:1 › ${name}${result === 'skip' ? '' : ' (21ms)'}`,
    ),
    ...failuresIn(tests).map((name) => `  1 failed\n    a.spec.js:4:1 › ${name}`),
    `  ${skip} skipped\n  ${pass} passed (1.0s)`,
  ],
  Gradle: (tests, { fail, skip }) => [
    '> Task :test',
    ...tests.map(
      ([name, result]) =>
        `OrderTest > ${name}() ${{ pass: 'PASSED', fail: 'FAILED', skip: 'SKIPPED' }[result]}`,
    ),
    fail
      ? `${tests.length} tests completed, ${fail} failed, ${skip} skipped\nBUILD FAILED in 1s`
      : 'BUILD SUCCESSFUL in 1s',
  ],
  dotnet: (tests, { pass, fail, skip }) => [
    'A total of 1 test files matched the specified pattern.',
    ...tests.map(
      ([name, result]) =>
        `  ${{ pass: 'Passed', fail: 'Failed', skip: 'Skipped' }[result]} Shop.${name} [3 ms]`,
    ),
    `${fail ? 'Failed' : 'Passed'}!  - Failed: ${fail}, Passed: ${pass}, Skipped: ${skip}, Total: ${tests.length}`,
  ],
  'JUnit XML': (tests) => [
    '<?xml version="1.0"?>\n<testsuite name="a">',
    ...tests.map(
      ([name, result]) =>
        `<testcase name="${name}">${{ pass: '', fail: '<failure message="2"/>', skip: '<skipped/>' }[result]}</testcase>`,
    ),
    '</testsuite>',
  ],
};

/** These name only the tests that fail. */
const TERSE: Record<string, Printer> = {
  pytest,
  Vitest: vitest,
  Maven: (tests, { fail, skip }) => [
    ...failuresIn(tests).map((name) => `[ERROR]   OrderTest.${name}:12 expected 1`),
    `[INFO] Tests run: ${tests.length}, Failures: ${fail}, Errors: 0, Skipped: ${skip}`,
  ],
  RSpec: (tests, { fail, skip }) => [
    ...failuresIn(tests).map((name) => `Failures:\n  1) ${name}`),
    `${tests.length} examples, ${fail} failures, ${skip} pending`,
  ],
  NUnit: (tests, { pass, fail, skip }) => [
    ...failuresIn(tests).map((name) => `1) Failed : Shop.${name}\nexpected 1`),
    `Test Count: ${tests.length}, Passed: ${pass}, Failed: ${fail}, Skipped: ${skip}`,
  ],
};

/** @param results such as `once:fail other:pass` */
function outputOf(print: Printer, results: string): string {
  const tests = results.split(' ').map((test) => test.split(':') as [string, Result]);
  const count = (wanted: Result) => tests.filter(([, result]) => result === wanted).length;
  const lines = print(tests, { pass: count('pass'), fail: count('fail'), skip: count('skip') });
  return `${lines.filter(Boolean).join('\n')}\n`;
}

const verifyOutput = (before: string, after: string) =>
  compare([repeated('before', 'FFF', { output: before }), repeated('after', '...', { output: after })]);
const verify = (print: Printer, after: string, before = 'once:fail other:pass') =>
  verifyOutput(outputOf(print, before), outputOf(print, after));

describe.each(Object.entries(VERBOSE))('the test that failed, by its name in %s,', (_, print) => {
  it.each([
    ['passed', 'once:pass other:pass', /^Gone/],
    ['passed alone', 'once:pass', /^Gone/],
    ['passed while another was skipped', 'once:pass other:skip', /^Gone/],
    ['was skipped', 'once:skip other:pass', /^Not exercised: the test that failed, ".*once.*", was skipped/],
    ['gave way to another', 'not_once:pass other:pass', /^Not exercised: .* is not among those that passed/],
  ])('%s', async (_, after, verdict) => {
    expect((await verify(print, after)).verdict).toMatch(verdict);
  });
});

describe.each(Object.entries(TERSE))('the test that failed, by the counts of %s,', (_, print) => {
  it.each([
    ['passed', 'once:pass other:pass added:pass', /^Gone/],
    ['was skipped', 'once:skip other:pass added:pass', /^Not exercised: .*skipped 1 test, before 0/],
    ['was deleted', 'other:pass', /^Not exercised: .*1 test ran, before 2/],
  ])('%s', async (_, after, verdict) => {
    expect((await verify(print, after)).verdict).toMatch(verdict);
  });
});

describe('the test that failed', () => {
  const [node = pytest, verbose = pytest] = [VERBOSE['node --test'], VERBOSE['pytest -v']];

  it('is not taken for one of the same name', async () => {
    const before = 'works:fail works:pass';
    expect((await verify(node, 'works:pass works:pass', before)).outcome).toBe('gone');
    expect((await verify(node, 'works:skip works:pass', before)).outcome).toBe('not exercised');
    expect((await verify(node, 'works:pass', before)).outcome).toBe('not exercised');
  });

  it('must run with all others that failed', async () => {
    expect((await verify(node, 'once:pass', 'once:fail other:fail')).verdict).toContain('"other"');
  });

  it('may be named only in the later run', async () => {
    const before = outputOf(pytest, 'once:fail other:pass');
    expect((await verifyOutput(before, outputOf(verbose, 'once:pass'))).outcome).toBe('gone');
    expect((await verifyOutput(before, 'nothing to do\n')).verdict).toMatch(
      /^Not exercised: .*no test that passed/,
    );
  });

  it('is not proved to have run by a package that passed', async () => {
    const before = '--- FAIL: TestOnce (0.00s)\nFAIL\nFAIL\tshop\t0.01s\nok  \tcart\t0.01s\n';
    const outcomeOf = async (shop: string) =>
      (await verifyOutput(before, `${shop}\nok  \tcart\t0.01s\n`)).outcome;
    expect(await outcomeOf('ok  \tshop\t0.01s')).toBe('not seen again');
    expect(await outcomeOf('ok  \tshop\t0.01s [no tests to run]')).toBe('not exercised');
  });
});
